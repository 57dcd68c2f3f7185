import {
  type Breaker,
  breakerAllowance,
  type BreakerPolicy,
  nextProbeAtMs,
  type OpenBreaker,
  startProbe,
} from './breaker.js';
import {
  admitByKey,
  allowanceOf,
  type Bucket,
  freeTokens,
  isLimiting,
  type Limit,
  rateFreeAtMs,
  takeTokens,
  type Usage,
} from './limit.js';
import { splitRank } from './ordering.js';

/** Stands for a queue itself among its limit keys, none of which is empty. */
export const wholeQueue = '';

export interface QueueLimits extends Limit {
  readonly perKey?: Limit | undefined;
}

/** What a queue uses of its limits at one instant. The maps are by limit key, and have the {@link wholeQueue} too. */
export interface QueueUsage {
  readonly inProgress: ReadonlyMap<string, number>;
  /** A full bucket is null. The buckets of keys may be added later. */
  readonly buckets: ReadonlyMap<string, Bucket | null>;
  readonly breaker: { readonly policy: BreakerPolicy; readonly breaker: Breaker } | null;
  readonly nowMs: number;
}

export interface Keyed {
  readonly limitKey: string | null;
}

/** How many tasks the limits and the breaker of a queue let start (L1 to L3, B2, B4). Without them, the room is unlimited. */
export class Room {
  readonly nowMs: number;
  readonly inProgress: Map<string, number>;
  breaker: QueueUsage['breaker'];
  /** The buckets from which tokens were taken, by limit key. */
  readonly changedBuckets = new Map<string, ReturnType<typeof takeTokens>>();
  hasStartedProbe = false;
  private readonly buckets: Map<string, Bucket | null>;

  constructor(
    private readonly limits: QueueLimits,
    usage: QueueUsage = { inProgress: new Map(), buckets: new Map(), breaker: null, nowMs: 0 },
  ) {
    this.nowMs = usage.nowMs;
    this.inProgress = new Map(usage.inProgress);
    this.buckets = new Map(usage.buckets);
    this.breaker = usage.breaker;
  }

  /** How many more tasks may start in the queue. */
  get ofQueue(): number {
    const usage = this.usageOf(wholeQueue);
    const ofLimit = allowanceOf(this.limits, usage, this.nowMs);
    if (this.breaker === null) return ofLimit;
    const { policy, breaker } = this.breaker;
    return Math.min(ofLimit, breakerAllowance(policy, breaker, usage.inProgress, this.nowMs));
  }

  /** How many more tasks of a key may start. Its bucket must have been added. */
  ofKey(key: string): number {
    const ofLimit = allowanceOf(this.limitOf(key), this.usageOf(key), this.nowMs);
    // Only one of the candidates for a probe starts, so a key with any room admits them all.
    return this.probe !== null && ofLimit > 0 ? Infinity : ofLimit;
  }

  /** Of tasks in order, those that their keys allow. */
  admit<Task extends Keyed>(tasks: readonly Task[]): readonly Task[] {
    return isLimiting(this.limits.perKey) ? admitByKey(tasks, (key) => this.ofKey(key)) : tasks;
  }

  /** The keys of these tasks whose buckets are needed, and have not been added. */
  keysWithoutBucket(tasks: readonly Keyed[]): string[] {
    if (this.limits.perKey?.rate === undefined) return [];
    return tasks.flatMap(({ limitKey }) => (limitKey === null || this.buckets.has(limitKey) ? [] : limitKey));
  }

  addBucket(key: string, bucket: Bucket | null): void {
    this.buckets.set(key, bucket);
  }

  /** Subtracts tasks whose leases start at a time: their slots, their tokens, and the probe of an open breaker. */
  take(tasks: readonly (Keyed & { readonly id: string; readonly rank: number })[], atMs: number): void {
    const counts = countsOf(tasks);
    for (const [key, count] of counts) this.inProgress.set(key, this.usageOf(key).inProgress + count);
    this.takeTokens(counts, atMs);
    const [task] = tasks;
    if (this.breaker?.breaker.state !== 'open' || task === undefined) return;
    const probe = { id: task.id, priority: splitRank(task.rank).priority };
    this.breaker = { policy: this.breaker.policy, breaker: startProbe(this.breaker.breaker, atMs, probe) };
    this.hasStartedProbe = true;
  }

  /** Whether the tasks that were taken can reserve members: they are no probes, and the queue's rate has tokens left (A7). */
  get mayReserve(): boolean {
    return this.probe === null && this.tokensOf(wholeQueue) > 0;
  }

  /** Of reserved members in order, takes those that the rates allow. They need tokens, but no slots (A7). */
  takeReserved<Member extends Keyed>(members: readonly Member[], atMs: number): Member[] {
    const admitted = admitByKey(members, (key) => this.tokensOf(key)).slice(0, this.tokensOf(wholeQueue));
    this.takeTokens(countsOf(admitted), atMs);
    return admitted;
  }

  /** The open breaker, and for how long its next probe has been due; null unless the breaker is open. */
  get probe(): { readonly breaker: OpenBreaker; readonly dueForMs: number } | null {
    if (this.breaker?.breaker.state !== 'open') return null;
    const { policy, breaker } = this.breaker;
    return { breaker, dueForMs: this.nowMs - nextProbeAtMs(policy, breaker) };
  }

  /** The time until the next probe, or until an empty bucket gets a token; undefined if neither is ahead (L6). */
  get retryInMs(): number | undefined {
    const dueForMs = this.probe?.dueForMs ?? 0;
    let firstMs = dueForMs < 0 ? -dueForMs : Infinity;
    for (const key of this.buckets.keys())
      firstMs = Math.min(firstMs, (this.rateFreeAtMsOf(key) ?? Infinity) - this.nowMs);
    return firstMs === Infinity ? undefined : firstMs;
  }

  /** When the rate of a key, or of the {@link wholeQueue}, allows the next task; null if it does now. */
  rateFreeAtMsOf(key: string): number | null {
    return rateFreeAtMs(this.limitOf(key), this.usageOf(key), this.nowMs);
  }

  limitOf(key: string): Limit {
    return key === wholeQueue ? this.limits : (this.limits.perKey ?? {});
  }

  usageOf(key: string): Usage {
    return { inProgress: this.inProgress.get(key) ?? 0, bucket: this.buckets.get(key) ?? null };
  }

  private takeTokens(counts: ReadonlyMap<string, number>, atMs: number): void {
    for (const [key, count] of counts) {
      const { rate } = this.limitOf(key);
      if (rate === undefined) continue;
      const bucket = takeTokens(rate, this.usageOf(key).bucket, count, atMs);
      this.buckets.set(key, bucket);
      this.changedBuckets.set(key, bucket);
    }
  }

  private tokensOf(key: string): number {
    return freeTokens(this.limitOf(key), this.usageOf(key), this.nowMs);
  }
}

/** The number of tasks of each key, and of the {@link wholeQueue}. */
const countsOf = (tasks: readonly Keyed[]): Map<string, number> => {
  const counts = new Map<string, number>(tasks.length === 0 ? [] : [[wholeQueue, tasks.length]]);
  for (const { limitKey } of tasks)
    if (limitKey !== null) counts.set(limitKey, (counts.get(limitKey) ?? 0) + 1);
  return counts;
};
