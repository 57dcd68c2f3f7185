import { setImmediate as nextTurn } from 'node:timers/promises';
import { jest } from '@jest/globals';

interface Timer {
  atMs: number;
  readonly everyMs: number | null;
  readonly run: () => void;
}

const timers = new Set<Timer>();
let nowMs = 0;

const schedule = (run: () => void, delayMs: number, everyMs: number | null = null) => {
  const timer = { atMs: nowMs + delayMs, everyMs, run, unref: () => timer };
  timers.add(timer);
  return timer;
};

/** Replaces the global timers and the monotonic clock, until the mocks are restored. */
export const installClock = (): void => {
  timers.clear();
  nowMs = Math.ceil(performance.now());
  const clear = clearTimeout;
  jest.spyOn(performance, 'now').mockImplementation(() => nowMs);
  jest.spyOn(globalThis, 'setImmediate').mockImplementation((run) => schedule(run, 0));
  jest
    .spyOn(globalThis, 'setTimeout')
    .mockImplementation((run, delayMs) => schedule(run, Math.max(1, delayMs)));
  jest.spyOn(globalThis, 'setInterval').mockImplementation((run, everyMs) => schedule(run, everyMs, everyMs));
  for (const name of ['clearTimeout', 'clearInterval'] as const)
    jest.spyOn(globalThis, name).mockImplementation((timer) => timers.delete(timer) || clear(timer));
};

/** Moves the clock as a blocked event loop does: no timer runs. */
export const block = (durationMs: number): void => void (nowMs += durationMs);

/** Moves the clock, and runs each timer with the promises that follow from it. */
export const pass = async (durationMs: number): Promise<void> => {
  for (let leftMs = durationMs; ;) {
    await nextTurn();
    const [next] = [...timers].sort((left, right) => left.atMs - right.atMs);
    if (next === undefined || next.atMs > nowMs + leftMs) return block(leftMs);
    const stepMs = Math.max(0, next.atMs - nowMs);
    nowMs += stepMs;
    leftMs -= stepMs;
    if (next.everyMs === null) timers.delete(next);
    else next.atMs = nowMs + next.everyMs;
    next.run();
  }
};
