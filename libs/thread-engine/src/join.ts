/** What keeps a join open. */
export interface JoinProgress {
  readonly live: number;
  /** How many of the join's tasks are dead and can still be restarted. */
  readonly inDlq: number;
  readonly waitsForDead: boolean;
}

/** Whether the final task of a join is due (J2, J3). */
export const isJoinOver = ({ live, inDlq, waitsForDead }: JoinProgress): boolean =>
  live === 0 && (!waitsForDead || inDlq === 0);
