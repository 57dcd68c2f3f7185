import { Injectable } from '@nestjs/common';
import type { CompleteResult, ExchangeRequest, FailResult, ItemRefusal } from '@spool/contracts';
import { type ReportResults, type Reports, sizeOfItems } from '../../core/change/report.js';
import { undoClaim } from '../../core/claim/undo-claim.js';
import { type ClaimedTask, type ClaimRequest, sharesOf } from '../../core/claim/claim.js';
import { exchangeTasks } from '../../core/claim/exchange.js';
import { RefusedLeases } from '../../core/claim/refused-leases.js';
import { divideByCall, KeyedCallBatchers, taskBatches } from '../../core/transaction/call-batcher.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { WorkersSeen } from '../../store/workers.js';
import { type Claimant, claimRequestOf, DequeueService } from './dequeue.service.js';
import { completeItems, completeResultOf, failItems, failResultOf } from './settle.service.js';

/** The results of an exchange: of the items that it settled, and the tasks that it claimed. */
export interface Exchanged {
  readonly complete: readonly (CompleteResult | ItemRefusal)[];
  readonly fail: readonly (FailResult | ItemRefusal)[];
  /** Undefined where the call named no member. */
  readonly running: ReportResults['running'] | undefined;
  readonly tasks: readonly ClaimedTask[];
}

interface ExchangeCall extends Reports {
  /** Null for a call that only settles. */
  readonly claim: ClaimRequest | null;
}

interface ExchangeResult extends ReportResults {
  readonly tasks: readonly ClaimedTask[];
}

/** The exchanges that may share a transaction are of one queue, for the same types. A queue's name has no space. */
const batchKeyOf = (queueName: string, claim: ClaimRequest | null): string =>
  claim?.types === undefined ? queueName : `${queueName} ${claim.types.key}`;
const queueNameOf = (batchKey: string): string => batchKey.replace(/ .*/s, '');

/**
 * Settles and claims in one transaction, so that a hot thread costs one round trip and one commit a task. Exchanges of
 * one queue and the same types that arrive together share a transaction, which settles for all of them before it claims.
 */
@Injectable()
export class ExchangeService {
  private readonly batchers: KeyedCallBatchers<ExchangeCall, ExchangeResult>;

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly dequeues: DequeueService,
    private readonly workers: WorkersSeen,
    private readonly refusedLeases: RefusedLeases,
  ) {
    this.batchers = new KeyedCallBatchers((key, calls) => this.run(queueNameOf(key), calls), {
      ...taskBatches,
      sizeOf: ({ items, running, claim }) => sizeOfItems(items) + running.length + (claim?.max ?? 0),
    });
  }

  /** Settles items and claims ready tasks. Waits only if there were neither. Throws `queue_not_found`. */
  async exchange(queueName: string, request: ExchangeRequest, claimant: Claimant): Promise<Exchanged> {
    const { audit, disconnected } = claimant;
    const items = [...completeItems(request.complete, audit), ...failItems(request.fail, audit)];
    const named = request.running.map((item) => ({ kind: 'running', audit, ...item }) as const);
    const wanted = request.dequeue === undefined ? null : claimRequestOf(request.dequeue, claimant);
    const claim = wanted !== null && this.dequeues.mayRetakeSlots(queueName, wanted) ? wanted : null;
    const { settled, running, tasks } =
      items.length + named.length === 0
        ? { settled: [], running: [], tasks: [] }
        : await this.batchers.submit(batchKeyOf(queueName, claim), { items, running: named, claim });
    const completed = request.complete.length;
    const exchanged = {
      complete: settled.slice(0, completed).map(completeResultOf),
      fail: settled.slice(completed).map(failResultOf),
      running: named.length === 0 ? undefined : running,
    };
    if (disconnected.aborted && tasks.length > 0) {
      await undoClaim(this.transactions, tasks);
      return { ...exchanged, tasks: [] };
    }
    const hasSettled = settled.some(({ refusal }) => refusal === null) || named.length > 0;
    if (request.dequeue === undefined || hasSettled || tasks.length > 0) return { ...exchanged, tasks };
    return { ...exchanged, tasks: await this.dequeues.dequeue(queueName, request.dequeue, claimant) };
  }

  private async run(queueName: string, calls: readonly ExchangeCall[]): Promise<ExchangeResult[]> {
    try {
      return await this.runOnce(queueName, calls);
    } catch (error) {
      await this.refusedLeases.repairOrThrow(queueName, error);
      return await this.runOnce(queueName, calls);
    }
  }

  private async runOnce(queueName: string, calls: readonly ExchangeCall[]): Promise<ExchangeResult[]> {
    const reports = {
      items: calls.flatMap(({ items }) => items),
      running: calls.flatMap(({ running }) => running),
    };
    const requests = calls.flatMap(({ claim }) => claim ?? []);
    const purpose = { kind: 'exchange', callers: calls.length, isTriedApart: true } as const;
    const { results, claim: claimed } = await this.transactions.run(purpose, async (transaction) => {
      const exchanged = await exchangeTasks(transaction, queueName, reports, requests);
      if (exchanged.claim.queue === null) throw queueNotFound(queueName);
      return exchanged;
    });
    if (claimed.queue !== null) this.workers.note(claimed.queue.id, requests);
    const settled = divideByCall(
      calls.map((call) => call.items),
      results.settled,
    );
    const running = divideByCall(
      calls.map((call) => call.running),
      results.running,
    );
    const shares = [...(await sharesOf(claimed))];
    return calls.map(({ claim }, index) => ({
      settled: settled[index] ?? [],
      running: running[index] ?? [],
      tasks: claim === null ? [] : (shares.shift() ?? []),
    }));
  }
}
