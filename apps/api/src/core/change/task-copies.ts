import type { Sql } from '../../database/pipelined-session.js';
import { batchesWithin } from '../../shared/collections.js';
import { isSameJson } from '../../shared/exact-json.js';
import { insertTaskRows, type TaskInsert } from '../../store/tasks/task-inserts.js';

/** A task to be inserted whose payload is that of another task. */
export interface TaskCopy extends Omit<TaskInsert, 'payload'> {
  /** The task whose payload is copied. */
  readonly sourceId: string;
  /** Replaces that payload. */
  readonly payload?: string;
}

const payloadBytesAtOnce = 8 * 1024 * 1024;

/** Another payload is another request to other systems, so it must not have the idempotency key of its source (R9). */
const rowOf = ({ payload, ...copy }: Omit<TaskCopy, 'sourceId'>, ofSource: string): TaskInsert => {
  if (payload === undefined || isSameJson(payload, ofSource))
    return { ...copy, payload: payload ?? ofSource };
  return { ...copy, payload, attributes: { ...copy.attributes, inheritedKey: null } };
};

/**
 * Inserts copies in order; returns their ids. `readPayloads` reads the payloads of sources as JSON texts by id, a few
 * megabytes at a time.
 */
export const insertCopies = async (
  sql: Sql,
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
    ids.push(...(await insertTaskRows(sql, rows)));
  }
  return ids;
};
