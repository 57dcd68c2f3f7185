/** Calls a function in a context of `AsyncLocalStorage`, and returns its result. */
export type InContext = <Result>(work: () => Result) => Result;

/**
 * Captures the current `AsyncLocalStorage` stores. An `enterWith` in a call of the returned function affects neither
 * the caller nor a later call. The module is looked up at run time, because a static import would break the client in
 * browsers.
 */
export const captureContext = (): InContext =>
  typeof process === 'object' && typeof process.getBuiltinModule === 'function'
    ? process.getBuiltinModule('node:async_hooks').AsyncLocalStorage.snapshot()
    : (work) => work();

interface TraceContext {
  deleteValue(key: symbol): TraceContext;
}

/** What OpenTelemetry's API registers on `globalThis`, so that all copies of the API share one context. */
interface OpenTelemetry {
  readonly context?: {
    active(): TraceContext;
    with<Result>(context: TraceContext, work: () => Result): Result;
  };
}

const openTelemetryKey = Symbol.for('opentelemetry.js.api.1');
const spanKey = Symbol.for('OpenTelemetry Context Key SPAN');

/**
 * Like {@link captureContext}, but leaves out OpenTelemetry's current span. This is for long-running loops, whose
 * requests do not belong in the trace of the code that started them. All other `AsyncLocalStorage` stores are kept,
 * because a client's middleware may read them.
 */
export const captureContextWithoutSpan = (): InContext => {
  const { context } = (Reflect.get(globalThis, openTelemetryKey) ?? {}) as OpenTelemetry;
  return context === undefined
    ? captureContext()
    : context.with(context.active().deleteValue(spanKey), captureContext);
};
