/** What keeps a join open. */
export interface JoinProgress {
  readonly live: number;
  /** Its dead tasks that an operator can still restart. */
  readonly inDlq: number;
  readonly waitsForDead: boolean;
}

/** Whether the final task of a join is due (J2, J3). */
export const isJoinOver = ({ live, inDlq, waitsForDead }: JoinProgress): boolean =>
  live === 0 && (!waitsForDead || inDlq === 0);
