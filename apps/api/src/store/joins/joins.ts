import type { FinalTask, JoinCounts, JoinState, NewJoin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { bytesOrNull, msOrNull, textOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { byIds, lockOldest } from '../sql/pruning.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

/** The final task of a join without its payload, which may be large. */
export type FinalFields = Omit<FinalTask, 'payload' | 'queue'>;

export interface JoinRecord {
  readonly id: string;
  readonly queueId: number;
  readonly name: string | null;
  /** A deleted join keeps its row while it has live tasks, because their follow-ups still refer to the join. */
  readonly state: JoinState | 'deleted';
  readonly waitsForDead: boolean;
  /** Whether a task that ends without completing keeps the join open (J3). */
  readonly needsCompletion: boolean;
  readonly finalQueueId: number;
  readonly finalTask: FinalFields;
  readonly createdAtMs: number;
  /** When the join's tasks had all ended. Its counts do not change after that. */
  readonly closedAtMs: number | null;
  readonly taskId: string | null;
  readonly wasForced: boolean;
  /** Null until the join is closed. */
  readonly counts: JoinCounts | null;
}

interface JoinRow {
  id: string;
  queue_id: number;
  name: Buffer | null;
  state: JoinRecord['state'];
  wait_for_dead: number;
  needs_completion: number;
  final_queue_id: number;
  final_task: string;
  created_at: Date;
  closed_at: Date | null;
  task_id: string | null;
  counts: string | null;
  forced: number;
}

const columns =
  'id, queue_id, name, state, wait_for_dead, needs_completion, final_queue_id, final_task, created_at, closed_at, task_id, counts, forced';
const selectByIds = `SELECT ${columns} FROM joins FORCE INDEX (PRIMARY) WHERE id IN (?)`;
const selectPayload = 'SELECT final_payload FROM joins WHERE id = ?';
const insertRow = `
  INSERT INTO joins (queue_id, name, state, wait_for_dead, needs_completion, final_queue_id, final_task, final_payload, created_at)
  VALUES (?, ?, 'open', ?, ?, ?, ?, ?, NOW(3))`;
/**
 * Keeps open joins from closing during this transaction. It updates their rows, because a plain lock would not stop
 * another Galera node (ADR 34).
 */
const countReturn = `UPDATE joins j FORCE INDEX (PRIMARY) SET j.returns_count = j.returns_count + 1 WHERE j.id IN (?) AND j.state = 'open'`;
const selectOpen = `SELECT id FROM joins FORCE INDEX (PRIMARY) WHERE id IN (?) AND state = 'open'`;
const updateClosed = `
  UPDATE joins SET state = ?, closed_at = NOW(3), task_id = ?, counts = ?, forced = ?, final_payload = '' WHERE id = ?`;
const updateDeleted = `UPDATE joins SET state = 'deleted', final_payload = '' WHERE id = ?`;
const selectOpenOfQueue = `
  SELECT /* scan: the open joins, when a queue is deleted */ id FROM joins FORCE INDEX (joins_by_state)
  WHERE state = 'open' AND (queue_id = ? OR final_queue_id = ?) LIMIT 1`;
const selectWaiting = `
  SELECT ${columns} FROM (SELECT ${columns} FROM joins FORCE INDEX (joins_by_state) WHERE state = 'open' ORDER BY id LIMIT ?) j
  WHERE wait_for_dead = 1`;
export const fromJoins = 'FROM joins';
const selectQueuesOfJoins = `SELECT /* scan: one entry per queue */ DISTINCT queue_id ${fromJoins}`;
const selectClosedBefore = `
  SELECT id FROM joins FORCE INDEX (joins_by_retention)
  WHERE queue_id = ? AND kept_from < ? ORDER BY kept_from LIMIT ?`;
const selectClosedById =
  'SELECT id, state, kept_from FROM joins FORCE INDEX (PRIMARY) WHERE id IN (?) AND kept_from < ?';
const deleteById = 'DELETE FROM joins WHERE id = ?';

/** The condition for a dead task `d` that an open join waits for (J3). */
export const isAwaitedByJoin = `d.join_id IS NOT NULL AND (
  SELECT w.state = 'open' AND w.wait_for_dead = 1 FROM joins w FORCE INDEX (PRIMARY) WHERE w.id = d.join_id) IS TRUE`;

const recordOf = (row: JoinRow): JoinRecord => ({
  id: row.id,
  queueId: row.queue_id,
  name: textOrNull(row.name),
  state: row.state,
  waitsForDead: row.wait_for_dead === 1,
  needsCompletion: row.needs_completion === 1,
  finalQueueId: row.final_queue_id,
  // The cast is safe, because the final task was validated when the join was created.
  finalTask: JSON.parse(row.final_task) as FinalFields,
  createdAtMs: row.created_at.getTime(),
  closedAtMs: msOrNull(row.closed_at),
  taskId: row.task_id,
  wasForced: row.forced === 1,
  counts: JSON.parse(row.counts ?? 'null') as JoinCounts | null,
});

/** Returns the id of the new join. */
export const insertJoin = async (
  sql: Sql,
  { name, waitForDead, task: { payload, ...fields } }: NewJoin,
  { queueId, finalQueueId }: Pick<JoinRecord, 'queueId' | 'finalQueueId'>,
): Promise<string> => {
  const values = [
    queueId,
    bytesOrNull(name ?? null),
    waitForDead ? 1 : 0,
    waitForDead ? 1 : 0,
    finalQueueId,
    JSON.stringify({ ...fields, queue: undefined }),
    payload,
  ];
  return (await sql.change(insertRow, values)).insertId;
};

export const readJoins = async (sql: Sql, ids: readonly string[]): Promise<Map<string, JoinRecord>> => {
  const rows = ids.length === 0 ? [] : await sql.rows<JoinRow>(selectByIds, [idValues(ids)]);
  return indexBy(rows.map(recordOf), ({ id }) => id);
};

export const lockJoin = async (sql: Sql, id: string): Promise<JoinRecord | null> => {
  const [row] = await sql.rows<JoinRow>(`${selectByIds} FOR UPDATE`, [idValues([id])]);
  return row === undefined ? null : recordOf(row);
};

export const readFinalPayload = async (sql: Sql, id: string): Promise<string> => {
  const [row] = await sql.rows<{ final_payload: string }>(selectPayload, [BigInt(id)]);
  if (row === undefined) throw new Error(`Join ${id} vanished under its lock.`);
  return row.final_payload;
};

/**
 * Locks the open joins of tasks that are becoming live again, so that the joins cannot close before this transaction
 * ends (J3). Returns the ids of those joins.
 */
export const keepJoinsOpen = async (
  sql: Sql,
  tasks: readonly { readonly joinId: string | null }[],
): Promise<Set<string>> => {
  const ids = idValues(tasks.flatMap(({ joinId }) => joinId ?? []));
  if (ids.length === 0) return new Set();
  sql.defer(countReturn, [ids]);
  return new Set(idsOf(await sql.rows<{ id: string }>(selectOpen, [ids])));
};

/** Closes a join. `taskId` is the id of its final task. It is null for a deleted join, which then stays deleted. */
export const storeClosed = (
  sql: Sql,
  { id, taskId, counts, wasForced }: Pick<JoinRecord, 'id' | 'taskId' | 'counts' | 'wasForced'>,
): void =>
  sql.defer(updateClosed, [
    taskId === null ? 'deleted' : 'closed',
    taskId,
    JSON.stringify(counts),
    wasForced ? 1 : 0,
    BigInt(id),
  ]);

export const storeDeleted = (sql: Sql, id: string): void => sql.defer(updateDeleted, [BigInt(id)]);

/** The id of an open join whose batch or final task belongs to a queue, or null. */
export const findOpenJoinOfQueue = async (sql: Sql, queueId: number): Promise<string | null> =>
  (await sql.rows<{ id: string }>(selectOpenOfQueue, [queueId, queueId]))[0]?.id ?? null;

/** Finds the joins that are set to wait for dead tasks. Only the oldest `limit` open joins are checked. */
export const findJoinsWaitingForDead = async (sql: Sql, limit: number): Promise<JoinRecord[]> =>
  (await sql.rows<JoinRow>(selectWaiting, [limit])).map(recordOf);

export interface JoinSelection {
  /** Null for every queue. */
  readonly queueIds: readonly number[] | null;
  readonly state: JoinState | undefined;
  readonly belowId: string | null;
  readonly rows: number;
}

/** Lists a page of joins, newest first. */
export const listJoins = async (
  sql: Sql,
  { queueIds, state, belowId, rows }: JoinSelection,
): Promise<JoinRecord[]> => {
  if (queueIds?.length === 0) return [];
  const conditions: Condition[] = [state === undefined ? [`state <> 'deleted'`] : ['state = ?', state]];
  if (queueIds !== null) conditions.push(['queue_id IN (?)', queueIds]);
  if (belowId !== null) conditions.push(['id < ?', BigInt(belowId)]);
  const select = `
    SELECT /* scan: the joins of other queues are passed */ ${columns} FROM joins WHERE ${whereOf(conditions)}
    ORDER BY id DESC LIMIT ?`;
  return (await sql.rows<JoinRow>(select, [...valuesOf(conditions), rows])).map(recordOf);
};

export const findQueuesWithJoins = async (sql: Sql): Promise<number[]> =>
  (await sql.rows<{ queue_id: number }>(selectQueuesOfJoins)).map((row) => row.queue_id);

/** A join whose retention has ended. `endMs` is the end of its final task, or null if the join was deleted. */
export interface ClosedJoin {
  readonly id: string;
  readonly endMs: number | null;
}

export const lockClosedJoins = async (
  sql: Sql,
  queueId: number,
  beforeMs: number,
  limit: number,
): Promise<ClosedJoin[]> => {
  const rows = await lockOldest<{ readonly id: string }, Pick<JoinRow, 'id' | 'state'> & { kept_from: Date }>(
    sql,
    [selectClosedBefore, [queueId, new Date(beforeMs)]],
    byIds(selectClosedById, new Date(beforeMs)),
    limit,
  );
  return rows.map((row) => ({
    id: row.id,
    endMs: row.state === 'closed' ? row.kept_from.getTime() : null,
  }));
};

export const removeJoin = (sql: Sql, id: string): void => sql.defer(deleteById, [BigInt(id)]);
