import { dayMs, isoTime } from '../../shared/time.js';
import { type Check, ofQueue } from './check-parts.js';

/** How long lost commits are reported. After a failover at night, operators must still see them in the morning. */
const shownMs = dayMs;

/** Reports lost commits for every queue that existed at the time, because Spool cannot tell which were affected. */
export const findLostCommits: Check = ({ lostCommits: lost, queues, nowMs }) => {
  if (lost === null || nowMs - lost.noticedAtMs >= shownMs) return [];
  return queues
    .filter(({ ageMs }) => nowMs - ageMs <= lost.noticedAtMs)
    .map((queue) =>
      ofQueue(queue, {
        kind: 'lost-commits',
        severity: 'warning',
        since: isoTime(lost.sinceMs),
        message:
          `The database has lost changes that Spool confirmed between ${isoTime(lost.sinceMs)} and ` +
          `${isoTime(lost.noticedAtMs)}. Tasks of ${queue.name} from that time may be missing, or may run again.`,
        numbers: { lostMs: lost.noticedAtMs - lost.sinceMs },
      }),
    );
};
