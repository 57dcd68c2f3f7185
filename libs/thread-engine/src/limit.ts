/** `tasks` dequeues every `perMs`, and at most `burst` more in any window of that length (L2). */
export interface Rate {
  readonly tasks: number;
  readonly perMs: number;
  readonly burst: number;
}

/** The limit of a queue, or of each of its keys. An absent part limits nothing. */
export interface Limit {
  readonly maxInProgress?: number | undefined;
  readonly rate?: Rate | undefined;
}

/** The token bucket of a rate: how many tokens it lacked at a time. A dequeue takes one token. */
export interface Bucket {
  readonly missingTokens: number;
  readonly atMs: number;
}

/** The usage of the limit of a queue or a key. */
export interface Usage {
  readonly inProgress: number;
  /** Null for a full bucket. */
  readonly bucket: Bucket | null;
}

/** Whether a limit can hold a task back. */
export const isLimiting = (limit: Limit | undefined): boolean =>
  limit?.maxInProgress !== undefined || limit?.rate !== undefined;

/** A claim may be this late, but at most a tenth of the window, before tokens are lost. */
const latenessMs = 50;

/**
 * The size of a rate's bucket, and the tokens that it gains in `perMs`. A window has fewer dequeues than both together.
 * A bucket of one token loses what a late claim misses, so a fast rate gets a larger one and pays with a slower refill.
 */
const bucketShapeOf = ({ tasks, perMs, burst }: Rate): { capacity: number; refill: number } => {
  const capacity = Math.max(burst, Math.ceil(Math.min((tasks * latenessMs) / perMs, tasks / 10)));
  return { capacity, refill: Math.min(tasks, tasks + burst + 1 - capacity) };
};

/** A bucket as it is now. It gains nothing while the clock repeats a time, and fits a rate that has changed (L6). */
const refilled = (rate: Rate, bucket: Bucket | null, nowMs: number): Bucket => {
  if (bucket === null) return { missingTokens: 0, atMs: nowMs };
  const { capacity, refill } = bucketShapeOf(rate);
  const atMs = Math.max(bucket.atMs, nowMs);
  const gained = ((atMs - bucket.atMs) * refill) / rate.perMs;
  return { missingTokens: Math.max(0, Math.min(bucket.missingTokens, capacity) - gained), atMs };
};

const tokensOf = (rate: Rate, bucket: Bucket | null, nowMs: number): number =>
  Math.floor(bucketShapeOf(rate).capacity - refilled(rate, bucket, nowMs).missingTokens);

/** The time at which a bucket lacks no more than so many tokens. */
const refilledAtMs = (rate: Rate, { missingTokens, atMs }: Bucket, tolerated: number): number =>
  atMs + Math.ceil(((missingTokens - tolerated) * rate.perMs) / bucketShapeOf(rate).refill);

/** Takes the tokens of so many dequeues. From `fullAtMs` on the bucket need not be kept. */
export const takeTokens = (
  rate: Rate,
  bucket: Bucket | null,
  count: number,
  nowMs: number,
): Bucket & { readonly fullAtMs: number } => {
  const before = refilled(rate, bucket, nowMs);
  const after = { missingTokens: before.missingTokens + count, atMs: before.atMs };
  return { ...after, fullAtMs: refilledAtMs(rate, after, 0) };
};

/** When a limit's rate allows the next dequeue; null if it does now. */
export const rateFreeAtMs = ({ rate }: Limit, { bucket }: Usage, nowMs: number): number | null =>
  rate === undefined || bucket === null || tokensOf(rate, bucket, nowMs) > 0
    ? null
    : refilledAtMs(rate, refilled(rate, bucket, bucket.atMs), bucketShapeOf(rate).capacity - 1);

/** The free slots of a limit (L1): none after it was lowered below what runs (L6), Infinity without a maximum. */
export const freeSlots = ({ maxInProgress = Infinity }: Limit, { inProgress }: Usage): number =>
  Math.max(0, maxInProgress - inProgress);

/** How many tasks a limit's rate lets a dequeue hand out now (L2); Infinity without a rate. */
export const freeTokens = ({ rate }: Limit, { bucket }: Usage, nowMs: number): number =>
  rate === undefined ? Infinity : tokensOf(rate, bucket, nowMs);

/** How many tasks a limit lets start now (L1, L2). */
export const allowanceOf = (limit: Limit, usage: Usage, nowMs: number): number =>
  Math.min(freeSlots(limit, usage), freeTokens(limit, usage, nowMs));

/** Of tasks in the order of their queue, those that their keys allow. A saturated key holds up no other (L3). */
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
