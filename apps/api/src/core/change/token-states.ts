/** Looks up the state of lease tokens, and builds the errors for tokens that are no longer current (R12). */
import type { ItemRefusal } from '@spool/contracts';
import { type TokenCheck, type TokenState, tokenStateOf } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { type AuditContext, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { readDead } from '../../store/dead-tasks/dead-tasks.js';
import { readFailureTokens } from '../../store/tasks/failed-attempts.js';
import { readFinished } from '../../store/tasks/finished-tasks.js';
import type { Lease } from '../../store/leases/leases.js';
import { type QueueRecord, readQueues } from '../../store/queues/queues.js';
import { locateTasks } from '../../store/tasks/tasks.js';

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
 * Returns each token with the state of its task (R12). A task's history is read only if the token is not current. If
 * the caller may not access the task's queue, the task is reported as not existing.
 */
export const withTokenStates = async <Token extends PresentedToken>(
  sql: Sql,
  holders: ReadonlyMap<string, LeaseHolder>,
  queues: ReadonlyMap<number, QueueRecord>,
  tokens: readonly Token[],
): Promise<(Token & { readonly state: TokenState })[]> => {
  const others = idsOf(tokens.filter(({ id, leaseToken }) => holders.get(id)?.lease?.token !== leaseToken));
  // Not every task is locked here, and a deletion removes the failed attempts too. So the attempts are read first: if
  // the task still exists afterwards, they were complete.
  const failureTokens = await readFailureTokens(sql, others);
  const wereLive = others.filter((id) => holders.has(id));
  const live = new Set(idsOf(await locateTasks(sql, wereLive)));
  const leftIds = new Set(others.filter((id) => !live.has(id)));
  const endedTasks = await readEnded(sql, [...leftIds]);
  const otherQueues = await readQueues(
    sql,
    [...endedTasks.values()].map(({ queueId }) => queueId).filter((id) => !queues.has(id)),
  );
  const stateOf = ({ id, leaseToken, audit }: Token): TokenState => {
    const ended = endedTasks.get(id) ?? null;
    const holder = leftIds.has(id) ? undefined : holders.get(id);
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
  readonly outcome: 'completed' | 'dead' | 'cancelled';
}

const outcomeOfState = {
  COMPLETED: 'completed',
  CANCELLED: 'cancelled',
  RESTARTED: 'dead',
  FORWARDED: 'dead',
} as const;

const readEnded = async (sql: Sql, ids: readonly string[]): Promise<Map<string, EndedTask>> => {
  const ended = new Map<string, EndedTask>();
  for (const [id, { queueId, settledToken }] of await readDead(sql, ids)) {
    ended.set(id, { queueId, token: settledToken, outcome: 'dead' });
  }
  for (const [id, { queueId, settledToken, state }] of await readFinished(sql, ids)) {
    ended.set(id, { queueId, token: settledToken, outcome: outcomeOfState[state] });
  }
  return ended;
};

type FailedCheck = Exclude<TokenCheck, { kind: 'current' }>;

const details: Readonly<Record<FailedCheck['kind'], string>> = {
  task_not_found: 'There is no such task: it never existed, was deleted, or its retention ended.',
  lease_lost: 'This lease no longer holds the task: it lapsed, was released, or belongs to another dequeue.',
  already_settled: 'The task was already settled with this lease token.',
};

/** The refusal of a token that is not current. */
export const refusalOf = (id: string, check: FailedCheck): ItemRefusal => ({
  id,
  status: 'error',
  code: check.kind,
  detail: details[check.kind],
  ...(check.kind === 'already_settled' ? { outcome: check.outcome } : {}),
});
