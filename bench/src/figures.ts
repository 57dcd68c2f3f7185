import { median, type SizedReading, type Unit } from './readings.js';
import type { SideName } from './sides/catalogue.js';
import type { WorkloadName } from './workloads/catalogue.js';

/** The result of one run. */
export interface RunResult {
  readonly workload: WorkloadName;
  readonly side: SideName;
  readonly readings: readonly SizedReading[];
  /** Violations, or the reason why the run failed. */
  readonly errors: readonly string[];
}

/** The values of a side's rounds. */
export interface SideFigure {
  readonly side: SideName;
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
  const figures = new Map<string, { unit: Unit; values: Map<SideName, { size: string; list: number[] }> }>();
  for (const { side, readings } of results.filter((result) => result.workload === workload)) {
    for (const { metric, unit, value, size } of readings) {
      const figure = figures.get(metric) ?? {
        unit,
        values: new Map<SideName, { size: string; list: number[] }>(),
      };
      figures.set(metric, figure);
      figure.values.set(side, { size, list: [...(figure.values.get(side)?.list ?? []), value] });
    }
  }
  return [...figures].map(([metric, { unit, values }]) => ({
    metric,
    unit,
    sides: [...values].map(([side, { size, list }]) => ({
      side,
      size,
      median: median(list),
      lowest: Math.min(...list),
      highest: Math.max(...list),
    })),
  }));
};

/** A value with as many digits as are significant in its unit. */
export const formatValue = (value: number, unit: Unit): string => {
  switch (unit) {
    case 'tasks/s':
    case 'per task':
      return Number(value.toPrecision(3)).toLocaleString('en');
    case 'ms':
      return value.toFixed(value < 10 ? 2 : 0);
    case 'ratio':
      return value.toFixed(2);
    case 'MB':
    case 'µs/task':
      return value.toFixed(0);
  }
};
