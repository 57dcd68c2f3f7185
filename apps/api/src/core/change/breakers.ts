import { type BreakerStatus, type SeenBreaker, unseenChangeOfBreaker } from '@spool/contracts';
import {
  type Breaker,
  closeBreaker,
  decideBreaker,
  type EndedAttempt,
  nextProbeAtMs,
  openBreaker,
  rampOf,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { type AuditContext, systemAuditContext } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { refuseUnseen, SpoolError } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import {
  type BreakerNow,
  hasBreaker,
  lockBreakers,
  readBreakers,
  refundAttempts,
  storeBreakers,
} from '../../store/claim/breakers.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { LockedTask, LockedTasks } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';

/** A locked task whose attempt is ending, with the failure if there was one. */
export interface AttemptEnd extends Pick<EndedAttempt, 'failure'> {
  readonly task: LockedTask;
}

/**
 * Records ended attempts in their queues' breakers, which may then open or close (B1, B3). A breaker can refund a
 * failed attempt by raising the task's `maxAttempts` by one (B5). Returns the refunded tasks by id, with the new value.
 * `endsOf` is called only if some queue has a breaker.
 */
export const countInBreakers = async (
  { sql, stats, claimedQueues }: TaskTransaction,
  { queues }: LockedTasks,
  endsOf: () => readonly AttemptEnd[],
): Promise<Map<string, LockedTask>> => {
  const guarded = [...queues.values()].filter(hasBreaker);
  const ends = Map.groupBy(guarded.length === 0 ? [] : endsOf(), ({ task }) => task.queueId);
  const counting = guarded.filter(({ id }) => ends.has(id));
  // Breakers must be locked in id order, so also lock the breakers that this transaction's claim will need later.
  lockBreakers(sql, [...counting, ...claimedQueues]);
  const found = await readBreakers(sql, counting);
  const counted = counting.flatMap((queue) => {
    const before = found.get(queue.id);
    return before === undefined ? [] : countInBreaker(sql, queue, before, ends.get(queue.id) ?? []);
  });
  storeBreakers(sql, counted);
  const refunded = counted.flatMap((one) => one.refunded);
  refundAttempts(sql, idsOf(refunded));
  for (const { queueId } of refunded) stats.add(queueId, 'refunded');
  return new Map(refunded.map((task) => [task.id, { ...task, maxAttempts: task.maxAttempts + 1 }]));
};

const countInBreaker = (
  sql: Sql,
  queue: QueueRecord,
  { policy, breaker: before, nowMs }: BreakerNow,
  ends: readonly AttemptEnd[],
): { readonly queueId: number; readonly breaker: Breaker; readonly refunded: LockedTask[] } => {
  const ended = ends.map(({ task, failure }) => ({
    task,
    failure,
    startedAtMs: task.lease?.dequeuedAtMs ?? nowMs,
    maxAttempts: task.maxAttempts,
  }));
  const { breaker: after, refunded } = decideBreaker(policy, before, ended, nowMs);
  if (after.state !== before.state) {
    const audit = systemAuditContext(after.state === 'open' ? 'queue.open-breaker' : 'queue.close-breaker');
    const reason = after.state === 'open' ? after.reason : 'a probe completed';
    recordChange(sql, audit, queue, { before, after, reason });
  }
  return { queueId: queue.id, breaker: after, refunded: refunded.map(({ task }) => task) };
};

/** An operator's request to open or close a breaker. */
export interface BreakerCommand {
  readonly state: Breaker['state'];
  readonly reason?: string | undefined;
  readonly seen?: SeenBreaker;
}

/** Opens or closes a queue's breaker (B6). Throws `conflict` if it has no breaker, or one that is not as `seen`. */
export const commandBreaker = async (
  sql: Sql,
  queue: QueueRecord,
  command: BreakerCommand,
  audit: AuditContext,
): Promise<void> => {
  const { state, reason = null } = command;
  const { breaker: before, nowMs } = await loadLockedBreaker(sql, queue);
  const present = { state: before.state, since: before.sinceMs, reason: reasonOf(before) };
  refuseUnseen(unseenChangeOfBreaker(present, command.seen));
  const after = state === 'open' ? openBreaker(before, reason, nowMs) : closeBreaker(before, nowMs);
  storeBreakers(sql, [{ queueId: queue.id, breaker: after }]);
  recordChange(sql, audit, queue, { before, after, reason });
};

const loadLockedBreaker = async (sql: Sql, queue: QueueRecord): Promise<BreakerNow> => {
  lockBreakers(sql, [queue]);
  const found = (await readBreakers(sql, [queue])).get(queue.id);
  if (found !== undefined) return found;
  throw new SpoolError(
    'conflict',
    `Queue "${queue.name}" has no breaker: add "breaker" to its configuration, or pause the queue.`,
  );
};

const reasonOf = (breaker: Breaker): string | null => (breaker.state === 'open' ? breaker.reason : null);

const summaryOf = ({ state, sinceMs }: Breaker) => ({ state, since: isoTimeOrNull(sinceMs) });

const recordChange = (
  sql: Sql,
  audit: AuditContext,
  { name }: QueueRecord,
  {
    before,
    after,
    reason,
  }: { readonly before: Breaker; readonly after: Breaker; readonly reason: string | null },
): void =>
  recordAudit(sql, audit, {
    target: { type: 'queue', id: name },
    queue: name,
    reason,
    before: summaryOf(before),
    after: summaryOf(after),
  });

/** Converts a breaker to its API representation. */
export const breakerStatusOf = ({ policy, breaker, nowMs }: BreakerNow): BreakerStatus => ({
  ...summaryOf(breaker),
  reason: reasonOf(breaker),
  nextProbeAt: breaker.state === 'open' ? isoTime(nextProbeAtMs(policy, breaker)) : null,
  rampUntil: isoTimeOrNull(rampOf(policy, breaker, nowMs)?.untilMs ?? null),
});
