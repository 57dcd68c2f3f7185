import { decideRelease } from './lease.js';
import type { Member } from './ordering.js';
import { decideThread, type ThreadChange } from './thread.js';

/** The kinds of inconsistency that a repair corrects. Each comes from a change outside Spool, or from a bug. */
export const repairKinds = [
  /** A task is eligible although the task or its thread has a lease. */
  'leased_candidate',
  /** A thread has a second eligible member, or a held thread has an eligible member. */
  'second_candidate',
  /** A member that is not the head is eligible, and the head is not. */
  'wrong_head',
  /** No member of a thread is eligible although none is IN_PROGRESS. */
  'stalled_thread',
  /** A task without a thread is neither leased nor eligible. */
  'stalled_task',
  /** A thread's row names the wrong task as its running task or head. */
  'wrong_front',
  'wrong_size',
  /** A thread has no member (R10). */
  'empty_thread',
  /** A thread has members, but no row. */
  'missing_thread',
  /** A lease names a task that is not live, or the lease's key (normally the thread) does not match that task. */
  'stray_lease',
  'wrong_counters',
  /** A task is parked because its limit key was full, but claims cannot find it through the `lanes` table (L5). */
  'wrong_lane',
] as const;

export type RepairKind = (typeof repairKinds)[number];

/** A live task as it is stored. Its values may be inconsistent. */
export interface StoredMember extends Member {
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly isEligible: boolean;
}

/** A thread's stored row, together with its actual size and earliest member as read from its tasks. */
export interface StoredThread {
  /** The thread's row; null if it is missing. */
  readonly row: {
    readonly currentId: string | null;
    readonly size: number;
    readonly isPinned?: boolean;
  } | null;
  readonly isHeld?: boolean;
  readonly earliestId: string | null;
  readonly size: number;
}

/** The locked rows that belong to one thread, or to one task that has no thread. */
export interface RepairSnapshot {
  /** The task that the lease names; null without a lease. */
  readonly leasedTaskId: string | null;
  /** The members that a repair needs: the current member, the earliest, and any that are eligible or leased. */
  readonly members: readonly StoredMember[];
  /** The thread; null for a task without a thread. */
  readonly thread: StoredThread | null;
}

/** The changes that make the rows consistent. */
export interface RepairPlan {
  /** The inconsistencies found; empty when nothing is wrong. */
  readonly kinds: readonly RepairKind[];
  readonly deletesLease: boolean;
  /** Members that are no longer eligible. */
  readonly demotedIds: readonly string[];
  /** The member that becomes eligible. */
  readonly promotedId: string | null;
  /** The corrected `attempt` of each member whose last dequeue is undone, by id. */
  readonly attempts: ReadonlyMap<string, number>;
  /** The corrected values for the thread's row, or `none` to delete the row. */
  readonly thread: 'unchanged' | 'none' | { readonly currentId: string; readonly size: number };
}

const holderOf = ({ leasedTaskId, members }: RepairSnapshot): StoredMember | null =>
  members.find(({ id }) => id === leasedTaskId) ?? null;

/**
 * Gives an attempt back to each live task that has neither a lease nor an attempt left. Such a task lost its lease
 * before its worker reported anything, so its last dequeue does not count (R11).
 */
const undoneAttempts = (
  members: readonly StoredMember[],
  holder: StoredMember | null,
): Map<string, number> => {
  const spent = members.filter((member) => member !== holder && member.attempt >= member.maxAttempts);
  return new Map(
    spent.map(({ id, attempt, scheduledAtMs }) => [
      id,
      decideRelease({ attempt, scheduledAtMs, delayMs: null, nowMs: scheduledAtMs }).attempt,
    ]),
  );
};

type Correction = Omit<RepairPlan, 'attempts' | 'deletesLease'>;

const correctTask = (members: readonly StoredMember[], holder: StoredMember | null): Correction => {
  if (holder !== null) {
    const isWrong = holder.isEligible;
    return {
      kinds: isWrong ? ['leased_candidate'] : [],
      demotedIds: isWrong ? [holder.id] : [],
      promotedId: null,
      thread: 'unchanged',
    };
  }
  const stalled = members.find(({ isEligible }) => !isEligible);
  return {
    kinds: stalled === undefined ? [] : ['stalled_task'],
    demotedIds: [],
    promotedId: stalled?.id ?? null,
    thread: 'unchanged',
  };
};

/**
 * Chooses the thread's current member, which is its running task or else its head. The correct head is the member that
 * is pinned to the front, or else the earliest member. If that member is not the head now and no task is running, it is
 * passed to `decideThread` as a `returns` change, so that it competes for the front.
 */
const elect = (
  members: readonly StoredMember[],
  holder: StoredMember | null,
  { row, earliestId, size, isHeld = false }: StoredThread,
) => {
  const eligible = members.filter(({ isEligible }) => isEligible);
  const head =
    holder === null ? (eligible.find(({ id }) => id === row?.currentId) ?? eligible[0] ?? null) : null;
  const pinned = members.find(({ id }) => row?.isPinned === true && id === row.currentId);
  const earliest = pinned ?? members.find(({ id }) => id === earliestId);
  if (earliest === undefined) throw new Error('The earliest member of a thread is not among its members.');
  const changes: ThreadChange[] =
    holder === null && head?.id !== earliest.id
      ? [
          {
            kind: 'returns',
            id: earliest.id,
            scheduledAtMs: earliest.scheduledAtMs,
            isPinned: earliest === pinned,
          },
        ]
      : [];
  const plan = decideThread({ inProgress: holder, head, earliestOther: 'not-loaded', size }, changes, isHeld);
  if (plan.current?.kind !== 'member') throw new Error('A thread with members has no current member.');
  const currentId = plan.current.id;
  const demotedIds = eligible
    .map(({ id }) => id)
    .filter((id) => holder !== null || isHeld || id !== currentId);
  return { currentId, demotedIds, promotedId: plan.promoted?.kind === 'member' ? plan.promoted.id : null };
};

const kindOfElection = (
  holder: StoredMember | null,
  { demotedIds, promotedId }: Pick<RepairPlan, 'demotedIds' | 'promotedId'>,
): RepairKind | null => {
  const demotes = demotedIds.length > 0;
  if (holder !== null) return demotes ? 'leased_candidate' : null;
  if (promotedId !== null) return demotes ? 'wrong_head' : 'stalled_thread';
  return demotes ? 'second_candidate' : null;
};

const kindsOfRow = ({ row, size }: StoredThread, currentId: string): RepairKind[] => {
  if (row === null) return ['missing_thread'];
  const kinds: RepairKind[] = [];
  if (row.currentId !== currentId) kinds.push('wrong_front');
  if (row.size !== size) kinds.push('wrong_size');
  return kinds;
};

const correctThread = (
  members: readonly StoredMember[],
  holder: StoredMember | null,
  thread: StoredThread,
): Correction => {
  if (thread.earliestId === null) {
    const kinds: RepairKind[] = thread.row === null ? [] : ['empty_thread'];
    return { kinds, demotedIds: [], promotedId: null, thread: 'none' };
  }
  const { currentId, ...elected } = elect(members, holder, thread);
  const electionKind = kindOfElection(holder, elected);
  const rowKinds = kindsOfRow(thread, currentId);
  return {
    ...elected,
    kinds: [...(electionKind === null ? [] : [electionKind]), ...rowKinds],
    thread: rowKinds.length === 0 ? 'unchanged' : { currentId, size: thread.size },
  };
};

/**
 * Plans the repair of a thread, or of a task without a thread. The plan's `kinds` is empty if the rows are already
 * consistent.
 */
export const decideRepair = (snapshot: RepairSnapshot): RepairPlan => {
  const { leasedTaskId, members, thread } = snapshot;
  const holder = holderOf(snapshot);
  const deletesLease = leasedTaskId !== null && holder === null;
  const correction = thread === null ? correctTask(members, holder) : correctThread(members, holder, thread);
  const kinds: RepairKind[] = [...(deletesLease ? (['stray_lease'] as const) : []), ...correction.kinds];
  const attempts = kinds.length === 0 ? new Map<string, number>() : undoneAttempts(members, holder);
  return { ...correction, kinds, deletesLease, attempts };
};
