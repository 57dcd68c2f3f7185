import { hash } from 'node:crypto';
import { limits } from '@spool/contracts';
import { undoClaim } from '../../core/claim/undo-claim.js';
import type { TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { AuditContext } from '../../shared/caller.js';
import { groupBy } from '../../shared/collections.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { findLeasesOfDequeues } from '../../store/leases/leases.js';
import { findQueue } from '../../store/queues/queues.js';

/**
 * The digest of a dequeue's id that its leases store: 8 bytes in hex. A space is a safe separator, because no queue's
 * name contains one.
 */
export const dequeueDigestOf = (queueName: string, dequeueId: string): string =>
  hash('sha256', `${queueName} ${dequeueId}`, 'hex').slice(0, 16);

/** How long a cancelled id is watched: the longest wait of a call, and as long again for the network and the claim. */
const watchMs = 2 * limits.waitMs;
/** Half of the shortest lease. */
const sweepEveryMs = limits.minKeepaliveTimeoutMs / 2;
/** Keeps the sweeps of queues with very many leases to a tenth of the time. */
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
 * Cancels dequeues and exchanges by their id (R11). If the call runs on this replica, the cancel waits for its end and
 * then releases its leases. Any other call may still claim tasks, because it runs on another replica or is delayed in
 * the network. This replica therefore watches for the leases of such a call for a while. Checking for cancels in the
 * claim would cost every dequeue a statement.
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

  /** Ends calls and releases their leases; returns the ids of these tasks. Throws `queue_not_found`. */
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
      // The ids need no watching, because the caller repeats a cancel that failed.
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
    // A call claims only once, so these calls can get no further leases.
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
    // An operator's cancel runs separately, because it has its own audit entry. The other cancels of a queue share one
    // read.
    const groups = groupBy([...this.watched.values()], ({ audit, queueId }) =>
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
        // The database is away, and the next sweep tries again.
        continue;
      }
      restMs += restFactor * (performance.now() - sentAtMs);
      for (const { digest, untilMs } of ofQueue) if (untilMs < startedAtMs) this.watched.delete(digest);
    }
    this.sweepIn(Math.min(Math.max(sweepEveryMs, restMs), restFactor * sweepEveryMs));
  }
}
