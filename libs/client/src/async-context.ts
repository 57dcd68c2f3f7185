/** Calls a function in a context of `AsyncLocalStorage`, and returns its result. */
export type InContext = <Result>(work: () => Result) => Result;

/**
 * Captures the stores that are current now. Each call gets its own copy of them, so `enterWith` in one reaches neither
 * its caller nor a later call. `AsyncLocalStorage.snapshot` does not do that before Node 24: its calls share one resource.
 */
export const captureContext = (): InContext => {
  // An import would keep the client out of browsers.
  if (typeof process !== 'object' || typeof process.getBuiltinModule !== 'function') return (work) => work();
  const { AsyncResource } = process.getBuiltinModule('node:async_hooks');
  const captured = new AsyncResource('Spool');
  const copy = () => new AsyncResource('Spool');
  return (work) => captured.runInAsyncScope(copy).runInAsyncScope(work);
};
