/** What the response of a receiver means for its task. */
import { completeItem, type CompleteItem, isHtmlPage, limits } from '@spool/contracts';
import type { Answer, PostResult } from '../../core/outbound/endpoint.js';
import { parseBody } from '../../http/json-parse.js';
import { JsonScan } from '../../http/json-scan.js';

export interface DeliveryFailure {
  readonly kind: 'failed';
  readonly error: { readonly type: string; readonly message: string };
  readonly retryable: boolean;
  readonly retryAfterMs: number | undefined;
  /** Whether the handler may still run, so that the thread must wait. */
  readonly mayStillRun: boolean;
}

export type DeliveryOutcome =
  | { readonly kind: 'completed'; readonly result: CompleteItem['result'] }
  | DeliveryFailure
  | { readonly kind: 'refused'; readonly reason: string };

const shownBodyBytes = 1_024;
/** A gateway gave up on the handler behind it. */
const gatewayStatuses: ReadonlySet<number> = new Set([502, 504]);
const errorTypes = {
  unreachable: 'CONNECTION_FAILED',
  timeout: 'TIMEOUT',
  broken: 'CONNECTION_LOST',
} as const;

const textOf = ({ body }: Answer, bytes: number): string =>
  new TextDecoder().decode(body.subarray(0, bytes), { stream: true });

/** An HTML page is listed by its title, so more of it is kept where the title comes late. */
export const startOfBody = (answer: Answer): string => {
  const start = textOf(answer, shownBodyBytes);
  return isHtmlPage(start) && !/<\/title/i.test(start) ? textOf(answer, limits.errorMessageBytes) : start;
};

/** `Retry-After` is a number of seconds or a date. Anything else, and a date that has passed, leaves the backoff. */
export const retryAfterMsOf = (header: string | undefined, nowMs: number): number | undefined => {
  const text = header?.trim() ?? '';
  if (/^\d+(\.\d+)?$/.test(text)) return Math.min(limits.pushRetryAfterMs, Math.round(Number(text) * 1_000));
  const delayMs = /^[A-Za-z]{3}.* GMT$/.test(text) ? Date.parse(text) - nowMs : Number.NaN;
  return delayMs > 0 ? Math.min(limits.pushRetryAfterMs, delayMs) : undefined;
};

/** A body is a result if a call of complete would accept it as one. */
const resultOf = async ({ body, isWhole }: Answer): Promise<CompleteItem['result']> => {
  if (!isWhole || body.length === 0) return undefined;
  try {
    const scan = new JsonScan('one');
    scan.write(body);
    return completeItem.shape.result.parse(await parseBody(scan.end(), scan));
  } catch {
    return undefined;
  }
};

export const outcomeOf = async (result: PostResult, nowMs: number): Promise<DeliveryOutcome> => {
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
  if (status >= 200 && status < 300) return { kind: 'completed', result: await resultOf(result) };
  return {
    kind: 'failed',
    error: {
      type: `HTTP_${status}`,
      message: startOfBody(result).trim() || `The receiver responded with ${status}.`,
    },
    retryable: String(headers['spool-retry']).trim().toLowerCase() !== 'never',
    retryAfterMs: retryAfterMsOf(headers['retry-after'], nowMs),
    mayStillRun: gatewayStatuses.has(status),
  };
};
