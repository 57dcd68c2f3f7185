import { hash } from 'node:crypto';
import { limits } from '@spool/contracts';
import { undoClaim } from '../../core/claim/undo-claim.js';
import type { TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { AuditContext } from '../../shared/caller.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { findLeasesOfDequeues } from '../../store/leases/leases.js';
import { findQueue } from '../../store/queues/queues.js';

/**
 * Hashes a dequeue id to 8 bytes in hex, which are stored with the dequeue's leases. A space is a safe separator,
 * because queue names contain no spaces.
 */
export const dequeueDigestOf = (queueName: string, dequeueId: string): string =>
  hash('sha256', `${queueName} ${dequeueId}`, 'hex').slice(0, 16);

/**
 * A cancelled dequeue may still be running elsewhere and get leases. This is how long the replica watches for such
 * leases. It is twice the longest long poll, to allow for network delays and the claim itself.
 */
const watchMs = 2 * limits.waitMs;
/** How often to check for the leases of cancelled dequeues: twice within the shortest possible lease. */
const sweepEveryMs = limits.minKeepaliveTimeoutMs / 2;
/**
 * After each check for those leases, the replica pauses for the check's duration times this factor. That limits the
 * load when queues have many leases.
 */
const restFactor = 10;
const maxWatched = 5_000;

interface RunningCall {
  readonly cancelling: AbortController;
  readonly ended: Promise<unknown>;
}

interface Watched {
  readonly digest: string;
  readonly queueId: number;
  readonly audit: AuditContext;
  readonly untilMs: number;
}

/**
 * Cancels dequeues and exchanges by their id (R11). If the call is running on this replica, cancelling waits for the
 * call to end and then releases its leases. A call on another replica, or one delayed in the network, may still claim
 * tasks later. So this replica watches for its leases for a while, and releases them. The alternative, checking for a
 * cancellation inside the claim, would add a statement to every dequeue.
 */
export class NamedDequeues {
  private readonly running = new Map<string, RunningCall>();
  private readonly watched = new Map<string, Watched>();
  private timer: NodeJS.Timeout | undefined;
  private isStopped = false;

  constructor(private readonly transactions: TaskTransactions) {}

  /** Runs a call. Its signal fires when the caller disconnects or cancels. */
  async run<Result>(
    digest: string,
    disconnected: AbortSignal,
    call: (left: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const cancelling = new AbortController();
    if (disconnected.aborted || this.watched.has(digest)) cancelling.abort();
    else disconnected.addEventListener('abort', () => cancelling.abort(), { once: true });
    const ended = call(cancelling.signal);
    this.running.set(digest, { cancelling, ended });
    try {
      return await ended;
    } finally {
      if (this.running.get(digest)?.ended === ended) this.running.delete(digest);
    }
  }

  /** Cancels the calls with these ids, and returns the ids of the tasks that it released. Throws `queue_not_found`. */
  async cancel(queueName: string, dequeueIds: readonly string[], audit: AuditContext): Promise<string[]> {
    const queue = await this.read((sql) => findQueue(sql, queueName));
    if (queue === null) throw queueNotFound(queueName);
    const digests = dequeueIds.map((id) => dequeueDigestOf(queueName, id));
    const calls = digests.flatMap((digest) => this.running.get(digest) ?? []);
    for (const digest of digests) if (!this.running.has(digest)) this.watch(digest, queue.id, audit);
    for (const { cancelling } of calls) cancelling.abort();
    await Promise.allSettled(calls.map(({ ended }) => ended));
    try {
      return await this.release(queue.id, digests, audit);
    } catch (error) {
      // Stop watching these ids, because the caller will retry the failed cancellation.
      for (const digest of digests)
        if (this.watched.get(digest)?.audit === audit) this.watched.delete(digest);
      throw error;
    }
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
  }

  private async release(queueId: number, digests: readonly string[], audit: AuditContext): Promise<string[]> {
    const leases = await this.read((sql) => findLeasesOfDequeues(sql, queueId, digests));
    const released: string[] = [];
    for (let from = 0; from < leases.length; from += limits.batchItems)
      released.push(
        ...(await undoClaim(this.transactions, leases.slice(from, from + limits.batchItems), audit)),
      );
    // Stop watching the calls whose leases were just released. A call claims only once, so they will get no more.
    for (const { digest } of leases) this.watched.delete(digest);
    return released;
  }

  private read<Result>(work: (sql: Sql) => Promise<Result>): Promise<Result> {
    return this.transactions.run({ kind: 'undo_dequeue' }, ({ sql }) => work(sql));
  }

  private watch(digest: string, queueId: number, audit: AuditContext): void {
    this.watched.set(digest, { digest, queueId, audit, untilMs: performance.now() + watchMs });
    const [oldest = ''] = this.watched.keys();
    if (this.watched.size > maxWatched) this.watched.delete(oldest);
    if (this.timer === undefined) this.sweepIn(sweepEveryMs);
  }

  private sweepIn(delayMs: number): void {
    const isNeeded = this.watched.size > 0 && !this.isStopped;
    this.timer = isNeeded ? setTimeout(() => void this.sweep(), delayMs).unref() : undefined;
  }

  private async sweep(): Promise<void> {
    const startedAtMs = performance.now();
    let restMs = 0;
    // Each cancellation by an operator runs separately, because it has its own audit entry. All other cancellations in
    // a queue share one read.
    const groups = Map.groupBy([...this.watched.values()], ({ audit, queueId }) =>
      audit.isAudited ? audit : queueId,
    );
    for (const ofQueue of groups.values()) {
      const [first] = ofQueue;
      if (first === undefined) continue;
      const digests = ofQueue.map(({ digest }) => digest);
      const sentAtMs = performance.now();
      try {
        await this.release(first.queueId, digests, first.audit);
      } catch {
        // The database is unavailable. The next sweep tries again.
        continue;
      }
      restMs += restFactor * (performance.now() - sentAtMs);
      for (const { digest, untilMs } of ofQueue) if (untilMs < startedAtMs) this.watched.delete(digest);
    }
    this.sweepIn(Math.min(Math.max(sweepEveryMs, restMs), restFactor * sweepEveryMs));
  }
}
