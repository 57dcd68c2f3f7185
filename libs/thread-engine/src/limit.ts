/** The key under which the limit of the whole queue is kept. No real limit key is empty, so the two cannot collide. */
export const wholeQueue = '';

/** A rate limit of `tasks` dequeues per `perMs`. Any window of that length may have up to `burst` more (L2). */
export interface Rate {
  readonly tasks: number;
  readonly perMs: number;
  readonly burst: number;
}

/** The limit for a whole queue, or for each limit key. An omitted field means no limit of that kind. */
export interface Limit {
  readonly maxInProgress?: number | undefined;
  readonly rate?: Rate | undefined;
}

/**
 * The token bucket of a rate limit. Each dequeued task takes one token. `missingTokens` is how far the bucket was below
 * its capacity at `atMs`. It can be negative, because some buckets hold a fraction of a token beyond their capacity
 * (see {@link bucketShapeOf}).
 */
export interface Bucket {
  readonly missingTokens: number;
  readonly atMs: number;
}

/** How much of its limit a queue or a limit key is using. */
export interface Usage {
  readonly inProgress: number;
  /** The token bucket; null if it is full. */
  readonly bucket: Bucket | null;
}

/** Whether a limit can hold a task back. */
export const isLimiting = (limit: Limit | undefined): boolean =>
  limit?.maxInProgress !== undefined || limit?.rate !== undefined;

/**
 * A full bucket gains no tokens, so a claim that comes late loses throughput. To avoid that, a bucket has room for the
 * tokens that accrue in this time, or in a tenth of the rate's window if that is shorter.
 */
const latenessMs = 50;

/**
 * The credit is a fraction of a token that a one-token bucket may hold in addition, to make up for late claims. It
 * covers a delay of `latenessMs`, but is at most `mostTokens`, and at most `shareOfRefill` of the rate's `tasks`. A
 * rate with fewer than `fullFromTasks` tasks gets only a part of that credit.
 * The reason is that a credit can slow the refill, which costs such a rate a larger share of its throughput.
 */
const credited = { latenessMs: 35, fullFromTasks: 11, mostTokens: 0.7, shareOfRefill: 0.035 } as const;
/** A credit is rounded down to a multiple of this power of two, so that floating-point sums of tokens stay exact. */
const creditUnit = 2 ** -10;

const creditOf = ({ tasks, perMs }: Rate): number => {
  const wanted = Math.min(
    (tasks * credited.latenessMs) / perMs,
    tasks * credited.shareOfRefill,
    credited.mostTokens,
  );
  const share = Math.min(1, (tasks - 1) / (credited.fullFromTasks - 1));
  return Math.floor((wanted * share) / creditUnit) * creditUnit;
};

interface BucketShape {
  /** How many tasks can start at once. */
  readonly capacity: number;
  /** The fraction of a token that the bucket holds beyond its capacity. */
  readonly credit: number;
  /** The tokens that the bucket gains in `perMs`. */
  readonly refill: number;
}

/**
 * Sizes the token bucket of a rate limit. Any window of `perMs` has fewer dequeues than capacity + credit + refill
 * (L2).
 *
 * A full bucket gains no tokens, so a bucket of one token would lose throughput whenever a claim comes late. A fast
 * rate therefore gets a larger bucket. A slow rate gets a credit, which is a fraction of a token and never lets two
 * tasks start at once. The refill is reduced as far as needed to keep the sum within the limit, which costs a
 * rate without a `burst` up to 3.5% of its speed.
 */
const bucketShapeOf = (rate: Rate): BucketShape => {
  const { tasks, perMs, burst } = rate;
  const capacity = Math.max(burst, Math.ceil(Math.min((tasks * latenessMs) / perMs, tasks / 10)));
  const credit = capacity === 1 ? creditOf(rate) : 0;
  return { capacity, credit, refill: Math.min(tasks, tasks + burst + 1 - capacity - credit) };
};

/**
 * Refills a bucket up to now, and fits it to a rate that has changed (L6). After the clock has stepped back, the bucket
 * gains nothing until the clock has caught up.
 */
const refilled = (rate: Rate, bucket: Bucket | null, nowMs: number): Bucket => {
  const { capacity, credit, refill } = bucketShapeOf(rate);
  const full = 0 - credit;
  if (bucket === null) return { missingTokens: full, atMs: nowMs };
  const atMs = Math.max(bucket.atMs, nowMs);
  const gained = ((atMs - bucket.atMs) * refill) / rate.perMs;
  return { missingTokens: Math.max(full, Math.min(bucket.missingTokens, capacity) - gained), atMs };
};

const tokensOf = (rate: Rate, bucket: Bucket | null, nowMs: number): number =>
  Math.floor(bucketShapeOf(rate).capacity - refilled(rate, bucket, nowMs).missingTokens);

/** The time at which a bucket will be at most `tolerated` tokens short of its capacity. */
const refilledAtMs = (rate: Rate, { missingTokens, atMs }: Bucket, tolerated: number): number =>
  atMs + Math.ceil(((missingTokens - tolerated) * rate.perMs) / bucketShapeOf(rate).refill);

/** Takes `count` tokens. From `fullAtMs` on the bucket is full again, and need not be stored. */
export const takeTokens = (
  rate: Rate,
  bucket: Bucket | null,
  count: number,
  nowMs: number,
): Bucket & { readonly fullAtMs: number } => {
  const before = refilled(rate, bucket, nowMs);
  const after = { missingTokens: before.missingTokens + count, atMs: before.atMs };
  return { ...after, fullAtMs: refilledAtMs(rate, after, -bucketShapeOf(rate).credit) };
};

/** When a limit's rate allows the next dequeue; null if it does now. */
export const rateFreeAtMs = ({ rate }: Limit, { bucket }: Usage, nowMs: number): number | null =>
  rate === undefined || bucket === null || tokensOf(rate, bucket, nowMs) > 0
    ? null
    : refilledAtMs(rate, refilled(rate, bucket, bucket.atMs), bucketShapeOf(rate).capacity - 1);

/**
 * The free slots of a limit (L1): Infinity without a maximum, and 0 if more tasks run than a lowered limit allows (L6).
 */
export const freeSlots = ({ maxInProgress = Infinity }: Limit, { inProgress }: Usage): number =>
  Math.max(0, maxInProgress - inProgress);

/** How many tasks a limit's rate lets a dequeue hand out now (L2); Infinity without a rate. */
export const freeTokens = ({ rate }: Limit, { bucket }: Usage, nowMs: number): number =>
  rate === undefined ? Infinity : tokensOf(rate, bucket, nowMs);

/** How many tasks a limit lets start now (L1, L2). */
export const allowanceOf = (limit: Limit, usage: Usage, nowMs: number): number =>
  Math.min(freeSlots(limit, usage), freeTokens(limit, usage, nowMs));

/** Keeps the tasks that the limits of their keys allow, in order. A key at its limit does not block other keys (L3). */
export const admitByKey = <Task extends { readonly limitKey: string | null }>(
  tasks: readonly Task[],
  allowanceOfKey: (limitKey: string) => number,
): Task[] => {
  const allowances = new Map<string, number>();
  return tasks.filter(({ limitKey }) => {
    if (limitKey === null) return true;
    const allowance = allowances.get(limitKey) ?? allowanceOfKey(limitKey);
    allowances.set(limitKey, allowance - 1);
    return allowance > 0;
  });
};
