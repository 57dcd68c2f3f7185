/** The pause of a queue or a schedule, as a response shows it. */
export interface PauseState {
  readonly isPaused: boolean;
  readonly reason: string | null;
  /** Only a change of the configuration raises it. */
  readonly version: number;
  readonly updatedAt: string;
}

/** A pause with its reason, or the end of a pause. */
export interface PauseChange {
  readonly isPaused: boolean;
  readonly reason?: string;
  /** For an undo: the result of the change that it reverts. */
  readonly undoes?: PauseState;
}

/** A second pause with the same reason shows only in the time, unless a change of the configuration explains that. */
const isSamePause = (own: PauseState, present: PauseState): boolean =>
  present.isPaused === own.isPaused &&
  present.reason === own.reason &&
  (present.updatedAt === own.updatedAt || present.version !== own.version);

interface Pausable {
  readonly noun: 'queue' | 'schedule';
  readonly name: string;
  readonly read: () => Promise<PauseState>;
  readonly send: () => Promise<PauseState>;
}

/** Pauses or resumes. An undo is refused if somebody has paused or resumed since. */
export const changePause = async (
  { undoes }: PauseChange,
  { noun, name, read, send }: Pausable,
): Promise<PauseState> => {
  const present = undoes && (await read());
  if (undoes === undefined || present === undefined || isSamePause(undoes, present)) return await send();
  throw new Error(
    present.isPaused
      ? `The ${noun} ${name} has been paused again since, so it stays paused.`
      : `The ${noun} ${name} has been resumed since, so it stays as it is.`,
  );
};
