/** The pause of a queue or a schedule, as a response shows it. */
export interface PauseState {
  readonly paused: boolean;
  readonly reason: string | null;
  readonly version: number;
  readonly updatedAt: string;
}

/** A pause with its reason, or the end of a pause. */
export interface PauseChange {
  readonly isPaused: boolean;
  readonly reason?: string;
  /** The state that the page showed, or the result of the change that an undo reverts. */
  readonly seen: PauseState;
}
