import {
  bodyBytesOf,
  exactNumbers,
  numbersHeader,
  utf8Bytes,
  type HttpMethod,
  type Page,
  type Route,
  type routes,
} from '@spool/contracts';
import type { z } from 'zod';
import { localProblem, problemFrom, SpoolConnectionError, unexpectedAnswer } from './errors.js';
import { Deadline } from './deadline.js';
import { fromDigits, positiveDuration } from './durations.js';
import { endsPrerendering, FetchSender } from './http/fetch.js';
import { senderFor } from './http/platform.js';
import type { HttpRequest, OpenResponse, Sender } from './http/send.js';
import { sendableBody, type Input } from './json.js';
import { parseKeepingPayloads, parseWithoutRounding, serialize } from './json-text.js';
import { guardedLogger } from './logged-errors.js';
import { silentLogger, warningsTo, type Logger, type Warn } from './logger.js';
import { resultOf, identitiesIn, type Asked } from './responses.js';
import {
  breakRepeatsOf,
  hasDedupKeys,
  hasIdempotencyKey,
  isEnqueue,
  repeatingBreaks,
  retryPolicyOf,
  type RetryOptions,
  type RetryPolicy,
  type SentCall,
  wait,
  withIdempotencyKey,
  withKeyForBreaks,
} from './retry.js';

type QueryValue<Name, Value> = Name extends 'limit' ? number | undefined : Input<Value, Name> | undefined;

/** A query as callers write it: `limit` is a number, and undefined values are left out. */
export type QueryInput<Schema extends z.ZodType> = {
  readonly [Name in keyof z.input<Schema>]?: QueryValue<Name, z.input<Schema>[Name]>;
};

/** A body as JSON text, which is sent as it was written. */
export class JsonBody {
  constructor(readonly text: string) {}
}

type RequestOf<Called extends Route> = (Called extends { readonly params: infer Schema extends z.ZodType }
  ? { readonly params: z.input<Schema> }
  : unknown) &
  (Called extends { readonly query: infer Schema extends z.ZodType }
    ? { readonly query?: QueryInput<Schema> }
    : unknown) &
  (Called extends { readonly body: infer Schema extends z.ZodType }
    ? { readonly body: Input<z.input<Schema>> | JsonBody }
    : unknown);

/** The type of a route's request body. */
export type BodyOf<Called extends { readonly body: z.ZodType }> = Input<z.input<Called['body']>>;

/** The type of a route's query parameters. */
export type QueryOf<Called extends { readonly query: z.ZodType }> = QueryInput<Called['query']>;

type OutputOf<Schema> = Schema extends z.ZodType ? z.output<Schema> : undefined;

/** The type of a route's successful response. It is undefined if the response has no body. */
export type AnswerOf<Called extends Route> = OutputOf<Called['responses'][keyof Called['responses']]>;

/** The result of a list call. Use `await` to get one page, or `for await` to iterate over the items of all pages. */
export interface PagePromise<Result, Item> extends Promise<Result>, AsyncIterable<Item> {}

type PromiseOf<Called extends Route> = [Called['method'], AnswerOf<Called>] extends ['GET', Page<infer Item>]
  ? PagePromise<AnswerOf<Called>, Item>
  : Promise<AnswerOf<Called>>;

/** A call as middleware sees it. */
export interface Call {
  readonly method: HttpMethod;
  /** The path with the names of its parameters, such as `/v1/tasks/:id`. */
  readonly route: string;
  readonly url: string;
  readonly body: unknown;
  /** Middleware may change the headers before it calls `next`. */
  readonly headers: Record<string, string>;
}

/** Wraps a call with all its retries: calls `next` and returns its result. */
export type CallMiddleware = <Result>(call: Call, next: () => Promise<Result>) => Promise<Result>;

/** The address of Spool, and the default options for calls. */
export interface SpoolClientOptions {
  /** The address of Spool, such as `https://spool.example`. In a browser, `''` means the origin of the page. */
  readonly url: string;
  /**
   * Your API key, which is sent as a bearer token. In a browser, a client without a key uses the session cookie of
   * the console.
   */
  readonly apiKey?: string | undefined;
  /**
   * Your own `fetch` for all requests. By default, the client uses `node:http` and `node:https` on Node, and the global
   * `fetch` in Next.js and on other runtimes. It passes `cache: 'no-store'`, so that no framework caches a response,
   * unless the runtime's `Request` refuses that option.
   *
   * With `node:http`, the client follows no redirect, and ignores a replaced global `fetch` and undici's dispatcher. It
   * opens new connections after 55 seconds without a request, because a frozen process wakes up with connections that
   * Spool has closed. If you pass a `fetch`, redirects and connections are up to that function.
   *
   * @see `libs/client/README.md#caveats`
   */
  readonly fetch?: typeof fetch;
  /**
   * How long a call may take with all its retries, before it rejects with a `SpoolTimeoutError`. The default is
   * 30,000 ms. The `waitMs` of a dequeue is added to it.
   *
   * `Infinity` means no limit. The client throws a RangeError for 0, a negative number or `NaN`.
   */
  readonly timeoutMs?: number;
  /**
   * How the client retries calls that are safe to repeat. Retries are on by default, and `false` turns them off.
   *
   * The client retries after a lost connection, and after the status 408, 429, 502, 503 or 504. Reads, keepalives and
   * the calls that complete, fail or release a task are safe to repeat. An enqueue is safe only if a retry cannot
   * create a second task. For that, a task with `dedupWindowMs: 0` counts as a task without a `dedupKey`.
   *
   * @see `docs/guides/deduplication.md#repeat-an-enqueue-safely`
   */
  readonly retry?: RetryOptions | false;
  /** Extra headers to send with every request. */
  readonly headers?: Readonly<Record<string, string>>;
  /**
   * Functions of the form `(call, next) => next()` that wrap each call. The first is the outermost. Exports and the
   * stream of events bypass them.
   */
  readonly middleware?: readonly CallMiddleware[];
  /**
   * Whether concurrent calls of `tasks.enqueue` for one queue share a request.
   *
   * - By default, the client merges calls on Node. It does not merge them in Next.js, with `middleware` or the option
   *   `fetch`, or once a tracer such as OpenTelemetry has added a `traceparent` to one of its requests.
   * - With `false`, every call is a separate request. Use this value if a gateway blocks the route `/tasks/batch`.
   * - With `true`, the client merges calls even in a browser or with middleware, and your middleware then sees
   *   batches. Give each task its own `traceparent`, or else the task gets the trace of the batch.
   *
   * A call is sent at once if no other enqueue for its queue is in flight. A batch has up to 100 calls and 256 KiB.
   * Rate limits, metrics and the log count it as one request, and the errors of its calls share one `requestId`. These
   * calls are never merged:
   *
   * - A call that has its own `signal`, `timeoutMs` or `headers`.
   * - A call whose `dedupMode` is `replace` or `debounce`.
   * - Any call of a client that has an `Idempotency-Key` in its `headers`.
   * - A call of a client from `child` with a call of its parent.
   *
   * Calls for one queue that share a `threadId` or a `dedupKey` are stored in the order of the calls. Each waits for
   * the responses to the earlier ones, which counts towards its timeout. Any other call waits only if two requests for
   * its queue are in flight, and at most until the older one is 50 ms old. Two calls that are never merged can reach
   * Spool in either order, and `enqueueBatch` can overtake any call.
   *
   * If a batch fails:
   *
   * - After a 4xx status other than 401, 408 and 429, the client resends the calls one by one. A refused task therefore
   *   fails only its own call.
   * - If the connection is lost, all calls fail, unless they are safe to retry. Calls with and without a `dedupKey`
   *   never share a batch, so merging makes no call unsafe.
   * - If a gateway keeps closing the connection or returning another error status, the client resends calls with a
   *   `dedupKey` one by one. Without keys, all calls fail, because Spool may already have stored the tasks.
   * - If a gateway never responds, all calls time out.
   */
  readonly mergeEnqueues?: boolean | undefined;
  /**
   * How each payload, result and progress in a response is returned. With `values`, the default, it is parsed, and a
   * number that a double cannot hold becomes a string. With `text`, it is returned as a `JsonText`.
   *
   * If you give a client with `json: 'text'` to a `Worker` or to the NestJS module, `task.payload` is a `JsonText`. The
   * handlers of typed jobs always get parsed values.
   */
  readonly json?: 'values' | 'text' | undefined;
  /**
   * Receives a warning for each retry, and when a call may not do what you asked, such as when a replica rounds an
   * exact number. Without a logger, retries are not logged, and the other warnings become Node process warnings.
   */
  readonly logger?: Logger;
}

/** Options of a single call. */
export interface CallOptions {
  /** Aborts the call, which then rejects with the signal's reason. Any number of calls can share one signal. */
  readonly signal?: AbortSignal;
  /** Overrides the client's timeout, in milliseconds. */
  readonly timeoutMs?: number;
  /** Further request headers. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** The body of an enqueue that was serialised earlier. */
interface EnqueueBody {
  readonly text: string;
  readonly isExact: boolean;
  readonly count: number;
  readonly hasDedupKeys: boolean;
}

/** The conditions that stop a request from being retried. */
interface RetryBounds {
  readonly deadline: Deadline;
  /** Called before each retry that the policy allows. Returning false stops the retries. */
  readonly mayRetry?: (error: unknown, delayMs: number) => boolean;
}

/** A serialised request body, with the facts needed to check the response and to decide on a retry. */
interface SentBody extends Pick<SentCall, 'hasDedupKeys'> {
  readonly text: string | null;
  /** Whether the body needs the header `Spool-Numbers: exact`. */
  readonly isExact: boolean;
  readonly asked: Asked;
}

type PathParameters = Readonly<Record<string, string>>;
type QueryParameters = Readonly<Record<string, string | readonly string[] | number | Date | undefined>>;

interface UntypedRequest {
  readonly params?: PathParameters;
  readonly query?: QueryParameters;
  readonly body?: unknown;
}

/** Whether a path segment is `.` or `..`, which URL parsers remove even when it is percent-encoded. */
export const isDotSegment = (segment: string): boolean => segment === '.' || segment === '..';

/** Fills in the `:name` parameters of a path. Throws a TypeError for a missing parameter and for `.` and `..`. */
const fillPath = (path: string, parameters: PathParameters): string =>
  path.replaceAll(/:([A-Za-z]+)/g, (_, name: string) => {
    const value = parameters[name];
    if (value === undefined || value === '') throw new TypeError(`"${name}" is missing from ${path}.`);
    if (isDotSegment(value))
      throw new TypeError(`"${name}" cannot be "${value}": that value is not possible in a URL path.`);
    return encodeURIComponent(value);
  });

const queryString = (query: QueryParameters): string => {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) search.append(name, value instanceof Date ? value.toISOString() : String(value));
  }
  const text = search.toString();
  return text === '' ? '' : `?${text}`;
};

/** Serialises a body. Throws if JSON cannot represent a part of it. */
export const bodyTextOf = (route: Route, body: unknown): Pick<SentBody, 'text' | 'isExact'> => {
  if (body === undefined || body instanceof JsonBody) return { text: body?.text ?? null, isExact: false };
  const { text, isExact, roundedIssue } = serialize(sendableBody(body, isEnqueue(route)));
  if (roundedIssue !== null) throw localProblem('validation_failed', 'Validation Failed', roundedIssue);
  return { text, isExact };
};

const sentBodyOf = (route: Route, id: Asked['id'], body: unknown): SentBody => ({
  ...bodyTextOf(route, body),
  asked: { route, id, body: body instanceof JsonBody ? undefined : identitiesIn(body) },
  hasDedupKeys: hasDedupKeys(route, body),
});

/**
 * Throws if a body is too large for its route. The client checks this itself, because Spool disconnects on an oversized
 * body, often before the sender has read the refusal.
 */
const assertWithinLimit = (route: Route, body: string): void => {
  const maxBytes = bodyBytesOf(route);
  if (utf8Bytes(body, maxBytes) <= maxBytes) return;
  const detail = `The body of this call may have at most ${maxBytes} bytes: send less at once, or a reference to data stored elsewhere.`;
  throw localProblem('payload_too_large', 'Payload Too Large', detail);
};

async function* itemsOf(first: Promise<unknown>, pageAt: (cursor: string) => Promise<unknown>) {
  for (let result = first; ;) {
    const { items, nextCursor } = (await result) as Page<unknown>;
    yield* items;
    if (nextCursor === null) return;
    result = pageAt(nextCursor);
  }
}

async function* textsOf(response: OpenResponse, keepsBom: boolean): AsyncGenerator<string, void> {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: keepsBom });
  try {
    for (let bytes = await response.read(); bytes !== undefined; bytes = await response.read())
      yield decoder.decode(bytes, { stream: true });
  } catch (cause) {
    throw new SpoolConnectionError('The connection to Spool broke.', { cause });
  }
}

const asksForExactNumbers = (headers: Call['headers']): boolean =>
  Object.keys(headers).some((name) => name.toLowerCase() === numbersHeader);

const ignoredExactNumbers =
  'Spool has not confirmed "Spool-Numbers: exact", so it may have stored 19.90 as 19.9. Upgrade every replica, and let gateways pass the header both ways.';

const parserOf = (json: SpoolClientOptions['json'] = 'values'): ((text: string) => unknown) => {
  if (json === 'values') return parseWithoutRounding;
  if (json === 'text') return parseKeepingPayloads;
  throw new RangeError(`"json" must be "values" or "text", not ${JSON.stringify(json)}.`);
};

export const defaultTimeoutMs = 30_000;

/**
 * Sends requests to the API's routes. Responses are typed by the contracts, but are checked only enough to confirm that
 * they come from Spool. Full validation would cost a worker more than the parsing does.
 */
export class Transport {
  readonly #warn: Warn;
  readonly #url: string;
  readonly #apiKey: string | undefined;
  readonly #sender: Sender;
  readonly #timeoutMs: number;
  readonly #retry: RetryPolicy;
  readonly #generatesKeys: boolean;
  readonly #breakRepeats: number;
  readonly #headers: SpoolClientOptions['headers'];
  readonly #middleware: readonly CallMiddleware[];
  readonly #logger: Logger;
  readonly #parse: (text: string) => unknown;
  readonly #merging: boolean | 'unless-watched';
  #hasReachedSpool = false;

  constructor(options: SpoolClientOptions) {
    this.#url = options.url.replace(/\/+$/, '');
    this.#apiKey = options.apiKey;
    this.#sender = senderFor(this.#url, options.fetch);
    this.#timeoutMs = positiveDuration('timeoutMs', options.timeoutMs ?? defaultTimeoutMs);
    this.#retry = retryPolicyOf(options.retry);
    this.#generatesKeys = options.retry !== false && options.retry?.idempotencyKeys === true;
    this.#breakRepeats = this.#sender instanceof FetchSender ? breakRepeatsOf(options.retry) : 0;
    this.#headers = options.headers;
    this.#middleware = options.middleware ?? [];
    this.#logger = guardedLogger(options.logger ?? silentLogger);
    this.#warn = warningsTo(options.logger);
    this.#parse = parserOf(options.json);
    this.#merging = options.mergeEnqueues ?? (this.#middleware.length === 0 && 'unless-watched');
  }

  /** Whether any call has succeeded yet, which shows that the URL is correct. */
  get hasReachedSpool(): boolean {
    return this.#hasReachedSpool;
  }

  /**
   * Whether enqueues may currently be merged. Merging is off if the client's own headers include an `Idempotency-Key`,
   * because that key identifies a single call.
   */
  get mergesEnqueues(): boolean {
    if (this.#merging === false || hasIdempotencyKey(this.#headers ?? {})) return false;
    return this.#merging !== 'unless-watched' || this.#sender.allowsMerging;
  }

  /** Adds a random `Idempotency-Key` header, unless the call or the client already sets one. */
  withIdempotencyKey(options: CallOptions = {}): CallOptions {
    if (hasIdempotencyKey({ ...this.#headers, ...options.headers })) return options;
    return { ...options, headers: { ...options.headers, 'idempotency-key': globalThis.crypto.randomUUID() } };
  }

  /** Starts the timeout of a call. Throws a RangeError for an invalid timeout. */
  deadlineOf({ timeoutMs, signal }: CallOptions): Deadline {
    return new Deadline(positiveDuration('timeoutMs', timeoutMs ?? this.#timeoutMs), signal);
  }

  /** The timeout of a call that may wait on the service for `waitMs`. */
  timeoutWithWait(waitMs: number, options: CallOptions): number {
    const timeoutMs = fromDigits(options.timeoutMs ?? this.#timeoutMs);
    // Skip the addition if a value is invalid. The call rejects a bad timeout later, and Spool refuses a bad wait.
    return timeoutMs >= 0 && waitMs > 0 ? timeoutMs + waitMs : timeoutMs;
  }

  /** Makes one call; rejects with SpoolProblem, SpoolTimeoutError, SpoolConnectionError or the signal's reason. */
  call<Called extends Route>(
    route: Called,
    request: RequestOf<Called>,
    options?: CallOptions,
  ): PromiseOf<Called>;
  call(route: Route, request: UntypedRequest, options: CallOptions = {}): Promise<unknown> {
    const result = this.#withMiddleware(route, request, options);
    if (route.method !== 'GET') return result;
    const pageAt = (cursor: string) =>
      this.#withMiddleware(route, { ...request, query: { ...request.query, cursor } }, options);
    return Object.assign(result, { [Symbol.asyncIterator]: () => itemsOf(result, pageAt) });
  }

  /** Like {@link call}, for an enqueue that is already serialised and whose deadline is already running. */
  enqueue<Called extends typeof routes.enqueueTask | typeof routes.enqueueBatch>(
    route: Called,
    queue: string,
    body: EnqueueBody,
    options: RetryBounds & { readonly headers?: CallOptions['headers'] },
  ): Promise<AnswerOf<Called>>;
  enqueue(
    route: Route,
    queue: string,
    { text, isExact, count, ...retrySafety }: EnqueueBody,
    options: RetryBounds & { readonly headers?: CallOptions['headers'] },
  ): Promise<unknown> {
    const parse = isExact ? parseKeepingPayloads : JSON.parse;
    const body: unknown = this.#middleware.length === 0 ? undefined : parse(text);
    const call = this.#callOf(route, { params: { queue }, body }, options.headers);
    const asked = { route, id: undefined, body: { tasks: Array.from({ length: count }) } };
    return this.#throughMiddleware(call, () =>
      this.#sendCall(
        call,
        call.body === undefined
          ? { text, isExact, asked, ...retrySafety }
          : sentBodyOf(route, undefined, call.body),
        options,
      ),
    );
  }

  #callOf(route: Route, request: UntypedRequest, ownHeaders: CallOptions['headers']): Call {
    const url = `${this.#url}${fillPath(route.path, request.params ?? {})}${queryString(request.query ?? {})}`;
    const headers = { ...this.#headers, ...ownHeaders };
    return { method: route.method, route: route.path, url, body: request.body, headers };
  }

  #throughMiddleware(call: Call, send: () => Promise<unknown>): Promise<unknown> {
    const from = (index: number): Promise<unknown> =>
      this.#middleware[index]?.(call, () => from(index + 1)) ?? send();
    return from(0);
  }

  async #withMiddleware(route: Route, request: UntypedRequest, options: CallOptions): Promise<unknown> {
    const call = this.#callOf(route, request, options.headers);
    const id = request.params?.['id']?.toString();
    return this.#throughMiddleware(call, () => this.#withDeadline(route, id, call, options));
  }

  async #withDeadline(route: Route, id: Asked['id'], call: Call, options: CallOptions): Promise<unknown> {
    const body = sentBodyOf(route, id, call.body);
    const deadline = this.deadlineOf(options);
    try {
      return await this.#sendCall(call, body, { deadline });
    } finally {
      deadline.clear();
    }
  }

  async #sendCall(
    call: Call,
    { text, isExact, asked, ...retrySafety }: SentBody,
    bounds: RetryBounds,
  ): Promise<unknown> {
    const { route } = asked;
    if (text !== null) assertWithinLimit(route, text);
    const given = { route, headers: call.headers, ...retrySafety };
    const sent = this.#withKey(given);
    const headers = this.#withDefaults(sent.headers, text !== null);
    if (isExact && !asksForExactNumbers(headers)) headers[numbersHeader] = exactNumbers;
    const request = { method: route.method, url: call.url, headers, body: text };
    const send = () => this.#send(asked, request, bounds.deadline);
    if (sent.isKeyedForBreaks !== true) return await this.#withRetries(send, sent, bounds);
    const onRepeat = (error: unknown, failures: number): boolean =>
      failures <= this.#breakRepeats && this.#beginsRetry(sent, bounds, { error, failures, delayMs: 0 });
    return await this.#withRetries(() => repeatingBreaks(send, onRepeat), sent, bounds);
  }

  #withKey(call: SentCall): SentCall {
    if (this.#generatesKeys) return withIdempotencyKey(call);
    return this.#breakRepeats > 0 ? withKeyForBreaks(call) : call;
  }

  /** Makes a call with a streamed response and yields its text; rejects as {@link call} does. */
  async *stream(
    route: Route,
    options: Omit<CallOptions, 'timeoutMs'> = {},
    {
      query = {},
      contentType = 'text/event-stream',
    }: { readonly query?: QueryParameters; readonly contentType?: string } = {},
  ): AsyncGenerator<string, void> {
    const request = {
      method: route.method,
      url: `${this.#url}${fillPath(route.path, {})}${queryString(query)}`,
      headers: this.#withDefaults({ ...this.#headers, ...options.headers }, false),
      body: null,
    };
    const response = await this.#connected(options.signal, () => this.#sender.open(request, options.signal));
    const { head } = response;
    try {
      if (!head.ok) throw problemFrom(head, (await Array.fromAsync(textsOf(response, false))).join(''));
      if (head.headers.get('content-type')?.includes(contentType) !== true) throw unexpectedAnswer(head);
      yield* textsOf(response, contentType === 'text/csv');
    } finally {
      response.close();
    }
  }

  #withDefaults(headers: Call['headers'], hasBody: boolean): Call['headers'] {
    return {
      accept: 'application/json',
      ...(this.#apiKey === undefined ? {} : { authorization: `Bearer ${this.#apiKey}` }),
      ...(hasBody ? { 'content-type': 'application/json' } : {}),
      ...headers,
    };
  }

  /** Returns whether the bounds allow a retry, and logs it if so. */
  #beginsRetry(
    call: SentCall,
    { deadline, mayRetry }: RetryBounds,
    {
      error,
      failures,
      delayMs,
    }: { readonly error: unknown; readonly failures: number; readonly delayMs: number },
  ): boolean {
    if (!deadline.hasTimeFor(delayMs) || mayRetry?.(error, delayMs) === false) return false;
    this.#logger.warn({ err: error, route: call.route.path, failures, delayMs }, 'The call is retried.');
    return true;
  }

  async #withRetries(send: () => Promise<unknown>, call: SentCall, bounds: RetryBounds): Promise<unknown> {
    const { deadline } = bounds;
    for (let failures = 1; ; failures += 1) {
      try {
        return await send();
      } catch (error) {
        if (deadline.aborted) throw error;
        const delayMs = this.#retry(call, failures, error);
        if (delayMs === null || !this.#beginsRetry(call, bounds, { error, failures, delayMs })) throw error;
        await wait(delayMs, deadline.signal);
        deadline.signal.throwIfAborted();
      }
    }
  }

  async #send(asked: Asked, request: HttpRequest, deadline: Deadline): Promise<unknown> {
    const { head, text } = await this.#connected(deadline, () => this.#sender.send(request, deadline));
    const result = resultOf(asked, head, text, this.#parse);
    if (
      request.body !== null &&
      asksForExactNumbers(request.headers) &&
      head.headers.get(numbersHeader) === null
    )
      this.#warn({ route: asked.route.path }, ignoredExactNumbers);
    this.#hasReachedSpool = true;
    return result;
  }

  /**
   * Runs `send`. If that fails, rejects with the signal's reason after an abort, and otherwise with a
   * SpoolConnectionError.
   */
  async #connected<Value>(signal: AbortSignal | Deadline | undefined, send: () => Promise<Value>) {
    try {
      return await send();
    } catch (cause) {
      if (signal?.aborted === true) throw signal.reason;
      if (endsPrerendering(cause)) throw cause;
      throw new SpoolConnectionError('The connection to Spool failed.', { cause });
    }
  }
}
