import { errorKindOf } from '../../database/database-error.js';
import { groupBy } from '../../shared/collections.js';
import type { Arrival, PlacedTask } from '../change/insert.js';
import { QueueSeparated } from '../transaction/batch-errors.js';
import type { LimitWaits } from '../transaction/limit-waits.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { type ClaimGroup, mayReserve } from '../claim/claim-request.js';
import { type Claim, claimTasks } from '../claim/claim.js';
import type { LongPollQueue } from './long-poll-queue.js';
import { maxSharedPayloadBytes } from '../claim/main-lane.js';
import type { ClaimResult, WorkerCalls } from '../claim/worker-calls.js';

interface WaitingGroup extends ClaimGroup {
  readonly respond: (result: Promise<ClaimResult>) => void;
}

/**
 * Claims tasks for waiting callers inside an enqueue's transaction, which saves a commit. This is an ordinary claim
 * that runs after the insert, so it takes the first ready tasks, whether or not they are new (R2, R20).
 */
export class DirectClaims {
  private groups: WaitingGroup[] = [];
  private hasOtherQueues = false;
  private found: readonly Claim[] = [];

  constructor(
    private readonly longPolls: ReadonlyMap<string, LongPollQueue>,
    private readonly calls: WorkerCalls,
    private readonly limitWaits: LimitWaits,
  ) {}

  /**
   * Finds long-polling callers that could run these new tasks, and takes them over so that `claim` serves them. Returns
   * whether there are any.
   */
  takeCallersFor(tasks: readonly PlacedTask<Arrival>[]): boolean {
    if (this.longPolls.size === 0) return false;
    this.hasOtherQueues = new Set(tasks.map(({ row }) => row.queueId)).size > 1;
    const due = tasks.filter(
      ({ arrival: { queue }, row }) =>
        (row.eligibleAtMs ?? Infinity) <= row.enqueuedAtMs &&
        row.payloadBytes <= maxSharedPayloadBytes &&
        !queue.isPaused &&
        !(queue.hasHadLimits && this.limitWaits.mayBeFrozen(queue.id)),
    );
    const byQueue = groupBy(due, ({ row }) => row.queueId);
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
    return this.groups.length > 0;
  }

  /** Claims tasks for the callers that `takeCallersFor` found. This must be the transaction's last step. */
  async claim(transaction: TaskTransaction): Promise<void> {
    if (this.groups.length > 0)
      this.found = await claimTasks(transaction, this.groups, {
        isShared: this.hasOtherQueues || this.groups.length > 1,
        // The enqueue must not wait for the lock on a queue's limits. If that lock is busy, the claim skips the queue,
        // and the commit wakes its waiting callers instead.
        mayWait: false,
      });
  }

  /** Whether the claims may have caused this error. If so, the enqueue must be retried without them. */
  mayHaveCaused(error: unknown): boolean {
    return (
      this.groups.length > 0 && (error instanceof QueueSeparated || errorKindOf(error) === 'duplicate-key')
    );
  }

  /** Gives the callers their tasks after the commit. */
  deliver(): void {
    for (const [index, group] of this.groups.splice(0).entries())
      group.respond(this.calls.resultOf(group, this.found[index]));
  }

  /** After the enqueue has rolled back, serves its waiting callers with an ordinary dequeue instead. */
  giveBack(): void {
    for (const { queueName, requests, respond } of this.groups.splice(0))
      respond(this.calls.dequeue(queueName, requests));
  }
}
