import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { isSameJson } from '../../shared/exact-json.js';
import { insertTaskRows, type TaskInsert } from '../../store/tasks/task-inserts.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';

/** A task to insert, with its payload copied from another task. */
export interface TaskCopy extends Omit<TaskInsert, 'payload'> {
  /** The task whose payload is copied. */
  readonly sourceId: string;
  /** A payload to use instead of the source task's payload. */
  readonly payload?: string;
}

const payloadBytesAtOnce = 8 * 1024 * 1024;

/**
 * Builds the row for a copy. A copy with a changed payload does not inherit the idempotency key, because other systems
 * must treat it as a new request (R9).
 */
const rowOf = ({ payload, ...copy }: Omit<TaskCopy, 'sourceId'>, ofSource: string): TaskInsert => {
  if (payload === undefined || isSameJson(payload, ofSource))
    return { ...copy, payload: payload ?? ofSource };
  return { ...copy, payload, attributes: { ...copy.attributes, inheritedKey: null } };
};

/**
 * Inserts the copies in order, and returns their ids. `readPayloads` returns a map from source task id to JSON payload,
 * and is called for a few megabytes at a time.
 */
export const insertCopies = async (
  { sql, cache }: TaskTransaction,
  copies: readonly TaskCopy[],
  readPayloads: (sql: Sql, ids: readonly string[]) => Promise<Map<string, string>>,
): Promise<string[]> => {
  const ids: string[] = [];
  for (const batch of batchesWithin(copies, payloadBytesAtOnce, ({ payloadBytes }) => payloadBytes)) {
    const payloads = await readPayloads(
      sql,
      batch.map(({ sourceId }) => sourceId),
    );
    const rows = batch.map(({ sourceId, ...copy }) => rowOf(copy, payloads.get(sourceId) ?? 'null'));
    ids.push(...(await insertTaskRows(sql, rows, cache.storesPayloadsApart)));
  }
  return ids;
};
