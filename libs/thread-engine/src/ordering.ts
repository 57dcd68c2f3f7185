/** A live task of a thread, with the two values that give it its place. */
export interface Member {
  /** Decimal digits; compared as a number. */
  readonly id: string;
  readonly scheduledAtMs: number;
}

/** Compares two task ids as numbers, without losing digits: negative when `left` is smaller. */
export const compareTaskIds = (left: string, right: string): number => {
  if (left.length !== right.length) return left.length - right.length;
  if (left === right) return 0;
  return left < right ? -1 : 1;
};

/** Compares two members by `(scheduledAt, id)`, the order in which a thread runs them (R2). */
export const compareMembers = (left: Member, right: Member): number =>
  left.scheduledAtMs === right.scheduledAtMs
    ? compareTaskIds(left.id, right.id)
    : left.scheduledAtMs - right.scheduledAtMs;

/** A task that is about to join a thread, or a queue without a thread. */
export interface Arrival {
  /** The requested time; null for the time of arrival. */
  readonly requestedAtMs: number | null;
  readonly nowMs: number;
  /** The latest time that the thread has given to an arrival without an explicit time; null if there is none. */
  readonly lastArrivalMs: number | null;
}

/** The time of an arrival, and the thread's new `lastArrivalMs`. */
export interface ScheduledArrival {
  readonly scheduledAtMs: number;
  readonly lastArrivalMs: number | null;
}

/**
 * Schedules an arrival (R4). An explicit time is kept, even in the past, and affects no other arrival. Without
 * one, the time is the later of now and `lastArrivalMs`, so a clock that steps back does not change the order.
 */
export const scheduleArrival = (arrival: Arrival): ScheduledArrival => {
  if (arrival.requestedAtMs !== null) {
    return { scheduledAtMs: arrival.requestedAtMs, lastArrivalMs: arrival.lastArrivalMs };
  }
  const scheduledAtMs = Math.max(arrival.nowMs, arrival.lastArrivalMs ?? arrival.nowMs);
  return { scheduledAtMs, lastArrivalMs: scheduledAtMs };
};

/** Schedules a restarted task (R9). A time before now becomes now, so a restart never overtakes due tasks. */
export const scheduleRestart = (requestedAtMs: number | null, nowMs: number): number =>
  Math.max(requestedAtMs ?? nowMs, nowMs);

/**
 * Schedules the restart of the task whose death holds its thread (R23). The restart is due at once, unless a future
 * time is requested. It keeps the dead task's time only if that is in the past, because a task can expire before it is
 * due.
 */
export const scheduleRetryInFront = (requestedAtMs: number | null, dead: Member, nowMs: number): number =>
  requestedAtMs !== null && requestedAtMs > nowMs ? requestedAtMs : Math.min(dead.scheduledAtMs, nowMs);

/** How a queue orders its eligible tasks. */
export type Ordering = 'scheduled' | 'fair';

/**
 * The time by which a newly eligible task is ordered in its queue: its `scheduledAt`. A fair queue uses now if
 * that is later, so that the next head of a thread with a backlog goes to the end of the queue.
 */
export const decideEligibleAtMs = (ordering: Ordering, scheduledAtMs: number, nowMs: number): number =>
  ordering === 'fair' ? Math.max(scheduledAtMs, nowMs) : scheduledAtMs;

/** Larger than any time in milliseconds (the year 10889). Ten times this number is still exact in a double. */
const ranksPerPriority = 2 ** 48;

/** The rank of an eligible task in its queue, the smallest first: by priority, then by time (R20). */
export const rankOf = (priority: number, eligibleAtMs: number): number =>
  priority * ranksPerPriority + eligibleAtMs;

/** The priority and the time of a rank. */
export const splitRank = (rank: number): { priority: number; eligibleAtMs: number } => ({
  priority: Math.floor(rank / ranksPerPriority),
  eligibleAtMs: rank % ranksPerPriority,
});

/** The place of an eligible task in its queue. */
export interface ReadyPosition {
  /** See {@link rankOf}. */
  readonly rank: number;
  readonly id: string;
}

/** Compares two ready tasks by the order in which their queue hands them out (R20). */
export const comparePositions = (left: ReadyPosition, right: ReadyPosition): number =>
  left.rank - right.rank || compareTaskIds(left.id, right.id);

/** A member's priority, which counts in its own queue only. */
export interface MemberPriority {
  readonly queueId: number;
  readonly priority: number;
}

/** The priority with which a head competes in a queue with `inheritPriority` (R21). */
export const inheritedPriority = (head: MemberPriority, members: readonly MemberPriority[]): number =>
  Math.min(
    head.priority,
    ...members.filter(({ queueId }) => queueId === head.queueId).map(({ priority }) => priority),
  );

/** Why an ENQUEUED task is not running. */
export type Phase = 'paused' | 'waiting' | 'backoff' | 'scheduled' | 'ready';

/** The values that the phase of an ENQUEUED task depends on. */
export interface EnqueuedTask {
  readonly isQueuePaused: boolean;
  /** The time from which the task may be dequeued; null while it is behind another member, or held. */
  readonly eligibleAtMs: number | null;
  readonly attempt: number;
  readonly nowMs: number;
}

/** The phase of an ENQUEUED task. If several phases apply, the first check below wins. */
export const phaseOf = (task: EnqueuedTask): Phase => {
  if (task.isQueuePaused) return 'paused';
  if (task.eligibleAtMs === null) return 'waiting';
  if (task.eligibleAtMs <= task.nowMs) return 'ready';
  return task.attempt > 0 ? 'backoff' : 'scheduled';
};

/** An attempt of a member of a thread, past or to come. */
export interface Turn {
  readonly taskId: string;
  readonly attempt: number;
  readonly restartedFrom: string | null;
}

/** An earlier arrival that a run has overtaken. The reason is that task's backoff, its restart, or its later time. */
export interface Overtake {
  readonly taskId: string;
  readonly reason: 'backoff' | 'restart' | 'scheduled_at';
}

/** Compares turns by arrival, which is the order of ids. A restarted task counts with the id of its dead task. */
const compareArrivals = (left: Turn, right: Turn): number =>
  compareTaskIds(left.restartedFrom ?? left.taskId, right.restartedFrom ?? right.taskId);

/** Returns whichever of the two turns arrived first. `later` is the earliest arrival among the turns after `turn`. */
export const earliestArrival = (later: Turn | null, turn: Turn): Turn =>
  later === null || compareArrivals(turn, later) <= 0 ? turn : later;

/** Whether a turn overtook `later`, the earliest arrival among the turns after it. A restarted task never overtakes. */
export const overtakeOf = (turn: Turn, later: Turn | null): Overtake | null => {
  if (later === null || turn.restartedFrom !== null || compareArrivals(turn, later) <= 0) return null;
  if (later.restartedFrom !== null) return { taskId: later.taskId, reason: 'restart' };
  return { taskId: later.taskId, reason: later.attempt > 1 ? 'backoff' : 'scheduled_at' };
};

/** A task with the values that reveal its original place in the thread, since a retry or a restart changes its time. */
export interface PlacedTask extends Member {
  /**
   * The lease token of the task's first run, or of the first run of the task that it restarts. Null unless that run
   * failed.
   */
  readonly firstToken?: string | null;
  readonly restartedFrom?: string | null;
}

/**
 * Whether a task comes after a dead task of the same thread. The order of their first runs decides, as it does for
 * restarts (R29). The task must be live, or have completed after the death.
 */
export const isLaterTask = (dead: PlacedTask, task: PlacedTask): boolean => {
  const { firstToken: deadToken = null, restartedFrom: deadOrigin = null } = dead;
  const { firstToken = null, restartedFrom = null } = task;
  if (firstToken !== null && deadToken !== null && firstToken !== deadToken)
    return compareTaskIds(firstToken, deadToken) > 0;
  const hasFirstPlace = firstToken === null && restartedFrom === null;
  if (hasFirstPlace && deadToken !== null) return true;
  if (hasFirstPlace && deadOrigin === null) return compareMembers(task, dead) > 0;
  return compareTaskIds(restartedFrom ?? task.id, deadOrigin ?? dead.id) > 0;
};

/** Whether a later task has completed since the death of a task. */
export const hasRunPast = (
  dead: PlacedTask & { readonly diedAtMs: number },
  completed: PlacedTask & { readonly endedAtMs: number },
): boolean => completed.endedAtMs >= dead.diedAtMs && isLaterTask(dead, completed);
