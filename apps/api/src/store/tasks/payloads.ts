/**
 * Stores large payloads apart from their tasks (ADR 55). Each promotion, claim and completion rewrites a task's row, and
 * the binary log holds every version. A row of `payloads` is written once, and stays while its task changes tables. The
 * task's own column is then empty, which no JSON is. The lock of a task guards its payload.
 */
import { batchesWithin, limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { SpoolError } from '../../shared/spool-error.js';
import { deletionById } from '../sql/deletions.js';
import { insertedAt } from '../sql/generated-ids.js';
import { deferRows, idList, idTable, rowTable } from '../sql/key-lists.js';

/**
 * SQL for the payload of the task with this alias; NULL if its row is missing. A locking read must pass `FOR UPDATE`.
 * Otherwise the subquery would read the statement's snapshot, which can be from before a `replace`.
 */
export const payloadOf = (task: string, lock: '' | 'FOR UPDATE' = ''): string =>
  `IF(${task}.payload = '', (SELECT p.payload FROM payloads p FORCE INDEX (PRIMARY) WHERE p.id = ${task}.id ${lock}), ${task}.payload)`;

/** Tasks have lost their rows of `payloads`, which only a change from outside Spool can cause. */
export class PayloadMissing extends SpoolError {
  override readonly name = 'PayloadMissing';

  constructor(readonly ids: readonly string[]) {
    super(
      'internal_error',
      `The payload of task ${ids[0]} is missing in the database. Delete the task or, if it is dead, restart it with a new payload.`,
      { mayHaveTakenEffect: false },
    );
  }
}

interface PayloadRow {
  readonly id: string;
  readonly payload: string | null;
}

export const hasPayload = ({ payload }: PayloadRow): boolean => payload !== null && payload !== '';

/** Returns rows that were read with {@link payloadOf}. Throws {@link PayloadMissing} if one has no payload. */
export const requirePayloads = <Row extends PayloadRow>(
  rows: Row[],
): (Row & { readonly payload: string })[] => {
  const missing = rows.filter((row) => !hasPayload(row));
  if (missing.length > 0) throw new PayloadMissing(idsOf(missing));
  // The cast is safe, because no row without a payload is left.
  return rows as (Row & { readonly payload: string })[];
};

const selectPayloads = (table: string): string =>
  `SELECT t.id, ${payloadOf('t')} AS payload FROM ${idTable} j STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = j.id`;

/** Reads the payloads of live or dead tasks as JSON texts. A missing payload is null. */
export const readPayloads = (
  sql: Sql,
  table: 'tasks' | 'dead_tasks',
  ids: readonly string[],
): Promise<PayloadRow[]> => sql.rows<PayloadRow>(selectPayloads(table), [idList(ids)]);

/** Returns a map from dead task id to its payload as JSON text. Throws {@link PayloadMissing}. */
export const readDeadPayloads = async (sql: Sql, ids: readonly string[]): Promise<Map<string, string>> =>
  new Map(
    requirePayloads(await readPayloads(sql, 'dead_tasks', ids)).map(({ id, payload }) => [id, payload]),
  );

interface Sized {
  readonly payloadBytes: number;
}

interface NewPayload extends Sized {
  readonly payload: string;
}

/** Whether a payload gets a row of its own. A smaller one stays in its task, because a second row would cost more. */
export const isLarge = ({ payloadBytes }: Sized): boolean => payloadBytes > limits.inlinePayloadBytes;

const selectDeadWithout = `
  SELECT d.id FROM ${idTable} j STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN payloads p FORCE INDEX (PRIMARY) ON p.id = j.id WHERE d.payload = '' AND p.id IS NULL`;

/** Returns the ids of the dead tasks that have lost their payload. Small payloads cause no statement. */
export const findDeadWithoutPayload = async (
  sql: Sql,
  dead: readonly (Sized & { readonly id: string })[],
): Promise<Set<string>> => {
  const ids = idsOf(dead.filter(isLarge));
  return new Set(
    ids.length === 0 ? [] : idsOf(await sql.rows<{ id: string }>(selectDeadWithout, [idList(ids)])),
  );
};

const updateToNull = `UPDATE dead_tasks SET payload = 'null', payload_bytes = 4 WHERE id = ?`;

/** Gives a dead task that has lost its payload the payload `null`. Only the task's record will show that. */
export const giveUpPayload = (sql: Sql, id: string): void => sql.defer(updateToNull, [BigInt(id)]);

/** The most bytes of payloads in one INSERT. Escaping can double them, which still fits the database's packet limit. */
export const payloadBytesPerStatement = 1024 * 1024;

/** The payloads to store apart. The copy of a task whose payload is missing has none. */
const largeOf = (tasks: readonly NewPayload[]) =>
  tasks.flatMap((task, place) =>
    isLarge(task) && task.payload !== ''
      ? { place, payload: task.payload, payloadBytes: task.payloadBytes }
      : [],
  );

const insertRows = 'INSERT INTO payloads (id, payload) VALUES ?';
const insertRowsAtPlaces = (count: number): string =>
  `INSERT INTO payloads (id, payload) VALUES ${Array<string>(count)
    .fill(`(${insertedAt('?')}, ?)`)
    .join(', ')}`;

/** Stores the large payloads of new tasks. Without `ids`, the tasks are those of the last INSERT, and fit one statement. */
export const insertLargePayloads = async (
  sql: Sql,
  tasks: readonly NewPayload[],
  ids: readonly string[] | null,
): Promise<void> => {
  const batches = [...batchesWithin(largeOf(tasks), payloadBytesPerStatement, (one) => one.payloadBytes)];
  for (const batch of batches) {
    const statement: Parameters<Sql['change']> =
      ids === null
        ? [insertRowsAtPlaces(batch.length), batch.flatMap(({ place, payload }) => [place, payload])]
        : [insertRows, [batch.map(({ place, payload }) => [BigInt(ids[place] ?? 0), payload])]];
    if (batch === batches.at(-1)) sql.defer(...statement);
    else await sql.change(...statement);
  }
};

const deleteById = deletionById('payloads');

/** Deletes the rows of these tasks' payloads. Small payloads have none, and cause no statement. */
export const deletePayloads = (sql: Sql, tasks: readonly (Sized & { readonly id: string })[]): void => {
  const ids = idsOf(tasks.filter(isLarge));
  if (ids.length > 0) sql.defer(...deleteById(ids));
};

const updateById = `
  UPDATE ${rowTable({ id: 'BIGINT', payload: 'MEDIUMTEXT CHARACTER SET utf8mb4', bytes: 'INT', renewed: 'VARCHAR(48) CHARACTER SET ascii' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  SET t.payload = j.payload, t.payload_bytes = j.bytes, t.idempotency_key = COALESCE(j.renewed, t.idempotency_key)`;

/** A new payload for a locked task. */
export interface PayloadChange {
  readonly id: string;
  readonly payload: string;
  /** The size of the payload that it replaces. */
  readonly oldBytes: number;
  /** The task's new idempotency key, or null to keep it. */
  readonly newKey: string | null;
}

/** Replaces the payloads of locked tasks. With `storesApart`, large ones get rows of their own. */
export const updatePayloads = async (
  sql: Sql,
  changes: readonly PayloadChange[],
  storesApart: boolean,
): Promise<void> => {
  const tasks = changes.map((change) => ({ ...change, payloadBytes: Buffer.byteLength(change.payload) }));
  deletePayloads(
    sql,
    changes.map(({ id, oldBytes }) => ({ id, payloadBytes: oldBytes })),
  );
  const rows = tasks.map((task) => ({
    id: task.id,
    payload: storesApart && isLarge(task) ? '' : task.payload,
    bytes: task.payloadBytes,
    renewed: task.newKey,
  }));
  await deferRows(sql, updateById, rows);
  if (storesApart) await insertLargePayloads(sql, tasks, idsOf(tasks));
};
