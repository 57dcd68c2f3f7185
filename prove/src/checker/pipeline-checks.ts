import type { Finding } from '../history.js';

/** A task that a worker received as a step of a pipeline. */
export interface SeenStep {
  readonly id: string;
  readonly pipeline: number;
  readonly step: number;
  readonly followsFrom: string | undefined;
}

export interface PipelineRecords {
  readonly pipelines: number;
  readonly steps: number;
  readonly seen: readonly SeenStep[];
  /** The ids that accepted completions returned, by the id of the origin. A lost response has no entry. */
  readonly followUpIds: ReadonlyMap<string, readonly string[]>;
}

const checkPipeline = (
  { steps, followUpIds }: PipelineRecords,
  pipeline: number,
  seen: readonly SeenStep[],
): Finding[] => {
  let originId: string | undefined;
  for (let step = 0; step < steps; step += 1) {
    const name = `step ${step} of pipeline ${pipeline}`;
    const tasks = seen.filter((task) => task.step === step);
    const ids = [...new Set(tasks.map(({ id }) => id))];
    const [id] = ids;
    if (id === undefined) return [{ rule: 'F1', text: `${name} never came` }];
    if (ids.length > 1)
      return [{ rule: 'F1', text: `${name} was enqueued more than once: ${ids.join(', ')}` }];
    const named = followUpIds.get(originId ?? '')?.join() ?? id;
    if (named !== id) return [{ rule: 'F1', text: `${name} is task ${id}, but its origin named [${named}]` }];
    for (const { followsFrom } of tasks)
      if (followsFrom !== originId)
        return [{ rule: 'F2', text: `${name} follows from ${followsFrom} instead of ${originId}` }];
    originId = id;
  }
  return [];
};

/** F1, F2: each step of each pipeline is one task, which follows from the step before. */
export const checkPipelines = (records: PipelineRecords): Finding[] => {
  const byPipeline = Array.from({ length: records.pipelines }, (): SeenStep[] => []);
  for (const task of records.seen) byPipeline[task.pipeline]?.push(task);
  return byPipeline.flatMap((seen, pipeline) => checkPipeline(records, pipeline, seen));
};
