import { type Reading, sized } from '../readings.js';
import type { SideName } from '../sides/catalogue.js';
import type { Endpoint } from '../sides/side.js';
import type { Choice } from '../variants.js';
import type { Workload, WorkloadRun } from '../workloads/workload.js';
import { findOrBuildDay, type KeptDay } from './kept-days.js';

/** What a part of a run has measured, and what was wrong. */
export interface Findings {
  readonly readings: readonly Reading[];
  readonly violations?: readonly string[];
}

/** A workload that starts its own servers, over copies of a day's database. */
export interface DayWorkload extends Omit<Workload, 'run'> {
  run(day: KeptDay, size: number, endpoint: Endpoint, choice: Choice): Promise<readonly Findings[]>;
}

export const onDay = (workload: DayWorkload) => ({
  ...workload,
  variants: (workload.variants ?? []).map(String),
  async run(_side: SideName, endpoint: Endpoint, size: number, choice: Choice): Promise<WorkloadRun> {
    const day = await findOrBuildDay(endpoint, size);
    const parts = await workload.run(day, size, endpoint, choice);
    return {
      readings: parts.flatMap(({ readings }) =>
        sized(`${day.shape.completed.toLocaleString('en')} completed tasks`, readings),
      ),
      violations: parts.flatMap(({ violations = [] }) => violations),
    };
  },
});
