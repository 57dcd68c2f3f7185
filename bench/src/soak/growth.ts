import { median, type Reading } from '../readings.js';

/** Spool keeps their rows for longer than a soak lasts. The guarantees give the times, under "Retention". */
export const longKeptTables: readonly string[] = [
  'audit_log',
  'deleted_tasks',
  'error_group_hours',
  'error_groups',
  'idempotency_keys',
  'statistics',
  'workers',
];

/** A figure counts as flat up to `factor` times its early value, plus `slack`. */
export const tolerances = {
  heap: { factor: 1, slack: 2 },
  memory: { factor: 1.1, slack: 0 },
  latency: { factor: 1.5, slack: 0 },
  rows: { factor: 1.1, slack: 100 },
  /** InnoDB extends a file by up to 4 MB at a time. */
  file: { factor: 1.1, slack: 4 },
  retained: { factor: 1, slack: Infinity },
} as const;

export interface Sampled extends Reading {
  readonly kind: keyof typeof tolerances;
}

export interface Growth extends Omit<Sampled, 'value'> {
  readonly early: number;
  readonly late: number;
  readonly isFlat: boolean;
}

/** Compares the medians of two sixths of a run: the sixth after the first third, and the last sixth. */
export const growthOf = (samples: readonly (readonly Sampled[])[]): Growth[] => {
  const sixth = samples.length / 6;
  return (samples.at(-1) ?? []).map(({ metric, unit, kind }) => {
    const medianOf = (part: number): number =>
      median(
        samples
          .slice(part * sixth, (part + 1) * sixth)
          .flat()
          .flatMap((one) => (one.metric === metric ? [one.value] : [])),
      );
    const [early, late] = [medianOf(2), medianOf(5)];
    const { factor, slack } = tolerances[kind];
    return { metric, unit, kind, early, late, isFlat: late <= early * factor + slack };
  });
};
