/** Finds and erases the final tasks that open joins have not enqueued yet (R32). */
import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import type { FinalFields } from '../joins/joins.js';
import { noTaskId, outcomeNumber } from './operation-tasks.js';
import { idValues } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

export interface WaitingFinalTask {
  readonly joinId: string;
  readonly queueId: number;
  readonly hasThread: boolean;
}

export interface FinalTaskSearch {
  /** The queues of the final tasks; null for every queue. */
  readonly queueIds: readonly number[] | null;
  /**
   * The queues that the caller may access, or null for all. The search finds only joins whose batch of tasks was
   * enqueued in one of these queues.
   */
  readonly coveredQueueIds: readonly number[] | null;
  /** `from` and `to` bound the time at which the join was created. */
  readonly from: number | undefined;
  readonly to: number | undefined;
  readonly matches: (task: FinalFields) => boolean;
}

const joinsAtOnce = 1_000;

const lockOpen = `SELECT id FROM joins FORCE INDEX (PRIMARY) WHERE id IN (?) AND state = 'open' FOR UPDATE`;
const updateErased = `
  UPDATE joins j FORCE INDEX (PRIMARY) SET j.state = 'deleted', j.name = NULL, j.final_task = '{}', j.final_payload = ''
  WHERE j.id IN (?)`;
const insertErased =
  'INSERT INTO operation_tasks (operation_id, place, task_id, queue_id, died_at, outcome) VALUES ?';

/** Finds the matching final tasks of open joins, sorted by join id. Takes no locks. */
export const findWaitingFinalTasks = async (
  sql: Sql,
  { queueIds, coveredQueueIds, from, to, matches }: FinalTaskSearch,
): Promise<WaitingFinalTask[]> => {
  if (queueIds?.length === 0) return [];
  const conditions: Condition[] = [[`state = 'open'`]];
  if (queueIds !== null) conditions.push(['final_queue_id IN (?)', queueIds]);
  if (coveredQueueIds !== null) conditions.push(['queue_id IN (?)', coveredQueueIds]);
  if (from !== undefined) conditions.push(['created_at >= ?', new Date(from)]);
  if (to !== undefined) conditions.push(['created_at < ?', new Date(to)]);
  const select = `
    SELECT /* scan: the open joins, for an erasure */ id, final_queue_id, final_task FROM joins FORCE INDEX (joins_by_state)
    WHERE ${whereOf(conditions)} AND id > ? ORDER BY id LIMIT ${joinsAtOnce}`;
  const found: WaitingFinalTask[] = [];
  for (let afterId: string | undefined = '0'; afterId !== undefined;) {
    const rows: { id: string; final_queue_id: number; final_task: string }[] = await sql.rows(select, [
      ...valuesOf(conditions),
      BigInt(afterId),
    ]);
    for (const row of rows) {
      // The cast is safe, because the task was validated when the join was created.
      const task = JSON.parse(row.final_task) as FinalFields;
      const hasThread = typeof task.threadId === 'string';
      if (matches(task)) found.push({ joinId: row.id, queueId: row.final_queue_id, hasThread });
    }
    afterId = rows[joinsAtOnce - 1]?.id;
  }
  return found;
};

/**
 * Erases the given final tasks: marks each task's join as deleted, and clears the join's name and final task. Skips
 * joins that are no longer open, and returns the tasks that were erased.
 */
export const eraseFinalTasks = async (
  sql: Sql,
  tasks: readonly WaitingFinalTask[],
): Promise<WaitingFinalTask[]> => {
  const erased: WaitingFinalTask[] = [];
  for (const batch of batchesWithin(tasks, joinsAtOnce, () => 1)) {
    const joinIds = idValues(batch.map(({ joinId }) => joinId));
    const openIds = new Set(idsOf(await sql.rows<{ id: string }>(lockOpen, [joinIds])));
    if (openIds.size > 0) sql.defer(updateErased, [idValues([...openIds])]);
    erased.push(...batch.filter(({ joinId }) => openIds.has(joinId)));
  }
  return erased;
};

/**
 * Appends erased final tasks to the operation's list of tasks, after the position `afterPlace`. These tasks were never
 * enqueued, so they get a placeholder id.
 */
export const listAsErased = (
  sql: Sql,
  operation: { readonly id: string; readonly createdAtMs: number },
  afterPlace: number,
  tasks: readonly WaitingFinalTask[],
): void => {
  const rows = tasks.map(({ queueId }, index) => [
    operation.id,
    afterPlace + index + 1,
    noTaskId,
    queueId,
    new Date(operation.createdAtMs),
    outcomeNumber.deleted,
  ]);
  for (const batch of batchesWithin(rows, joinsAtOnce, () => 1)) sql.defer(insertErased, [batch]);
};
