/** Finds work that never gets done: tasks that expire, and enqueues that a full queue refuses. */
import { counted, formatCount } from '@spool/contracts';
import { secondMs } from '../../shared/time.js';
import { type Check, hasRecovered, ofQueue, sinceOf } from './check-parts.js';

const leastExpiries = 10;
/**
 * A queue is still reported as refusing tasks for this long after its last refusal. A full queue often dips just below
 * its limit as workers finish tasks.
 */
const refusingMs = 30 * secondMs;

export const findExpiredTasks: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    if (queue.expiries === undefined || queue.expiries.count < leastExpiries) return [];
    const { count, sinceMs } = queue.expiries;
    const isOver = hasRecovered(queue, queue.flow.lastExpiryAtMs ?? sinceMs, nowMs);
    return ofQueue(queue, {
      kind: 'expired-tasks',
      severity: isOver ? 'info' : 'warning',
      since: sinceOf(queue, nowMs, nowMs - sinceMs),
      message: `${counted(count, 'task')} of ${queue.name} expired in the last hour.${isOver ? ' The expiries have stopped.' : ''}`,
      numbers: { expired: count },
    });
  });

export const findFullQueues: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    if (queue.filling === undefined) return [];
    const { live, maxLive, sinceMs, lastRefusalAtMs } = queue.filling;
    const hasRefused = nowMs - (lastRefusalAtMs ?? -Infinity) < refusingMs;
    const nearly = `is nearly full${hasRefused ? ' and has just refused new tasks' : ''}`;
    return ofQueue(queue, {
      kind: 'full-queue',
      severity: live >= maxLive || hasRefused ? 'critical' : 'warning',
      since: sinceOf(queue, nowMs, nowMs - sinceMs),
      message:
        `${queue.name} ${live >= maxLive ? 'is full and refuses new tasks' : nearly}: ` +
        `it has ${counted(live, 'task')}, and its limit is ${formatCount(maxLive)}.`,
      numbers: { live, maxLive },
    });
  });
