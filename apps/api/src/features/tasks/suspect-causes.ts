import type { Cause } from '@spool/contracts';
import { isIsolated, isSuspect } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { findSuspectsInTheWay, readLapses } from '../../store/suspects.js';

const shownHolders = 10;

/**
 * The cause for a ready suspect while workers of its queue have no room for it. It has the code of a limit, because
 * programs of earlier releases know every code. The suspects of other queues are not named: the caller may not see them.
 */
export const causesOfSuspect = async (
  sql: Sql,
  { id, queueId, queue }: { readonly id: string; readonly queueId: number; readonly queue: string },
): Promise<Cause[]> => {
  const task = await readLapses(sql, id);
  if (task === null || !isSuspect(task)) return [];
  const found = await findSuspectsInTheWay(sql, { queueId, isIsolated: isIsolated(task) }, shownHolders);
  if (found.length === 0) return [];
  const holders = found
    .filter((one) => one.queueId === queueId)
    .map(({ taskId, workerId }) => ({ taskId, workerId }));
  return [{ code: 'in_progress_limit', suspect: true, taskId: id, queue, limit: 1, holders }];
};
