/** Finds the other operations that have tasks of a new operation. */
import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { noTaskId, outcomeNumber } from './operation-tasks.js';
import { lockCreation, type OperationRecord, restartByGroup } from './operations.js';

type Sized = Pick<OperationRecord, 'id' | 'total'>;

/**
 * How many of the newest operations are checked for tasks that a new operation has also selected. Ids are assigned
 * before the commit, so an operation that has just committed need not have the highest id.
 *
 * An overlap with an operation outside this window goes unnoticed. Even then each task is processed only once, because
 * an operation locks and rechecks a task before changing it.
 */
const comparedOperations = 1_000;

const selectNewest = `
  SELECT /* scan: until the limit */ id FROM operations FORCE INDEX (PRIMARY) ORDER BY id DESC LIMIT ${comparedOperations}`;
const selectInSameQueues = `
  SELECT /* scan: the newest operations */ DISTINCT o.id, o.total FROM operations o FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN operation_queues r FORCE INDEX (PRIMARY) ON r.operation_id = o.id
  STRAIGHT_JOIN operation_queues own FORCE INDEX (PRIMARY) ON own.operation_id = ? AND own.queue_id = r.queue_id
  WHERE o.id > ? AND o.action IN ('restart', '${restartByGroup}', 'delete')`;
const selectShared = `
  SELECT /* scan: every task of the smaller operation */ 1 FROM operation_tasks s FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN operation_tasks l FORCE INDEX (operation_tasks_by_task) ON l.task_id = s.task_id
  WHERE s.operation_id = ? AND l.operation_id = ? LIMIT 1`;

const selectSharedSince = `
  SELECT /* scan: every task of the operation */ 1 FROM operation_tasks own FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN operation_tasks t FORCE INDEX (operation_tasks_by_task) ON t.task_id = own.task_id
  STRAIGHT_JOIN operations o FORCE INDEX (PRIMARY) ON o.id = t.operation_id
  WHERE own.operation_id = ? AND own.task_id <> ${noTaskId} AND o.id <> own.operation_id
    AND (o.finished_at >= ? OR JSON_EXTRACT(o.parameters, '$.undoneAtMs') >= ? OR o.undo_state = 'running'
      OR (o.state = 'running' AND t.outcome = ${outcomeNumber.done}))
  LIMIT 1`;

/** Whether an operation has a task of another one, which has ended or was undone since `sinceMs`, or is still at work. */
export const sharesTasksSince = async (sql: Sql, id: string, sinceMs: number): Promise<boolean> =>
  (await sql.rows(selectSharedSince, [BigInt(id), new Date(sinceMs), sinceMs])).length > 0;

/**
 * Keeps two restarts or deletions that are created at the same time from covering the same dead task. A rival is an
 * operation that commits while a new operation is still selecting its tasks.
 */
export class RivalOperations {
  private constructor(
    private readonly sql: Sql,
    private readonly knownIds: Set<string>,
    private readonly afterId: string,
  ) {}

  /** Records which operations already exist. Call this before the new operation selects its tasks. */
  static async read(sql: Sql): Promise<RivalOperations> {
    const ids = idsOf(await sql.rows<{ id: string }>(selectNewest));
    return new RivalOperations(sql, new Set(ids), ids[comparedOperations - 1] ?? '0');
  }

  /** Keeps further rivals from committing. The transaction starts over if a rival covers some of the same tasks. */
  async exclude(own: Sized): Promise<void> {
    this.knownIds.add(own.id);
    // Do most of the checking before taking the lock, because all queues share it. The second check then only has to
    // compare the operations that committed in between.
    await this.check(own);
    await lockCreation(this.sql);
    await this.check(own);
  }

  private async check(own: Sized): Promise<void> {
    const { sql, knownIds } = this;
    for (const other of await sql.rows<Sized>(selectInSameQueues, [BigInt(own.id), BigInt(this.afterId)])) {
      if (knownIds.has(other.id)) continue;
      knownIds.add(other.id);
      const pair = other.total < own.total ? [other, own] : [own, other];
      if ((await sql.rows(selectShared, idsOf(pair).map(BigInt))).length > 0)
        throw new TransactionConflict('Another operation has selected some of the tasks meanwhile.');
    }
  }
}
