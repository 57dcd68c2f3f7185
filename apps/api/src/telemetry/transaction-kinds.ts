/** The words in which metrics and traces report on the database. */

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
  /** How many callers it serves. */
  readonly callers?: number;
  /** Whether its callers are tried one by one when it fails: then it waits out one lock timeout only. */
  readonly isTriedApart?: boolean;
  /** Whether it ends with `TransactionStalled` where it would wait for a row for long. */
  readonly isWatched?: boolean;
}

/** Counts how transactions ended. */
export interface DatabaseObserver {
  transactionEnded(purpose: TransactionPurpose, seconds: number): void;
  transactionRetried(kind: DatabaseErrorKind): void;
  /** A transaction is not retried any more, and its caller gets an error. */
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
