import { setTimeout as pause } from 'node:timers/promises';

const startTimeoutMs = 30_000;

/** Restate and PostgreSQL accept connections before they serve. */
export const untilAccepted = async (call: () => Promise<unknown>): Promise<unknown> => {
  const deadlineMs = performance.now() + startTimeoutMs;
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
      await pause(100);
    }
  }
};
