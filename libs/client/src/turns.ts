/**
 * Runs work after this turn of the event loop. It takes `setImmediate` from `node:timers`, because a test may have
 * faked the global one. The module is looked up at run time, because a static import would break the client in
 * browsers.
 */
export const afterThisTurn: (work: () => void) => unknown =
  typeof process === 'object' && typeof process.getBuiltinModule === 'function'
    ? process.getBuiltinModule('node:timers').setImmediate
    : (work) => Promise.resolve().then(work);
