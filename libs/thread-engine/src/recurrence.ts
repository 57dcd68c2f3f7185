/** What a schedule does if a run falls due while tasks from its earlier runs are still live (R17). */
export type Overlap = 'skip' | 'bufferOne' | 'queue' | 'allow';

/** The missed times that a schedule catches up on (R18). */
export type CatchUp = 'none' | 'latest' | 'all';

/** What happened at one due time of a schedule. */
export type RunOutcome = 'enqueued' | 'buffered' | 'skipped' | 'missed';

/** Returns a schedule's first time after `afterMs`, or null if there is none. Times are in milliseconds since 1970. */
export type NextTime = (afterMs: number) => number | null;

/** The part of a schedule that its decisions depend on. */
export interface Recurrence {
  readonly name: string;
  readonly jitterMs: number;
  readonly overlap: Overlap;
  readonly catchUp: CatchUp;
  readonly catchUpWindowMs: number;
  /** Whether the latest missed time runs even if it is older than the window. */
  readonly catchUpBeyondWindow?: boolean | undefined;
}

/** A run counts as punctual if it is decided within this delay (R18). */
const onTimeMs = 10_000;

/** The first time after `afterMs` that is a whole number of intervals away from the anchor. */
export const nextMultiple = (afterMs: number, everyMs: number, anchorMs: number): number =>
  anchorMs + (Math.floor((afterMs - anchorMs) / everyMs) + 1) * everyMs;

const hashOf = (text: string): number => {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193) >>> 0;
  }
  // Mix the bits once more. The texts for consecutive due times differ only in their last characters, which must also
  // affect the high bits of the hash.
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b) >>> 0;
  return (hash ^ (hash >>> 13)) >>> 0;
};

/** Returns a run's due time plus its jitter. The jitter is a hash of the schedule's name and the due time (R16). */
export const runAtMsOf = (
  { name, jitterMs }: Pick<Recurrence, 'name' | 'jitterMs'>,
  dueAtMs: number,
): number => dueAtMs + Math.floor((hashOf(`${name} ${dueAtMs}`) / 2 ** 32) * (jitterMs + 1));

/** The input for one pass over a schedule. The pass starts at `firstAtMs`, and handles up to `most` due times. */
export interface TurnStart {
  readonly firstAtMs: number;
  readonly nowMs: number;
  readonly most: number;
}

/** The due times that one pass handles. The next pass starts at `nextAtMs`. */
export interface DueTimes {
  readonly dueAtMs: readonly number[];
  readonly nextAtMs: number | null;
  /** Whether `nextAtMs` is already due too. */
  readonly hasMore: boolean;
}

/**
 * The latest time after `afterMs` and up to `untilMs`, or null. `nextTime` only looks forwards, so this function
 * bisects the range.
 */
const latestTime = (nextTime: NextTime, afterMs: number, untilMs: number): number | null => {
  let latestMs: number | null = null;
  for (let [lowMs, highMs] = [afterMs, untilMs]; lowMs < highMs;) {
    const middleMs = Math.floor((lowMs + highMs) / 2);
    const foundMs = nextTime(middleMs);
    if (foundMs !== null && foundMs <= highMs) lowMs = latestMs = foundMs;
    else highMs = middleMs;
  }
  return latestMs;
};

/**
 * Collects the due times of a schedule, oldest first. Of the times before the catch-up window, only the first is
 * included, and the last if that can still run. A schedule that is a year behind therefore costs no more than any other (R18).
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
    const atMs: number = nextAtMs;
    dueAtMs.push(atMs);
    const followingMs = nextTime(Math.max(atMs, windowStartMs));
    const looksBack = recurrence.catchUpBeyondWindow === true && !isDue(followingMs);
    nextAtMs = (looksBack ? latestTime(nextTime, atMs, windowStartMs) : null) ?? followingMs;
  }
  return { dueAtMs, nextAtMs, hasMore: isDue(nextAtMs) };
};

/**
 * The most due times that {@link firstTimeAfterChange} compares. The search could otherwise be very long, if a
 * schedule's old and new times are frequent and never coincide.
 */
const maxComparedTimes = 1_000;

/**
 * Returns the time at which a schedule continues after its timing was changed. A run that is due but not yet handled is
 * kept if the new timing has the same time. Otherwise the schedule continues at its next new time after now (R16).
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

/** A schedule waits for a clock that was set back by up to this time (R16). */
export const clockToleranceMs = 300_000;

/**
 * Whether a schedule has passed a time that lies beyond the tolerance, so the clock must have been set back (R16).
 * `undecidedAtMs` is the first time that it has not passed, or null if it has passed them all.
 */
export const isAheadOfClock = (nextTime: NextTime, undecidedAtMs: number | null, nowMs: number): boolean =>
  (nextTime(nowMs + clockToleranceMs) ?? Infinity) < (undecidedAtMs ?? Infinity);

/** The input for {@link decideRuns}. */
export interface RunFacts {
  readonly due: DueTimes;
  readonly nowMs: number;
  /** How many of the schedule's last two tasks are live. */
  readonly live: number;
  /** Whether this due time already has a run that must stay. */
  readonly hasRun: (dueAtMs: number) => boolean;
}

/** The outcome for one due time of a schedule. */
export interface DecidedRun {
  readonly dueAtMs: number;
  readonly outcome: RunOutcome;
}

/** Decides the outcome for each due time, oldest first, by the policies for catch-up (R18) and overlap (R17). */
export const decideRuns = (recurrence: Recurrence, { due, nowMs, live, hasRun }: RunFacts): DecidedRun[] => {
  const decided: DecidedRun[] = [];
  const newestAtMs = due.hasMore ? null : due.dueAtMs.at(-1);
  let liveNow = live;
  for (const dueAtMs of due.dueAtMs) {
    if (hasRun(dueAtMs)) continue;
    // Subtract the maximum jitter, because a run also waits for earlier runs, whose jitter may be larger than its own.
    const lateMs = nowMs - dueAtMs - recurrence.jitterMs;
    const isMissed = isMissedAt(recurrence, lateMs, dueAtMs === newestAtMs);
    const outcome = isMissed ? 'missed' : outcomeOf(recurrence.overlap, liveNow);
    if (outcome === 'enqueued' || outcome === 'buffered') liveNow += 1;
    decided.push({ dueAtMs, outcome });
  }
  return decided;
};

const isMissedAt = (recurrence: Recurrence, lateMs: number, isNewest: boolean): boolean => {
  const { catchUp, catchUpWindowMs, catchUpBeyondWindow = false } = recurrence;
  if (lateMs <= onTimeMs) return false;
  if (lateMs > catchUpWindowMs && !(catchUpBeyondWindow && isNewest)) return true;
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
 * The thread id for a schedule's tasks. The overlap policies `bufferOne` and `queue` must run tasks one at a time, so
 * they use a thread named after the schedule if `threadId` is null (R17).
 */
export const scheduledThreadId = (
  { name, overlap }: Pick<Recurrence, 'name' | 'overlap'>,
  threadId: string | null,
): string | null => {
  const isInSingleFile = overlap === 'bufferOne' || overlap === 'queue';
  return threadId ?? (isInSingleFile ? `schedule:${name}` : null);
};
