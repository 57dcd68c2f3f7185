/** The bound on wall time for what takes milliseconds. A busy machine keeps it too. */
export const generousMs = 10_000;

/** Returns a reader of the processor time that this process has used since. Other processes do not count. */
export const startProcessorClock = (): (() => number) => {
  const before = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000;
  };
};

const tickMs = 10;

/**
 * Measures how long work waits for timers of this process. It counts the ticks of another timer, so a stall of any
 * length counts as one tick. It does not suit work that waits for another process.
 */
export const timeInTicks = async <Result>(
  work: () => Promise<Result>,
): Promise<{ readonly result: Result; readonly tookMs: number }> => {
  let tookMs = 0;
  const timer = setInterval(() => (tookMs += tickMs), tickMs);
  const result = await work().finally(() => clearInterval(timer));
  return { result, tookMs };
};
