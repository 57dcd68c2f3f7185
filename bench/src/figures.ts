import { median, type SizedReading, type Unit } from './readings.js';
import type { SideName } from './sides/catalogue.js';
import type { WorkloadName } from './workloads/catalogue.js';

/** With fewer rounds, a ratio mostly shows how the speed of the machine varied. */
export const roundsForRatio = 3;

/** What takes a turn in each round, and has a column in the report. */
export interface Contender {
  readonly side: SideName;
  /** The folder of another checkout of Spool. */
  readonly checkout?: string | undefined;
}

export const isSameContender = (one: Contender, other: Contender): boolean =>
  one.side === other.side && one.checkout === other.checkout;

/** The first entry of each contender. */
export const distinctContenders = <Entry extends Contender>(entries: readonly Entry[]): Entry[] =>
  entries.filter((entry) => entries.find((other) => isSameContender(entry, other)) === entry);

/** The result of one run. */
export interface RunResult extends Contender {
  readonly workload: WorkloadName;
  readonly readings: readonly SizedReading[];
  /** Violations, or the reason why the run failed. */
  readonly errors: readonly string[];
}

/** The values of a side's rounds. */
export interface SideFigure extends Contender {
  readonly rounds: number;
  readonly size: string;
  readonly median: number;
  readonly lowest: number;
  readonly highest: number;
}

/** One metric of a workload, with its spread on every side that was measured. */
export interface Figure {
  readonly metric: string;
  readonly unit: Unit;
  readonly sides: readonly SideFigure[];
}

/** The figures of one workload over all rounds, in the order in which they were read. */
export const figuresOf = (workload: WorkloadName, results: readonly RunResult[]): Figure[] => {
  const all = results
    .filter((result) => result.workload === workload)
    .flatMap(({ side, checkout, readings }) => readings.map((reading) => ({ ...reading, side, checkout })));
  return [...new Map(all.map(({ metric, unit }) => [metric, unit]))].flatMap(([metric, unit]) => {
    const readings = all.filter((reading) => reading.metric === metric);
    const sides = distinctContenders(readings)
      .map(({ side, checkout, size }) => {
        const values = readings
          .filter((one) => isSameContender(one, { side, checkout }))
          .map(({ value }) => value);
        const spread = { median: median(values), lowest: Math.min(...values), highest: Math.max(...values) };
        return { side, checkout, size, rounds: values.length, ...spread };
      })
      .filter(({ rounds }) => unit !== 'ratio' || rounds >= roundsForRatio);
    return sides.length === 0 ? [] : [{ metric, unit, sides }];
  });
};

/** A value with as many digits as are significant in its unit. */
export const formatValue = (value: number, unit: Unit): string => {
  switch (unit) {
    case 'tasks/s':
    case 'calls/s':
    case 'per second':
    case 'per task':
      return Number(value.toPrecision(3)).toLocaleString('en');
    case 'ms':
      return value.toFixed(value < 10 ? 2 : 0);
    case 'ratio':
      return value.toFixed(2);
    case '% of a core':
      return value.toFixed(1);
    case 'MB':
    case 'rows':
    case 'tasks':
    case 'calls':
    case 'µs/task':
      return value.toFixed(0);
  }
};
