import { Injectable } from '@nestjs/common';
import type {
  CompleteItem,
  CompleteResult,
  FailItem,
  FailResult,
  ItemRefusal,
  ReleaseItem,
  ReleaseResult,
  TakeBackBatch,
  TakeBackResult,
} from '@spool/contracts';
import type { AuditContext } from '../auth/caller.js';
import { CallBatcher, divideByCall, taskBatches } from '../core/call-batcher.js';
import { settle, type SettleItem, type SettleResult } from '../core/settle.js';
import { takeBack } from '../core/take-back.js';
import { TaskTransactions } from '../core/task-transactions.js';
import { isoTime } from '../time.js';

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
  settled.refusal ?? { id: settled.outcome.id, status: 'ok', ...settled.promoted };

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

/** Completes, fails and releases tasks. Calls that arrive together share a transaction, whatever their kind. */
@Injectable()
export class SettleService {
  private readonly batcher: CallBatcher<readonly SettleItem[], SettleResult[]>;

  constructor(transactions: TaskTransactions) {
    this.batcher = new CallBatcher(
      async (calls) => {
        const purpose = { kind: 'settle', callers: calls.length, isTriedApart: true } as const;
        const results = await transactions.run(purpose, (transaction) => settle(transaction, calls.flat()));
        return divideByCall(calls, results);
      },
      { ...taskBatches, sizeOf: (items) => items.length },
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

type Results = readonly (TakeBackResult | ItemRefusal)[];

/** Rolls back the transaction of a dry run, and carries its results. */
class Previewed extends Error {
  constructor(readonly results: Results) {
    super('A preview was rolled back.');
  }
}

/** Takes tasks back from workers. */
@Injectable()
export class TakeBackService {
  constructor(private readonly transactions: TaskTransactions) {}

  /** Ends the leases of tasks; one result an item. With `dryRun` it returns the results and changes nothing. */
  async takeBack({ dryRun, ...request }: TakeBackBatch, audit: AuditContext): Promise<Results> {
    try {
      return await this.transactions.run({ kind: 'settle' }, async (transaction) => {
        const results = await takeBack(transaction, request, audit);
        if (dryRun) throw new Previewed(results);
        return results;
      });
    } catch (error) {
      if (error instanceof Previewed) return error.results;
      throw error;
    }
  }
}
