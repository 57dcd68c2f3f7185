import { afterEach, beforeEach } from '@jest/globals';
import { timers, times } from '@spool/api/shared/timers.js';
import { until } from './eventually.js';

type Times = Partial<typeof times>;

export const productionTimes: Readonly<typeof times> = { ...times };

type TimerName = keyof typeof timers;
const heldByName = new Map<TimerName, Set<() => void>>();

// A timer checks for a hold when it fires too, because the previous test may have started it.
for (const name of Object.keys(timers) as TimerName[]) {
  const start = timers[name];
  timers[name] = (callback, delayMs) => {
    const hold = () => heldByName.get(name)?.add(callback);
    const cancel = hold() ? undefined : start(() => hold() ?? callback(), delayMs);
    return () => {
      cancel?.();
      heldByName.get(name)?.delete(callback);
    };
  };
}

const release = (held: Set<() => void>): void => {
  const callbacks = [...held];
  held.clear();
  for (const callback of callbacks) callback();
};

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
  const set = (changed: Times): void => void Object.assign(times, changed);

  /** From now on, timers of this name fire only through `fire`, or when the test ends. */
  const hold = (name: TimerName) => {
    const held = heldByName.get(name) ?? new Set();
    heldByName.set(name, held);
    return {
      /** Waits until exactly this many timers are held, and fires them. */
      fire: async (count: number): Promise<void> => {
        await until(`${count} held timers of ${name}`, () => held.size === count);
        release(held);
      },
    };
  };

  beforeEach(() => set(initial));
  afterEach(() => {
    set(productionTimes);
    const holds = [...heldByName.values()];
    heldByName.clear();
    holds.forEach(release);
  });
  return { set, hold };
};
