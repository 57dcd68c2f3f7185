/**
 * When the breaker of a queue opens, and how it closes. Attempts that end in one transaction are all counted before the
 * breaker decides. An error of a type outside `errorTypes` counts as an attempt but not as a failure. It is not
 * refunded, and does not close the breaker. A failure that is not retryable counts too, and its task still dies (R6).
 */
export interface BreakerPolicy {
  readonly minAttempts: number;
  readonly failureRatio: number;
  readonly windowMs: number;
  readonly probeEveryMs: number;
  readonly rampMs: number;
  readonly refundAttempts: boolean;
  /** The error types that count as failures; empty for all. */
  readonly errorTypes: readonly string[];
}

/** The counts of the attempts that ended in one slice of time. A slice lasts a tenth of the policy's `windowMs`. */
interface WindowSlice {
  readonly fromMs: number;
  readonly attempts: number;
  readonly failures: number;
}

interface ClosedBreaker {
  readonly state: 'closed';
  /** When the breaker last closed; null if it has never been open. */
  readonly sinceMs: number | null;
  readonly slices: readonly WindowSlice[];
}

/**
 * Limit keys take turns as probes, in rounds. An ordinary probe, which rotates by priority and by task, begins a round.
 * Up to three turns follow, each for a key that the round has not had. Then comes another ordinary probe, and so on.
 * A round remembers 100 keys.
 */
interface ProbeRound {
  /** The limit keys that have had a probe in this round. The empty text stands for the tasks without a key. */
  readonly keys: readonly string[];
  /** The turns since the last ordinary probe. */
  readonly turns: number;
}

/** An open breaker hands out only probes: single tasks that test whether the outage is over. */
export interface OpenBreaker {
  readonly state: 'open';
  readonly sinceMs: number;
  /** When the last probe started, or when the breaker opened if there has been no probe yet. */
  readonly probedAtMs: number;
  /** The tasks of the latest probes, oldest first. */
  readonly probedIds?: readonly string[];
  /** The priority of the last ordinary probe. */
  readonly probedPriority?: number | undefined;
  /** Absent until a probe has had a limit key. */
  readonly round?: ProbeRound | undefined;
  readonly reason: string | null;
}

export type Breaker = ClosedBreaker | OpenBreaker;

/** A breaker that has counted nothing yet. */
export const newBreaker: Breaker = { state: 'closed', sinceMs: null, slices: [] };

/**
 * Opens a breaker. If it is already open, its timestamps are kept, so that opening it again can neither add nor delay a
 * probe (B2, B6).
 */
export const openBreaker = (breaker: Breaker, reason: string | null, nowMs: number): Breaker =>
  breaker.state === 'open'
    ? { ...breaker, reason: reason ?? breaker.reason }
    : { state: 'open', sinceMs: nowMs, probedAtMs: nowMs, reason };

/** Closes an open breaker, which then counts attempts from zero (B3, B6). */
export const closeBreaker = (breaker: Breaker, nowMs: number): Breaker =>
  breaker.state === 'open' ? { state: 'closed', sinceMs: nowMs, slices: [] } : breaker;

/** The earliest time at which an open breaker allows its next probe (B2). */
export const nextProbeAtMs = ({ probeEveryMs }: BreakerPolicy, { probedAtMs }: OpenBreaker): number =>
  probedAtMs + probeEveryMs;

const rememberedProbes = 100;

interface Probe {
  readonly id: string;
  readonly priority: number;
  readonly limitKey?: string | null | undefined;
}

/** Without this limit, a queue with hundreds of failing keys would take as many probes to try another priority. */
const turnsInRow = 3;

/** The limit keys that the next probe passes over if it can; none if that probe is an ordinary one (B2). */
export const keysToPass = ({ round }: OpenBreaker): readonly string[] =>
  round === undefined || round.turns >= turnsInRow ? [] : round.keys;

const roundAfter = (breaker: OpenBreaker, key: string): ProbeRound | undefined => {
  const { keys = [], turns = 0 } = breaker.round ?? {};
  const isTurn = keysToPass(breaker).length > 0;
  // A turn goes to a key of the round only if no other key has a task.
  if (keys.length === 0 || keys.length >= rememberedProbes || (isTurn && keys.includes(key)))
    return key === '' ? undefined : { keys: [key], turns: 0 };
  return { keys: [...new Set([...keys, key])], turns: isTurn ? turns + 1 : 0 };
};

/** Records that a probe has started (B2). Forecasts omit `task`, because they only need the time of the next probe. */
export const startProbe = (breaker: OpenBreaker, nowMs: number, task?: Probe): OpenBreaker => {
  if (task === undefined) return { ...breaker, probedAtMs: nowMs };
  const others = (breaker.probedIds ?? []).filter((id) => id !== task.id);
  const probedIds = [...others, task.id].slice(-rememberedProbes);
  const round = roundAfter(breaker, task.limitKey ?? '');
  const probedPriority = (round?.turns ?? 0) > 0 ? breaker.probedPriority : task.priority;
  return { ...breaker, probedAtMs: nowMs, probedIds, probedPriority, round };
};

/** How many ready tasks a claim must read, so that at least one of them was not probed lately. */
export const probeCandidates = ({ probedIds = [] }: OpenBreaker): number => probedIds.length + 1;

export const wasProbed = ({ probedIds = [] }: OpenBreaker, taskId: string): boolean =>
  probedIds.includes(taskId);

/**
 * Chooses the next probe: the first ready task that was not probed lately, or else the task that was probed longest ago
 * (B2). If the first task were always chosen, one task that always fails could keep the breaker open.
 */
export const chooseProbe = <Task extends { readonly id: string }>(
  { probedIds = [] }: OpenBreaker,
  ready: readonly Task[],
): Task | undefined =>
  ready.toSorted((left, right) => probedIds.indexOf(left.id) - probedIds.indexOf(right.id))[0];

/**
 * Whether a task may take the turn of its key (B2). Otherwise the only task of a small key would be a probe in every
 * round, and an outage would use up its attempts or leave it with the longest backoff. So a task that has failed takes
 * the turn only if it was none of the last 100 probes, and never with its last attempt. While the other keys have only
 * such tasks, a customer who keeps pausing can keep the breaker open, because a probe that pauses still uses its
 * `probeEveryMs`.
 */
export const mayTakeTurn = (
  breaker: OpenBreaker,
  { id, attempt, maxAttempts }: Readonly<{ id: string; attempt: number; maxAttempts: number }>,
): boolean => attempt === 0 || (!wasProbed(breaker, id) && attempt + 1 < maxAttempts);

const rampSteps = 10;

/**
 * After a breaker closes, the number of tasks that may run doubles in steps. This is the ramp (B4). Returns the current
 * number and the end of the ramp, or null outside a ramp.
 */
export const rampOf = (
  { rampMs }: BreakerPolicy,
  { state, sinceMs }: Breaker,
  nowMs: number,
): { readonly slots: number; readonly untilMs: number } | null => {
  if (state === 'open' || sinceMs === null || nowMs < sinceMs || nowMs >= sinceMs + rampMs) return null;
  return { slots: 2 ** Math.floor(((nowMs - sinceMs) * rampSteps) / rampMs), untilMs: sinceMs + rampMs };
};

/** How many more tasks a breaker lets start now (B2, B4). */
export const breakerAllowance = (
  policy: BreakerPolicy,
  breaker: Breaker,
  inProgress: number,
  nowMs: number,
): number => {
  if (breaker.state === 'open') return nowMs >= nextProbeAtMs(policy, breaker) ? 1 : 0;
  return Math.max(0, (rampOf(policy, breaker, nowMs)?.slots ?? Infinity) - inProgress);
};

/** An attempt that completed, failed or lapsed. */
export interface EndedAttempt {
  readonly startedAtMs: number;
  readonly maxAttempts: number;
  /** The error of the attempt; null if the attempt completed. */
  readonly failure: { readonly type: string | null; readonly retryable: boolean } | null;
}

const isFailure = ({ errorTypes }: BreakerPolicy, { failure }: EndedAttempt): boolean =>
  failure !== null && (errorTypes.length === 0 || errorTypes.some((type) => type === failure.type));

const windowSlices = 10;

/**
 * Adds attempts to the sliding window, and drops the slices older than `windowMs`. If the clock has stepped back,
 * slices that now lie in the future are dropped too.
 */
const slide = (slices: readonly WindowSlice[], added: WindowSlice, windowMs: number): WindowSlice[] => {
  const kept = slices.filter(({ fromMs }) => fromMs > added.fromMs - windowMs && fromMs <= added.fromMs);
  const last = kept.at(-1);
  if (last === undefined || added.fromMs >= last.fromMs + windowMs / windowSlices) return [...kept, added];
  return [...kept.slice(0, -1), { ...last, ...sumOf([last, added]) }];
};

const sumOf = (slices: readonly WindowSlice[]): Omit<WindowSlice, 'fromMs'> => ({
  attempts: slices.reduce((sum, { attempts }) => sum + attempts, 0),
  failures: slices.reduce((sum, { failures }) => sum + failures, 0),
});

/** Whether an attempt started before the breaker last closed, and so belongs to an outage that is over. */
const isOfLastOutage = ({ sinceMs }: Breaker, { startedAtMs }: EndedAttempt, nowMs: number): boolean =>
  sinceMs !== null && startedAtMs < sinceMs && sinceMs <= nowMs;

const breakerAfter = (
  policy: BreakerPolicy,
  breaker: Breaker,
  ended: readonly EndedAttempt[],
  nowMs: number,
): Breaker => {
  if (breaker.state === 'open') {
    const hasPassed = ended.some(
      ({ failure, startedAtMs }) => failure === null && startedAtMs > breaker.sinceMs,
    );
    return hasPassed ? closeBreaker(breaker, nowMs) : breaker;
  }
  const counted = ended.filter((attempt) => !isOfLastOutage(breaker, attempt, nowMs));
  const failed = counted.filter((attempt) => isFailure(policy, attempt));
  const added = { fromMs: nowMs, attempts: counted.length, failures: failed.length };
  const slices = slide(breaker.slices, added, policy.windowMs);
  const { attempts, failures } = sumOf(slices);
  return attempts >= policy.minAttempts && failures / attempts >= policy.failureRatio
    ? openBreaker(breaker, `${failures} of ${attempts} attempts failed`, nowMs)
    : { ...breaker, slices };
};

/**
 * The highest `maxAttempts` that refunds can reach. An attempt that fails during an outage is refunded by raising the
 * task's `maxAttempts` by one. Without a cap, a failing task could be retried for ever.
 */
const mostAttempts = 1_000;

/** Applies a batch of ended attempts to a breaker (B1, B3). Returns the new breaker and the attempts to refund (B5). */
export const decideBreaker = <Attempt extends EndedAttempt>(
  policy: BreakerPolicy,
  before: Breaker,
  ended: readonly Attempt[],
  nowMs: number,
): { readonly breaker: Breaker; readonly refunded: Attempt[] } => {
  const breaker = breakerAfter(policy, before, ended, nowMs);
  const isOutage = before.state === 'open' || breaker.state === 'open';
  const isRefunded = (attempt: Attempt): boolean =>
    (isOutage || isOfLastOutage(before, attempt, nowMs)) &&
    isFailure(policy, attempt) &&
    attempt.failure?.retryable === true &&
    attempt.maxAttempts < mostAttempts;
  return { breaker, refunded: policy.refundAttempts ? ended.filter(isRefunded) : [] };
};
