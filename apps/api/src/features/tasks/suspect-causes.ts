import type { Cause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { findSuspectsInTheWay } from '../../store/monitoring/waiting-suspects.js';

const shownHolders = 10;

/**
 * Explains why a ready task waits if it is suspected of crashing workers, and the queue's workers already run other
 * suspects (R33). The cause reuses the code of a limit, because programs written for earlier releases would not know a
 * new code. Suspects of other queues are not named, because the caller may not see them.
 */
export const causesOfSuspect = async (
  sql: Sql,
  { id, queueId, queue }: { readonly id: string; readonly queueId: number; readonly queue: string },
): Promise<Cause[]> => {
  const found = await findSuspectsInTheWay(sql, queueId, id);
  if (found.length === 0) return [];
  const holders = found
    .filter((one) => one.queueId === queueId)
    .slice(0, shownHolders)
    .map(({ taskId, workerId }) => ({ taskId, workerId }));
  return [{ code: 'in_progress_limit', suspect: true, taskId: id, queue, limit: 1, holders }];
};
