/** A live task in a thread. Members are ordered by scheduled time, then by id. */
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

/** A task that is about to be enqueued, with or without a thread. */
export interface Arrival {
  /** The requested time; null for the time of arrival. */
  readonly requestedAtMs: number | null;
  readonly nowMs: number;
  /** The latest `scheduledAt` that the thread has assigned to a task that requested no time; null if there is none. */
  readonly lastArrivalMs: number | null;
}

/** The time of an arrival, and the thread's new `lastArrivalMs`. */
export interface ScheduledArrival {
  readonly scheduledAtMs: number;
  readonly lastArrivalMs: number | null;
}

/**
 * Chooses a new task's scheduled time (R4). A requested time is used as it is, even in the past, and affects no other
 * task. The default is the later of now and `lastArrivalMs`, so tasks stay in order if the clock steps back.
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
 * Chooses the scheduled time for restarting a task whose death has put its thread on hold (R23). Unless a future time
 * is requested, the task is due at once and keeps its old time, which gives it its old place in the order. That time
 * is capped at now, because it can lie in the future if the task expired before it was due.
 */
export const scheduleRetryInFront = (requestedAtMs: number | null, dead: Member, nowMs: number): number =>
  requestedAtMs !== null && requestedAtMs > nowMs ? requestedAtMs : Math.min(dead.scheduledAtMs, nowMs);

/** How a queue orders its eligible tasks. */
export type Ordering = 'scheduled' | 'fair';

/**
 * Returns the time that orders a newly eligible task in its queue, normally its `scheduledAt`. A fair queue never uses
 * a time in the past, so a thread with a backlog goes to the back of the queue after each task. A head that is
 * rescheduled to the time that it already has keeps its position.
 */
export const decideEligibleAtMs = (ordering: Ordering, scheduledAtMs: number, nowMs: number): number =>
  ordering === 'fair' ? Math.max(scheduledAtMs, nowMs) : scheduledAtMs;

/**
 * The multiplier of the priority in a task's sort key. It exceeds any timestamp in milliseconds (until the year 10889),
 * so priority always outweighs time. With all ten priorities, the key is still exact in a double.
 */
const ranksPerPriority = 2 ** 48;

/** Combines priority and time into a task's sort key in its queue. Lower ranks are dequeued first (R20). */
export const rankOf = (priority: number, eligibleAtMs: number): number =>
  priority * ranksPerPriority + eligibleAtMs;

/** Splits a rank back into its priority and its time. */
export const splitRank = (rank: number): { priority: number; eligibleAtMs: number } => ({
  priority: Math.floor(rank / ranksPerPriority),
  eligibleAtMs: rank % ranksPerPriority,
});

/** The place of an eligible task in its queue. */
export interface ReadyPosition {
  /** The sort key, which combines priority and time. See {@link rankOf}. */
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

/** With `inheritPriority`, a head gets the most urgent priority among its thread's members in the same queue (R21). */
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

/** One past or future attempt to run a task in a thread. */
export interface Turn {
  readonly taskId: string;
  readonly attempt: number;
  readonly restartedFrom: string | null;
}

/**
 * A task that was overtaken by a task enqueued after it. `reason` says why the overtaken task ran later: it was waiting
 * for a retry, it was restarted, or it was scheduled for a later time.
 */
export interface Overtake {
  readonly taskId: string;
  readonly reason: 'backoff' | 'restart' | 'scheduled_at';
}

/**
 * Compares turns in enqueue order. Task ids give that order, because they grow with each enqueue. A restarted task
 * stands for its dead task, so it uses the id that it had when it died.
 */
const compareArrivals = (left: Turn, right: Turn): number =>
  compareTaskIds(left.restartedFrom ?? left.taskId, right.restartedFrom ?? right.taskId);

/**
 * Of two turns, returns the one whose task was enqueued first. A caller that walks a thread's turns from newest to
 * oldest uses this to update the `later` argument of {@link overtakeOf}.
 */
export const earliestArrival = (later: Turn | null, turn: Turn): Turn =>
  later === null || compareArrivals(turn, later) <= 0 ? turn : later;

/**
 * Returns the task that `turn` overtook, or null. To get `later`, take all turns that run after `turn`, and choose the
 * one whose task was enqueued first. A restarted task never counts as overtaking.
 */
export const overtakeOf = (turn: Turn, later: Turn | null): Overtake | null => {
  if (later === null || turn.restartedFrom !== null || compareArrivals(turn, later) <= 0) return null;
  if (later.restartedFrom !== null) return { taskId: later.taskId, reason: 'restart' };
  return { taskId: later.taskId, reason: later.attempt > 1 ? 'backoff' : 'scheduled_at' };
};

/**
 * A task with the fields that give its original order in its thread. `scheduledAtMs` alone is not enough, because
 * retries and restarts change it.
 */
export interface PlacedTask extends Member {
  /**
   * The lease token of the task's first attempt; null unless that attempt failed. A restarted task has the token of the
   * original task.
   */
  readonly firstToken?: string | null;
  readonly restartedFrom?: string | null;
}

/**
 * Whether `task` comes after `dead` in their thread. The order of their first runs decides, as it does for restarts
 * (R29). `task` must be live, or have completed after `dead` first failed.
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

/**
 * Whether a thread has moved past a dead task: `completed` comes later in the thread, and finished after the dead
 * task's first failure.
 * This compares places in the thread, while {@link overtakeOf} compares the order of enqueues. The two orders differ,
 * because a task that is enqueued later can request an earlier time.
 */
export const hasRunPast = (
  dead: PlacedTask & { readonly failedAtMs: number },
  completed: PlacedTask & { readonly endedAtMs: number },
): boolean => completed.endedAtMs >= dead.failedAtMs && isLaterTask(dead, completed);
