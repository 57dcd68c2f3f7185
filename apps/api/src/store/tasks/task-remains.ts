import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { deleteFailedAttempts } from './failed-attempts.js';
import { deletePayloads } from './payloads.js';
import { deleteTags, type TaggedTask } from './task-tags.js';

/** What tells which rows of other tables a task has. */
export interface RemovedTask extends TaggedTask {
  readonly payloadBytes: number;
}

/** The SELECT list for a {@link RemovedTask}. */
export const removedColumns = 'id, tags, payload_bytes AS payloadBytes';

/**
 * Deletes the failed attempts, logs, tags and payloads of tasks. Call it in the transaction that deletes the last row of
 * each task, and not when a task moves to another table.
 */
export const deleteRemains = (sql: Sql, tasks: readonly RemovedTask[]): void => {
  deleteFailedAttempts(sql, idsOf(tasks));
  deleteTags(sql, tasks);
  deletePayloads(sql, tasks);
};
