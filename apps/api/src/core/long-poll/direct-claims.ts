import { errorKindOf } from '../../database/database-error.js';
import { groupBy } from '../../shared/collections.js';
import { maxSharedPayloadBytes } from '../../store/claim/ready-index.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { InsertedIds } from '../../store/tasks/task-inserts.js';
import { type Arrival, eligibleOf, insertPlaced, type PlacedTask, type Placement } from '../change/insert.js';
import { EarlyClaim } from '../claim/early-claim.js';
import { QueueSeparated } from '../batching/batch-errors.js';
import type { LimitWaits } from '../replica/limit-waits.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { type ClaimGroup, type ClaimRequest, mayReserve } from '../claim/claim-request.js';
import { type Claim, claimTasks } from '../claim/claim.js';
import type { LongPollQueue } from './long-poll-queue.js';
import type { ClaimResult, WorkerCalls } from '../claim/worker-calls.js';

interface WaitingGroup extends ClaimGroup {
  readonly respond: (result: ClaimResult | Promise<ClaimResult>) => void;
}

/**
 * Claims tasks for waiting callers inside an enqueue's transaction, which saves a commit. The callers get the
 * first ready tasks, whether or not those are new (R2, R20).
 */
export class DirectClaims {
  private readonly groups: WaitingGroup[] = [];
  private hasOtherQueues = false;
  private found: readonly Claim[] | undefined;
  private early: EarlyClaim | undefined;
  /** The callers that were waiting when the early claim read their queues. */
  private earlyRequests: ReadonlySet<ClaimRequest> = new Set();

  constructor(
    private readonly longPolls: ReadonlyMap<string, LongPollQueue>,
    private readonly calls: WorkerCalls,
    private readonly limitWaits: LimitWaits,
  ) {}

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

  /** Inserts the new tasks, as claimed if the early claim takes them. The transaction has locked `queues`. */
  async insert(
    transaction: TaskTransaction,
    placement: Placement<Arrival & { readonly payload: string }>,
    { queues, needsIds }: { readonly queues: readonly QueueRecord[]; readonly needsIds: boolean },
  ): Promise<InsertedIds> {
    this.takeCallersFor(placement.tasks);
    const requests = this.groups.flatMap((group) => group.requests);
    // A caller that came after the read may know of a more urgent task that the read has missed (R20).
    const isEarly = requests.length > 0 && requests.every((request) => this.earlyRequests.has(request));
    const early = isEarly ? this.early : undefined;
    const claimedIds = await early?.choose({
      tasks: eligibleOf(placement),
      queues,
      nowMs: placement.schedule.nowMs,
    });
    const ids = await insertPlaced(transaction, placement, { needsIds, claimedIds });
    this.found = await early?.lease(ids);
    return ids;
  }

  /** Finds long-polling callers that could run these new tasks, and takes them over. */
  private takeCallersFor(tasks: readonly PlacedTask<Arrival>[]): void {
    if (this.longPolls.size === 0) return;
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
  }

  /** Claims tasks for the callers, unless the early claim has. This must be the transaction's last step. */
  async claim(transaction: TaskTransaction): Promise<void> {
    if (this.groups.length > 0)
      this.found ??= await claimTasks(transaction, this.groups, {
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
      group.respond(this.calls.resultOf(group, this.found?.[index]));
  }

  /** After the enqueue has rolled back, serves its waiting callers with an ordinary dequeue instead. */
  giveBack(): void {
    for (const { queueName, requests, respond } of this.groups.splice(0))
      respond(this.calls.dequeue(queueName, requests));
  }
}
