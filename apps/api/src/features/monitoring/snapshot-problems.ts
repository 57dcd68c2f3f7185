import type { HealthProblem } from '@spool/contracts';
import { isoTime, minuteMs, secondMs } from '../../shared/time.js';
import type { ProblemFacts } from '../../store/monitoring/problem-facts.js';
import { type Check, ofQueue } from './check-parts.js';
import { inWords } from './problem-words.js';

/**
 * A queue's reads must have been slow for this long before they are reported. Brief slowness is normal after a burst of
 * tasks, while the database purges the deleted rows.
 */
const shortestMs = 15 * secondMs;
/**
 * After reads have been slow for this long, the severity rises from `info` to `warning`. A typical backup also slows
 * reads, but ends sooner and so triggers no alert.
 */
const warningMs = 15 * minuteMs;

const causeOf = ({ oldestTransaction: oldest, nowMs }: ProblemFacts): string =>
  oldest === null
    ? 'A backup or another long transaction on the database server probably keeps an old snapshot.'
    : `Connection ${oldest.connectionId} of the database server has had a transaction open for ${inWords(nowMs - oldest.startedAtMs)}.`;

export const findOldSnapshots: Check = (facts) => {
  const slowQueues = new Map(facts.slowQueues.map((slow) => [slow.queueId, slow]));
  return facts.queues.flatMap((queue): HealthProblem[] => {
    const slow = slowQueues.get(queue.id);
    if (slow === undefined || facts.nowMs - slow.sinceMs < shortestMs) return [];
    const readMs = Math.round(slow.readMs);
    return [
      ofQueue(queue, {
        kind: 'old-snapshot',
        severity: facts.nowMs - slow.sinceMs >= warningMs ? 'warning' : 'info',
        since: isoTime(slow.sinceMs),
        message:
          `The database has not purged the rows of ended tasks, and a read of ${queue.name} from its start takes ` +
          `${readMs} ms. ${causeOf(facts)}`,
        numbers: {
          readMs,
          ...(facts.oldestTransaction === null ? {} : { connectionId: facts.oldestTransaction.connectionId }),
        },
      }),
    ];
  });
};
