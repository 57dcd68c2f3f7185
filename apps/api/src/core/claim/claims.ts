import { Injectable } from '@nestjs/common';
import { groupBy } from '../../shared/collections.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { WorkersSeen } from '../../store/workers.js';
import { bytesOfItems, type ReportResults, type Reports, sizeOfItems } from '../change/report.js';
import { CallsRefused } from '../transaction/batch-errors.js';
import type { Bookmarks } from '../transaction/bookmarks.js';
import { divideByCall } from '../transaction/call-batcher.js';
import {
  bytesPerWeight,
  type Company,
  maxSharedWeight,
  type Patience,
  QueueBatcher,
} from '../transaction/queue-batcher.js';
import type { RowCache } from '../transaction/row-cache.js';
import { TaskTransactions } from '../transaction/task-transactions.js';
import type { ClaimGroup, ClaimRequest } from './claim-request.js';
import { type Claim, type ClaimResult, mayShareClaims } from './claim.js';
import { exchangeTasks } from './exchange.js';
import { maxSharedPayloadBytes } from './ready-tasks.js';
import { RefusedLeases } from './refused-leases.js';

/** An exchange, or the callers of a long poll, who report nothing. */
export type ClaimCall = ClaimGroup & Reports;

export interface ClaimCallResult extends ReportResults {
  readonly claim: ClaimResult;
}

interface CallGroup extends ClaimGroup {
  readonly calls: readonly ClaimCall[];
}

/** The calls of a group have the same key. A queue's name has no space. */
const keyOf = ({ queueName, requests: [first] }: ClaimCall): string =>
  first?.types === undefined ? queueName : `${queueName} ${first.types.key}`;

const hasReports = ({ items, running }: ClaimCall): boolean => items.length + running.length > 0;

/** Runs the transactions of exchanges and dequeues. A transaction settles for all of its calls before it claims. */
@Injectable()
export class Claims {
  private readonly batcher: QueueBatcher<ClaimCall, ClaimCallResult>;

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly workers: WorkersSeen,
    private readonly refusedLeases: RefusedLeases,
  ) {
    this.batcher = new QueueBatcher(transactions, (calls, patience) => this.run(calls, patience), {
      queueOf: ({ queueName }) => queueName,
      keyOf: (call) => `${hasReports(call) ? 'exchange' : 'dequeue'} ${keyOf(call)}`,
      skipsLocks: (call) => !hasReports(call),
      companyOf: (call) => this.companyOf(call),
      sizeOf: ({ items, running, requests }) =>
        requests.reduce((size, { max }) => size + max, sizeOfItems(items) + running.length),
      bytesOf: ({ items }) => bytesOfItems(items),
    });
  }

  get bookmarks(): Bookmarks {
    return this.transactions.bookmarks;
  }

  get cache(): RowCache {
    return this.transactions.cache;
  }

  /** Records the call of a worker that begins to wait without a claim. */
  noteCall(queueId: number, request: ClaimRequest): void {
    this.workers.note(queueId, [request]);
  }

  /** Throws `queue_not_found`, unless the call reports nothing. */
  exchange(call: ClaimCall): Promise<ClaimCallResult> {
    return this.batcher.submit(call);
  }

  /** Claims for the callers that wait in one queue for the same types. */
  async claim(queueName: string, requests: readonly ClaimRequest[]): Promise<ClaimResult> {
    return (await this.batcher.submit({ queueName, requests, items: [], running: [] })).claim;
  }

  /** Records the committed claim of a group, and returns its tasks. */
  async resultOf({ requests }: ClaimGroup, claim: Claim | undefined): Promise<ClaimResult> {
    const { shares: readShares, ...found } = required(claim);
    const shares = await readShares();
    if (found.queue !== null) {
      this.workers.note(found.queue.id, requests);
      if (areLarge(shares.flat().map(({ payload }) => payload.length)))
        this.transactions.troubled.setApart(found.queue.name);
    }
    return { shares, ...found };
  }

  private companyOf({ queueName }: ClaimCall): Company {
    const { cache, spansQueues } = this.transactions;
    if (!spansQueues) return 'own';
    const queue = cache.queueNamed(queueName);
    if (queue === undefined) return 'unread';
    return mayShareClaims(queue) ? 'all' : 'own';
  }

  private async run(calls: readonly ClaimCall[], patience: Patience): Promise<ClaimCallResult[]> {
    try {
      return await this.runOnce(calls, patience);
    } catch (error) {
      const [first] = calls;
      // After an error the batcher runs the calls of each queue apart.
      if (first === undefined || calls.some(({ queueName }) => queueName !== first.queueName)) throw error;
      await this.refusedLeases.repairOrThrow(first.queueName, error);
      return await this.runOnce(calls, patience);
    }
  }

  private async runOnce(calls: readonly ClaimCall[], patience: Patience): Promise<ClaimCallResult[]> {
    const reports = {
      items: calls.flatMap(({ items }) => items),
      running: calls.flatMap(({ running }) => running),
    };
    const groups = [...groupBy(calls, keyOf).values()].map(groupOf);
    const purpose = {
      kind: calls.some(hasReports) ? 'exchange' : 'dequeue',
      callers: calls.reduce((sum, { requests }) => sum + Math.max(1, requests.length), 0),
      isTriedApart: calls.length > 1,
      ...patience,
    } as const;
    const startedAtMs = performance.now();
    const { results, claims } = await this.transactions.run(purpose, async (transaction) => {
      const exchanged = await exchangeTasks(transaction, reports, groups);
      const missing = groups.filter((_group, index) => exchanged.claims[index]?.queue === null);
      const refused = missing.flatMap((group) => group.calls.filter(hasReports));
      CallsRefused.throwIfAny(refused.map((call) => [call, queueNotFound(call.queueName)]));
      return exchanged;
    });
    const spentMs = (performance.now() - startedAtMs) / groups.length;
    const claimed = new Map(
      (await Promise.all(groups.map((group, index) => this.divide(group, claims[index], spentMs)))).flat(),
    );
    const settled = divideByCall(
      calls.map((call) => call.items),
      results.settled,
    );
    const running = divideByCall(
      calls.map((call) => call.running),
      results.running,
    );
    return calls.map((call, index) => ({
      settled: settled[index] ?? [],
      running: running[index] ?? [],
      claim: required(claimed.get(call)),
    }));
  }

  /** The part of each call in the committed claim of its group. */
  private async divide(
    group: CallGroup,
    claim: Claim | undefined,
    spentMs: number,
  ): Promise<[ClaimCall, ClaimResult][]> {
    const { calls } = group;
    const result = await this.resultOf(group, claim);
    const hasTasks = result.shares.some(({ length }) => length > 0);
    if (result.queue !== null && !hasTasks && !calls.some(hasReports))
      this.bookmarks.noteUse(result.queue.id, spentMs);
    // Requests ahead of a call may have taken all that fits into the claim.
    const isUnfinished = result.isUnfinished || (hasTasks && result.isDrained !== true);
    return divideByCall(
      calls.map((call) => call.requests),
      result.shares,
    ).map((shares, index) => [required(calls[index]), { ...result, shares, isUnfinished }]);
  }
}

const groupOf = (calls: readonly ClaimCall[]): CallGroup => ({
  queueName: required(calls[0]).queueName,
  requests: calls.flatMap(({ requests }) => requests),
  calls,
});

/** A call's weight cannot count the payloads that it will get, so the last claim of its queue stands for them. */
const areLarge = (payloadBytes: readonly number[]): boolean =>
  payloadBytes.some((bytes) => bytes > maxSharedPayloadBytes) ||
  payloadBytes.reduce((sum, bytes) => sum + bytes, 0) > maxSharedWeight * bytesPerWeight;

const required = <Value>(value: Value | undefined): Value => {
  if (value === undefined) throw new Error('A call of a claim has no result.');
  return value;
};
