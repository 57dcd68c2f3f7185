import { Injectable } from '@nestjs/common';
import { queueNotFound } from '../../shared/spool-error.js';
import { times } from '../../shared/timers.js';
import { maxSharedPayloadBytes } from '../../store/claim/ready-index.js';
import { WorkersSeen } from '../../store/leases/workers.js';
import { followUpsOf } from '../change/follow-up-targets.js';
import {
  applyReports,
  bytesOfItems,
  type ReportResults,
  type Reports,
  sizeOfItems,
} from '../change/report.js';
import type { SettleItem, SettleResult } from '../change/settle.js';
import { CallsRefused } from '../batching/batch-errors.js';
import { divideByCall } from '../batching/call-batcher.js';
import { Marks } from '../../shared/marks.js';
import {
  bytesPerWeight,
  type LockWatch,
  maxSharedWeight,
  QueueBatcher,
  type Sharing,
} from '../batching/queue-batcher.js';
import { type TaskTransaction, TaskTransactions } from '../transaction/task-transactions.js';
import { askedOf, type ClaimGroup, type ClaimRequest, mayReserve } from './claim-request.js';
import { type Claim, claimTasks } from './claim.js';
import { findClaimedQueues } from './claimed-queues.js';
import { EarlyClaim } from './early-claim.js';
import type { ClaimShares } from './lease-tasks.js';
import { RefusedLeases } from './refused-leases.js';

/** A committed claim, with the tasks of each request. */
export interface ClaimResult extends Omit<Claim, 'shares'> {
  readonly shares: ClaimShares;
}

/** A worker's call. `settle` reports outcomes, `dequeue` claims tasks, and `exchange` does both. */
interface WorkerCall extends ClaimGroup, Reports {
  readonly kind: 'exchange' | 'dequeue' | 'settle';
}

export interface WorkerCallResult extends ReportResults {
  /** Undefined for a call that only settles. */
  readonly claim: ClaimResult | undefined;
}

interface CallGroup extends ClaimGroup {
  readonly calls: readonly WorkerCall[];
}

/** Calls with the same key claim as one group. A space is a safe separator, because queue names have no spaces. */
const keyOf = ({ queueName, requests: [first] }: ClaimGroup): string =>
  first?.types === undefined ? queueName : `${queueName} ${first.types.key}`;

const reportedOf = ({ items, running }: Reports): number => sizeOfItems(items) + running.length;

/**
 * If a claim finds at most this many tasks, the group's next claims are expected to be small too, however many tasks
 * they ask for. Workers with many free slots always ask for many tasks. Without this estimate, their claims would all
 * count as too large to share a transaction.
 */
const fewTasks = maxSharedWeight / 4;

/** Batches workers' calls into transactions. Each transaction settles all reported tasks, then claims new tasks. */
@Injectable()
export class WorkerCalls {
  private readonly batcher: QueueBatcher<WorkerCall, WorkerCallResult>;
  /** The keys of the groups whose last claim found few tasks. */
  private readonly nearlyEmpty = new Marks();

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly workers: WorkersSeen,
    private readonly refusedLeases: RefusedLeases,
  ) {
    this.batcher = new QueueBatcher(transactions, (calls, watch) => this.run(calls, watch), {
      queueOf: ({ queueName }) => queueName,
      keyOf: (call) => `${call.kind} ${keyOf(call)}`,
      skipsLocks: ({ kind }) => kind === 'dequeue',
      sharingOf: (call) => this.sharingOf(call),
      sizeOf: (call) => reportedOf(call) + askedOf(call),
      expectedSizeOf: (call) =>
        reportedOf(call) + Math.min(askedOf(call), this.nearlyEmpty.has(keyOf(call)) ? fewTasks : Infinity),
      bytesOf: ({ items }) => bytesOfItems(items),
    });
  }

  /** Settles the reported tasks and claims new tasks. Throws `queue_not_found` if the queue does not exist. */
  exchange(call: ClaimGroup & Reports): Promise<WorkerCallResult> {
    return this.batcher.submit({ kind: 'exchange', ...call });
  }

  /** Claims for the callers that wait in one queue for the same types. */
  async dequeue(queueName: string, requests: readonly ClaimRequest[]): Promise<ClaimResult> {
    const call = { kind: 'dequeue', queueName, requests, items: [], running: [] } as const;
    return required((await this.batcher.submit(call)).claim);
  }

  async settle(items: readonly SettleItem[]): Promise<readonly SettleResult[]> {
    const call = {
      kind: 'settle',
      queueName: this.queueOf(items),
      requests: [],
      items,
      running: [],
    } as const;
    return (await this.batcher.submit(call)).settled;
  }

  /** Records a worker as seen when it starts waiting without a claim. */
  noteWorker(queueId: number, request: ClaimRequest): void {
    this.workers.note(queueId, [request]);
  }

  /** Reads a group's claimed tasks after the commit, and records its workers as seen. */
  resultOf(group: ClaimGroup, claim: Claim | undefined): ClaimResult {
    const { shares: readShares, ...found } = required(claim);
    const shares = readShares();
    if (found.queue !== null) {
      this.workers.note(found.queue.id, group.requests);
      if (found.remainder === 'empty') this.transactions.cache.withReadyTasks.delete(found.queue.name);
      const tasks = shares.flat();
      if (tasks.length <= fewTasks && tasks.length < askedOf(group))
        this.nearlyEmpty.add(keyOf(group), times.fewTasksMs);
      else this.nearlyEmpty.delete(keyOf(group));
      // The batcher cannot know how large the payloads of a claim will be. So a queue that has just returned large
      // payloads gets its own transactions.
      if (areLarge(tasks.map(({ payload }) => payload.length)))
        this.transactions.separated.add(found.queue.name);
    }
    return { shares, ...found };
  }

  /**
   * Returns the queue name under which a settle call is batched. The call itself names no queue, so this looks up its
   * first task in the cache, which has only tasks that this replica handed out.
   *
   * On a cache miss, the name is a placeholder. A small call gets a name of its own, so that it can still be moved to a
   * separate transaction. All large calls share one name.
   */
  private queueOf(items: readonly SettleItem[]): string {
    const { cache } = this.transactions;
    const id = items[0]?.id ?? '';
    const location = cache.locationOf(id);
    const name = location && cache.queueOf(location.queueId)?.name;
    return name ?? (sizeOfItems(items) > maxSharedWeight ? 'many tasks' : `task ${id}`);
  }

  private sharingOf({ kind, queueName, requests }: WorkerCall): Sharing {
    const { cache, spansQueues } = this.transactions;
    if (kind === 'settle') return 'all-queues';
    if (!spansQueues) return 'own-queue';
    const queue = cache.queueNamed(queueName);
    if (queue === undefined) return 'unknown-queues';
    return requests.some((request) => mayReserve(queue, request)) ? 'own-queue' : 'all-queues';
  }

  private async run(calls: readonly WorkerCall[], watch: LockWatch): Promise<WorkerCallResult[]> {
    try {
      return await this.runOnce(calls, watch);
    } catch (error) {
      const { queueName } = required(calls[0]);
      // With several queues, the faulty queue is unknown. Rethrow, so that the batcher retries each queue separately.
      const isOneQueue = calls.every((call) => call.queueName === queueName);
      if (!isOneQueue || calls.every(({ kind }) => kind === 'settle')) throw error;
      await this.refusedLeases.repairOrThrow(queueName, error);
      return await this.runOnce(calls, watch);
    }
  }

  private async runOnce(calls: readonly WorkerCall[], watch: LockWatch): Promise<WorkerCallResult[]> {
    const claiming = calls.filter(({ kind }) => kind !== 'settle');
    const groups = Array.from(Map.groupBy(claiming, keyOf).values(), groupOf);
    const { kind } = required(calls[0]);
    const purpose = {
      kind: calls.every((call) => call.kind === kind) ? kind : 'exchange',
      callers: calls.reduce((sum, { requests }) => sum + Math.max(1, requests.length), 0),
      isTriedApart: calls.length > 1,
      ...watch,
    } as const;
    const { results, claims } = await this.transactions.run(purpose, (transaction) =>
      settleAndClaim(transaction, calls, groups, watch),
    );
    const claimed = new Map<WorkerCall, ClaimResult>();
    for (const [index, group] of groups.entries()) {
      const result = this.resultOf(group, claims[index]);
      const divided = divideByCall(
        group.calls.map(({ requests }) => requests),
        result.shares,
      );
      for (const [place, call] of group.calls.entries())
        claimed.set(call, { ...result, shares: required(divided[place]) });
    }
    const settled = divideByCall(
      calls.map((call) => call.items),
      results.settled,
    );
    const running = divideByCall(
      calls.map((call) => call.running),
      results.running,
    );
    return calls.map((call, index) => ({
      settled: required(settled[index]),
      running: required(running[index]),
      claim: claimed.get(call),
    }));
  }
}

const settleAndClaim = async (
  transaction: TaskTransaction,
  calls: readonly WorkerCall[],
  groups: readonly CallGroup[],
  { isWatched }: LockWatch,
): Promise<{ readonly results: ReportResults; readonly claims: Claim[] }> => {
  const reports = {
    items: calls.flatMap(({ items }) => items),
    running: calls.flatMap(({ running }) => running),
  };
  const hasReports = reports.items.length + reports.running.length > 0;
  const claiming = hasReports ? groups.filter(({ requests }) => requests.length > 0) : [];
  const queues = [...(await findClaimedQueues(transaction, claiming)).values()];
  for (const queue of queues)
    if (!transaction.limitWaits.mayBeFrozen(queue.id)) transaction.claimedQueues.push(queue);
  // Only small transactions are watched, which bounds the payloads that an early claim reads.
  const early =
    isWatched && calls.every(onlyCompletes) ? EarlyClaim.of(transaction, queues, groups) : undefined;
  const results = hasReports ? await applyReports(transaction, reports, early) : { settled: [], running: [] };
  const isShared = groups.length > 1 || calls.some(({ queueName }) => queueName !== groups[0]?.queueName);
  await early?.lease();
  const claims = early?.claims ?? (await claimTasks(transaction, groups, { isShared }));
  const missing = groups.filter((_group, index) => claims[index]?.queue === null);
  const refused = missing.flatMap((group) => group.calls.filter(({ kind }) => kind === 'exchange'));
  CallsRefused.throwIfAny(refused.map((call) => [call, queueNotFound(call.queueName)]));
  return { results, claims };
};

/** Whether a call makes no task ready except the next tasks of its threads, and takes all its locks at once. */
const onlyCompletes = ({ items, running }: Reports): boolean =>
  items.length > 0 &&
  running.length === 0 &&
  items.every((item) => item.kind === 'complete' && followUpsOf(item).length === 0);

const groupOf = (calls: readonly WorkerCall[]): CallGroup => ({
  queueName: required(calls[0]).queueName,
  requests: calls.flatMap(({ requests }) => requests),
  calls,
});

const areLarge = (payloadBytes: readonly number[]): boolean =>
  payloadBytes.some((bytes) => bytes > maxSharedPayloadBytes) ||
  payloadBytes.reduce((sum, bytes) => sum + bytes, 0) > maxSharedWeight * bytesPerWeight;

const required = <Value>(value: Value | undefined): Value => {
  if (value === undefined) throw new Error('A call of a worker has no result.');
  return value;
};
