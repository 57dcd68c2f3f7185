/** Stands for a queue itself among its limit keys, none of which is empty. */
export const wholeQueue = '';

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

/** The token bucket of a rate: how many tokens it lacked at a time, less its credit. A dequeue takes one token. */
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

/** The lateness that a bucket of one token makes up for. A rate with fewer `tasks` gets less, as it would pay more. */
const credited = { latenessMs: 35, fullFromTasks: 11, mostTokens: 0.7, shareOfRefill: 0.035 } as const;
/** A credit is a multiple of a power of two, so that sums of tokens stay exact. */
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
 * A window has fewer dequeues than the three numbers together (L2). A full bucket gains nothing, so a bucket of one token
 * would lose the time by which each claim is late. A fast rate therefore gets a larger bucket, and a slow rate gets a
 * credit, which never lets two tasks start at once. Both pay with a slower refill.
 */
const bucketShapeOf = (rate: Rate): BucketShape => {
  const { tasks, perMs, burst } = rate;
  const capacity = Math.max(burst, Math.ceil(Math.min((tasks * latenessMs) / perMs, tasks / 10)));
  const credit = capacity === 1 ? creditOf(rate) : 0;
  return { capacity, credit, refill: Math.min(tasks, tasks + burst + 1 - capacity - credit) };
};

/** A bucket as it is now. It gains nothing while the clock repeats a time, and fits a rate that has changed (L6). */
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
  return { ...after, fullAtMs: refilledAtMs(rate, after, -bucketShapeOf(rate).credit) };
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
