/** The rules about times that leave the service a choice. The model cannot predict them, so these functions judge them. */

/** The rate of a queue or of a key. */
export interface Rate {
  tasks: number;
  perMs: number;
  burst: number;
}

/**
 * L2: describes the first window of `perMs` that has more dequeues than `tasks + burst`; null if there is none. A window
 * includes its start and not its end.
 */
export function violationOfRate(
  { tasks, perMs, burst }: Rate,
  dequeuedAtMs: readonly number[],
): string | null {
  const times = dequeuedAtMs.toSorted((left, right) => left - right);
  const allowed = tasks + burst;
  const fromMs = times.find((atMs, index) => (times[index + allowed] ?? Infinity) - atMs < perMs);
  return fromMs === undefined ? null : `more than ${allowed} dequeues in the ${perMs} ms from ${fromMs} on`;
}

/** The end of an attempt. */
export interface Ending {
  atMs: number;
  hasFailed: boolean;
}

/**
 * B1: the states that a closed breaker may be in after the last of these endings. Its window reaches back between nine
 * tenths of `windowMs` and all of it.
 */
export function allowedStates(
  { minAttempts, failureRatio, windowMs }: { minAttempts: number; failureRatio: number; windowMs: number },
  endings: readonly Ending[],
): ('open' | 'closed')[] {
  const nowMs = endings.at(-1)?.atMs ?? 0;
  const shortestMs = (windowMs * 9) / 10;
  const longerMs = endings
    .map(({ atMs }) => nowMs - atMs)
    .filter((ageMs) => ageMs > shortestMs && ageMs < windowMs);
  return [shortestMs, ...longerMs].map((reachMs) => {
    const seen = endings.filter(({ atMs }) => nowMs - atMs <= reachMs);
    const failed = seen.filter(({ hasFailed }) => hasFailed);
    return seen.length >= minAttempts && failed.length / seen.length >= failureRatio ? 'open' : 'closed';
  });
}

/** A time in which a breaker was open. */
export interface OpenSpan {
  fromMs: number;
  toMs: number;
}

/** The times of those dequeues that were probes, in order. */
export function probesIn({ fromMs, toMs }: OpenSpan, dequeuedAtMs: readonly number[]): number[] {
  return dequeuedAtMs.filter((atMs) => atMs > fromMs && atMs < toMs).sort((left, right) => left - right);
}

/** B2: describes the first probe that came too soon after the opening or another probe; null if there is none. */
export function violationOfProbes(
  probeEveryMs: number,
  span: OpenSpan,
  dequeuedAtMs: readonly number[],
): string | null {
  const probes = probesIn(span, dequeuedAtMs);
  const earlyMs = probes.find((atMs, index) => atMs - (probes[index - 1] ?? span.fromMs) < probeEveryMs);
  return earlyMs === undefined ? null : `a probe at ${earlyMs}, before ${probeEveryMs} ms had passed`;
}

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
