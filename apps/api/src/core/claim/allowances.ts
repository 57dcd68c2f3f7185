import { type Cause, type LaterTask, limits, type LimitUsage } from '@spool/contracts';
import {
  admitByKey,
  allowanceOf,
  breakerAllowance,
  type Bucket,
  freeSlots,
  freeTokens,
  type Limit,
  nextProbeAtMs,
  type OpenBreaker,
  rampOf,
  rateFreeAtMs,
  type ReadyPosition,
  splitRank,
  startProbe,
  takeTokens,
  type Usage,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { groupBy } from '../../shared/collections.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { type BreakerNow, readBreaker, storeBreaker } from '../../store/breakers.js';
import { findLanes, type Lane } from '../../store/lanes.js';
import {
  countLeases,
  findSlotHolders,
  readBuckets,
  storeBuckets,
  wholeQueue,
} from '../../store/limit-usage.js';
import type { QueueRecord } from '../../store/queues.js';
import { firstPosition } from '../../store/ready-index.js';
import { readClock } from '../../store/sql.js';

interface Keyed {
  readonly limitKey: string | null;
}

const lanesPerPage = { first: 50, later: 1_000 } as const;

/** How many tasks the limits and the breaker of a queue let start at one instant: of the queue, and of each key. */
export class Allowances {
  /** The buckets that were read; null for a full one. */
  private readonly buckets = new Map<string, Bucket | null>();
  private breakerNow: BreakerNow | null = null;
  private isProbing = false;

  private constructor(
    private readonly sql: Sql,
    private readonly queue: QueueRecord,
    private readonly leases: ReadonlyMap<string, number>,
    private readonly nowMs: number,
  ) {}

  /** Reads the usage of a queue's limits. The allowances stay valid only under `lockBreaker` and `lockLimits`. */
  static async read(sql: Sql, queue: QueueRecord): Promise<Allowances> {
    const [leases, buckets, breakerNow, nowMs] = await Promise.all([
      countLeases(sql, queue.id),
      readBuckets(sql, queue.id, [wholeQueue]),
      readBreaker(sql, queue),
      readClock(sql),
    ]);
    const allowances = new Allowances(sql, queue, leases, nowMs);
    allowances.buckets.set(wholeQueue, buckets.get(wholeQueue) ?? null);
    allowances.breakerNow = breakerNow;
    return allowances;
  }

  /** Reads the buckets of keys. A key must be loaded before its allowance is read. */
  async load(keyed: readonly Keyed[]): Promise<void> {
    if (this.queue.configuration.limits.perKey?.rate === undefined) return;
    const unread = keyed.flatMap(({ limitKey }) => limitKey ?? []).filter((key) => !this.buckets.has(key));
    const found = await readBuckets(this.sql, this.queue.id, unread);
    for (const key of unread) this.buckets.set(key, found.get(key) ?? null);
  }

  /** The allowance of a key, or of the `wholeQueue`. */
  of(key: string): number {
    const usage = this.usageOf(key);
    const ofLimit = allowanceOf(this.limitOf(key), usage, this.nowMs);
    // Only one of the candidates for a probe starts, so a key with any room admits them all.
    if (key !== wholeQueue) return this.isProbing && ofLimit > 0 ? Infinity : ofLimit;
    if (this.breakerNow === null) return ofLimit;
    const { policy, breaker } = this.breakerNow;
    return Math.min(ofLimit, breakerAllowance(policy, breaker, usage.inProgress, this.nowMs));
  }

  /** Begins the search for a probe, if the breaker is open. Returns it, and for how long the probe has been due. */
  beginProbe(): { readonly breaker: OpenBreaker; readonly dueForMs: number } | null {
    if (this.breakerNow?.breaker.state !== 'open') return null;
    const { policy, breaker } = this.breakerNow;
    this.isProbing = true;
    return { breaker, dueForMs: this.nowMs - nextProbeAtMs(policy, breaker) };
  }

  /** Of tasks in order, those that their keys allow. */
  admit<Task extends Keyed>(tasks: readonly Task[]): Task[] {
    return admitByKey(tasks, (key) => this.of(key));
  }

  /** The lanes whose keys allow a task, in order, in pages that start at `count` and grow. */
  async *openLanes(count: number): AsyncGenerator<Lane[]> {
    let after = firstPosition;
    let size = count;
    for (let entries = Math.max(count, lanesPerPage.first); ; entries = lanesPerPage.later) {
      const lanes = await findLanes(this.sql, { queueId: this.queue.id, after, entries });
      await this.load(lanes);
      const open = this.admit(lanes);
      for (; open.length > 0; size *= 2) yield open.splice(0, size);
      const last = lanes[entries - 1];
      if (last === undefined) return;
      after = last;
    }
  }

  /** The time until the next probe, or a token in an empty bucket that was read; undefined if neither is ahead. */
  get retryInMs(): number | undefined {
    let firstMs = this.comingProbeAtMs;
    for (const key of this.buckets.keys()) firstMs = Math.min(firstMs, this.rateFreeAtMsOf(key) ?? Infinity);
    return firstMs === Infinity ? undefined : firstMs - this.nowMs;
  }

  /** Whether the claimed tasks can reserve members: they are no probes, and the queue's rate has tokens left (A7). */
  get mayReserve(): boolean {
    return this.breakerNow?.breaker.state !== 'open' && this.tokensOf(wholeQueue) > 0;
  }

  /** Of reserved members in order, those that the rates allow. Takes their tokens; they need no slots (A7). */
  spendOnReserved<Member extends Keyed>(members: readonly Member[], atMs: number): Member[] {
    const admitted = admitByKey(members, (key) => this.tokensOf(key)).slice(0, this.tokensOf(wholeQueue));
    this.spendTokens(admitted, atMs);
    return admitted;
  }

  /** Takes the tokens or the probe for tasks whose leases start at a time. Their slots are the leases themselves (L5). */
  spend(tasks: readonly (Keyed & ReadyPosition)[], startedAtMs: number): void {
    this.spendTokens(tasks, startedAtMs);
    const breaker = this.breakerNow?.breaker;
    const [probe] = tasks;
    if (breaker?.state !== 'open' || probe === undefined) return;
    const { priority } = splitRank(probe.rank);
    storeBreaker(this.sql, this.queue.id, startProbe(breaker, startedAtMs, { id: probe.id, priority }));
  }

  /** The limits that hold a ready task back, those of its key first (L7). */
  async explain(task: Keyed & { readonly id: string }): Promise<Cause[]> {
    await this.load([task]);
    const causes: Cause[] = [];
    for (const key of task.limitKey === null ? [wholeQueue] : [task.limitKey, wholeQueue]) {
      const subject = {
        taskId: task.id,
        queue: this.queue.name,
        ...(key === wholeQueue ? {} : { limitKey: key }),
      };
      if (freeSlots(this.limitOf(key), this.usageOf(key)) === 0)
        causes.push({ ...(await this.explainSlots(key)), ...subject });
      const freeAtMs = this.rateFreeAtMsOf(key);
      if (freeAtMs !== null) causes.push({ code: 'rate_limit', ...subject, until: isoTime(freeAtMs) });
    }
    const ofBreaker = this.breakerCauseAfter(0);
    if (ofBreaker !== null) causes.push({ ...ofBreaker, taskId: task.id, queue: this.queue.name });
    return causes;
  }

  /** The limit that refuses a ready task once the tasks before it have started, and when its rate allows another. */
  refusalOf({ limitKey }: Keyed, started: readonly Keyed[]): Pick<LaterTask, 'reason' | 'at'> {
    const ofBreaker = this.breakerCauseAfter(started.length);
    if (ofBreaker !== null) return { reason: ofBreaker.code, at: ofBreaker.until ?? null };
    const ofKey = started.filter((task) => task.limitKey === limitKey).length;
    const [key, count] =
      limitKey !== null && ofKey >= this.of(limitKey) ? [limitKey, ofKey] : [wholeQueue, started.length];
    const [limit, usage] = [this.limitOf(key), this.usageOf(key)];
    if (limit.rate === undefined || count >= freeSlots(limit, usage))
      return { reason: 'in_progress_limit', at: null };
    const bucket = takeTokens(limit.rate, usage.bucket, count, this.nowMs);
    return { reason: 'rate_limit', at: isoTimeOrNull(rateFreeAtMs(limit, { ...usage, bucket }, this.nowMs)) };
  }

  /** The use of the limits, for operators (L7). */
  get usage(): LimitUsage {
    const freeAtMs = this.rateFreeAtMsOf(wholeQueue);
    return {
      inProgress: this.usageOf(wholeQueue).inProgress,
      rateFreeAt: isoTimeOrNull(freeAtMs),
      busiestKeys: [...this.leases]
        .filter(([limitKey]) => limitKey !== wholeQueue)
        .map(([limitKey, inProgress]) => ({ limitKey, inProgress }))
        .sort((left, right) => right.inProgress - left.inProgress)
        .slice(0, limits.namedInUse),
    };
  }

  private spendTokens(tasks: readonly Keyed[], atMs: number): void {
    const spenders = groupBy(
      tasks.flatMap(({ limitKey }) => (limitKey === null ? [wholeQueue] : [wholeQueue, limitKey])),
      (key) => key,
    );
    const buckets = [...spenders].flatMap(([limitKey, { length }]) => {
      const { rate } = this.limitOf(limitKey);
      return rate === undefined
        ? []
        : [{ limitKey, ...takeTokens(rate, this.usageOf(limitKey).bucket, length, atMs) }];
    });
    for (const bucket of buckets) this.buckets.set(bucket.limitKey, bucket);
    storeBuckets(this.sql, this.queue.id, buckets);
  }

  private tokensOf(key: string): number {
    return freeTokens(this.limitOf(key), this.usageOf(key), this.nowMs);
  }

  /** The caller reads in one snapshot, so a limit without a free slot has holders. */
  private async explainSlots(key: string): Promise<Cause> {
    const holders = await findSlotHolders(this.sql, this.queue.id, key, limits.namedInUse);
    return {
      code: 'in_progress_limit',
      limit: this.limitOf(key).maxInProgress,
      holders: holders.map(({ taskId, workerId }) => ({ taskId, workerId })),
      until: isoTime(Math.min(...holders.map(({ expiresAtMs }) => expiresAtMs))),
    };
  }

  /** How the breaker holds tasks back once so many more have started. */
  private breakerCauseAfter(started: number): Cause | null {
    if (this.breakerNow === null) return null;
    const { breaker } = this.breakerNow;
    const after = breaker.state === 'open' && started > 0 ? startProbe(breaker, this.nowMs) : breaker;
    return causeOfBreaker(
      { ...this.breakerNow, breaker: after },
      this.usageOf(wholeQueue).inProgress + started,
    );
  }

  private get comingProbeAtMs(): number {
    if (this.breakerNow?.breaker.state !== 'open') return Infinity;
    const atMs = nextProbeAtMs(this.breakerNow.policy, this.breakerNow.breaker);
    return atMs > this.nowMs ? atMs : Infinity;
  }

  private rateFreeAtMsOf(key: string): number | null {
    return rateFreeAtMs(this.limitOf(key), this.usageOf(key), this.nowMs);
  }

  private limitOf(key: string): Limit {
    const { limits: ofQueue } = this.queue.configuration;
    return key === wholeQueue ? ofQueue : (ofQueue.perKey ?? {});
  }

  private usageOf(key: string): Usage {
    return { inProgress: this.leases.get(key) ?? 0, bucket: this.buckets.get(key) ?? null };
  }
}

/** How a breaker holds ready tasks back while so many are in progress; null if it does not. */
const causeOfBreaker = ({ policy, breaker, nowMs }: BreakerNow, inProgress: number): Cause | null => {
  if (breaker.state === 'open')
    return {
      code: 'breaker_open',
      since: isoTime(breaker.sinceMs),
      until: isoTime(nextProbeAtMs(policy, breaker)),
    };
  const ramp = rampOf(policy, breaker, nowMs);
  if (ramp === null || inProgress < ramp.slots) return null;
  return { code: 'breaker_ramp', limit: ramp.slots, until: isoTime(ramp.untilMs) };
};
