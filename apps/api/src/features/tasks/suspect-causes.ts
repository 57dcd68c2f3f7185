import type { Cause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { findSuspectsInTheWay } from '../../store/monitoring/waiting-suspects.js';

const shownHolders = 10;

/**
 * The cause for a ready suspect while workers of its queue have no room for it. It has the code of a limit, because
 * programs of earlier releases know every code. The suspects of other queues are not named: the caller may not see them.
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
