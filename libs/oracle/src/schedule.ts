/** A schedule with an interval, whose overlap and catch-up policies skip no time: every time has a task (R16). */
export interface IntervalSchedule {
  readonly name: string;
  readonly everyMs: number;
  readonly anchorMs: number;
  /** When it was created: its first time is the first after it. */
  readonly createdAtMs: number;
}

/** A task of a schedule as the service shows it. */
export interface ScheduledTask {
  readonly id: string;
  readonly dueAtMs: number;
  readonly enqueuedAtMs: number;
}

/** The violations of R16 among the tasks of a schedule: too many, too few, too early, or not at one of its times. */
export const violationsOfSchedule = (
  { name, everyMs, anchorMs, createdAtMs }: IntervalSchedule,
  tasks: readonly ScheduledTask[],
): string[] => {
  const violations: string[] = [];
  const idsByTime = new Map<number, string[]>();
  for (const { id, dueAtMs, enqueuedAtMs } of tasks) {
    idsByTime.set(dueAtMs, [...(idsByTime.get(dueAtMs) ?? []), id]);
    if ((dueAtMs - anchorMs) % everyMs !== 0)
      violations.push(`task ${id} of ${name} is of ${dueAtMs}, which is no time of it`);
    if (enqueuedAtMs < dueAtMs)
      violations.push(`task ${id} of ${name} was enqueued ${dueAtMs - enqueuedAtMs} ms early`);
  }
  for (const [dueAtMs, ids] of idsByTime)
    if (ids.length > 1) violations.push(`the time ${dueAtMs} of ${name} has the tasks ${ids.join(', ')}`);
  const times = [...idsByTime.keys()].sort((left, right) => left - right);
  const last = times.at(-1);
  if (last === undefined) return [...violations, `${name} has no task`];
  let time = anchorMs + (Math.floor((createdAtMs - anchorMs) / everyMs) + 1) * everyMs;
  for (; time < last; time += everyMs)
    if (!idsByTime.has(time)) violations.push(`the time ${time} of ${name} has no task, but ${last} has one`);
  return violations;
};
