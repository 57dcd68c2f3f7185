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
  wholeQueue,
} from './limit.js';
import { splitRank } from './ordering.js';
import { limitOfKey, noOverride, type Overridden, type Override, overrideAt } from './override.js';
import { type StoredTurns, Turns } from './turns.js';

export interface QueueLimits extends Limit {
  readonly perKey?: Limit | undefined;
}

/** How much of its limits a queue uses at one instant. The maps are by limit key, and include {@link wholeQueue}. */
export interface QueueUsage {
  readonly inProgress: ReadonlyMap<string, number>;
  /** The token buckets, with null for a full bucket. Buckets for limit keys can be added later with `addBucket`. */
  readonly buckets: ReadonlyMap<string, Bucket | null>;
  readonly breaker: { readonly policy: BreakerPolicy; readonly breaker: Breaker } | null;
  readonly turns?: StoredTurns | undefined;
  readonly nowMs: number;
}

const noUsage: QueueUsage = { inProgress: new Map(), buckets: new Map(), breaker: null, nowMs: 0 };

/**
 * If a limit key is blocked for at least this long, the end of its wait is stored, so that claims can skip its lane.
 * Shorter waits are not stored. Few keys have a short wait at any moment, because each such key must have just started
 * a task.
 */
const longWaitMs = 2_000;

export interface Keyed {
  readonly limitKey: string | null;
}

/**
 * A queue's room is the number of tasks that its limits, overrides and breaker let start now (L1 to L3, L10, L11, B2,
 * B4). A queue without any of these has unlimited room.
 */
export class Room<KeyOverride extends Override = Override> {
  readonly nowMs: number;
  readonly inProgress: Map<string, number>;
  breaker: QueueUsage['breaker'];
  /** The buckets from which tokens were taken, by limit key. */
  readonly changedBuckets = new Map<string, ReturnType<typeof takeTokens>>();
  hasStartedProbe = false;
  readonly turns: Turns;
  /** The limit keys for which the current caller must leave one slot or token free for other task types (L9). */
  readonly leftFree = new Set<string>();
  private readonly buckets: Map<string, Bucket | null>;
  /** The overrides that were read, and the time of each read. */
  private readonly overrides = new Map<
    string,
    { readonly stored: KeyOverride; readonly atMs: number } | null
  >();
  private overriddenKeys: ReadonlySet<string> | null = null;

  constructor(
    private readonly limits: QueueLimits,
    usage = noUsage,
    private readonly overridden: Overridden = 'none',
  ) {
    this.nowMs = usage.nowMs;
    this.inProgress = new Map(usage.inProgress);
    this.buckets = new Map(usage.buckets);
    this.breaker = usage.breaker;
    this.turns = new Turns(usage.turns, this);
  }

  /** How many more tasks may start in the queue. */
  get ofQueue(): number {
    return this.afterYield(wholeQueue, this.allowanceOfQueue());
  }

  /** Whether the limit key of a task can decide if the task may start. */
  get dependsOnKeys(): boolean {
    return isLimiting(this.limits.perKey) || this.overridden !== 'none';
  }

  /** How many more tasks of a key may start. Call `addBucket` and `addOverride` for the key first. */
  ofKey(key: string): number {
    const ofLimit = this.allowanceOfKey(key);
    // With an open breaker, the queue starts only one task anyway. So if the key allows even one task, any of its tasks
    // may be chosen as that probe.
    return this.probe !== null && ofLimit > 0 ? Infinity : this.afterYield(key, ofLimit);
  }

  isKeyPaused(key: string): boolean {
    return this.overrideOf(key).pause !== null;
  }

  /** Whether a task with this key could start, whoever claims it. Pass {@link wholeQueue} for a task without a key. */
  letsStart(key: string): boolean {
    return this.allowanceOfQueue() > 0 && this.allowanceOfKey(key) > 0;
  }

  /** Keeps the tasks that the limits of their keys allow, in order. */
  admit<Task extends Keyed>(tasks: readonly Task[]): readonly Task[] {
    return this.dependsOnKeys ? admitByKey(tasks, (key) => this.ofKey(key)) : tasks;
  }

  /**
   * Finds the limits that would be full if these tasks started. Returns a map from each such limit key (or
   * {@link wholeQueue}) to the last task that counts against it.
   */
  lastAllowed<Task extends Keyed>(tasks: readonly Task[]): Map<string, Task> {
    const counts = countsOf(tasks);
    const lastTasks = new Map(tasks.map((task) => [task.limitKey ?? wholeQueue, task]));
    const last = tasks.at(-1);
    if (last !== undefined) lastTasks.set(wholeQueue, last);
    for (const [key, count] of counts)
      if (count < (key === wholeQueue ? this.ofQueue : this.ofKey(key))) lastTasks.delete(key);
    return lastTasks;
  }

  /** Returns the limit keys of these tasks for which a token bucket still has to be loaded. */
  keysWithoutBucket(tasks: readonly Keyed[]): string[] {
    const mayHaveRate = this.limits.perKey?.rate !== undefined || this.overridden === 'limits';
    return mayHaveRate ? keysMissingIn(this.buckets, tasks) : [];
  }

  /** Returns the limit keys of these tasks for which an override still has to be loaded. */
  keysWithoutOverride(tasks: readonly Keyed[]): string[] {
    if (this.overridden === 'none') return [];
    return keysMissingIn(this.overrides, tasks).filter((key) => this.overriddenKeys?.has(key) ?? true);
  }

  /** Stores a key's override with the time at which it was read. Pass null if the key has no override. */
  addOverride(key: string, read: { readonly stored: KeyOverride; readonly atMs: number } | null): void {
    this.overrides.set(key, read);
  }

  /** Records the complete set of keys that have an override, so that the overrides of other keys need not be read. */
  addOverriddenKeys(keys: ReadonlySet<string>): void {
    this.overriddenKeys = keys;
  }

  forgetOverrides(): void {
    this.overriddenKeys = null;
    this.overrides.clear();
  }

  /** Returns a key's active pause and custom limits. */
  overrideOf(key: string): Override<NonNullable<KeyOverride['pause']>, NonNullable<KeyOverride['limits']>> {
    const read = this.overrides.get(key) ?? null;
    if (read === null) return noOverride;
    const { pause, limits } = read.stored;
    // Ignore the key's own limits if the queue was thought to have only paused keys. The claim may then not have locked
    // the queue's limits, which it must do before it takes tokens.
    return overrideAt(
      { pause: pause ?? null, limits: this.overridden === 'limits' ? (limits ?? null) : null },
      read.atMs,
    );
  }

  /**
   * Returns the time until which a pause or a rate limit blocks this key, or null if the wait is shorter than
   * `longWaitMs`. The result is valid until the queue's `perKey` limits or the key's override change. A rate from an
   * override blocks only until that override ends.
   */
  longWaitUntilMsOf(key: string): number | null {
    const { pause, limits } = this.overrideOf(key);
    const ofRate = Math.min(this.rateFreeAtMsOf(key) ?? 0, limits?.untilMs ?? Infinity);
    const untilMs = Math.max(pause?.untilMs ?? 0, ofRate);
    return untilMs - (this.overrides.get(key)?.atMs ?? this.nowMs) >= longWaitMs ? untilMs : null;
  }

  addBucket(key: string, bucket: Bucket | null): void {
    this.buckets.set(key, bucket);
  }

  /** Records that these tasks start at `atMs`. They use up slots and tokens, and the probe if the breaker is open. */
  take(tasks: readonly (Keyed & { readonly id: string; readonly rank: number })[], atMs: number): void {
    const counts = countsOf(tasks);
    for (const [key, count] of counts) this.inProgress.set(key, this.usageOf(key).inProgress + count);
    this.takeTokens(counts, atMs);
    const [task] = tasks;
    if (this.breaker?.breaker.state !== 'open' || task === undefined) return;
    const probe = { id: task.id, priority: splitRank(task.rank).priority, limitKey: task.limitKey };
    this.breaker = { policy: this.breaker.policy, breaker: startProbe(this.breaker.breaker, atMs, probe) };
    this.hasStartedProbe = true;
  }

  /**
   * Whether the claimed tasks may reserve further tasks of their threads: the breaker is not open, and the queue's rate
   * limit has tokens left (A7).
   */
  get mayReserve(): boolean {
    return this.probe === null && this.tokensOf(wholeQueue) > 0;
  }

  /**
   * Takes a token for each task to reserve, as far as the rate limits allow, and returns the tasks that got one.
   * Reserved tasks need no slots (A7).
   */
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

  /**
   * The time until a probe is due, an empty bucket gets a token, or room is no longer kept for other task types, whichever comes first (L6). Undefined
   * if none of these is pending.
   */
  get retryInMs(): number | undefined {
    const dueForMs = this.probe?.dueForMs ?? 0;
    let firstMs = dueForMs < 0 ? -dueForMs : Infinity;
    for (const key of this.buckets.keys())
      firstMs = Math.min(firstMs, (this.rateFreeAtMsOf(key) ?? Infinity) - this.nowMs);
    firstMs = Math.min(firstMs, this.turns.keptForMs);
    return firstMs === Infinity ? undefined : firstMs;
  }

  /** When the rate of a key, or of the {@link wholeQueue}, allows the next task; null if it does now. */
  rateFreeAtMsOf(key: string, usage = this.usageOf(key)): number | null {
    const freeAtMs = rateFreeAtMs(this.limitOf(key), usage, this.nowMs);
    const endMs = this.overrideOf(key).limits?.untilMs ?? Infinity;
    // The rate of `perKey` applies again when the key's own limits end.
    return freeAtMs === null || freeAtMs <= endMs
      ? freeAtMs
      : (rateFreeAtMs(this.limits.perKey ?? {}, usage, endMs) ?? endMs);
  }

  limitOf(key: string): Limit {
    return key === wholeQueue
      ? this.limits
      : limitOfKey(this.limits.perKey ?? {}, this.overrideOf(key).limits);
  }

  usageOf(key: string): Usage {
    return { inProgress: this.inProgress.get(key) ?? 0, bucket: this.buckets.get(key) ?? null };
  }

  private allowanceOfQueue(): number {
    const usage = this.usageOf(wholeQueue);
    const ofLimit = allowanceOf(this.limits, usage, this.nowMs);
    if (this.breaker === null) return ofLimit;
    const { policy, breaker } = this.breaker;
    return Math.min(ofLimit, breakerAllowance(policy, breaker, usage.inProgress, this.nowMs));
  }

  private allowanceOfKey(key: string): number {
    return this.isKeyPaused(key) ? 0 : allowanceOf(this.limitOf(key), this.usageOf(key), this.nowMs);
  }

  private afterYield(key: string, allowance: number): number {
    return this.leftFree.has(key) ? Math.max(0, allowance - 1) : allowance;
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
    return this.afterYield(key, freeTokens(this.limitOf(key), this.usageOf(key), this.nowMs));
  }
}

const keysMissingIn = (known: ReadonlyMap<string, unknown>, tasks: readonly Keyed[]): string[] =>
  tasks.flatMap(({ limitKey }) => (limitKey === null || known.has(limitKey) ? [] : limitKey));

/** Counts tasks by limit key. The total is stored under {@link wholeQueue}. */
const countsOf = (tasks: readonly Keyed[]): Map<string, number> => {
  const counts = new Map<string, number>(tasks.length === 0 ? [] : [[wholeQueue, tasks.length]]);
  for (const { limitKey } of tasks)
    if (limitKey !== null) counts.set(limitKey, (counts.get(limitKey) ?? 0) + 1);
  return counts;
};
