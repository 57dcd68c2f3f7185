export const shown = (value: unknown): string =>
  typeof value === 'string' ? `the text "${value}"` : String(value);

/** Checks that `value` is a number from 0 to Infinity, and returns it. Throws a RangeError otherwise. */
export const duration = (name: string, value: unknown): number => {
  if (typeof value === 'number' && value >= 0) return value;
  throw new RangeError(`"${name}" must be a number of milliseconds from 0 to Infinity, not ${shown(value)}.`);
};

/**
 * Converts a string of digits to a number, and returns any other value unchanged. Programs often pass an environment
 * variable as a duration without parsing it, because `setTimeout` accepts such strings.
 */
export const fromDigits = <Value>(value: Value): Value | number =>
  typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value;

/** Returns a duration above 0, which may be a fraction or Infinity. Throws a RangeError for anything else. */
export const positiveDuration = (name: string, value: unknown): number => {
  const durationMs = fromDigits(value);
  if (typeof durationMs === 'number' && durationMs > 0) return durationMs;
  throw new RangeError(
    `"${name}" must be a number of milliseconds above 0, or Infinity, not ${shown(value)}.`,
  );
};

/** The longest delay of `setTimeout`. With a longer delay, it fires at once. */
const maxTimerMs = 2 ** 31 - 1;

/** Calls back after a delay of any length. Returns the function that cancels it. */
export const startTimer = (delayMs: number, callback: () => void): (() => void) => {
  let timer: ReturnType<typeof setTimeout>;
  const arm = (leftMs: number): void => {
    timer =
      leftMs > maxTimerMs
        ? setTimeout(() => arm(leftMs - maxTimerMs), maxTimerMs)
        : setTimeout(callback, leftMs);
  };
  arm(delayMs);
  return () => clearTimeout(timer);
};
