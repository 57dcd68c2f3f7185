import { setTimeout as pause } from 'node:timers/promises';
import { type IntervalSchedule, violationsOfSchedule } from '@spool/oracle/timing.js';
import { ApiReader } from './clients.js';
import type { Finding } from '../history.js';
import type { Installation } from '../installation.js';

/** The queue of the scheduled tasks. No client works on it, so that each stays where the check finds it. */
const queue = 'scheduled';
const everyMs = 1_000;
/** Half of the schedules act at a whole second, at which others act as well. */
const anchorsMs = [0, 0, 250, 600];
const firstTaskTimeoutMs = 20_000;

const nameOf = (index: number): string => `ticks-${index + 1}`;

/** Creates schedules that enqueue a task each second. */
export const prepareSchedules = async (installation: Installation): Promise<void> => {
  const reader = new ApiReader(installation);
  await reader.putQueue(queue, {});
  for (const [index, anchorMs] of anchorsMs.entries())
    await reader.putSchedule(nameOf(index), {
      queue,
      task: { payload: nameOf(index) },
      specs: [{ everyMs, anchor: new Date(anchorMs).toISOString() }],
      overlap: 'allow',
    });
};

/** Ends the schedules, and finds times with two tasks, without a task, or with a task too early (R16). */
export const checkSchedules = async (installation: Installation): Promise<Finding[]> => {
  const reader = new ApiReader(installation);
  await untilEachHasRun(reader);
  const schedules: IntervalSchedule[] = [];
  for (const [index, anchorMs] of anchorsMs.entries()) {
    const { name, createdAt } = await reader.pauseSchedule(nameOf(index));
    schedules.push({ name, everyMs, anchorMs, createdAtMs: Date.parse(createdAt) });
  }
  const tasks = (await reader.tasks(queue)).flatMap(({ id, enqueuedAt, schedule }) =>
    schedule === undefined
      ? []
      : [
          {
            id,
            name: schedule.name,
            dueAtMs: Date.parse(schedule.dueAt),
            enqueuedAtMs: Date.parse(enqueuedAt),
          },
        ],
  );
  return schedules.flatMap((schedule) =>
    violationsOfSchedule(
      schedule,
      tasks.filter(({ name }) => name === schedule.name),
    ).map((text) => ({ rule: 'R16', text })),
  );
};

/** A schedule without a task by then is a finding of the check. */
const untilEachHasRun = async (reader: ApiReader): Promise<void> => {
  const deadlineMs = performance.now() + firstTaskTimeoutMs;
  for (;;) {
    const seen = new Set((await reader.tasks(queue)).map(({ schedule }) => schedule?.name));
    if (seen.size >= anchorsMs.length || performance.now() > deadlineMs) return;
    await pause(100);
  }
};
