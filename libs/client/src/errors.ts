import {
  parseRetryAfter,
  problem,
  problemCode,
  problemStatus,
  type Problem,
  type ProblemCode,
} from '@spool/contracts';
import { z } from 'zod';

/**
 * Makes `instanceof` on this class also accept instances from another copy of this package, such as another version, a
 * bundled copy, or the CommonJS build loaded next to the ES module. For subclasses, `instanceof` works as usual.
 */
export const brand = (branded: { readonly prototype: object }, name: string): void => {
  const mark = Symbol.for(`@spool/client/${name}`);
  Object.defineProperty(branded.prototype, mark, { value: true });
  Object.defineProperty(branded, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== branded) return Function.prototype[Symbol.hasInstance].call(this, value);
      return typeof value === 'object' && value !== null && mark in value;
    },
  });
};

/** A problem's stable code; `unexpected_answer` for a response that is not Spool's own, such as a proxy's. */
export type SpoolProblemCode = ProblemCode | 'unexpected_answer';

/** The contents of an error response. */
export interface ProblemDescription {
  /** The stable code to branch on. */
  readonly code: SpoolProblemCode;
  /** The HTTP status. */
  readonly status: number;
  readonly title: string;
  /** A human-readable explanation. */
  readonly detail: string;
  /** The request's id in the service's log; null if the response has none. */
  readonly requestId: string | null;
  /** The validation errors. Each `path` is a JSON Pointer into the request. */
  readonly errors: NonNullable<Problem['errors']>;
  /** The `Retry-After` of the response, in milliseconds; null if it has none. */
  readonly retryAfterMs: number | null;
  /** For a `dedup_conflict`, the task that already has the key. For a failed wait, the awaited task. Otherwise null. */
  readonly taskId: string | null;
  /** Whether the call may have changed something all the same. Repeat such a call only with its idempotency key. */
  readonly mayHaveTakenEffect?: boolean | undefined;
}

/** A gateway that responds with a client error has not passed the request on, unless it has given up waiting. */
const isRefusal = (status: number): boolean => status >= 400 && status < 499 && status !== 408;

/**
 * Spool refused a call. Branch on `code`, because the wording of the message can change. The code
 * `unexpected_answer` means that something else responded, such as a proxy, so the call may have taken effect.
 *
 * `instanceof` works for the client's errors even if your program loads several copies of the package, for example as
 * CommonJS and as an ES module.
 *
 * @see `docs/reference/rest.md`
 */
export class SpoolProblem extends Error implements ProblemDescription {
  static {
    brand(this, 'SpoolProblem');
  }

  override readonly name = 'SpoolProblem';
  readonly code: SpoolProblemCode;
  readonly status: number;
  readonly title: string;
  readonly detail: string;
  readonly requestId: string | null;
  readonly errors: NonNullable<Problem['errors']>;
  readonly retryAfterMs: number | null;
  readonly taskId: string | null;
  readonly mayHaveTakenEffect: boolean;

  constructor(description: Omit<ProblemDescription, 'taskId'> & Partial<Pick<ProblemDescription, 'taskId'>>) {
    super(description.detail);
    this.code = description.code;
    this.status = description.status;
    this.title = description.title;
    this.detail = description.detail;
    this.requestId = description.requestId;
    this.errors = description.errors;
    this.retryAfterMs = description.retryAfterMs;
    this.taskId = description.taskId ?? null;
    this.mayHaveTakenEffect = description.mayHaveTakenEffect ?? !isRefusal(description.status);
  }
}

/** The connection failed before a response arrived. The effect of the call is unknown. */
export class SpoolConnectionError extends Error {
  static {
    brand(this, 'SpoolConnectionError');
  }

  override readonly name = 'SpoolConnectionError';
}

/** No response arrived within the call's timeout. The effect of the call is unknown. */
export class SpoolTimeoutError extends Error {
  static {
    brand(this, 'SpoolTimeoutError');
  }

  override readonly name = 'SpoolTimeoutError';

  /** `taskId` is set if the call timed out while waiting for a task to end. */
  constructor(
    readonly timeoutMs: number,
    readonly taskId: string | null = null,
  ) {
    super(
      taskId === null
        ? `No response within ${timeoutMs} ms.`
        : `Task ${taskId} was not seen to end within ${timeoutMs} ms. Wait for it again; do not enqueue it again.`,
    );
  }
}

/**
 * A payload, result or progress contains a value that JSON cannot represent, such as a `Map`, a `bigint`, `NaN` or a
 * cycle. The client has sent nothing.
 */
export class NotSerializableError extends TypeError {
  static {
    brand(this, 'NotSerializableError');
  }

  override readonly name = 'NotSerializableError';

  /** `path` points to the offending value, such as `/payload/items/0`. */
  constructor(
    readonly path: string,
    reason: string,
  ) {
    super(`${path} cannot be sent as JSON. It ${reason}.`);
  }
}

/** Accepts problem codes that only a newer service knows, so that the problem's detail is not lost. */
const problemOfAnyCode = problem.extend({ code: z.string() });

/** Parses JSON. Returns undefined if the text is not valid JSON. */
export const parsedJson = (text: string, parse: (text: string) => unknown = JSON.parse): unknown => {
  try {
    return parse(text);
  } catch {
    return undefined;
  }
};

/** The part of a `Response` that the client reads beside the body. */
export interface ResponseHead extends Pick<Response, 'ok' | 'status' | 'statusText' | 'redirected' | 'url'> {
  readonly headers: { get(lowerCaseName: string): string | null };
}

/** An address for an error message. Its query and its password are left out, because they may be secrets. */
const shownUrl = ({ origin, pathname }: URL): string => origin + pathname;

/** Describes the redirect that `fetch` has followed. */
const redirectOf = ({ redirected, url }: ResponseHead): string =>
  redirected ? ` after a redirect to ${shownUrl(new URL(url))}` : '';

const detailOf = (response: ResponseHead): string => {
  const { ok, status, headers, url } = response;
  const received = `The server responded with ${status}${redirectOf(response)}`;
  if (ok)
    return `${received}, but not with Spool's response to this call. Check the address, and any gateway before Spool.`;
  const location = status < 400 ? headers.get('location') : null;
  const target = location === null ? null : URL.parse(location, url);
  return target === null
    ? `${received} without a problem document.`
    : `${received}, a redirect to ${shownUrl(target)}. The client follows no redirect: use Spool's own address, and check any gateway before Spool.`;
};

const retryAfterMsOf = ({ headers }: ResponseHead): number | null => {
  const delayMs = parseRetryAfter(headers.get('retry-after'), Date.now());
  return delayMs === null ? null : Math.ceil(delayMs);
};

/** The error for a response that is not Spool's answer to this call. The effect of the call is unknown. */
export const unexpectedAnswer = (response: ResponseHead): SpoolProblem => {
  const { status, statusText, headers } = response;
  return new SpoolProblem({
    code: 'unexpected_answer',
    status,
    title: statusText,
    detail: detailOf(response),
    requestId: headers.get('x-request-id'),
    errors: [],
    retryAfterMs: retryAfterMsOf(response),
    taskId: null,
  });
};

/** Whether the response came from something other than Spool, such as a proxy. If so, the call's effect is unknown. */
export const isUnexpectedAnswer = (error: unknown): error is SpoolProblem =>
  error instanceof SpoolProblem && error.code === 'unexpected_answer';

/** Creates a SpoolProblem for an error that the client detects itself. */
export const localProblem = (code: ProblemCode, title: string, detail: string): SpoolProblem =>
  new SpoolProblem({
    code,
    status: problemStatus[code],
    title,
    detail,
    requestId: null,
    errors: [],
    retryAfterMs: null,
    taskId: null,
  });

/** Converts an error response, from Spool or from a proxy in front of it, to a SpoolProblem. */
export const problemFrom = (response: ResponseHead, text: string): SpoolProblem => {
  const parsed = problemOfAnyCode.safeParse(parsedJson(text));
  if (!parsed.success) return unexpectedAnswer(response);
  const { status, title, requestId, errors = [], taskId = null, mayHaveTakenEffect } = parsed.data;
  const code = problemCode.safeParse(parsed.data.code).data ?? 'unexpected_answer';
  // The detail mentions a redirect, because a redirect can turn a POST into a GET and drop the API key.
  const detail = `${parsed.data.detail}${response.redirected ? ` Spool responded${redirectOf(response)}.` : ''}`;
  const retryAfterMs = retryAfterMsOf(response);
  return new SpoolProblem({
    code,
    status,
    title,
    detail,
    requestId,
    errors,
    retryAfterMs,
    taskId,
    mayHaveTakenEffect,
  });
};

/** Rethrows the error of a declaration. Only a Spool without its route responds with `not_found`. */
export const explainMissingRoute = (error: unknown): never => {
  if (!(error instanceof SpoolProblem) || error.code !== 'not_found') throw error;
  const { code, status, title, requestId, errors, retryAfterMs } = error;
  const detail = 'This Spool is too old to compare declarations. Upgrade every replica of the server first.';
  throw new SpoolProblem({ code, status, title, detail, requestId, errors, retryAfterMs });
};
