/**
 * When a task's death puts its thread on hold, the hold's reason reads `task 7 died: ErrorType`. The error type is the
 * task's data, so it must be removed from the reason when the task is deleted (R8).
 */
import type { Sql } from '../../database/pipelined-session.js';

const selectQuoting = `
  SELECT /* scan: holds are few */ h.thread_key AS threadKey, h.dead_task_id AS taskId FROM thread_holds h
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = h.dead_task_id
  LEFT JOIN deleted_tasks x FORCE INDEX (PRIMARY) ON x.task_id = h.dead_task_id
  LEFT JOIN queues q FORCE INDEX (PRIMARY) ON q.id = h.queue_id
  WHERE h.reason LIKE CONCAT('task ', h.dead_task_id, ' died:%') AND d.id IS NULL
    AND (x.task_id IS NOT NULL OR q.id IS NULL) LIMIT ?`;
const updateReason = `
  UPDATE thread_holds SET reason = SUBSTRING_INDEX(reason, ':', 1) WHERE thread_key = ? AND dead_task_id = ?`;

export interface QuotingHold {
  readonly threadKey: Buffer;
  readonly taskId: string;
}

/** Finds holds whose reason still contains a task's error type, although the task or its queue was deleted. */
export const findQuotingHolds = (sql: Sql, limit: number): Promise<QuotingHold[]> =>
  sql.rows<QuotingHold>(selectQuoting, [limit]);

/** Removes the error type from a hold's reason. The reason does not affect scheduling, so no thread lock is needed. */
export const dropQuoteOfHold = (sql: Sql, { threadKey, taskId }: QuotingHold): Promise<unknown> =>
  sql.change(updateReason, [threadKey, BigInt(taskId)]);
