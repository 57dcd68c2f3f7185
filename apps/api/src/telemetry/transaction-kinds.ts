/** The labels with which metrics and traces describe transactions and database errors. */

/** The kinds of transactions, as metrics and traces name them. */
export const transactionKinds = [
  'enqueue',
  'dequeue',
  'undo_dequeue',
  'settle',
  'exchange',
  'keepalive',
  'reschedule',
  'delete',
  'restart',
  'delete_dead',
  'hold',
  'expire',
  'repair',
  'operation',
  'schedule',
  'join',
  'prune',
  'other',
] as const;

/** The purpose of a transaction. */
export interface TransactionPurpose {
  readonly kind: (typeof transactionKinds)[number];
  /** Called with the error of each attempt that fails, also if the transaction is then repeated. */
  readonly onFailure?: (error: unknown) => void;
  /** How many callers the transaction serves. */
  readonly callers?: number;
  /**
   * Whether the calls that share this transaction are retried one by one if it fails. If so, a transaction with several
   * calls is not itself retried after a lock timeout.
   */
  readonly isTriedApart?: boolean;
  /** Whether the transaction is interrupted with `TransactionStalled` instead of waiting long for a row lock. */
  readonly isWatched?: boolean;
}

/** Counts how transactions ended. */
export interface DatabaseObserver {
  transactionEnded(purpose: TransactionPurpose, seconds: number): void;
  transactionRetried(kind: DatabaseErrorKind): void;
  /** Called when a failed transaction will not be retried again, so its caller gets an error. */
  transactionGivenUp(kind: DatabaseErrorKind): void;
}

/** The kinds of database errors that are handled differently. */
export type DatabaseErrorKind =
  | 'deadlock'
  | 'lock-timeout'
  | 'interrupted'
  | 'duplicate-key'
  | 'connection-lost'
  | 'unreachable'
  | 'read-only'
  | 'cannot-write'
  | 'refused'
  | 'other';

/** The transient kinds: the caller may repeat the call that failed. */
export const transientErrorKinds = [
  'deadlock',
  'lock-timeout',
  'interrupted',
  'connection-lost',
  'unreachable',
  'read-only',
  'cannot-write',
] as const satisfies readonly DatabaseErrorKind[];
