import { z } from 'zod';

/** Every error code of the API, with its HTTP status. */
export const problemStatus = {
  validation_failed: 400,
  unauthenticated: 401,
  forbidden: 403,
  not_found: 404,
  queue_not_found: 404,
  task_not_found: 404,
  thread_not_found: 404,
  operation_not_found: 404,
  schedule_not_found: 404,
  join_not_found: 404,
  method_not_allowed: 405,
  not_acceptable: 406,
  request_timeout: 408,
  lease_lost: 409,
  already_settled: 409,
  already_restarted: 409,
  queue_not_empty: 409,
  queue_full: 409,
  task_not_enqueued: 409,
  task_not_in_progress: 409,
  dedup_conflict: 409,
  conflict: 409,
  precondition_failed: 412,
  payload_too_large: 413,
  unsupported_media_type: 415,
  idempotency_key_reused: 422,
  rate_limited: 429,
  internal_error: 500,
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
  outcome: z.enum(['completed', 'retrying', 'dead']).optional(),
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
