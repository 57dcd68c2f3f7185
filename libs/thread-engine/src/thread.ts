import { compareMembers, decideEligibleAtMs, type Member, type Ordering } from './ordering.js';

/**
 * The part of a thread that a decision depends on. A member is a live task of the thread. The snapshot has at most two
 * members, so a thread of a million costs the same as a thread of two. At most one of `inProgress` and `head` is set:
 * while a member is IN_PROGRESS, no other may be dequeued, and the earliest waiting member is `earliestOther`.
 */
export interface ThreadSnapshot {
  readonly inProgress: Member | null;
  /**
   * The member that runs next. It is eligible for a dequeue unless the thread is held. Null while a member is
   * IN_PROGRESS.
   */
  readonly head: Member | null;
  /** The earliest member other than `inProgress`, `head` and the changed members. See {@link needsEarliestOther}. */
  readonly earliestOther: Member | null | 'not-loaded';
  readonly size: number;
  /** Whether the thread is on hold (R22). */
  readonly isHeld?: boolean;
  /** Whether the current member (`inProgress` or `head`) stays in front, whatever its scheduled time (R23, R24). */
  readonly isPinned?: boolean;
}

/**
 * A change to a thread: a new task `arrives`, a member `returns` to a new place (after a failure, release or
 * reschedule), or a member `leaves`. New tasks have no ids yet, so `arrival` numbers them in the order in which they
 * will get ids. `isPinned: true` pins the member to the front, `false` unpins it, and undefined leaves the pin as it
 * is.
 */
export type ThreadChange =
  | {
      readonly kind: 'arrives';
      readonly arrival: number;
      readonly scheduledAtMs: number;
      readonly isPinned?: boolean;
    }
  | {
      readonly kind: 'returns';
      readonly id: string;
      readonly scheduledAtMs: number;
      readonly isPinned?: boolean;
    }
  | { readonly kind: 'leaves'; readonly id: string };

/** A member after the changes: an existing one, or an arrival that has no id yet. */
export type MemberReference =
  | { readonly kind: 'member'; readonly id: string; readonly scheduledAtMs: number }
  | { readonly kind: 'arrival'; readonly arrival: number; readonly scheduledAtMs: number };

/** The state of a thread after its changes, and what has to be written. */
export interface ThreadPlan {
  /** The number of members; at 0 the thread is deleted (R10). */
  readonly size: number;
  /** The IN_PROGRESS member, else the head; null only at size 0. */
  readonly current: MemberReference | null;
  /** The member that becomes eligible; null if the head is eligible already and keeps its time. */
  readonly promoted: MemberReference | null;
  /** The head that is no longer eligible: it is displaced (R3) or held (R22). */
  readonly demotedId: string | null;
  /** Whether the current member is pinned: it stays in front, whatever its scheduled time. */
  readonly isPinned: boolean;
}

/** Thrown for a snapshot that contradicts itself: a bug of the caller. */
export class ImpossibleSnapshot extends Error {
  override readonly name = 'ImpossibleSnapshot';
}

/** Why a member gets a new place in its thread. */
export type ReturnCause = 'failure' | 'release' | 'reschedule';

/**
 * The change for a member that gets a new place in its thread. If `retryOrder` is `block`, a member that failed or was
 * released is pinned to the front (R24). If it is `compete`, a failed member loses any pin, and is ordered by its time
 * like the others (R5).
 */
export const decideReturn = (
  { id, scheduledAtMs }: Member,
  cause: ReturnCause,
  retryOrder: 'compete' | 'block',
): ThreadChange => {
  const isPinned = retryOrder === 'block' && cause !== 'reschedule';
  return isPinned || cause === 'failure'
    ? { kind: 'returns', id, scheduledAtMs, isPinned }
    : { kind: 'returns', id, scheduledAtMs };
};

/** The member that a change names; null for an arrival, which has no id yet. */
export const changedIdOf = (change: ThreadChange): string | null =>
  change.kind === 'arrives' ? null : change.id;

/** Whether a decision needs `earliestOther`: only if the current member leaves or moves. */
export const needsEarliestOther = (
  snapshot: Pick<ThreadSnapshot, 'inProgress' | 'head'>,
  changes: readonly ThreadChange[],
): boolean => {
  const currentId = (snapshot.inProgress ?? snapshot.head)?.id;
  return changes.some((change) => changedIdOf(change) === currentId);
};

/** Compares members and arrivals by `(scheduledAt, id)` (R2). */
export const compareReferences = (left: MemberReference, right: MemberReference): number => {
  if (left.scheduledAtMs !== right.scheduledAtMs) return left.scheduledAtMs - right.scheduledAtMs;
  if (left.kind === 'arrival' && right.kind === 'arrival') return left.arrival - right.arrival;
  // An arrival gets a larger id than every existing member.
  if (left.kind === 'arrival') return 1;
  if (right.kind === 'arrival') return -1;
  return compareMembers(left, right);
};

export const referTo = (member: Member): MemberReference => ({
  kind: 'member',
  id: member.id,
  scheduledAtMs: member.scheduledAtMs,
});

/** Returns a reference to the changed member, with its new scheduled time. */
export const referToChanged = (change: Exclude<ThreadChange, { kind: 'leaves' }>): MemberReference =>
  change.kind === 'arrives'
    ? { kind: 'arrival', arrival: change.arrival, scheduledAtMs: change.scheduledAtMs }
    : referTo(change);

const competitorsOf = (snapshot: ThreadSnapshot, changes: readonly ThreadChange[]): MemberReference[] => {
  const named = new Set(changes.map(changedIdOf));
  const competitors: MemberReference[] = [];
  if (snapshot.head !== null && !named.has(snapshot.head.id)) competitors.push(referTo(snapshot.head));
  if (needsEarliestOther(snapshot, changes)) {
    if (snapshot.earliestOther === 'not-loaded') {
      throw new ImpossibleSnapshot(
        'The current member leaves or moves: the earliest other member must be loaded.',
      );
    }
    if (snapshot.earliestOther !== null) competitors.push(referTo(snapshot.earliestOther));
  }
  for (const change of changes) if (change.kind !== 'leaves') competitors.push(referToChanged(change));
  return competitors;
};

/**
 * Returns the member that is pinned after the changes. A new pin wins. Otherwise the existing pin stays, unless its
 * member leaves or is unpinned.
 */
const pinnedOf = (
  snapshot: ThreadSnapshot,
  changes: readonly ThreadChange[],
): MemberReference | undefined => {
  for (const change of changes)
    if (change.kind !== 'leaves' && change.isPinned === true) return referToChanged(change);
  const current = snapshot.inProgress ?? snapshot.head;
  if (snapshot.isPinned !== true || current === null) return undefined;
  const own = changes.find((change) => changedIdOf(change) === current.id);
  if (own === undefined) return referTo(current);
  return own.kind === 'leaves' || own.isPinned === false ? undefined : referToChanged(own);
};

const isUnchangedHead = (head: Member | null, elected: MemberReference): boolean =>
  elected.kind === 'member' && head?.id === elected.id && head.scheduledAtMs === elected.scheduledAtMs;

const demotedBy = (
  head: Member | null,
  eligible: MemberReference | null,
  changes: readonly ThreadChange[],
): string | null => {
  if (head === null || (eligible?.kind === 'member' && eligible.id === head.id)) return null;
  const hasLeft = changes.some((change) => change.kind === 'leaves' && change.id === head.id);
  return hasLeft ? null : head.id;
};

const growth = { arrives: 1, returns: 0, leaves: -1 } as const;

/**
 * Applies a batch of changes to a thread. Decides its current member, and which members gain or lose their eligibility
 * (R1, R2, R3, R5, R6, R8, R10, R22 to R24). A member that is IN_PROGRESS is never interrupted. Each task may appear in
 * at most one change. `isHeld` says whether the thread is on hold after the changes.
 */
export const decideThread = (
  snapshot: ThreadSnapshot,
  changes: readonly ThreadChange[],
  isHeld = snapshot.isHeld === true,
): ThreadPlan => {
  if (snapshot.inProgress !== null && snapshot.head !== null) {
    throw new ImpossibleSnapshot('A thread with a member IN_PROGRESS has no eligible head.');
  }
  const size = changes.reduce((sum, { kind }) => sum + growth[kind], snapshot.size);
  if (size < 0) throw new ImpossibleSnapshot('More members left than the thread had.');
  if (size === 0) return { size, current: null, promoted: null, demotedId: null, isPinned: false };

  const running = snapshot.inProgress;
  const keepsRunning = running !== null && !changes.some((change) => changedIdOf(change) === running.id);
  if (keepsRunning) {
    const isPinned = snapshot.isPinned === true;
    return { size, current: referTo(running), promoted: null, demotedId: null, isPinned };
  }

  const pinned = pinnedOf(snapshot, changes);
  const elected = pinned ?? competitorsOf(snapshot, changes).toSorted(compareReferences)[0];
  if (elected === undefined) throw new ImpossibleSnapshot('A thread with members has none to elect.');
  const eligibleBefore = snapshot.isHeld === true ? null : snapshot.head;
  const eligible = isHeld ? null : elected;
  return {
    size,
    current: elected,
    promoted: isUnchangedHead(eligibleBefore, elected) ? null : eligible,
    demotedId: demotedBy(eligibleBefore, eligible, changes),
    isPinned: pinned !== undefined,
  };
};

/**
 * A task to which a {@link ThreadPlan} is applied. `eligibleAtMs` is the value from before the plan; null if the task
 * was not eligible.
 */
export type PlannedTask = MemberReference & { readonly eligibleAtMs: number | null };

const isSame = (left: MemberReference | null, right: MemberReference): boolean => {
  if (left === null) return false;
  if (left.kind === 'member') return right.kind === 'member' && left.id === right.id;
  return right.kind === 'arrival' && left.arrival === right.arrival;
};

/**
 * The time from which an arriving or returning task may be dequeued under its thread's plan; null if it must wait. A
 * head that the plan leaves unchanged keeps its old `eligibleAtMs`. A task without a thread has no plan, and never
 * waits for another task.
 */
export const eligibleAtMsAfter = (
  plan: ThreadPlan | null,
  task: PlannedTask,
  { ordering, nowMs }: { readonly ordering: Ordering; readonly nowMs: number },
): number | null => {
  if (plan === null || isSame(plan.promoted, task)) {
    return decideEligibleAtMs(ordering, task.scheduledAtMs, nowMs);
  }
  return isSame(plan.current, task) ? task.eligibleAtMs : null;
};
