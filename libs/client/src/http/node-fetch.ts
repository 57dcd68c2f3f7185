/**
 * Tells whether a program has left Node's `fetch` as it is. Only then does the client merge enqueues and choose its own
 * connections, because either would get past a mock, a proxy or the program's certificates. Node has no API for this.
 */
import { isObject } from '@spool/contracts';

/** A connection pool of undici, the library behind Node's `fetch`. */
export interface Dispatcher {
  readonly dispatch: unknown;
}

const globals = globalThis as Readonly<Record<symbol, Dispatcher | undefined>>;
const firstKey = Symbol.for('undici.globalDispatcher.1');
const secondKey = Symbol.for('undici.globalDispatcher.2');

/** It reads the function's source text, because a wrapper can copy the original's name and properties. */
export const isNodeFetch = (candidate: unknown): boolean =>
  typeof candidate === 'function' &&
  typeof process === 'object' &&
  typeof process.getBuiltinModule === 'function' &&
  Function.prototype.toString.call(candidate).includes('internal/deps/undici/undici');

/** The dispatcher that `fetch` uses if a call names none. */
const globalDispatcher = (): Dispatcher | undefined => {
  // Access `Headers` to make Node load undici, which installs the global dispatcher.
  Reflect.get(globalThis, 'Headers');
  return globals[Number.parseInt(process.versions['undici'] ?? '', 10) >= 8 ? secondKey : firstKey];
};

/** If a program imports undici 8, the `fetch` of Node 22 and 24 gets a wrapper of that undici's agent. */
const agentIn = (dispatcher: Dispatcher): Dispatcher =>
  dispatcher.constructor.name === 'Dispatcher1Wrapper' ? (globals[secondKey] ?? dispatcher) : dispatcher;

const hiddenMemberOf = (agent: Dispatcher, name: string): unknown => {
  const key = Object.getOwnPropertySymbols(agent).find(({ description }) => description === name);
  return key === undefined ? undefined : Reflect.get(agent, key);
};

const isUnconfigured = (agent: Dispatcher): boolean => {
  if (agent.constructor.name !== 'Agent') return false;
  // Undici's `compose` adds interceptors through a proxy, which differs from a plain agent only in this method.
  if (agent.dispatch !== (Object.getPrototypeOf(agent) as Dispatcher).dispatch) return false;
  const [factory, options] = [hiddenMemberOf(agent, 'factory'), hiddenMemberOf(agent, 'options')];
  return (
    typeof factory === 'function' &&
    factory.name === 'defaultFactory' &&
    isObject(options) &&
    Object.values(options).every((value) => value === undefined || value === Number.POSITIVE_INFINITY)
  );
};

/** The global dispatcher. Undefined if the program has customised it, such as with a proxy or a mock. */
export const defaultDispatcher = (): Dispatcher | undefined => {
  const dispatcher = globalDispatcher();
  return dispatcher !== undefined && isUnconfigured(agentIn(dispatcher)) ? dispatcher : undefined;
};

/**
 * Creates a dispatcher like the default one, but with its own connections and only HTTP/1.1. Node 26 otherwise takes
 * HTTP/2, where all requests share one connection that a timeout does not close. One silent connection would then stop
 * every call.
 */
export const http1DispatcherLike = (dispatcher: Dispatcher): Dispatcher => {
  const agent = agentIn(dispatcher);
  const own: unknown = Reflect.construct(agent.constructor, [{ allowH2: false }]);
  return (agent === dispatcher ? own : Reflect.construct(dispatcher.constructor, [own])) as Dispatcher;
};

/** Whether something observes each request: a custom dispatcher, or tracing through undici's channel. */
export const areRequestsWatched = (): boolean =>
  defaultDispatcher() === undefined ||
  process.getBuiltinModule('node:diagnostics_channel').hasSubscribers('undici:request:create');
