/** Turns a push endpoint's response into the outcome of the task. */
import {
  completeItem,
  type CompleteItem,
  isHtmlPage,
  limits,
  parseHttpDate,
  parseRetryAfter,
  textWithoutSecrets,
} from '@spool/contracts';
import type { Answer, PostResult } from '../../outbound/answer.js';
import { parseValue } from '../../http/json-parse.js';
import { JsonScan, type KeptNumbers } from '../../http/json-scan.js';
import { parseExact, prepareExact } from '../../shared/exact-json.js';

export interface DeliveryFailure {
  readonly kind: 'failed';
  readonly error: { readonly type: string; readonly message: string };
  readonly retryable: boolean;
  readonly retryAfterMs: number | undefined;
  /** Set if the endpoint asks to pause the task's limit key. The attempt then fails only if that is refused. */
  readonly pauseMs?: number | undefined;
}

type DeliveredResult = Pick<CompleteItem, 'result' | 'resultError'>;

export type DeliveryOutcome =
  | ((({ readonly kind: 'completed' } & DeliveredResult) | DeliveryFailure) & {
      /** Whether the endpoint's handler may still be running, in which case the thread's next task must wait. */
      readonly mayStillRun: boolean;
    })
  | { readonly kind: 'refused'; readonly reason: string };

const shownBodyBytes = 1_024;
/**
 * These statuses mean that a gateway gave up on the handler behind it. Cloudflare sends 520 to 524, and some proxies
 * 598 and 599.
 */
const gatewayStatuses: ReadonlySet<number> = new Set([502, 504, 520, 522, 524, 598, 599]);
/**
 * Statuses that can come from either the endpoint's handler or a gateway in front of it. A handler sends them at once,
 * while gateways such as Heroku, Fastly and Envoy send them after a timeout. They therefore count as a gateway timeout
 * if the response took at least `lateMs`.
 */
const lateGatewayStatuses: ReadonlySet<number> = new Set([408, 503]);
const lateMs = 1_000;
/**
 * The shortest `Retry-After` that is honoured. Gateways send `Retry-After: 0`, which would use up all of a task's
 * attempts at once.
 */
const minRetryAfterMs = 1_000;
const errorTypes = {
  unreachable: 'CONNECTION_FAILED',
  timeout: 'TIMEOUT',
  broken: 'CONNECTION_LOST',
} as const;

const keywordOf = (header: string | string[] | undefined): string => String(header).trim().toLowerCase();

const textOf = ({ body }: Answer, bytes: number): string =>
  new TextDecoder().decode(body.subarray(0, bytes), { stream: true });

/**
 * Truncates a response body for storage as an error message. If the body is an HTML page whose title would be cut off,
 * more of it is kept, because error lists display that title.
 */
export const startOfBody = (answer: Answer): string => {
  const start = textOf(answer, shownBodyBytes);
  return isHtmlPage(start) && !/<\/title/i.test(start) ? textOf(answer, limits.errorMessageBytes) : start;
};

/**
 * Converts a `Retry-After` header to a delay. The header holds a number of seconds, or a date on the receiver's clock.
 * Returns undefined if the value is invalid or too short, and the task's usual backoff then applies.
 */
export const retryAfterMsOf = (header: string | undefined, nowMs: number): number | undefined => {
  const delayMs = Math.round(parseRetryAfter(header?.trim() ?? null, nowMs) ?? 0);
  return delayMs >= minRetryAfterMs ? Math.min(limits.pushRetryAfterMs, delayMs) : undefined;
};

/**
 * How long a response asks to pause the task's limit key, within the bounds of a worker's pause (L12). A response that
 * has not ended asks for no pause, because its task must keep the lease while the handler may still be running.
 */
const pauseMsOf = ({ status, headers, hasEnded }: Answer, nowMs: number): number | undefined => {
  if (status !== 429 || !hasEnded || keywordOf(headers['spool-pause']) !== 'limit-key') return undefined;
  const askedMs = retryAfterMsOf(headers['retry-after'], nowMs) ?? limits.shortestWorkerPauseMs;
  return Math.min(askedMs, limits.longestWorkerPauseMs);
};

const parseResult = (body: Buffer, numbers: KeptNumbers): CompleteItem['result'] => {
  try {
    const scan = new JsonScan('one', numbers);
    scan.write(body);
    const value = parseValue(scan.end(), scan);
    return completeItem.shape.result.parse(
      numbers === 'all' ? prepareExact(parseExact(body.toString())) : value,
    );
  } catch {
    return undefined;
  }
};

/** Whether a body is meant as a result. An acknowledgement such as `OK`, or an HTML page, is not. */
const isMeantAsJson = (answer: Answer): boolean =>
  /json/i.test(answer.headers['content-type'] ?? '') || /^\s*["[{]/.test(textOf(answer, shownBodyBytes));

const unstoredResultError = `The body of the response is not complete JSON within the limits of a result, such as its ${limits.resultBytes.toLocaleString('en')} bytes.`;

/**
 * Parses the response body as the task's result. If the API would reject the same result from a worker, it returns the
 * reason instead. If ordinary parsing fails, the body is parsed again with exact numbers, as for a request with the
 * `Spool-Numbers` header (N3).
 */
const resultOf = (answer: Answer): DeliveredResult => {
  const { body, isWhole } = answer;
  if (isWhole && body.length === 0) return {};
  const result = isWhole ? (parseResult(body, 'none') ?? parseResult(body, 'all')) : undefined;
  if (result !== undefined) return { result };
  return isMeantAsJson(answer) ? { resultError: unstoredResultError } : {};
};

/**
 * Whether the handler may still be running after this response. Gateways never send `Spool-Retry`, so a response with
 * that header comes from the handler itself.
 */
const mayStillRunAfter = ({ status, headers, hasEnded }: Answer, durationMs: number): boolean => {
  const isOfGateway =
    gatewayStatuses.has(status) || (lateGatewayStatuses.has(status) && durationMs >= lateMs);
  return !hasEnded || (isOfGateway && headers['spool-retry'] === undefined);
};

export const outcomeOf = (
  result: PostResult,
  { nowMs, durationMs }: { readonly nowMs: number; readonly durationMs: number },
): DeliveryOutcome => {
  if (result.kind === 'refused') return { kind: 'refused', reason: result.message };
  if (result.kind !== 'answered') {
    const error = { type: errorTypes[result.kind], message: result.message };
    return {
      kind: 'failed',
      error,
      retryable: true,
      retryAfterMs: undefined,
      mayStillRun: result.kind !== 'unreachable',
    };
  }
  const { status, headers } = result;
  const mayStillRun = mayStillRunAfter(result, durationMs);
  if (status >= 200 && status < 300) return { kind: 'completed', mayStillRun, ...resultOf(result) };
  const retryable = keywordOf(headers['spool-retry']) !== 'never';
  const endpointNowMs = parseHttpDate(headers.date ?? '', nowMs) || nowMs;
  return {
    kind: 'failed',
    error: {
      type: `HTTP_${status}`,
      message: textWithoutSecrets(startOfBody(result).trim()) || `The receiver responded with ${status}.`,
    },
    retryable,
    retryAfterMs: retryAfterMsOf(headers['retry-after'], endpointNowMs),
    pauseMs: retryable ? pauseMsOf(result, endpointNowMs) : undefined,
    mayStillRun,
  };
};
