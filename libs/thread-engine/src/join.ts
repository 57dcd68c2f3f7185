/** What keeps a join open. */
export interface JoinProgress {
  readonly live: number;
  /** The tasks that died, including those that were forwarded or discarded. */
  readonly dead: number;
  /** How many of the dead tasks can still be restarted. */
  readonly inDlq: number;
  /** The tasks that were cancelled or deleted. */
  readonly removed: number;
  /** How many of the removed tasks were deleted while they were dead. */
  readonly deletedDead: number;
  readonly waitsForDead: boolean;
  /** Whether a task that ends without completing keeps the join open. */
  readonly needsCompletion: boolean;
}

/**
 * Counts the tasks that keep a join open although they are neither live nor in the DLQ: those that were cancelled,
 * deleted before their end, forwarded or discarded. Whoever deletes a dead task has decided to go on without it (J3).
 */
export const countAbandoned = ({
  dead,
  inDlq,
  removed,
  deletedDead,
  needsCompletion,
}: JoinProgress): number => (needsCompletion ? dead - inDlq + removed - deletedDead : 0);

/** Whether the final task of a join is due (J2, J3). */
export const isJoinOver = (join: JoinProgress): boolean => {
  const { live, inDlq, waitsForDead } = join;
  return live === 0 && (!waitsForDead || inDlq === 0) && countAbandoned(join) <= 0;
};

/** Whether a join stays open until an operator acts (J3). */
export const isJoinBlocked = (join: JoinProgress): boolean => join.live === 0 && !isJoinOver(join);
