/** Node's own function, because a test may have replaced the global one. An import would keep the client out of browsers. */
export const afterThisTurn: (work: () => void) => unknown =
  typeof process === 'object' && typeof process.getBuiltinModule === 'function'
    ? process.getBuiltinModule('node:timers').setImmediate
    : (work) => Promise.resolve().then(work);
