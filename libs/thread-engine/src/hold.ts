/** The part of a thread's hold that decisions depend on (R22). */
export interface Hold {
  readonly reason: string;
  readonly heldAtMs: number;
  readonly untilMs: number | null;
  /** The task whose death holds the thread (R23). */
  readonly deadTaskId: string | null;
}

/** Whether the time of a hold is over (R22). */
export const hasExpired = ({ untilMs }: Pick<Hold, 'untilMs'>, nowMs: number): boolean =>
  untilMs !== null && untilMs <= nowMs;

/**
 * The hold that replaces the present hold at a caller's request (R22). Null if a death caused the present hold, which
 * then stays (R23). The new hold gets a later time, because a bulk operation identifies a hold by its time (R28).
 */
export const decideRequestedHold = (
  present: Hold | null,
  { reason, untilMs }: Pick<Hold, 'reason' | 'untilMs'>,
  nowMs: number,
): Hold | null => {
  if (present !== null && present.deadTaskId !== null) return null;
  return { reason, untilMs, heldAtMs: Math.max(nowMs, (present?.heldAtMs ?? 0) + 1), deadTaskId: null };
};

/** The hold that a task's death causes, which replaces any other hold. Null unless the queue holds on death (R23). */
export const decideDeathHold = (
  onDeath: 'advance' | 'hold',
  { id, type }: { readonly id: string; readonly type: string | null },
  nowMs: number,
): Hold | null => {
  if (onDeath !== 'hold') return null;
  const reason = `task ${id} died${type === null ? '' : `: ${type}`}`;
  return { reason, heldAtMs: nowMs, untilMs: null, deadTaskId: id };
};

/** Whether the present hold is the one that an operation selected. An operation ends no other hold (R28). */
export const isSelectedHold = (
  present: Hold | null,
  selected: Pick<Hold, 'heldAtMs' | 'deadTaskId'>,
): boolean => present?.heldAtMs === selected.heldAtMs && present.deadTaskId === selected.deadTaskId;

/** The hold of a thread after the undo of a bulk hold, which ends only the hold that it `made` (R28). */
export const undoHold = <Held extends Hold>(present: Held | null, made: Hold | undefined): Held | null =>
  present?.heldAtMs === made?.heldAtMs && present?.reason === made?.reason ? null : present;

/**
 * The hold of a thread after the undo of a bulk release (R28). The `ended` hold returns, unless it has expired, its
 * dead task was restarted, or the thread is held again.
 */
export const undoRelease = <Held extends Hold>(
  present: Held | null,
  ended: Held | undefined,
  { nowMs, wasRestarted }: { readonly nowMs: number; readonly wasRestarted: boolean },
): Held | null => present ?? (ended === undefined || hasExpired(ended, nowMs) || wasRestarted ? null : ended);
