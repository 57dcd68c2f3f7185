import type { CompleteItem, FailItem, ItemRefusal, ReleaseItem } from '@spool/contracts';
import {
  checkToken,
  decideRelease,
  type EndedLease,
  type TokenState,
  tokenStateAfter,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import type { AuditContext } from '../../shared/caller.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { LockedTask, LockedTasks, Outcome } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { type AttemptEnd, countInBreakers } from './breakers.js';
import { changeTasks, promotedFor } from './change-tasks.js';
import { type ChangeOptions, endOfLease, keepsTask, unlessSuperseded } from './changes.js';
import { failedOutcome, reportedSignOf } from './failure.js';
import { refusalOf, withTokenStates } from './token-states.js';
import { failureOf, resultErrorOf } from './worker-texts.js';

/** A request to complete, fail or release one task, with the audit context of its call. */
export type SettleItem = { readonly audit: AuditContext } & (
  | ({ readonly kind: 'complete' } & CompleteItem)
  | ({ readonly kind: 'fail' } & FailItem)
  | ({ readonly kind: 'release' } & ReleaseItem)
);

/** The result of settling one task: either its outcome and its thread's new head, or the reason for the refusal. */
export type SettleResult =
  | {
      readonly task: LockedTask;
      readonly outcome: Outcome;
      readonly promoted: { readonly promoted?: string };
      readonly followUpIds?: string[] | undefined;
      readonly refusal: null;
    }
  | { readonly refusal: ItemRefusal };

/**
 * Settles locked tasks: checks the tokens, decides the outcomes and applies them (R5, R6, R11, R12). If several items
 * name the same task, the first valid item wins, and the rest are checked as if they came in a later call. Returns one
 * result per item, in order.
 */
export const settleLocked = async (
  transaction: TaskTransaction,
  locked: LockedTasks,
  items: readonly SettleItem[],
  options?: ChangeOptions,
): Promise<SettleResult[]> => {
  const { sql } = transaction;
  const { tasks, queues } = locked;
  const presented = await withTokenStates(sql, tasks, queues, items);
  const refunded = await countInBreakers(transaction, locked, () => attemptEndsOf(locked, presented));
  const decided = decideItems(locked, presented, refunded);
  const accepted = decided.filter((one) => one.refusal === null);
  const outcomes = accepted.map(({ outcome }) => outcome);
  const promotions = await changeTasks(transaction, locked, outcomes, options);
  recordAudit(sql, queues, accepted);
  return decided.map((one): SettleResult => {
    if (one.refusal !== null) return one;
    const { task, outcome, item } = one;
    return { task, outcome, promoted: promotedFor(promotions, task, item.audit.caller), refusal: null };
  });
};

type PresentedItem = SettleItem & { readonly state: TokenState };

/**
 * Returns the attempts that these items complete or fail. If several items have a valid lease token for the same task,
 * only the first counts.
 */
const attemptEndsOf = ({ tasks }: LockedTasks, items: readonly PresentedItem[]): AttemptEnd[] => {
  const current = items.filter(({ state, leaseToken }) => checkToken(state, leaseToken).kind === 'current');
  return [...Map.groupBy(current, ({ id }) => tasks.get(id))].flatMap(([task, [item]]): AttemptEnd[] => {
    if (task === undefined || item === undefined || item.kind === 'release') return [];
    if (item.kind === 'complete') return [{ task, failure: null }];
    return [{ task, failure: { type: failureOf(item.error).type, retryable: item.retryable } }];
  });
};

interface Accepted {
  readonly item: SettleItem;
  readonly task: LockedTask;
  readonly outcome: Outcome;
  readonly refusal: null;
}

const decideItems = (
  locked: LockedTasks,
  items: readonly PresentedItem[],
  refunded: ReadonlyMap<string, LockedTask>,
): (Accepted | { readonly refusal: ItemRefusal })[] => {
  const accepted = new Map<string, Accepted>();
  return items.map((item) => {
    const { id, leaseToken, state } = item;
    const earlier = accepted.get(id);
    const stateNow =
      earlier === undefined ? state : tokenStateAfter(state, endedLeaseOf(locked, earlier), leaseToken);
    const check = checkToken(stateNow, leaseToken);
    if (check.kind !== 'current') return { refusal: refusalOf(id, check) };
    const task = refunded.get(id) ?? locked.tasks.get(id);
    if (task === undefined) throw new Error(`Task ${id} is held but was not locked.`);
    const decided = {
      item,
      task,
      outcome: unlessSuperseded(task, decideItem(locked, task, item)),
      refusal: null,
    };
    accepted.set(id, decided);
    return decided;
  });
};

const decideItem = (locked: LockedTasks, task: LockedTask, item: SettleItem): Outcome => {
  switch (item.kind) {
    case 'complete':
      return {
        kind: 'completed',
        id: task.id,
        result: item.result ?? null,
        resultError: resultErrorOf(item),
      };
    case 'fail': {
      const { error, retryable, retryAfterMs = null } = item;
      const failure = failureOf(error);
      const sign = reportedSignOf(locked, task, failure);
      return failedOutcome(locked, task, { failure, retryable, retryAfterMs, sign });
    }
    case 'release': {
      const { attempt, scheduledAtMs } = task;
      const released = { attempt, scheduledAtMs, delayMs: item.delayMs ?? null, nowMs: locked.nowMs };
      return { kind: 'returned', id: task.id, ...decideRelease(released) };
    }
  }
};

export const endedLeaseOf = (
  locked: LockedTasks,
  { item, outcome }: Pick<Accepted, 'item' | 'outcome'>,
): EndedLease => ({
  token: item.leaseToken,
  settledOutcome: item.kind === 'release' || outcome.kind === 'returned' ? null : endOfLease(outcome),
  isTaskKept: keepsTask(locked, outcome),
});

/** Writes audit entries for the tasks that operators settled. Workers that use API keys are not audited. */
const recordAudit = (
  sql: Sql,
  queues: ReadonlyMap<number, QueueRecord>,
  accepted: readonly Accepted[],
): void => {
  const audited = accepted.filter(({ item }) => item.audit.isAudited);
  for (const [audit, settled] of Map.groupBy(audited, ({ item }) => item.audit)) {
    const byOutcome = Map.groupBy(settled, ({ outcome }) => endOfLease(outcome));
    recordAuditOfTasks(sql, audit, {
      ids: settled.map(({ task }) => task.id),
      queues: settled.map(({ task }) => queues.get(task.queueId)?.name ?? ''),
      after: { outcomes: Object.fromEntries([...byOutcome].map(([kind, { length }]) => [kind, length])) },
    });
  }
};
