import type { Cause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { findSuspectsInTheWay } from '../../store/monitoring/waiting-suspects.js';

const shownHolders = 10;

/**
 * Explains the wait of a suspect, which is a task that may be crashing its workers. A suspect waits while the queue's
 * workers are running other suspects (R33). The cause has the code `in_progress_limit`.
 * Suspects in other queues are not listed, because the caller may not have access to them.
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
