import type { HealthProblem } from '@spool/contracts';
import { isoTime, minuteMs } from '../../shared/time.js';
import type { Check } from './check-parts.js';
import { inWords } from './problem-words.js';

/** A schedule that is this late is reported as critical, because it is not catching up by itself. */
const criticalLatenessMs = 5 * minuteMs;

/** Finds late schedules. Skips those outside `queues`, which lists only the queues that the caller may access. */
export const findLateSchedules: Check = ({ lateSchedules, queues, nowMs }) => {
  const names = new Map(queues.map(({ id, name }) => [id, name]));
  return lateSchedules.flatMap(({ name, queueId, runAtMs }): HealthProblem[] => {
    const queue = names.get(queueId);
    if (queue === undefined) return [];
    const lateMs = nowMs - runAtMs;
    return [
      {
        kind: 'late-schedule',
        severity: lateMs >= criticalLatenessMs ? 'critical' : 'warning',
        since: isoTime(runAtMs),
        queue,
        subject: { type: 'schedule', id: name, scope: null },
        taskId: null,
        message: `Schedule ${name} is ${inWords(lateMs)} late: its task has not been enqueued to ${queue}.`,
        numbers: { lateMs },
      },
    ];
  });
};

export const findInvalidSchedules: Check = ({ invalidSchedules, queues }) => {
  const names = new Map(queues.map(({ id, name }) => [id, name]));
  return invalidSchedules.flatMap(({ name, queueId, updatedAtMs, reason }): HealthProblem[] => {
    const queue = names.get(queueId);
    if (queue === undefined) return [];
    return [
      {
        kind: 'invalid-schedule',
        severity: 'warning',
        since: isoTime(updatedAtMs),
        queue,
        subject: { type: 'schedule', id: name, scope: null },
        taskId: null,
        message: `Schedule ${name}: ${reason}`,
        numbers: {},
      },
    ];
  });
};
