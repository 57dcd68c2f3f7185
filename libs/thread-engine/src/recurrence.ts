/** The behaviour of a schedule when a time comes while tasks of its earlier runs are live (R17). */
export type Overlap = 'skip' | 'bufferOne' | 'queue' | 'allow';

/** The missed times that a schedule catches up on (R18). */
export type CatchUp = 'none' | 'latest' | 'all';

/** The result of one time of a schedule. */
export type RunOutcome = 'enqueued' | 'buffered' | 'skipped' | 'missed';

/** The first time later than another, both in milliseconds since 1970; null after the last. */
export type NextTime = (afterMs: number) => number | null;

/** The part of a schedule that its decisions depend on. */
export interface Recurrence {
  readonly name: string;
  readonly jitterMs: number;
  readonly overlap: Overlap;
  readonly catchUp: CatchUp;
  readonly catchUpWindowMs: number;
}

/** A time counts as on time if it is decided within this delay (R18). */
const onTimeMs = 10_000;

/** The first time later than `afterMs` of those that are a multiple of `everyMs` from an anchor. */
export const nextMultiple = (afterMs: number, everyMs: number, anchorMs: number): number =>
  anchorMs + (Math.floor((afterMs - anchorMs) / everyMs) + 1) * everyMs;

const hashOf = (text: string): number => {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193) >>> 0;
  }
  // The last characters, which differ from time to time, must move the high bits as well.
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b) >>> 0;
  return (hash ^ (hash >>> 13)) >>> 0;
};

/** When a time is acted on: the time itself plus its part of the jitter, a hash of name and time (R16). */
export const runAtMsOf = (
  { name, jitterMs }: Pick<Recurrence, 'name' | 'jitterMs'>,
  dueAtMs: number,
): number => dueAtMs + Math.floor((hashOf(`${name} ${dueAtMs}`) / 2 ** 32) * (jitterMs + 1));

/** The position of a schedule: its first undecided time, the clock, and how many times one turn may decide. */
export interface TurnStart {
  readonly firstAtMs: number;
  readonly nowMs: number;
  readonly most: number;
}

/** The times that one turn decides, and the first that it leaves. */
export interface DueTimes {
  readonly dueAtMs: readonly number[];
  readonly nextAtMs: number | null;
  /** Whether the first time that is left is due as well. */
  readonly hasMore: boolean;
}

/**
 * The due times of a schedule, oldest first. Of the times that lie before the catch-up window only the first is
 * among them, so that a schedule that was away for a year is decided as fast as any other (R18).
 */
export const collectDue = (
  recurrence: Recurrence,
  nextTime: NextTime,
  { firstAtMs, nowMs, most }: TurnStart,
): DueTimes => {
  const isDue = (timeMs: number | null): timeMs is number =>
    timeMs !== null && runAtMsOf(recurrence, timeMs) <= nowMs;
  const windowStartMs = nowMs - recurrence.catchUpWindowMs - recurrence.jitterMs - 1;
  const dueAtMs: number[] = [];
  let nextAtMs: number | null = firstAtMs;
  while (dueAtMs.length < most && isDue(nextAtMs)) {
    dueAtMs.push(nextAtMs);
    nextAtMs = nextTime(Math.max(nextAtMs, windowStartMs));
  }
  return { dueAtMs, nextAtMs, hasMore: isDue(nextAtMs) };
};

/** Bounds the search of {@link firstTimeAfterChange} where two dense series never meet. */
const maxComparedTimes = 1_000;

/**
 * The first undecided time of a schedule whose times were replaced. A time that is due and not yet decided is kept if
 * the new times have it too. Otherwise they begin after now (R16).
 */
export const firstTimeAfterChange = (
  { before, after }: { readonly before: NextTime; readonly after: NextTime },
  undecidedAtMs: number | null,
  nowMs: number,
): number | null => {
  let dueAtMs = undecidedAtMs;
  for (let compared = 0; compared < maxComparedTimes && dueAtMs !== null && dueAtMs <= nowMs; compared += 1) {
    const newAtMs = after(dueAtMs - 1);
    if (newAtMs === dueAtMs) return dueAtMs;
    dueAtMs = newAtMs === null ? null : before(newAtMs - 1);
  }
  return after(nowMs);
};

/** The facts that a decision of due times depends on. */
export interface RunFacts {
  readonly due: DueTimes;
  readonly nowMs: number;
  /** How many tasks of the last two runs with a task are live. */
  readonly live: number;
  /** Whether a time has a run already. */
  readonly hasRun: (dueAtMs: number) => boolean;
}

/** One decided time. */
export interface DecidedRun {
  readonly dueAtMs: number;
  readonly outcome: RunOutcome;
}

/** Decides due times, oldest first: whether each is made up for (R18), and whether it overlaps (R17). */
export const decideRuns = (recurrence: Recurrence, { due, nowMs, live, hasRun }: RunFacts): DecidedRun[] => {
  const decided: DecidedRun[] = [];
  const newestAtMs = due.hasMore ? null : due.dueAtMs.at(-1);
  let liveNow = live;
  for (const dueAtMs of due.dueAtMs) {
    if (hasRun(dueAtMs)) continue;
    // A time also waits for earlier ones, whose part of the jitter can be larger than its own.
    const lateMs = nowMs - dueAtMs - recurrence.jitterMs;
    const isMissed = isMissedAt(recurrence, lateMs, dueAtMs === newestAtMs);
    const outcome = isMissed ? 'missed' : outcomeOf(recurrence.overlap, liveNow);
    if (outcome === 'enqueued' || outcome === 'buffered') liveNow += 1;
    decided.push({ dueAtMs, outcome });
  }
  return decided;
};

const isMissedAt = ({ catchUp, catchUpWindowMs }: Recurrence, lateMs: number, isNewest: boolean): boolean => {
  if (lateMs <= onTimeMs) return false;
  if (lateMs > catchUpWindowMs) return true;
  switch (catchUp) {
    case 'none':
      return true;
    case 'latest':
      return !isNewest;
    case 'all':
      return false;
  }
};

const outcomeOf = (overlap: Overlap, live: number): RunOutcome => {
  switch (overlap) {
    case 'skip':
      return live === 0 ? 'enqueued' : 'skipped';
    case 'bufferOne':
      if (live === 0) return 'enqueued';
      return live === 1 ? 'buffered' : 'skipped';
    case 'queue':
    case 'allow':
      return 'enqueued';
  }
};

/**
 * The thread of a schedule's tasks: its own. `bufferOne` and `queue` run them in single file, and need one (R17).
 */
export const scheduledThreadId = (
  { name, overlap }: Pick<Recurrence, 'name' | 'overlap'>,
  threadId: string | null,
): string | null => {
  const isInSingleFile = overlap === 'bufferOne' || overlap === 'queue';
  return threadId ?? (isInSingleFile ? `schedule:${name}` : null);
};
