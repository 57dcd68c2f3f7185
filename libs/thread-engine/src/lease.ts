/** The outcome with which a worker settled a task. */
export type SettledOutcome = 'completed' | 'retrying' | 'dead' | 'cancelled';

/** The state of a task for a caller that presents a lease token. */
export interface TokenState {
  /** False if the task is unknown, deleted, or past its retention. */
  readonly exists: boolean;
  /** The token of the lease that holds the task now. */
  readonly currentToken: string | null;
  /** The outcome with which the presented token has already settled the task; null if it has not. */
  readonly settledOutcome: SettledOutcome | null;
}

/** The result of checking a lease token: the token is current, or the reason why it is refused (R12). */
export type TokenCheck =
  | { readonly kind: 'current' }
  | { readonly kind: 'task_not_found' }
  | { readonly kind: 'lease_lost' }
  | { readonly kind: 'already_settled'; readonly outcome: SettledOutcome };

/**
 * Checks a lease token (R12). Only the current token may change the task. For a token that has already settled the
 * task, the result includes that earlier outcome.
 */
export const checkToken = (state: TokenState, token: string): TokenCheck => {
  if (!state.exists) return { kind: 'task_not_found' };
  if (state.currentToken === token) return { kind: 'current' };
  if (state.settledOutcome !== null) return { kind: 'already_settled', outcome: state.settledOutcome };
  return { kind: 'lease_lost' };
};

/** The stored facts about a task that are needed to check a lease token. */
export interface TokenRecord {
  /** The token of the lease that holds the task now. */
  readonly currentToken: string | null;
  /** How the task ended, and the token that settled it; null for a live task. The token is null after a lapse. */
  readonly ended: {
    readonly token: string | null;
    readonly outcome: Exclude<SettledOutcome, 'retrying'>;
  } | null;
  /** Whether a worker has already reported a failed attempt with the token that is being checked. */
  readonly hasFailedAttempt: boolean;
}

/**
 * Derives a task's state for the caller that presents `token` (R12). `record` is null if the task does not exist, or if
 * the caller may not see it.
 */
export const tokenStateOf = (record: TokenRecord | null, token: string): TokenState => {
  if (record === null) return { exists: false, currentToken: null, settledOutcome: null };
  const { currentToken, ended, hasFailedAttempt } = record;
  const retried = hasFailedAttempt ? 'retrying' : null;
  if (ended === null) return { exists: true, currentToken, settledOutcome: retried };
  const settledOutcome = ended.token === token ? ended.outcome : retried;
  return { exists: true, currentToken: null, settledOutcome };
};

/** Describes how an item in a batch ended a lease. `settledOutcome` is null if the item only released the task. */
export interface EndedLease {
  readonly token: string;
  readonly settledOutcome: SettledOutcome | null;
  /** False when the task has ended without a record: it was discarded, or its retention is 0. */
  readonly isTaskKept: boolean;
}

/** Updates a token's state after an earlier item in the same batch has ended the task's lease. */
export const tokenStateAfter = (state: TokenState, ended: EndedLease, token: string): TokenState => ({
  exists: state.exists && ended.isTaskKept,
  currentToken: null,
  settledOutcome: ended.token === token ? ended.settledOutcome : state.settledOutcome,
});

/** A lease that is to be given or extended. */
export interface LeaseTerm {
  readonly startedAtMs: number;
  readonly nowMs: number;
  readonly extendMs: number;
  /** The longest total duration of the lease; 0 for no limit. */
  readonly maxRunMs: number;
}

/** The time at which a lease lapses unless it is extended again: never later than `maxRunMs` after its start. */
export const leaseExpiryMs = (term: LeaseTerm): number => {
  const requestedMs = term.nowMs + term.extendMs;
  return term.maxRunMs === 0 ? requestedMs : Math.min(requestedMs, term.startedAtMs + term.maxRunMs);
};

/** A task that its worker releases, or whose dequeue is undone. */
export interface ReleasedTask {
  readonly attempt: number;
  readonly scheduledAtMs: number;
  /** The requested delay; null to keep the old time. */
  readonly delayMs: number | null;
  readonly nowMs: number;
}

/** Releases a task: its dequeue does not count as an attempt (R11). */
export const decideRelease = (released: ReleasedTask): { attempt: number; scheduledAtMs: number } => ({
  attempt: released.attempt - 1,
  scheduledAtMs: released.delayMs === null ? released.scheduledAtMs : released.nowMs + released.delayMs,
});

/** A request of an operator to take a task back from its worker. */
export interface TakeBack {
  /** The start of the lease that holds the task; null without a lease. */
  readonly leaseStartedAtMs: number | null;
  /** The start time of the lease that the operator wants to end; null to end whichever lease the task has. */
  readonly meantStartedAtMs: number | null;
  readonly countsAttempt: boolean;
}

/**
 * The result of a take-back: the attempt `fails` (R7), or the task `returns` without using an attempt (R11). If the
 * task's lease is not the one that the operator meant to end, the result is `lease_lost` and nothing changes.
 */
export type TakeBackDecision = 'task_not_in_progress' | 'lease_lost' | 'fails' | 'returns';

export const decideTakeBack = ({
  leaseStartedAtMs,
  meantStartedAtMs,
  countsAttempt,
}: TakeBack): TakeBackDecision => {
  if (leaseStartedAtMs === null) return 'task_not_in_progress';
  if (meantStartedAtMs !== null && meantStartedAtMs !== leaseStartedAtMs) return 'lease_lost';
  return countsAttempt ? 'fails' : 'returns';
};
