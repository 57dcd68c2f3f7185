import type { Sql } from '../database/pipelined-session.js';
import { HexBytes } from '../database/statement-text.js';
import { deleteLeases } from './leases.js';
import { deleteTasks } from './tasks.js';
import { deleteThreads } from './threads.js';

/** Locked rows that a change leaves nothing of. */
export interface EndedRows {
  readonly taskIds: readonly string[];
  readonly leaseKeys: readonly string[];
  readonly threadKeys: readonly string[];
}

const deleteLastMember = `
  DELETE h, t, l FROM threads h FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = ?
  STRAIGHT_JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = h.thread_key
  WHERE h.thread_key = ?`;

/** One task that ends with its lease and its thread, as most do at a low load, takes one statement. */
export const deleteEndedRows = (sql: Sql, { taskIds, leaseKeys, threadKeys }: EndedRows): void => {
  const [[id], [key]] = [taskIds, threadKeys];
  const isOneOfEach = [taskIds, leaseKeys, threadKeys].every(({ length }) => length === 1);
  if (sql.isPipelined && isOneOfEach && id !== undefined && key !== undefined && leaseKeys[0] === key) {
    sql.defer(deleteLastMember, [BigInt(id), new HexBytes(key)]);
    return;
  }
  deleteTasks(sql, taskIds);
  deleteLeases(sql, leaseKeys);
  deleteThreads(sql, threadKeys);
};
