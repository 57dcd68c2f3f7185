import type { ItemRefusal, TakeBackBatch, TakeBackResult } from '@spool/contracts';
import { decideRelease, decideTakeBack } from '@spool/thread-engine';
import { type AuditContext, causeOf, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import {
  type Failure,
  loadLockedTasks,
  type LockedTask,
  type LockedTasks,
  type Outcome,
} from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks, holdOfDeath, promotedFor } from './change-tasks.js';
import { endOfLease, unlessSuperseded } from './changes.js';
import { failedOutcome } from './failure.js';

/** The failure recorded when an operator takes a task back. No worker reported it, so it counts as a lapse. */
const takenBack: Failure = {
  type: 'TAKEN_BACK',
  message: 'An operator took the task back from its worker.',
  stack: null,
  lapsed: true,
};

interface TakenTask {
  readonly task: LockedTask;
  readonly outcome: Outcome;
}

const refusalDetails = {
  task_not_found: 'There is no such task: it never existed, was deleted, or its retention ended.',
  task_not_in_progress: 'No worker holds this task, so there is nothing to take back.',
  lease_lost: 'The lease that you named has ended: read the task again to see its current lease.',
} as const;

const refuse = (id: string, code: keyof typeof refusalDetails): ItemRefusal => ({
  id,
  status: 'error',
  code,
  detail: refusalDetails[code],
});

const outcomeOf = (locked: LockedTasks, task: LockedTask, decision: 'fails' | 'returns'): Outcome => {
  if (decision === 'fails')
    return failedOutcome(locked, task, {
      failure: takenBack,
      retryable: true,
      retryAfterMs: null,
      sign: 'alive',
    });
  const { attempt, scheduledAtMs } = task;
  const released = { attempt, scheduledAtMs, delayMs: null, nowMs: locked.nowMs };
  return { kind: 'returned', id: task.id, ...decideRelease(released) };
};

const holdsThread = (locked: LockedTasks, { task, outcome }: TakenTask): boolean =>
  outcome.kind === 'dead' && holdOfDeath(locked, task, { id: task.id, ...outcome.failure }) !== null;

const resultOf = (
  locked: LockedTasks,
  { task, outcome }: TakenTask,
  promoted: { readonly promoted?: string },
): TakeBackResult => ({
  id: task.id,
  status: 'ok',
  outcome: endOfLease(outcome) as TakeBackResult['outcome'],
  workerId: task.lease?.workerId ?? '',
  ...('scheduledAtMs' in outcome ? { scheduledAt: isoTime(outcome.scheduledAtMs) } : {}),
  ...(holdsThread(locked, { task, outcome }) ? { holdsThread: true } : {}),
  ...promoted,
});

const recordTakeBack = (
  { sql }: TaskTransaction,
  locked: LockedTasks,
  taken: readonly TakenTask[],
  { reason, audit }: { readonly reason: string | null; readonly audit: AuditContext },
): void => {
  const byOutcome = Map.groupBy(taken, ({ outcome }) => endOfLease(outcome));
  const workers = new Set(taken.map(({ task }) => task.lease?.workerId ?? ''));
  recordAuditOfTasks(sql, audit, {
    ids: idsOf(taken.map(({ task }) => task)),
    queues: taken.map(({ task }) => locked.queues.get(task.queueId)?.name ?? ''),
    reason,
    before: { workers: [...workers] },
    after: { outcomes: Object.fromEntries([...byOutcome].map(([kind, { length }]) => [kind, length])) },
  });
};

/**
 * Takes tasks back from their workers by ending their leases. With `countsAttempt`, the attempt fails as if the lease
 * had lapsed (R7). Otherwise it is not counted (R11). Each thread then chooses its next head, and the worker's next
 * call is refused because its token is stale (R12). Returns a result for each item, in order.
 */
export const takeBack = async (
  transaction: TaskTransaction,
  { items, countsAttempt, reason }: Pick<TakeBackBatch, 'items' | 'countsAttempt' | 'reason'>,
  audit: AuditContext,
): Promise<(TakeBackResult | ItemRefusal)[]> => {
  const locked = await loadLockedTasks(transaction, idsOf(items), { areLeased: true });
  const taken = new Map<string, TakenTask>();
  const decided = items.map(({ id, leaseStartedAt = null }): TakenTask | ItemRefusal => {
    const task = locked.tasks.get(id);
    const queue = locked.queues.get(task?.queueId ?? 0);
    if (task === undefined || queue === undefined || !coversQueue(audit.caller, queue.name))
      return refuse(id, 'task_not_found');
    // If an id is listed twice, the first successful item has already ended the lease.
    const leaseStartedAtMs = taken.has(id) ? null : (task.lease?.startedAtMs ?? null);
    const decision = decideTakeBack({ leaseStartedAtMs, meantStartedAtMs: leaseStartedAt, countsAttempt });
    if (decision === 'task_not_in_progress' || decision === 'lease_lost') return refuse(id, decision);
    const outcome = unlessSuperseded(task, outcomeOf(locked, task, decision));
    const event = { kind: 'died', ...causeOf(audit, reason ?? 'Its last attempt was taken back.') } as const;
    const one = { task, outcome: outcome.kind === 'dead' ? { ...outcome, event } : outcome };
    taken.set(id, one);
    return one;
  });
  const all = [...taken.values()];
  const promotions = await changeTasks(
    transaction,
    locked,
    all.map(({ outcome }) => outcome),
  );
  recordTakeBack(transaction, locked, all, { reason: reason ?? null, audit });
  return decided.map((one) =>
    'code' in one ? one : resultOf(locked, one, promotedFor(promotions, one.task, audit.caller)),
  );
};
