import type { Cause } from '../../shared/caller.js';
import { lockLeases } from '../../store/leases/leases.js';
import { readClock } from '../../store/sql/clock.js';
import { lockTasks } from '../../store/tasks/tasks.js';
import { type HoldEvent, insertHoldEvents } from '../../store/threads/hold-events.js';
import { deleteHolds, type HoldRecord, readHolds, storeHolds } from '../../store/threads/thread-holds.js';
import { lockOrCreateThreads, lockThreads, type ThreadIdentity } from '../../store/threads/threads.js';
import { type LockedTasks, withLeases } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { electHeads } from './change-tasks.js';

/** Returns a locked thread's new hold, null for no hold, or `present` to leave the thread unchanged. */
export type HoldDecision<Thread> = (
  present: HoldRecord | null,
  thread: Thread,
  nowMs: number,
) => HoldRecord | null;

/** A thread's hold before and after a decision. If nothing changed, `before === after`. */
export interface HoldChange {
  readonly key: string;
  readonly before: HoldRecord | null;
  readonly after: HoldRecord | null;
  readonly atMs: number;
}

/**
 * Holds or releases threads, including empty threads (R22). A held thread's head waits, and a released thread's head
 * becomes eligible. `threads` must have no duplicates. Returns one change per thread, in order. With a `cause`, the
 * changes go into the histories of the threads (R35).
 *
 * If a thread is held because a task died, releasing it continues without the dead task. To run that task first, use
 * `restartDead` instead.
 */
export const changeHolds = async <Thread extends ThreadIdentity>(
  transaction: TaskTransaction,
  threads: readonly Thread[],
  decide: HoldDecision<Thread>,
  cause: Cause | null,
): Promise<HoldChange[]> => {
  if (threads.length === 0) return [];
  const { sql } = transaction;
  const locked = await lockWithCurrentMembers(transaction, threads);
  const holds = await readHolds(sql, [...locked.threads.keys()]);
  const changes = threads.map((thread): HoldChange => {
    const before = holds.get(thread.key) ?? null;
    return { key: thread.key, before, after: decide(before, thread, locked.nowMs), atMs: locked.nowMs };
  });
  const changed = changes.filter(({ before, after }) => before !== after);
  storeHolds(
    sql,
    changed.flatMap(({ after }) => after ?? []),
  );
  deleteHolds(
    sql,
    changed.filter(({ after }) => after === null).map(({ key }) => key),
  );
  const events = changed.flatMap(({ before, after }): HoldEvent | [] => {
    const hold = after ?? before;
    return hold === null || cause === null
      ? []
      : { kind: after === null ? 'released' : 'held', hold, ...cause };
  });
  insertHoldEvents(sql, events, locked.nowMs);
  await electHeads(transaction, locked, new Set(changes.flatMap(({ after }) => after?.key ?? [])));
  return changes;
};

/**
 * Locks threads, each with its running task or head. An empty thread gets a temporary row to lock, so that concurrent
 * enqueues wait. The leases are read last: once a head is locked no claim can lease it, so no new lease can be missed.
 */
const lockWithCurrentMembers = async (
  { sql }: TaskTransaction,
  identities: readonly ThreadIdentity[],
): Promise<LockedTasks> => {
  const keys = identities.map(({ key }) => key);
  lockOrCreateThreads(sql, identities);
  const threads = await lockThreads(sql, keys);
  const currentIds = [...threads.values()].flatMap(({ currentId }) => currentId ?? []);
  const [tasks, leases, nowMs] = await Promise.all([
    lockTasks(sql, currentIds),
    lockLeases(sql, keys),
    readClock(sql),
  ]);
  const unread = { queues: new Map(), forwardTargets: new Map(), earliestOthers: new Map() };
  return { ...unread, nowMs, threads, tasks: withLeases(tasks, leases), leases };
};
