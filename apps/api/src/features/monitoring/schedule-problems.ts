import type { HealthProblem } from '@spool/contracts';
import { isoTime, minuteMs } from '../../shared/time.js';
import type { Check } from './check-parts.js';
import { inWords } from './problem-words.js';

/** A schedule that is this late is reported as critical, because it is not catching up by itself. */
const criticalLatenessMs = 5 * minuteMs;

/** Finds late schedules. Skips those outside `queues`, which lists only the queues that the caller may access. */
export const findLateSchedules: Check = ({ lateSchedules, stoppedSchedules, queues, nowMs }) => {
  const names = new Map(queues.map(({ id, name }) => [id, name]));
  const late = lateSchedules.map(({ name, queueId, runAtMs }) => ({
    name,
    queueId,
    since: isoTime(runAtMs),
    lateMs: nowMs - runAtMs,
    message: `Schedule ${name} is ${inWords(nowMs - runAtMs)} late: its task has not been enqueued to ${names.get(queueId)}.`,
  }));
  const stopped = stoppedSchedules.map(({ name, queueId, sinceMs, lateMs }) => ({
    name,
    queueId,
    since: isoTime(sinceMs),
    lateMs,
    message: `Schedule ${name} leaves out the next ${inWords(lateMs)}, because the database's clock was set back. It says ${isoTime(nowMs)} now. If that is wrong, correct the clock. Otherwise pause and resume the schedule.`,
  }));
  return [...late, ...stopped].flatMap(({ name, queueId, since, lateMs, message }): HealthProblem[] => {
    const queue = names.get(queueId);
    if (queue === undefined) return [];
    return [
      {
        kind: 'late-schedule',
        severity: lateMs >= criticalLatenessMs ? 'critical' : 'warning',
        since,
        queue,
        subject: { type: 'schedule', id: name, scope: null },
        taskId: null,
        message,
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
