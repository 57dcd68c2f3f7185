/** The unit of a figure. */
export type Unit =
  | 'tasks/s'
  | 'ms'
  | 'MB'
  | 'rows'
  | 'tasks'
  | 'calls'
  | 'calls/s'
  | 'per second'
  | 'µs/task'
  | 'per task'
  | '% of a core'
  | 'ratio';

/** One measured value of one run. */
export interface Reading {
  readonly metric: string;
  readonly unit: Unit;
  readonly value: number;
}

/** A reading with the amount of work that really ran for it, such as "20,000 tasks". */
export interface SizedReading extends Reading {
  readonly size: string;
}

export const sized = (size: string, readings: readonly Reading[]): SizedReading[] =>
  readings.map((reading) => ({ ...reading, size }));

export const tasksText = (count: number): string => `${count.toLocaleString('en')} tasks`;

export const secondsText = (seconds: number): string => `${Number(seconds.toPrecision(3))} s`;

/** No reading where the system does not tell the memory. */
export const memoryReading = (metric: string, megabytes: number | null): Reading[] =>
  megabytes === null ? [] : [{ metric, unit: 'MB', value: megabytes }];

export const ratioReading = (metric: string, dividend: Reading, divisor: Reading): Reading => ({
  metric,
  unit: 'ratio',
  value: dividend.value / divisor.value,
});

/** The value below which a share (0 to 1) of the values lies, by nearest rank. Throws for no values. */
export const quantile = (values: readonly number[], share: number): number => {
  const sorted = [...values].sort((left, right) => left - right);
  const value = sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)];
  if (value === undefined) throw new Error('No values, no quantile.');
  return value;
};

/** The middle value, or the mean of the middle two. Throws for no values. */
export const median = (values: readonly number[]): number => {
  const sorted = [...values].sort((left, right) => left - right);
  const upper = sorted[Math.floor(sorted.length / 2)];
  const lower = sorted[Math.ceil(sorted.length / 2) - 1];
  if (upper === undefined || lower === undefined) throw new Error('No values, no median.');
  return (lower + upper) / 2;
};
