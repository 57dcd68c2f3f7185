import { Injectable } from '@nestjs/common';
import type {
  CompleteItem,
  CompleteResult,
  FailItem,
  FailResult,
  ItemRefusal,
  ReleaseItem,
  ReleaseResult,
} from '@spool/contracts';
import { applyReports, bytesOfItems, sizeOfItems } from '../../core/change/report.js';
import type { SettleItem, SettleResult } from '../../core/change/settle.js';
import { divideByCall } from '../../core/transaction/call-batcher.js';
import { maxSharedWeight, QueueBatcher } from '../../core/transaction/queue-batcher.js';
import type { RowCache } from '../../core/transaction/row-cache.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { AuditContext } from '../../shared/caller.js';
import { isoTime } from '../../shared/time.js';

/** The items of a complete call. */
export const completeItems = (items: readonly CompleteItem[], audit: AuditContext): SettleItem[] =>
  items.map((item) => ({ kind: 'complete', audit, ...item }));

/** The items of a fail call. */
export const failItems = (items: readonly FailItem[], audit: AuditContext): SettleItem[] =>
  items.map((item) => ({ kind: 'fail', audit, ...item }));

const releaseItems = (items: readonly ReleaseItem[], audit: AuditContext): SettleItem[] =>
  items.map((item) => ({ kind: 'release', audit, ...item }));

/** The response to an item of a complete call. */
export const completeResultOf = (settled: SettleResult): CompleteResult | ItemRefusal =>
  settled.refusal ?? {
    id: settled.outcome.id,
    status: 'ok',
    ...settled.promoted,
    ...(settled.followUpIds && { followUpIds: settled.followUpIds }),
  };

/** The response to an item of a fail call. */
export const failResultOf = (settled: SettleResult): FailResult | ItemRefusal => {
  if (settled.refusal !== null) return settled.refusal;
  const { outcome, promoted } = settled;
  if (outcome.kind !== 'retrying') return { id: outcome.id, status: 'ok', outcome: 'dead', ...promoted };
  const scheduledAt = isoTime(outcome.scheduledAtMs);
  return { id: outcome.id, status: 'ok', outcome: 'retrying', scheduledAt, ...promoted };
};

const releaseResultOf = (settled: SettleResult): ReleaseResult | ItemRefusal => {
  if (settled.refusal !== null) return settled.refusal;
  const { outcome, promoted } = settled;
  if (outcome.kind !== 'returned') throw new Error(`The release of task ${outcome.id} was ${outcome.kind}.`);
  return { id: outcome.id, status: 'ok', scheduledAt: isoTime(outcome.scheduledAtMs), ...promoted };
};

/**
 * A call names no queue, and this replica knows only those of the tasks that it handed out. Otherwise the first task stands
 * for the queue of a small call, so that it can be kept apart too. Large calls take turns like those of one queue.
 */
const queueOfItems = (cache: RowCache, items: readonly SettleItem[]): string => {
  const id = items[0]?.id ?? '';
  const location = cache.locationOf(id);
  return (
    (location && cache.queueOf(location.queueId))?.name ??
    (sizeOfItems(items) > maxSharedWeight ? 'many tasks' : `task ${id}`)
  );
};

/** Completes, fails and releases tasks. Calls that arrive together share a transaction, whatever their kind. */
@Injectable()
export class SettleService {
  private readonly batcher: QueueBatcher<readonly SettleItem[], SettleResult[]>;

  constructor(transactions: TaskTransactions) {
    this.batcher = new QueueBatcher(
      transactions,
      async (calls, patience) => {
        const purpose = { kind: 'settle', callers: calls.length, isTriedApart: true, ...patience } as const;
        const { settled } = await transactions.run(purpose, (transaction) =>
          applyReports(transaction, { items: calls.flat(), running: [] }),
        );
        return divideByCall(calls, settled);
      },
      {
        queueOf: (items) => queueOfItems(transactions.cache, items),
        sizeOf: sizeOfItems,
        bytesOf: bytesOfItems,
        companyOf: () => 'all',
      },
    );
  }

  /** Completes tasks; one result an item. */
  async complete(items: readonly CompleteItem[], audit: AuditContext) {
    return (await this.batcher.submit(completeItems(items, audit))).map(completeResultOf);
  }

  /** Fails attempts: each task is retried (R5) or dies (R6); one result an item. */
  async fail(items: readonly FailItem[], audit: AuditContext) {
    return (await this.batcher.submit(failItems(items, audit))).map(failResultOf);
  }

  /** Hands tasks back without counting the attempt (R11); one result an item. */
  async release(items: readonly ReleaseItem[], audit: AuditContext) {
    return (await this.batcher.submit(releaseItems(items, audit))).map(releaseResultOf);
  }
}
