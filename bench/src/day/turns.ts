import { median, type Reading } from '../readings.js';
import type { Findings } from './day-workload.js';

/** Measures the cases in turns. Returns the medians of each case, and its rates divided by those of the first case. */
export const compareInTurns = async <Case>(
  part: string,
  turns: number,
  cases: readonly (readonly [title: string, value: Case])[],
  measure: (value: Case) => Promise<Findings>,
): Promise<Findings> => {
  const all = cases.map(([title, value]) => ({ title, value, taken: new Array<Reading>() }));
  const violations: string[] = [];
  for (let turn = 0; turn < turns; turn += 1)
    // Every other turn runs backwards, so that no case always follows the same one.
    for (const { value, taken } of turn % 2 === 0 ? all : all.toReversed()) {
      const findings = await measure(value);
      taken.push(...findings.readings);
      violations.push(...(findings.violations ?? []));
    }
  const [base] = all;
  const readings = all.flatMap(({ title, taken }) =>
    [...new Map(taken.map(({ metric, unit }) => [metric, unit]))].flatMap(([metric, unit]): Reading[] => {
      const own = { metric: `${part}, ${title}: ${metric}`, unit, value: medianOf(taken, metric) };
      if (base === undefined || base.title === title || unit !== 'tasks/s') return [own];
      const value = own.value / medianOf(base.taken, metric);
      return [own, { metric: `${own.metric} ÷ ${base.title}`, unit: 'ratio', value }];
    }),
  );
  return { readings, violations };
};

const medianOf = (readings: readonly Reading[], metric: string): number =>
  median(readings.filter((one) => one.metric === metric).map(({ value }) => value));
