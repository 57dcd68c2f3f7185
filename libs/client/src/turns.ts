/**
 * Runs work after this turn of the event loop. It uses `node:timers`, because a test may have faked the global
 * function. A static import would break the client in browsers.
 */
export const afterThisTurn: (work: () => void) => unknown =
  typeof process === 'object' && typeof process.getBuiltinModule === 'function'
    ? process.getBuiltinModule('node:timers').setImmediate
    : (work) => Promise.resolve().then(work);
