import { errorKindOf } from '../../database/database-error.js';
import { maxSharedPayloadBytes } from '../../store/claim/ready-index.js';
import { isLimited, type QueueRecord } from '../../store/queues/queues.js';
import type { TransactionPurpose } from '../../telemetry/transaction-kinds.js';
import type { Arrival, PlacedTask } from '../change/insert.js';
import { EarlyClaim } from '../claim/early-claim.js';
import { QueueSeparated } from '../batching/batch-errors.js';
import type { TaskTransaction, TaskTransactions } from '../transaction/task-transactions.js';
import { type ClaimGroup, type ClaimRequest, mayReserve } from '../claim/claim-request.js';
import { type Claim, claimTasks } from '../claim/claim.js';
import type { LongPollQueue } from './long-poll-queue.js';
import type { ClaimResult, WorkerCalls } from '../claim/worker-calls.js';

interface WaitingGroup extends ClaimGroup {
  readonly respond: (result: ClaimResult | Promise<ClaimResult>) => void;
}

/** The claims may have made an enqueue's transaction fail, so the enqueue must run again without them. */
export class DirectClaimFailed extends Error {
  override readonly name = 'DirectClaimFailed';
}

/**
 * Claims tasks for waiting callers inside an enqueue's transaction, which saves a commit. The callers get the
 * first ready tasks, whether or not those are new (R2, R20).
 */
export class DirectClaims {
  private readonly groups: WaitingGroup[] = [];
  private hasOtherQueues = false;
  private early: EarlyClaim | undefined;
  /** The callers that were waiting when the early claim read their queues. */
  private earlyRequests: ReadonlySet<ClaimRequest> = new Set();

  constructor(
    private readonly longPolls: ReadonlyMap<string, LongPollQueue>,
    private readonly calls: WorkerCalls,
    private readonly transactions: TaskTransactions,
  ) {}

  /** Runs an enqueue's transaction, and responds to the callers that `enqueue` takes over with `takeCallers`. */
  async run<Result>(
    purpose: TransactionPurpose,
    enqueue: (transaction: TaskTransaction) => Promise<Result>,
  ): Promise<Result> {
    try {
      const { result, claims } = await this.transactions.run(purpose, async (transaction) => {
        this.giveBack();
        return { result: await enqueue(transaction), claims: await this.claim(transaction) };
      });
      for (const [index, group] of this.groups.splice(0).entries())
        group.respond(this.calls.resultOf(group, claims[index]));
      return result;
    } catch (error) {
      if (this.groups.length === 0) throw error;
      if (error instanceof QueueSeparated) this.transactions.separated.add(error.queueName);
      else if (errorKindOf(error) !== 'duplicate-key') throw error;
      throw new DirectClaimFailed();
    } finally {
      this.giveBack();
    }
  }

  /** Prepares an early claim if callers wait in these queues. Call this in the packet that locks the threads. */
  async read(transaction: TaskTransaction, queues: readonly QueueRecord[]): Promise<void> {
    const ids = new Set(queues.map(({ id }) => id));
    const waiting = [...this.longPolls.values()].filter(
      ({ queue, state, length }) => ids.has(queue?.id ?? 0) && state === 'empty' && length > 0,
    );
    const awaited = queues.filter(({ id }) => waiting.some(({ queue }) => queue?.id === id));
    this.early = EarlyClaim.of(transaction, awaited, this.groups);
    if (this.early === undefined) return;
    this.earlyRequests = new Set(waiting.flatMap(({ requests }) => requests));
    await this.early.read();
  }

  /** Takes over the waiting callers that could run these new tasks. Returns the early claim, if it may serve them. */
  takeCallers(tasks: readonly PlacedTask<Arrival>[]): EarlyClaim | undefined {
    if (this.longPolls.size === 0) return undefined;
    this.hasOtherQueues = new Set(tasks.map(({ row }) => row.queueId)).size > 1;
    const due = tasks.filter(
      ({ arrival: { queue }, row }) =>
        (row.eligibleAtMs ?? Infinity) <= row.enqueuedAtMs &&
        row.payloadBytes <= maxSharedPayloadBytes &&
        !queue.isPaused &&
        !(isLimited(queue) && this.transactions.limitWaits.mayBeFrozen(queue.id)),
    );
    const byQueue = Map.groupBy(due, ({ row }) => row.queueId);
    for (const longPoll of byQueue.size === 0 ? [] : this.longPolls.values()) {
      const wanted = byQueue
        .get(longPoll.queue?.id ?? 0)
        ?.find(({ row }) => longPoll.types?.has(row.type) ?? true);
      // In a blocked queue, the claim would get nothing.
      if (wanted === undefined || longPoll.length === 0 || longPoll.state === 'blocked') continue;
      if (longPoll.requests.some((request) => mayReserve(wanted.arrival.queue, request))) continue;
      // Serve only one long poll per queue. If tasks are left, the commit wakes the queue's other long polls.
      byQueue.delete(wanted.row.queueId);
      const queueName = wanted.arrival.queue.name;
      longPoll.serveBy(
        (requests) => new Promise((respond) => this.groups.push({ queueName, requests, respond })),
      );
    }
    const requests = this.groups.flatMap((group) => group.requests);
    // A caller that came after the read may know of a more urgent task that the read has missed (R20).
    const isEarly = requests.length > 0 && requests.every((request) => this.earlyRequests.has(request));
    return isEarly ? this.early : undefined;
  }

  /** Claims tasks for the callers, unless the early claim has. This must be the transaction's last step. */
  private async claim(transaction: TaskTransaction): Promise<Claim[]> {
    if (this.groups.length === 0) return [];
    const isShared = this.hasOtherQueues || this.groups.length > 1;
    // The enqueue must not wait for the lock on a queue's limits. If that lock is busy, the claim skips the queue, and
    // the commit wakes its waiting callers instead.
    return this.early?.claims ?? (await claimTasks(transaction, this.groups, { isShared, mayWait: false }));
  }

  /** After the enqueue has rolled back, serves its waiting callers with an ordinary dequeue instead. */
  private giveBack(): void {
    for (const { queueName, requests, respond } of this.groups.splice(0))
      respond(this.calls.dequeue(queueName, requests));
  }
}
