let pending: Promise<void> | null = null;

/**
 * Resolves when the event loop has read all sockets that are ready. All callers share one promise, so they resume
 * together and advance in lockstep.
 */
export const endOfTurn = (): Promise<void> =>
  (pending ??= new Promise((resolve) => {
    setImmediate(() => {
      pending = null;
      resolve();
    });
  }));
