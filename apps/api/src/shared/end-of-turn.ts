let pending: Promise<void> | null = null;

/**
 * Resolves when the event loop has read all sockets that are ready. Everybody who waits gets the same promise, so their
 * next steps run side by side, and not one caller after the other.
 */
export const endOfTurn = (): Promise<void> =>
  (pending ??= new Promise((resolve) => {
    setImmediate(() => {
      pending = null;
      resolve();
    });
  }));
