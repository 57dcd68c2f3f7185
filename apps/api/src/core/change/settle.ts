import {
  type CompleteItem,
  type FailItem,
  type ItemRefusal,
  limits,
  type ReleaseItem,
} from '@spool/contracts';
import {
  checkToken,
  decideRelease,
  type EndedLease,
  type TokenCheck,
  type TokenState,
  tokenStateAfter,
  tokenStateOf,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { type AuditContext, coversQueue } from '../../shared/caller.js';
import { groupBy, idsOf } from '../../shared/collections.js';
import { recordAuditOfTasks } from '../../store/audit-log.js';
import { readDead } from '../../store/dead-tasks.js';
import { readFailureTokens } from '../../store/failed-attempts.js';
import { readFinished } from '../../store/finished-tasks.js';
import type { Lease } from '../../store/leases.js';
import { type QueueRecord, readQueues } from '../../store/queues.js';
import { type AttemptEnd, countInBreakers } from '../claim/breakers.js';
import type { Failure, LockedTask, LockedTasks, Outcome } from '../transaction/locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks, promotedFor } from './change-tasks.js';
import { type ChangeOptions, keepsTask } from './changes.js';
import { failedOutcome } from './failure.js';

/** One item of a settling call, with the call's audit context. */
export type SettleItem = { readonly audit: AuditContext } & (
  | ({ readonly kind: 'complete' } & CompleteItem)
  | ({ readonly kind: 'fail' } & FailItem)
  | ({ readonly kind: 'release' } & ReleaseItem)
);

/** The outcome of an item and the member that the batch promoted in its thread, or the refusal of its token. */
export type SettleResult =
  | { readonly outcome: Outcome; readonly promoted: { readonly promoted?: string }; readonly refusal: null }
  | { readonly refusal: ItemRefusal };

/**
 * Settles locked tasks: checks the tokens, decides the outcomes and applies them (R5, R6, R11, R12). The first item on a
 * task counts; a later one gets the result that then applies to its token. Returns the result of each item, by position.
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
    return { outcome, promoted: promotedFor(promotions, task, item.audit.caller), refusal: null };
  });
};

type PresentedItem = SettleItem & { readonly state: TokenState };

/** The attempts that items complete or fail: by the first item with the current token of each task. */
const attemptEndsOf = ({ tasks }: LockedTasks, items: readonly PresentedItem[]): AttemptEnd[] => {
  const current = items.filter(({ state, leaseToken }) => checkToken(state, leaseToken).kind === 'current');
  return [...groupBy(current, ({ id }) => tasks.get(id))].flatMap(([task, [item]]): AttemptEnd[] => {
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
    const decided = { item, task, outcome: decideItem(locked, task, item), refusal: null };
    accepted.set(id, decided);
    return decided;
  });
};

const decideItem = (locked: LockedTasks, task: LockedTask, item: SettleItem): Outcome => {
  switch (item.kind) {
    case 'complete':
      return { kind: 'completed', id: task.id, result: item.result ?? null };
    case 'fail': {
      const { error, retryable, retryAfterMs = null } = item;
      return failedOutcome(locked, task, { failure: failureOf(error), retryable, retryAfterMs });
    }
    case 'release': {
      const { attempt, scheduledAtMs } = task;
      const released = { attempt, scheduledAtMs, delayMs: item.delayMs ?? null, nowMs: locked.nowMs };
      return { kind: 'returned', id: task.id, ...decideRelease(released) };
    }
  }
};

const endedLeaseOf = (locked: LockedTasks, { item, outcome }: Accepted): EndedLease => ({
  token: item.leaseToken,
  settledOutcome: outcome.kind === 'returned' || outcome.kind === 'deleted' ? null : outcome.kind,
  isTaskKept: keepsTask(locked, outcome),
});

/** Records what operators settled; the audit log leaves out workers with keys. */
const recordAudit = (
  sql: Sql,
  queues: ReadonlyMap<number, QueueRecord>,
  accepted: readonly Accepted[],
): void => {
  const audited = accepted.filter(({ item }) => item.audit.isAudited);
  for (const [audit, settled] of groupBy(audited, ({ item }) => item.audit)) {
    const byOutcome = groupBy(settled, ({ outcome }) => outcome.kind);
    recordAuditOfTasks(sql, audit, {
      ids: settled.map(({ task }) => task.id),
      queues: settled.map(({ task }) => queues.get(task.queueId)?.name ?? ''),
      after: { outcomes: Object.fromEntries([...byOutcome].map(([kind, { length }]) => [kind, length])) },
    });
  }
};

/** A token that a caller presents for a task. */
export interface PresentedToken {
  readonly id: string;
  readonly leaseToken: string;
  readonly audit: AuditContext;
}

/** A live task's queue and lease. */
export interface LeaseHolder {
  readonly queueId: number;
  readonly lease: Lease | null;
}

/**
 * Adds to each presented token the state of its task (R12). The history of tokens is read only where one is not
 * current. A task in a queue that the caller does not cover does not exist for it.
 */
export const withTokenStates = async <Token extends PresentedToken>(
  sql: Sql,
  holders: ReadonlyMap<string, LeaseHolder>,
  queues: ReadonlyMap<number, QueueRecord>,
  tokens: readonly Token[],
): Promise<(Token & { readonly state: TokenState })[]> => {
  const others = idsOf(tokens.filter(({ id, leaseToken }) => holders.get(id)?.lease?.token !== leaseToken));
  const endedTasks = await readEnded(sql, others);
  const failureTokens = await readFailureTokens(sql, others);
  const otherQueues = await readQueues(
    sql,
    [...endedTasks.values()].map(({ queueId }) => queueId).filter((id) => !queues.has(id)),
  );
  const stateOf = ({ id, leaseToken, audit }: Token): TokenState => {
    const ended = endedTasks.get(id) ?? null;
    const holder = holders.get(id);
    const queueId = (ended ?? holder)?.queueId ?? 0;
    const queue = queues.get(queueId) ?? otherQueues.get(queueId);
    if (queue === undefined || !coversQueue(audit.caller, queue.name)) return tokenStateOf(null, leaseToken);
    const currentToken = holder?.lease?.token ?? null;
    const hasFailedAttempt = failureTokens.has(`${id}:${leaseToken}`);
    return tokenStateOf({ currentToken, ended, hasFailedAttempt }, leaseToken);
  };
  return tokens.map((token) => ({ state: stateOf(token), ...token }));
};

interface EndedTask {
  readonly queueId: number;
  readonly token: string | null;
  readonly outcome: 'completed' | 'dead';
}

const readEnded = async (sql: Sql, ids: readonly string[]): Promise<Map<string, EndedTask>> => {
  const ended = new Map<string, EndedTask>();
  for (const [id, { queueId, settledToken }] of await readDead(sql, ids)) {
    ended.set(id, { queueId, token: settledToken, outcome: 'dead' });
  }
  for (const [id, { queueId, settledToken, state }] of await readFinished(sql, ids)) {
    ended.set(id, { queueId, token: settledToken, outcome: state === 'COMPLETED' ? 'completed' : 'dead' });
  }
  return ended;
};

type FailedCheck = Exclude<TokenCheck, { kind: 'current' }>;

const details: Readonly<Record<FailedCheck['kind'], string>> = {
  task_not_found: 'There is no such task: it never existed, was deleted, or its retention ended.',
  lease_lost: 'This lease no longer holds the task: it lapsed, was released, or belongs to another dequeue.',
  already_settled: 'This token has settled the task before.',
};

/** The refusal of a token that is not current. */
export const refusalOf = (id: string, check: FailedCheck): ItemRefusal => ({
  id,
  status: 'error',
  code: check.kind,
  detail: details[check.kind],
  ...(check.kind === 'already_settled' ? { outcome: check.outcome } : {}),
});

const typeCharacters = 200;
/** Control characters except line feed, carriage return and tab. */
const controlCharacters = /[^\P{Cc}\n\r\t]/gu;

/** Truncates a text to so many bytes of UTF-8, never inside a character. */
const truncate = (text: string, bytes: number): string => {
  const encoded = Buffer.from(text, 'utf8');
  if (encoded.length <= bytes) return text;
  let end = bytes;
  while (end > 0 && ((encoded[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return encoded.subarray(0, end).toString('utf8');
};

/** A worker's text without control characters and unpaired surrogates, truncated to so many bytes. */
export const cleanText = (text: string, bytes: number): string =>
  truncate(text.slice(0, bytes).toWellFormed().replaceAll(controlCharacters, ''), bytes);

/** Cleans and truncates an error that a worker reports; no error is refused. */
export const failureOf = ({ type, message, stack }: FailItem['error']): Failure => ({
  type: [...cleanText(type ?? '', 4 * typeCharacters)].slice(0, typeCharacters).join('') || null,
  message: cleanText(message, limits.errorMessageBytes),
  stack: stack === null || stack === undefined ? null : cleanText(stack, limits.errorStackBytes),
  lapsed: false,
});
