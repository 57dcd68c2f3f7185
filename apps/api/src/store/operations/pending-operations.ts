/**
 * Finds the restart and delete operations that have selected a dead task but not processed it yet. A new restart or
 * delete operation skips such a task.
 */
import type { PendingOperation } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { outcomeNumber } from './operation-tasks.js';
import { actionOf, readCoveredQueues, restartByGroup } from './operations.js';
import type { Prepared } from '../sql/statements.js';

const withOperation = `operation_tasks p FORCE INDEX (operation_tasks_by_task)
  STRAIGHT_JOIN operations w FORCE INDEX (PRIMARY) ON w.id = p.operation_id`;
const isPending = `p.task_id = t.id AND p.outcome = ${outcomeNumber.pending}
  AND w.state IN ('running', 'canary', 'paused') AND w.action IN ('restart', '${restartByGroup}', 'delete')`;

/** An SQL condition that is true if an unfinished restart or delete operation has yet to process the dead task `t`. */
export const isDeadTaskTaken = `EXISTS (SELECT 1 FROM ${withOperation} WHERE ${isPending})`;

const maxNamed = 10;

/** Finds up to ten operations that have yet to process a task in the derived table `t`. Undefined if there are none. */
export const findPendingOperations = async (
  sql: Sql,
  [table, parameters]: Prepared,
): Promise<PendingOperation[] | undefined> => {
  const rows = await sql.rows<{ id: string; action: string; created_by: Buffer }>(
    `SELECT /* scan: the given tasks */ o.id, o.action, o.created_by FROM (
       SELECT DISTINCT w.id FROM ${table} STRAIGHT_JOIN ${withOperation} WHERE ${isPending} LIMIT ${maxNamed}) found
     STRAIGHT_JOIN operations o FORCE INDEX (PRIMARY) ON o.id = found.id ORDER BY o.id`,
    parameters,
  );
  if (rows.length === 0) return undefined;
  return rows.map(({ id, action, created_by: by }) => ({
    id,
    action: actionOf(action),
    createdBy: by.toString('utf8'),
  }));
};

/**
 * Stands in for operations that the caller may not see. The fields are empty strings rather than missing, because
 * the API requires them.
 */
const hiddenOperations: PendingOperation = { id: '', action: '', createdBy: '', hidden: true };

/** Replaces all operations that the caller may not see with a single placeholder entry. */
export const hidePending = async (
  sql: Sql,
  pending: PendingOperation[] | undefined,
  caller: Caller,
): Promise<PendingOperation[] | undefined> => {
  if (pending === undefined || coversEveryQueue(caller)) return pending;
  const queues = await readCoveredQueues(sql, idsOf(pending));
  const shown = pending.filter(({ id }) => queues.get(id)?.every((name) => coversQueue(caller, name)));
  return shown.length === pending.length ? shown : [...shown, hiddenOperations];
};

export const findOperationOfDead = (sql: Sql, taskId: string): Promise<PendingOperation[] | undefined> =>
  findPendingOperations(sql, ['(SELECT id FROM dead_tasks WHERE id = ?) t', [BigInt(taskId)]]);
