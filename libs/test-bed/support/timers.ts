import { afterEach, beforeEach } from '@jest/globals';
import { timers, times } from '@spool/api/shared/timers.js';
import { until } from './eventually.js';

type Times = Partial<typeof times>;

export const productionTimes: Readonly<typeof times> = { ...times };
const productionTimers = { ...timers };

/** Longer than any test. Node would fire a timer of `Infinity` at once. */
export const neverMs = 3_600_000;

/**
 * For tests that count transactions or statements. On a busy machine, a slow statement would otherwise be interrupted
 * and sent again, and a replica would forget in the middle of a test which queues can share a transaction.
 */
export const steadyTransactions: Times = { stallMs: neverMs, separatedMs: neverMs, fewTasksMs: neverMs };

/**
 * Controls the timers of all replicas in this process. Each test of the file or the `describe` begins with `initial`,
 * and every change ends with its test. A timer that is already running keeps its time.
 */
export const setUpTimers = (initial: Times = {}) => {
  const releases: (() => void)[] = [];
  const set = (changed: Times): void => void Object.assign(times, changed);

  /** From now on, timers of this name fire only through `fire`, or when the test ends. */
  const hold = (name: keyof typeof timers) => {
    const held = new Set<() => void>();
    timers[name] = (callback) => {
      held.add(callback);
      return () => void held.delete(callback);
    };
    const release = (): void => {
      const callbacks = [...held];
      held.clear();
      for (const callback of callbacks) callback();
    };
    releases.push(release);
    return {
      /** Waits until exactly this many timers are held, and fires them. */
      fire: async (count: number): Promise<void> => {
        await until(`${count} held timers of ${name}`, () => held.size === count);
        release();
      },
    };
  };

  beforeEach(() => set(initial));
  afterEach(() => {
    set(productionTimes);
    Object.assign(timers, productionTimers);
    for (const release of releases.splice(0)) release();
  });
  return { set, hold };
};
