import { setTimeout as pause } from 'node:timers/promises';
import type { Counts, Finding } from './history.js';
import type { Installation } from './installation.js';
import type { Random } from './random.js';
import { answerWithinMs } from './faults/unanswered-calls.js';

const pauseAfterFailureMs = 20;
const insistMs = 60_000;

export interface CallOptions {
  readonly idempotencyKey?: string;
  /** The caller hangs up after this time. */
  readonly timeoutMs?: number;
  /** The index of the replica to call, in place of a random one. */
  readonly replica?: number;
}

/** Calls random replicas over plain REST. It records the calls that change something, but not for the checker. */
export class RestCaller {
  readonly calls: { path: string; body: object; fromMs: number; status: number | null; text: string }[] = [];

  constructor(
    private readonly installation: Pick<
      Installation,
      'recorder' | 'runningIndexes' | 'urlOf' | 'credentials'
    >,
    private readonly random: Random,
  ) {}

  get counts(): Pick<Counts, 'operations' | 'acknowledged' | 'unknown'> {
    const unknown = this.calls.filter(({ status }) => status === null || status >= 500).length;
    return { operations: this.calls.length, acknowledged: this.calls.length - unknown, unknown };
  }

  /** The service responds to database failures with 503, so a 500 is a bug of the service. */
  get internalErrors(): Finding[] {
    const failed = this.calls.filter(({ status }) => status === 500);
    return failed.slice(0, 1).map(({ path }) => ({
      rule: '500',
      text: `${failed.length} calls were answered 500, the first to ${path}`,
    }));
  }

  /** Returns the body of the response, or undefined if the call may or may not have taken effect. Throws for a 4xx. */
  async post(path: string, body: object, options: CallOptions = {}): Promise<unknown> {
    const fromMs = Date.now();
    const { status = null, text = '' } = (await this.send('POST', path, JSON.stringify(body), options)) ?? {};
    this.calls.push({ path, body, fromMs, status, text });
    return await bodyOf(path, status, text);
  }

  /** Repeats a call until it has a response. */
  insist(path: string, body: object, options: CallOptions = {}): Promise<unknown> {
    return untilAnswered(path, () => this.post(path, body, options));
  }

  get(path: string): Promise<unknown> {
    return untilAnswered(path, async () => {
      const { status = null, text = '' } = (await this.send('GET', path, null, {})) ?? {};
      return await bodyOf(path, status, text);
    });
  }

  private async send(method: string, path: string, body: string | null, options: CallOptions) {
    const { installation, random } = this;
    const url = installation.urlOf(options.replica ?? random.pick(installation.runningIndexes) ?? 0);
    if (url === null) return null;
    const { idempotencyKey, timeoutMs = answerWithinMs } = options;
    const headers = {
      ...installation.credentials,
      ...(body !== null && { 'content-type': 'application/json' }),
      ...(idempotencyKey !== undefined && { 'idempotency-key': idempotencyKey }),
    };
    try {
      return await installation.recorder.unanswered.watch(
        `${method} ${url}${path}`,
        timeoutMs,
        async (signal) => {
          const response = await fetch(`${url}${path}`, { method, headers, body, signal });
          return { status: response.status, text: await response.text() };
        },
      );
    } catch {
      return null;
    }
  }
}

const bodyOf = async (path: string, status: number | null, text: string): Promise<unknown> => {
  if (status === null || status >= 500) return await pause(pauseAfterFailureMs, undefined);
  if (status >= 400) throw new Error(`${path}: ${status} ${text}`);
  return JSON.parse(text);
};

const untilAnswered = async (path: string, call: () => Promise<unknown>): Promise<unknown> => {
  for (const deadlineMs = performance.now() + insistMs; performance.now() < deadlineMs;) {
    const body = await call();
    if (body !== undefined) return body;
  }
  throw new Error(`${path} got no response for ${insistMs} ms.`);
};
