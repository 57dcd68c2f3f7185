import { lockLeases } from '../../store/leases/leases.js';
import { readClock } from '../../store/sql/clock.js';
import { lockTasks } from '../../store/tasks/tasks.js';
import { deleteHolds, type HoldRecord, readHolds, storeHolds } from '../../store/threads/thread-holds.js';
import { lockOrCreateThreads, lockThreads, type ThreadIdentity } from '../../store/threads/threads.js';
import { type LockedTasks, withLeases } from '../transaction/locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { electHeads } from './change-tasks.js';

/** Returns the hold that a locked thread is to have, null for none. To change nothing it returns the present hold. */
export type HoldDecision<Thread> = (
  present: HoldRecord | null,
  thread: Thread,
  nowMs: number,
) => HoldRecord | null;

/** The hold of a thread before and after a decision; the same value where nothing changed. */
export interface HoldChange {
  readonly key: string;
  readonly before: HoldRecord | null;
  readonly after: HoldRecord | null;
}

/**
 * Holds and releases distinct threads, with or without members (R22). The heads of held threads wait, and those of
 * released threads become eligible. Returns the changes by position.
 *
 * The release of a death's hold skips the dead task. To retry that task in front, restart it: see `restartDead`.
 */
export const changeHolds = async <Thread extends ThreadIdentity>(
  transaction: TaskTransaction,
  threads: readonly Thread[],
  decide: HoldDecision<Thread>,
): Promise<HoldChange[]> => {
  if (threads.length === 0) return [];
  const { sql } = transaction;
  const locked = await lockWithCurrentMembers(transaction, threads);
  const holds = await readHolds(sql, [...locked.threads.keys()]);
  const changes = threads.map((thread): HoldChange => {
    const before = holds.get(thread.key) ?? null;
    return { key: thread.key, before, after: decide(before, thread, locked.nowMs) };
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
  await electHeads(transaction, locked, new Set(changes.flatMap(({ after }) => after?.key ?? [])));
  return changes;
};

/**
 * Locks threads and their current members. A thread without members gets a temporary row to lock, so that an enqueue
 * into it waits. The lease of a head is read after the head's lock, when no claim can take the head any more.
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
