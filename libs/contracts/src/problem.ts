import { z } from 'zod';

/** Every error code of the API, with its HTTP status. `npm run docs:reference` copies the comments into the manual. */
export const problemStatus = {
  /** The request is invalid. */
  validation_failed: 400,
  /** The credentials are missing, wrong, revoked or expired. */
  unauthenticated: 401,
  /** The key lacks a scope that the call needs, or a page of another website sent the request. */
  forbidden: 403,
  /**
   * The route or the object that you asked for does not exist. Some kinds of object have their own codes, which
   * follow.
   */
  not_found: 404,
  /** The queue does not exist, or your key cannot access it. */
  queue_not_found: 404,
  /** The task never existed, was deleted, has passed its retention, or is in a queue that your key cannot access. */
  task_not_found: 404,
  /** The thread has no task that is ENQUEUED or IN_PROGRESS. */
  thread_not_found: 404,
  /** The bulk operation does not exist, or your key cannot access it. */
  operation_not_found: 404,
  /** The schedule does not exist, or your key cannot access it. */
  schedule_not_found: 404,
  /** The join never existed, was deleted, has passed its retention, or is in a queue that your key cannot access. */
  join_not_found: 404,
  /** The path does not support this method. The `Allow` header lists the supported methods. */
  method_not_allowed: 405,
  /** Your `Accept` header does not allow JSON. */
  not_acceptable: 406,
  /** The request arrived too slowly. */
  request_timeout: 408,
  /** Your lease on the task has ended. Stop working on the task. */
  lease_lost: 409,
  /**
   * An earlier call with this lease token has already completed or failed the task. `outcome` says what that call
   * did.
   */
  already_settled: 409,
  /** The dead task has already been restarted. `newId` is the id of the new task. */
  already_restarted: 409,
  /** The queue still has tasks that are ENQUEUED, IN_PROGRESS or DEAD. */
  queue_not_empty: 409,
  /** The queue is at its maximum size, which is `limits.maxLive`. Try again later. */
  queue_full: 409,
  /** You tried to change a task that is not ENQUEUED. */
  task_not_enqueued: 409,
  /** You tried to take back a task that no worker is running. */
  task_not_in_progress: 409,
  /** The `dedupKey` already belongs to a different task. `taskId` is the id of that task. */
  dedup_conflict: 409,
  /** The current state does not allow the call. `detail` says why. */
  conflict: 409,
  /** The condition in your `If-Match` or `If-None-Match` header is not met. */
  precondition_failed: 412,
  /** The request, or a value in the request, exceeds a size limit. */
  payload_too_large: 413,
  /** The body is not sent as JSON, or it has a content encoding such as gzip. */
  unsupported_media_type: 415,
  /** You have already used this `Idempotency-Key` for a different request. */
  idempotency_key_reused: 422,
  /** You sent too many requests. Try again after the seconds in `Retry-After`. */
  rate_limited: 429,
  /** Spool has a bug, or the database has a fault that `detail` describes. */
  internal_error: 500,
  /**
   * The replica is overloaded, is stopping, or cannot reach the database. Try again after the seconds in
   * `Retry-After`.
   */
  unavailable: 503,
} as const;

/** A stable error code: documented, never renamed. */
export type ProblemCode = keyof typeof problemStatus;

/** The error codes as a schema. */
export const problemCode = z.enum(Object.keys(problemStatus) as [ProblemCode, ...ProblemCode[]]);

/** An error response: `application/problem+json` (RFC 9457). `errors[].path` is a JSON Pointer into the request. */
export const problem = z.object({
  type: z.string(),
  title: z.string(),
  status: z.int(),
  code: problemCode,
  detail: z.string(),
  requestId: z.string(),
  mayHaveTakenEffect: z
    .boolean()
    .optional()
    .describe(
      'Whether the call may have changed something all the same. If the field is missing, it may have.',
    ),
  outcome: z.enum(['completed', 'retrying', 'dead', 'cancelled']).optional(),
  newId: z.string().optional(),
  taskId: z.string().optional(),
  errors: z.array(z.object({ path: z.string(), message: z.string() })).optional(),
});
export type Problem = z.infer<typeof problem>;

const typeNames: Readonly<Record<string, string>> = {
  array: 'an array',
  boolean: 'true or false',
  int: 'a whole number',
  number: 'a number',
  object: 'an object',
  record: 'an object',
  string: 'a string',
};

const units: Readonly<Record<string, string>> = { string: 'character', array: 'item' };

/** "have at least 1 item", "be at most 500". */
const bound = (origin: string, which: 'least' | 'most', count: number | bigint): string => {
  const unit = units[origin];
  if (unit === undefined) return `be at ${which} ${count}`;
  return `have at ${which} ${count} ${unit}${Number(count) === 1 ? '' : 's'}`;
};

/**
 * The message of an issue whose schema sets none. Callers pass it to each parse, because a configuration of zod would
 * change the messages of the whole process.
 */
export const issueMessage: z.core.$ZodErrorMap = (issue) => {
  switch (issue.code) {
    case 'invalid_type':
      return `This must be ${typeNames[issue.expected] ?? issue.expected}.`;
    case 'too_small':
      return `This must ${bound(issue.origin, 'least', issue.minimum)}.`;
    case 'too_big':
      return `This must ${bound(issue.origin, 'most', issue.maximum)}.`;
    case 'invalid_value':
      return `This must be one of ${issue.values.map((value) => JSON.stringify(value)).join(', ')}.`;
    case 'invalid_union':
      return 'This value has none of the allowed forms.';
    default:
      return undefined;
  }
};
