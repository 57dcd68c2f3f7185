/** The part of a thread's hold that decisions depend on (R22). */
export interface Hold {
  readonly reason: string;
  readonly heldAtMs: number;
  readonly untilMs: number | null;
  /** The task whose death holds the thread (R23). */
  readonly deadTaskId: string | null;
}

/** Whether a hold has reached its end time (R22). */
export const hasExpired = ({ untilMs }: Pick<Hold, 'untilMs'>, nowMs: number): boolean =>
  untilMs !== null && untilMs <= nowMs;

/**
 * Builds the hold that a caller requested, to replace any existing hold (R22). Returns null if a task's death caused
 * the existing hold, which must stay (R23). The new `heldAtMs` is always later than the old, because bulk operations
 * identify a hold by that time (R28).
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

/** Whether a thread still has the hold that a bulk operation selected. The operation must end no other hold (R28). */
export const isSelectedHold = (
  present: Hold | null,
  selected: Pick<Hold, 'heldAtMs' | 'deadTaskId'>,
): boolean => present?.heldAtMs === selected.heldAtMs && present.deadTaskId === selected.deadTaskId;

/**
 * Undoes a bulk hold, and returns the thread's remaining hold (R28). The `present` hold ends only if it is the one that
 * the operation created (`made`).
 */
export const undoHold = <Held extends Hold>(present: Held | null, made: Hold | undefined): Held | null =>
  present?.heldAtMs === made?.heldAtMs && present?.reason === made?.reason ? null : present;

/**
 * Undoes a bulk release, and returns the thread's resulting hold (R28). `ended` is the hold that the operation
 * released. It is restored, unless it has expired, its dead task was restarted or superseded, or the thread has a new hold.
 */
export const undoRelease = <Held extends Hold>(
  present: Held | null,
  ended: Held | undefined,
  { nowMs, isReplaced }: { readonly nowMs: number; readonly isReplaced: boolean },
): Held | null => present ?? (ended === undefined || hasExpired(ended, nowMs) || isReplaced ? null : ended);
