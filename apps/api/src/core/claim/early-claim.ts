/**
 * An early claim takes the tasks that its own transaction is about to make ready: new tasks, or the next tasks of
 * threads. The transaction reads once, and then writes each task once, as claimed (ADR 43).
 *
 * The owner of the transaction passes the claim to `insertPlaced` or `applyReports`, and then calls `lease`.
 *
 * An early claim serves all callers of the transaction or none. If it serves none, the transaction writes its tasks as
 * ready, and calls `claimTasks`.
 */
import { isExpiredAt, isSuspect } from '@spool/thread-engine';
import { times } from '../../shared/timers.js';
import { findQueueWithReady } from '../../store/claim/ready-index.js';
import { isLimited, type QueueRecord } from '../../store/queues/queues.js';
import type { InsertedIds } from '../../store/tasks/task-inserts.js';
import type { EarlyChoice, UnwrittenTasks } from '../change/early-choice.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { ClaimGroup } from './claim-request.js';
import { chooseUnwritten, type Claim, type Decision, leaseChosen } from './claim.js';

/** Whether a claim in this queue needs nothing but the queue's row and its ready tasks. */
const isPlain = (queue: QueueRecord): boolean =>
  !isLimited(queue) &&
  queue.overridden === 'none' &&
  !queue.configuration.inheritPriority &&
  queue.configuration.lookahead === 0;

export class EarlyClaim implements EarlyChoice {
  /** The result of `lease`. Undefined if the callers still need `claimTasks`. */
  claims: Claim[] | undefined;
  /** The number of the packet that found no stored ready task. */
  private emptyInPacket: number | undefined;
  private decisions: ReadonlyMap<ClaimGroup, Decision> | undefined;

  private constructor(
    private readonly transaction: TaskTransaction,
    private readonly queues: readonly QueueRecord[],
    private readonly groups: readonly ClaimGroup[],
  ) {}

  /**
   * Returns an early claim for groups of these cached queues, unless its read would be wasted. `groups` is not read
   * before `choose`, but its callers must have been waiting since before `read`.
   */
  static of(
    transaction: TaskTransaction,
    queues: readonly QueueRecord[],
    groups: readonly ClaimGroup[],
  ): EarlyClaim | undefined {
    const { bookmarks, withReadyTasks } = transaction.cache;
    const fits =
      queues.length > 0 && queues.every((queue) => isPlain(queue) && !withReadyTasks.has(queue.name));
    return fits && !bookmarks.isPurgeBehind ? new EarlyClaim(transaction, queues, groups) : undefined;
  }

  /** Checks that no stored task is ready, because such a task might have to go first (R20). */
  async read(): Promise<void> {
    const { sql, cache } = this.transaction;
    const packet = sql.sentPackets + 1;
    const foundId = await findQueueWithReady(sql, this.queues);
    const found = this.queues.find(({ id }) => id === foundId);
    if (found === undefined) this.emptyInPacket = packet;
    else cache.withReadyTasks.add(found.name, times.readyTasksMs);
  }

  async choose({ tasks, queues, nowMs }: UnwrittenTasks): Promise<ReadonlySet<string>> {
    const { transaction, groups } = this;
    const ids = new Set<string>();
    // A later packet may have waited for a lock. The time would then be stale, and the queue may be paused (R14).
    if (transaction.sql.sentPackets !== this.emptyInPacket) return ids;
    // Only a further lock can tell whether a worker may take a suspect (R33).
    if (!queues.every(isPlain) || tasks.some(isSuspect)) return ids;

    const ready = tasks.filter(
      (task) => (task.eligibleAtMs ?? Infinity) <= nowMs && !isExpiredAt(task, nowMs),
    );
    const decisions = new Map<ClaimGroup, Decision>();
    for (const group of groups) {
      const queue = queues.find(({ name }) => name === group.queueName);
      // The read has left out the lanes if the queue got its first key after it was cached.
      const wasRead =
        group.requests.length === 0 ||
        this.queues.some(({ id, mayHaveLanes }) => id === queue?.id && mayHaveLanes === queue.mayHaveLanes);
      if (queue === undefined || !wasRead) return new Set();
      const left = ready.filter(({ id, queueId }) => queueId === queue.id && !ids.has(id));
      const decision = await chooseUnwritten(transaction, group, { queue, nowMs }, left);
      for (const { id } of decision.chosen?.shares.flat() ?? []) ids.add(id);
      decisions.set(group, decision);
    }
    this.decisions = decisions;
    return ids;
  }

  /** Inserts the leases once the tasks are written. */
  async lease(inserted?: InsertedIds): Promise<void> {
    this.claims = this.decisions && (await leaseChosen(this.transaction, this.decisions, inserted));
  }
}
