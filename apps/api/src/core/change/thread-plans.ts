import {
  decideLineStart,
  decideThread,
  type Member,
  needsEarliestOther,
  type ThreadChange,
  type ThreadPlan,
  type ThreadSnapshot,
} from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import {
  type LineSearch,
  lockEarliestOthers,
  type MemberExclusion,
  searchFromLineStarts,
} from '../../store/threads/earliest-members.js';
import { type Lease, lockLeases } from '../../store/leases/leases.js';
import { lockTasks } from '../../store/tasks/tasks.js';
import {
  type LineStart,
  readMembers,
  storePinned,
  type ThreadMember,
  type ThreadRecord,
} from '../../store/threads/threads.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';

/** A locked thread and the changes to it. */
export interface ThreadBatch {
  readonly thread: ThreadRecord;
  readonly changes: readonly ThreadChange[];
  /** Whether the thread is on hold after the changes. */
  readonly isHeld: boolean;
}

/** Rows that the transaction has locked already, so that they need not be read again. */
export interface LockedMembers {
  readonly tasks: ReadonlyMap<string, PlannedMember & { readonly threadKey: string | null }>;
  readonly leases: ReadonlyMap<string, Lease>;
  /** Maps a thread key to its earliest member outside `tasks`, or to null if it has none. Unread threads are absent. */
  readonly earliestOthers: ReadonlyMap<string, ThreadMember | null>;
  /** Each thread's running task or head, unless it is in `tasks`. Set this only if it covers every thread. */
  readonly currentMembers?: ReadonlyMap<string, PlannedMember>;
}

/** The fields of a thread member that are needed to carry out a plan. */
export type PlannedMember = Pick<
  ThreadMember,
  'id' | 'scheduledAtMs' | 'queueId' | 'attempt' | 'priority' | 'expiresAtMs' | 'limitKey'
>;

/** The plans for several threads by thread key, and the members that the plans refer to by task id. */
export interface ThreadPlans {
  readonly plans: ReadonlyMap<string, ThreadPlan>;
  readonly members: ReadonlyMap<string, PlannedMember>;
}

/**
 * Asks the engine what the changes do to each locked thread. Claims take no thread lock, so a concurrent claim may be
 * leasing a thread's head. If a plan would displace a head that is not locked yet, this locks the head, reads its
 * lease, and plans that thread again. A task that has just been claimed is therefore never displaced.
 */
export const planThreads = async (
  transaction: TaskTransaction,
  batches: readonly ThreadBatch[],
  locked: LockedMembers,
): Promise<ThreadPlans> => {
  const { sql } = transaction;
  const unlockedIds = currentIdsOf(batches).filter((id) => !locked.tasks.has(id));
  const currentMembers = locked.currentMembers ?? (await readMembers(sql, unlockedIds));
  const members = indexBy([...currentMembers.values(), ...locked.tasks.values()], ({ id }) => id);
  const others = await loadEarliestOthers(transaction, exclusionsOf(batches, members, locked.leases), locked);
  const plans = decideThreads(batches, members, others, locked.leases);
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
    for (const [key, plan] of decideThreads(uncertain, members, others, leases)) plans.set(key, plan);
  }
  return { plans, members: withOthers(members, others) };
};

type EarliestOthers = LockedMembers['earliestOthers'];

const decideThreads = (
  batches: readonly ThreadBatch[],
  members: ReadonlyMap<string, Member>,
  others: EarliestOthers,
  leases: ReadonlyMap<string, Lease>,
): Map<string, ThreadPlan> => {
  const plans = new Map<string, ThreadPlan>();
  for (const batch of batches) {
    const { key, size, isHeld, isPinned } = batch.thread;
    const { inProgress, head } = currentOf(batch, members, leases);
    const earliestOther = others.get(key) ?? (others.has(key) ? null : 'not-loaded');
    const snapshot = { inProgress, head, earliestOther, size, isHeld, isPinned } as const;
    plans.set(key, decideThread(snapshot, batch.changes, batch.isHeld));
  }
  return plans;
};

const withOthers = (members: Map<string, PlannedMember>, others: EarliestOthers): ThreadPlans['members'] => {
  for (const other of others.values()) if (other !== null) members.set(other.id, other);
  return members;
};

/** Looks up a member that a plan refers to. Throws if the transaction has not read that member. */
export const memberOf = ({ members }: ThreadPlans, id: string): PlannedMember => {
  const member = members.get(id);
  if (member === undefined) throw new Error(`A plan names member ${id}, which was not read.`);
  return member;
};

/** Returns the heads that stop being eligible, because they are displaced or their thread is held (R3, R22). */
export const demotedMembers = (threadPlans: ThreadPlans): PlannedMember[] =>
  [...threadPlans.plans.values()]
    .map(({ demotedId }) => demotedId)
    .filter((id) => id !== null)
    .map((id) => memberOf(threadPlans, id));

/**
 * Computes a thread's new line start: the time at which searches for its members begin. Pass the thread's `earliest`
 * member if it is known.
 */
export const lineAfter = (
  { thread, changes }: Pick<ThreadBatch, 'thread' | 'changes'>,
  earliest?: Member,
): LineStart => ({
  lineStartMs: decideLineStart({
    startMs: thread.lineStartMs,
    enteredAtMs: changes.filter((change) => change.kind !== 'leaves').map((change) => change.scheduledAtMs),
    earliestAtMs: earliest?.scheduledAtMs,
  }),
  decisions: thread.decisions,
});

/**
 * Stores whether each thread's head is pinned, that is, kept at the front whatever its scheduled time. Sends no
 * statement if no pin has changed.
 */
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

/**
 * Lists the threads for which the engine needs the earliest task that the batch does not change. Each entry has the ids
 * of the changed tasks, which the search must exclude.
 */
const exclusionsOf = (
  batches: readonly ThreadBatch[],
  members: ReadonlyMap<string, Member>,
  leases: ReadonlyMap<string, Lease>,
): LineSearch[] =>
  batches
    .filter((batch) => needsEarliestOther(currentOf(batch, members, leases), batch.changes))
    .map(({ thread, changes }) => {
      const excludedIds = idsOf(changes.filter((change) => change.kind !== 'arrives'));
      return { threadKey: thread.key, excludedIds, thread };
    });

const loadEarliestOthers = async (
  { sql, cache }: TaskTransaction,
  needed: readonly LineSearch[],
  locked: LockedMembers,
): Promise<EarliestOthers> => {
  const others = readAheadOf(needed, locked);
  const missing = needed.filter(({ threadKey }) => !others.has(threadKey));
  if (missing.length === 0) return others;
  const found = await (cache.bookmarks.isPurgeBehind
    ? searchFromLineStarts(sql, missing, lockEarliestOthers)
    : lockEarliestOthers(sql, missing));
  return new Map([...others, ...found]);
};

/**
 * Reuses each thread's next task if it was prefetched when the rows were locked. The prefetch excluded the locked
 * tasks, so its result is valid only for a search that excludes exactly the same tasks.
 */
const readAheadOf = (needed: readonly MemberExclusion[], locked: LockedMembers): EarliestOthers => {
  const lockedByThread = Map.groupBy(locked.tasks.values(), ({ threadKey }) => threadKey);
  const others = new Map<string, ThreadMember | null>();
  for (const { threadKey, excludedIds } of needed) {
    const other = locked.earliestOthers.get(threadKey);
    const excludesLocked =
      lockedByThread.get(threadKey)?.length === excludedIds.length &&
      excludedIds.every((id) => locked.tasks.has(id));
    if (other !== undefined && excludesLocked) others.set(threadKey, other);
  }
  return others;
};
