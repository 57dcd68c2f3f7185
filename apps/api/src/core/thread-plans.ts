import {
  decideThread,
  type Member,
  needsEarliestOther,
  type ThreadChange,
  type ThreadPlan,
  type ThreadSnapshot,
} from '@spool/thread-engine';
import type { Sql } from '../database/pipelined-session.js';
import { type Lease, lockLeases } from '../store/leases.js';
import { idsOf } from '../store/sql.js';
import { lockTasks } from '../store/tasks.js';
import {
  lockEarliestOthers,
  type MemberExclusion,
  readMembers,
  storePinned,
  type ThreadMember,
  type ThreadRecord,
} from '../store/threads.js';

/** A locked thread and the changes to it. */
export interface ThreadBatch {
  readonly thread: ThreadRecord;
  readonly changes: readonly ThreadChange[];
  /** Whether the thread is on hold after them. */
  readonly isHeld: boolean;
}

/** Rows that the transaction has locked already, so that they need not be read again. */
export interface LockedMembers {
  readonly tasks: ReadonlyMap<string, PlannedMember & { readonly threadKey: string | null }>;
  readonly leases: ReadonlyMap<string, Lease>;
  /** The earliest member of each thread that is not among these tasks, where it was read; null for none. */
  readonly earliestOthers: ReadonlyMap<string, ThreadMember | null>;
  /** The current members of the threads that are not among the tasks, where all of them were read. */
  readonly currentMembers?: ReadonlyMap<string, PlannedMember>;
}

/** A member that a plan names. */
export type PlannedMember = Pick<ThreadMember, 'id' | 'scheduledAtMs' | 'queueId' | 'attempt' | 'priority'>;

/** The plans of several threads by key, and the members that they may name. */
export interface ThreadPlans {
  readonly plans: ReadonlyMap<string, ThreadPlan>;
  readonly members: ReadonlyMap<string, PlannedMember>;
}

/**
 * Has the engine decide what the changes make of each locked thread. A current member that is not locked may just be
 * dequeued, which takes no thread lock. Where a plan would displace one, its row is locked first and its lease read
 * after that, and the thread is decided again: a task that has just been dequeued is never displaced.
 */
export const planThreads = async (
  sql: Sql,
  batches: readonly ThreadBatch[],
  locked: LockedMembers,
): Promise<ThreadPlans> => {
  const unlockedIds = currentIdsOf(batches).filter((id) => !locked.tasks.has(id));
  const currentMembers = locked.currentMembers ?? (await readMembers(sql, unlockedIds));
  const known = new Map<string, PlannedMember>(currentMembers);
  for (const task of locked.tasks.values()) known.set(task.id, task);
  const others = await loadEarliestOthers(sql, batches, known, locked);
  const plans = new Map<string, ThreadPlan>();
  const decide = (batch: ThreadBatch, leases: ReadonlyMap<string, Lease>): void => {
    const { key, size, isHeld, isPinned } = batch.thread;
    const { inProgress, head } = currentOf(batch, known, leases);
    const earliestOther = others.get(key) ?? (others.has(key) ? null : 'not-loaded');
    const snapshot = { inProgress, head, earliestOther, size, isHeld, isPinned } as const;
    plans.set(key, decideThread(snapshot, batch.changes, batch.isHeld));
  };

  for (const batch of batches) decide(batch, locked.leases);
  const uncertain = batches.filter(({ thread: { key, currentId } }) => {
    const plan = plans.get(key);
    const staysAsItIs =
      plan?.current?.kind === 'member' && plan.current.id === currentId && plan.demotedId === null;
    return currentId !== null && !staysAsItIs && !locked.tasks.has(currentId);
  });
  if (uncertain.length > 0) {
    await lockTasks(sql, currentIdsOf(uncertain));
    const keys = uncertain.map(({ thread }) => thread.key);
    const leases = await lockLeases(sql, keys);
    for (const batch of uncertain) decide(batch, leases);
  }
  for (const other of others.values()) if (other !== null) known.set(other.id, other);
  return { plans, members: known };
};

/** The member of this id, which the plans' transaction has read. */
export const memberOf = ({ members }: ThreadPlans, id: string): PlannedMember => {
  const member = members.get(id);
  if (member === undefined) throw new Error(`A plan names member ${id}, which was not read.`);
  return member;
};

/** The heads that the plans displace or hold: they wait again (R3, R22). */
export const demotedMembers = (threadPlans: ThreadPlans): PlannedMember[] =>
  [...threadPlans.plans.values()]
    .map(({ demotedId }) => demotedId)
    .filter((id) => id !== null)
    .map((id) => memberOf(threadPlans, id));

/** Writes the pins that the plans change. Threads without a pinned member cost no statement. */
export const writePins = (
  sql: Sql,
  { plans }: ThreadPlans,
  threads: ReadonlyMap<string, ThreadRecord>,
): void => {
  const pinned: string[] = [];
  const unpinned: string[] = [];
  for (const [key, { isPinned, size }] of plans)
    if (size > 0 && isPinned !== threads.get(key)?.isPinned) (isPinned ? pinned : unpinned).push(key);
  storePinned(sql, pinned, true);
  storePinned(sql, unpinned, false);
};

const currentIdsOf = (batches: readonly ThreadBatch[]): string[] =>
  batches.map(({ thread }) => thread.currentId).filter((id) => id !== null);

const currentOf = (
  { thread }: ThreadBatch,
  known: ReadonlyMap<string, Member>,
  leases: ReadonlyMap<string, Lease>,
): Pick<ThreadSnapshot, 'inProgress' | 'head'> => {
  const current = thread.currentId === null ? undefined : known.get(thread.currentId);
  if (current === undefined) return { inProgress: null, head: null };
  return leases.get(thread.key)?.taskId === current.id
    ? { inProgress: current, head: null }
    : { inProgress: null, head: current };
};

const loadEarliestOthers = async (
  sql: Sql,
  batches: readonly ThreadBatch[],
  known: ReadonlyMap<string, Member>,
  locked: LockedMembers,
): Promise<Map<string, ThreadMember | null>> => {
  const needed = batches
    .filter((batch) => needsEarliestOther(currentOf(batch, known, locked.leases), batch.changes))
    .map(({ thread, changes }): MemberExclusion => {
      const excludedIds = idsOf(changes.filter((change) => change.kind !== 'arrives'));
      return { threadKey: thread.key, excludedIds };
    });
  const lockedPerThread = new Map<string | null, number>();
  for (const { threadKey } of locked.tasks.values())
    lockedPerThread.set(threadKey, (lockedPerThread.get(threadKey) ?? 0) + 1);
  // The member that was read ahead is the earliest besides all locked tasks. It is valid only if the changes name
  // exactly those.
  const isKnown = ({ threadKey, excludedIds }: MemberExclusion): boolean =>
    locked.earliestOthers.has(threadKey) &&
    lockedPerThread.get(threadKey) === excludedIds.length &&
    excludedIds.every((id) => locked.tasks.has(id));
  const found = await lockEarliestOthers(
    sql,
    needed.filter((exclusion) => !isKnown(exclusion)),
  );
  for (const { threadKey } of needed)
    if (!found.has(threadKey)) found.set(threadKey, locked.earliestOthers.get(threadKey) ?? null);
  return found;
};
