import type { ProblemCode, SettledOutcome } from '@spool/contracts';

/** A validation error. `path` is a JSON Pointer into the request. */
export interface RequestIssue {
  readonly path: string;
  readonly message: string;
}

/** The parts of an error beside its code and detail. */
export interface SpoolErrorExtras {
  readonly errors?: readonly RequestIssue[];
  readonly retryAfterSeconds?: number;
  /** By default, only an `internal_error` may have taken effect. */
  readonly mayHaveTakenEffect?: boolean;
  /** The methods to list in the `Allow` header of a 405 response. */
  readonly allowedMethods?: readonly string[];
  /** Extra fields for the problem document, which say what has already happened to the task. */
  readonly facts?: {
    readonly outcome?: SettledOutcome | undefined;
    readonly newId?: string | undefined;
    readonly taskId?: string | undefined;
  };
  readonly cause?: unknown;
}

/** An error with a stable code. The HTTP layer turns it into a problem document. */
export class SpoolError extends Error {
  override readonly name: string = 'SpoolError';

  constructor(
    readonly code: ProblemCode,
    detail: string,
    readonly extras: SpoolErrorExtras = {},
  ) {
    super(detail, { cause: extras.cause });
  }
}

const withIssues = (code: ProblemCode, issues: readonly RequestIssue[]): SpoolError => {
  const [first] = issues;
  const detail = first === undefined ? 'The request is not valid.' : `${first.path} ${first.message}`.trim();
  return new SpoolError(code, detail, { errors: issues });
};

/** The request is malformed. */
export const validationFailed = (issues: readonly RequestIssue[]): SpoolError =>
  withIssues('validation_failed', issues);

/** The request is well-formed, but a value exceeds its size limit. */
export const payloadTooLarge = (issues: readonly RequestIssue[]): SpoolError =>
  withIssues('payload_too_large', issues);

/** No queue of this name exists, or the caller may not access it. */
export const queueNotFound = (name: string): SpoolError =>
  new SpoolError(
    'queue_not_found',
    `There is no queue "${name}", or you have no access to it. To create it, use PUT /v1/queues/${name}.`,
  );

/** No task has this id: it never existed, was deleted, or its retention ended. */
export const taskNotFound = (id: string): SpoolError =>
  new SpoolError('task_not_found', `There is no task ${id}.`);

/** The thread has no member that the caller may read (R10). */
export const threadNotFound = (threadId: string): SpoolError =>
  new SpoolError('thread_not_found', `Thread "${threadId}" has no live tasks.`);

/** The database cannot be reached or is too busy; the caller may try again. */
export const unavailable = (detail: string, cause?: unknown): SpoolError =>
  new SpoolError('unavailable', detail, { retryAfterSeconds: 1, cause });

/** Throws `conflict` if a request has named the state that its caller saw, and that state has changed. */
export const refuseUnseen = (change: string | null): void => {
  if (change !== null) throw new SpoolError('conflict', change);
};
