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
import type { SettleItem, SettleResult } from '../../core/change/settle.js';
import { WorkerCalls } from '../../core/claim/worker-calls.js';
import type { AuditContext } from '../../shared/caller.js';
import { isoTime } from '../../shared/time.js';

export const completeItems = (items: readonly CompleteItem[], audit: AuditContext): SettleItem[] =>
  items.map((item) => ({ kind: 'complete', audit, ...item }));

export const failItems = (items: readonly FailItem[], audit: AuditContext): SettleItem[] =>
  items.map((item) => ({ kind: 'fail', audit, ...item }));

const releaseItems = (items: readonly ReleaseItem[], audit: AuditContext): SettleItem[] =>
  items.map((item) => ({ kind: 'release', audit, ...item }));

export const completeResultOf = (settled: SettleResult): CompleteResult | ItemRefusal =>
  settled.refusal ?? {
    id: settled.outcome.id,
    status: 'ok',
    ...settled.promoted,
    ...(settled.followUpIds && { followUpIds: settled.followUpIds }),
  };

export const failResultOf = (settled: SettleResult): FailResult | ItemRefusal => {
  if (settled.refusal !== null) return settled.refusal;
  const { outcome, promoted } = settled;
  if (outcome.kind === 'deleted') return { id: outcome.id, status: 'ok', outcome: 'cancelled', ...promoted };
  if (outcome.kind !== 'retrying') return { id: outcome.id, status: 'ok', outcome: 'dead', ...promoted };
  const scheduledAt = isoTime(outcome.scheduledAtMs);
  return { id: outcome.id, status: 'ok', outcome: 'retrying', scheduledAt, ...promoted };
};

const releaseResultOf = (settled: SettleResult): ReleaseResult | ItemRefusal => {
  if (settled.refusal !== null) return settled.refusal;
  const { task, outcome, promoted } = settled;
  const released = { id: task.id, status: 'ok' } as const;
  return outcome.kind === 'returned'
    ? { ...released, scheduledAt: isoTime(outcome.scheduledAtMs), ...promoted }
    : { ...released, scheduledAt: isoTime(task.scheduledAtMs), outcome: 'cancelled', ...promoted };
};

/** Completes, fails and releases tasks. */
@Injectable()
export class SettleService {
  constructor(private readonly calls: WorkerCalls) {}

  /** Completes tasks, and returns a result for each item. */
  async complete(items: readonly CompleteItem[], audit: AuditContext) {
    return (await this.calls.settle(completeItems(items, audit))).map(completeResultOf);
  }

  /** Fails attempts, so that each task is retried (R5) or dies (R6). Returns a result for each item. */
  async fail(items: readonly FailItem[], audit: AuditContext) {
    return (await this.calls.settle(failItems(items, audit))).map(failResultOf);
  }

  /** Hands tasks back without counting the attempt (R11). Returns a result for each item. */
  async release(items: readonly ReleaseItem[], audit: AuditContext) {
    return (await this.calls.settle(releaseItems(items, audit))).map(releaseResultOf);
  }
}
