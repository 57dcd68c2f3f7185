import type { Deadline } from '../deadline.js';

type ResponseHeaders = Readonly<Record<string, string | string[] | undefined>>;

/** A response as it was on the wire. */
export interface RawResponse {
  readonly status: number;
  readonly statusText: string;
  readonly header: (lowerCaseName: string) => string | null;
  readonly chunks: Uint8Array[];
}

interface DispatchOptions {
  readonly origin: string;
  readonly path: string;
  readonly method: string;
  /** Header names and values, alternating. */
  readonly headers: string[];
  readonly body: string | null;
  readonly allowH2?: false;
}

/** The undici connection pool that Node's `fetch` uses. */
export interface Dispatcher {
  dispatch(options: DispatchOptions, handler: object): unknown;
}

const globals = globalThis as Readonly<Record<symbol, Dispatcher | undefined>>;
const firstKey = Symbol.for('undici.globalDispatcher.1');
/** Undici 8 keeps its dispatcher under this key, and a wrapper of the dispatcher under `firstKey`. */
const secondKey = Symbol.for('undici.globalDispatcher.2');

/**
 * Whether this is Node's own `fetch`. It inspects the function's source text, because a wrapper can copy the original's
 * name and properties.
 */
export const isNodeFetch = (candidate: unknown): boolean =>
  typeof candidate === 'function' &&
  typeof process === 'object' &&
  typeof process.getBuiltinModule === 'function' &&
  Function.prototype.toString.call(candidate).includes('internal/deps/undici/undici');

const hiddenMemberOf = (agent: Dispatcher, name: string): unknown => {
  const key = Object.getOwnPropertySymbols(agent).find(({ description }) => description === name);
  return key === undefined ? undefined : Reflect.get(agent, key);
};

/**
 * Creates a new undici agent of the same class as `agent`, with default options and its own connections. It copies only
 * `factory`, which undici stores apart from the other options, so even an agent without options may have a custom one.
 */
export const agentLike = (agent: Dispatcher): Dispatcher =>
  Reflect.construct(agent.constructor, [{ factory: hiddenMemberOf(agent, 'factory') }]) as Dispatcher;

const isUnconfiguredAgent = (dispatcher: Dispatcher): boolean => {
  if (dispatcher.constructor.name !== 'Agent') return false;
  // Detect interceptors. Undici's `compose` adds them by wrapping the agent in a proxy, which can be told from a plain
  // agent only by its `dispatch` method.
  if (dispatcher.dispatch !== (Object.getPrototypeOf(dispatcher) as Dispatcher).dispatch) return false;
  const options = hiddenMemberOf(dispatcher, 'options');
  if (typeof options !== 'object' || options === null) return false;
  return Object.values(options).every((value) => value === undefined || value === Number.POSITIVE_INFINITY);
};

let checked: { readonly dispatcher: Dispatcher; readonly isDefault: boolean } | undefined;

/**
 * Returns the global dispatcher. Returns undefined if the program has customised it, such as with a proxy or a mock.
 */
export const defaultDispatcher = (): Dispatcher | undefined => {
  // Access `Headers` to make Node load undici, which it does lazily. Loading undici installs the global dispatcher.
  if (globals[firstKey] === undefined) Reflect.get(globalThis, 'Headers');
  const first = globals[firstKey];
  const dispatcher = first?.constructor.name === 'Dispatcher1Wrapper' ? globals[secondKey] : first;
  if (dispatcher === undefined) return undefined;
  if (checked?.dispatcher !== dispatcher)
    checked = { dispatcher, isDefault: isUnconfiguredAgent(dispatcher) };
  return checked.isDefault ? dispatcher : undefined;
};

/**
 * Asks a default agent for HTTP/1.1. Undici 8 otherwise takes HTTP/2, where all requests share one connection that a
 * timeout does not close, so one silent connection would stop every call. The agent keeps a separate pool for such
 * requests, and older agents ignore the option. An agent with a custom `factory` chooses its own protocol.
 */
const preferHttp1 = (agent: Dispatcher, options: DispatchOptions): DispatchOptions => {
  if (!options.origin.startsWith('https:')) return options;
  const factory = hiddenMemberOf(agent, 'factory');
  const isDefault = typeof factory === 'function' && factory.name === 'defaultFactory';
  return isDefault ? { allowH2: false, ...options } : options;
};

/**
 * Makes Node's own `fetch` ask for HTTP/1.1, unless the program has customised the dispatcher. A `fetch` from before
 * undici 8 uses HTTP/1.1 anyway, and its callbacks would not fit the agent of undici 8.
 */
export const overHttp1 = (nodeFetch: typeof fetch): typeof fetch => {
  if (!(Number.parseInt(process.versions['undici'] ?? '', 10) >= 8)) return nodeFetch;
  return (url, init) => {
    const agent = defaultDispatcher();
    if (agent === undefined || agent !== globals[secondKey]) return nodeFetch(url, init);
    const dispatcher: Dispatcher = {
      dispatch: (options, handler) => agent.dispatch(preferHttp1(agent, options), handler),
    };
    return nodeFetch(url, Object.assign({ dispatcher }, init));
  };
};

/**
 * Whether something observes each request of Node's `fetch`: a custom dispatcher, or tracing through undici's channel.
 */
export const areRequestsWatched = (): boolean =>
  defaultDispatcher() === undefined ||
  process.getBuiltinModule('node:diagnostics_channel').hasSubscribers('undici:request:create');

/**
 * These errors mimic the ones that `fetch` throws, because programs read their `cause`. `fetchFailed` is for a failure
 * before the response headers arrive, and `terminated` is for a later failure.
 */
export const fetchFailed = (cause: unknown): TypeError => new TypeError('fetch failed', { cause });
export const terminated = (cause: unknown): TypeError => new TypeError('terminated', { cause });

const headerIn = (raw: readonly Buffer[], name: string): string | null => {
  let value: string | null = null;
  for (let index = 0; index < raw.length; index += 2) {
    if (raw[index]?.length !== name.length || raw[index]?.toString('latin1').toLowerCase() !== name) continue;
    const text = raw[index + 1]?.toString('latin1') ?? '';
    value = value === null ? text : `${value}, ${text}`;
  }
  return value;
};

/** Collects one response. The class implements the callbacks of both undici 6 and later versions. */
class Handler {
  #response: RawResponse | undefined;
  #abortRequest: ((reason: unknown) => void) | undefined;

  constructor(
    private readonly deadline: Deadline,
    private readonly resolve: (response: RawResponse) => void,
    private readonly reject: (error: unknown) => void,
  ) {
    deadline.onAbort = (reason) => {
      reject(reason);
      this.#abortRequest?.(reason);
    };
  }

  onConnect(abort: (reason: unknown) => void): void {
    if (this.deadline.aborted) abort(this.deadline.reason);
    else this.#abortRequest = abort;
  }

  onHeaders(status: number, raw: Buffer[], _resume: unknown, statusText: string): boolean {
    if (status >= 200)
      this.#response = { status, statusText, header: (name) => headerIn(raw, name), chunks: [] };
    return true;
  }

  onData(chunk: Uint8Array): boolean {
    this.#response?.chunks.push(chunk);
    return true;
  }

  onComplete(): void {
    this.#abortRequest = undefined;
    if (this.#response === undefined) this.onError(new Error('The response has no final status.'));
    else this.resolve(this.#response);
  }

  onError(cause: unknown): void {
    this.#abortRequest = undefined;
    this.reject(this.#response === undefined ? fetchFailed(cause) : terminated(cause));
  }

  onRequestStart(controller: { abort(reason: unknown): void }): void {
    this.onConnect((reason) => controller.abort(reason));
  }

  onResponseStart(_controller: unknown, status: number, headers: ResponseHeaders, statusText = ''): void {
    const header = (name: string): string | null => {
      const value = headers[name] ?? null;
      return Array.isArray(value) ? value.join(', ') : value;
    };
    if (status >= 200) this.#response = { status, statusText, header, chunks: [] };
  }

  onResponseData(_controller: unknown, chunk: Uint8Array): void {
    this.onData(chunk);
  }

  onResponseEnd(): void {
    this.onComplete();
  }

  onResponseError(_controller: unknown, cause: unknown): void {
    this.onError(cause);
  }
}

export const dispatch = (
  dispatcher: Dispatcher,
  options: DispatchOptions,
  deadline: Deadline,
): Promise<RawResponse> =>
  new Promise((resolve, reject) => {
    dispatcher.dispatch(preferHttp1(dispatcher, options), new Handler(deadline, resolve, reject));
  });
