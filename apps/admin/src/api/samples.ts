/** The tasks that the first steps enqueue. */
import type { NewTask } from '@spool/client';
import type { HealthProblem, HealthProblems, TaskSummary } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { client, useChange } from './client.js';

export const sampleTag = 'spool:first-steps';
export const sampleThreads = ['sample-order-1', 'sample-order-2'] as const;

const listSamples = async (signal: AbortSignal): Promise<TaskSummary[]> =>
  (await client.tasks.list({ tag: sampleTag }, { signal })).items.toReversed();

/** The samples, oldest first. They are read only while `isWanted`. */
export const useSamples = (isWanted: boolean) =>
  useQuery({
    queryKey: ['tasks', 'samples'],
    queryFn: ({ signal }) => listSamples(signal),
    enabled: isWanted,
    meta: { changes: ['tasks', 'dead-tasks'] },
  });

export const useEnqueueSamples = (queue: string) =>
  useChange((tasks: NewTask[]) => client.tasks.enqueueBatch(queue, tasks));

const unservedCountOf = ({ kind, numbers }: HealthProblem): number =>
  kind === 'no-workers' ? (numbers['ready'] ?? Infinity) : Infinity;

/** A queue that holds only samples lacks its worker because the newcomer is still starting it. That is a note. */
export const withSamplesAsNotes = async (
  problems: HealthProblems,
  signal: AbortSignal,
): Promise<HealthProblems> => {
  if (problems.items.every((problem) => unservedCountOf(problem) > sampleThreads.length)) return problems;
  // Without the samples, the problems are still worth showing.
  const ready = (await listSamples(signal).catch(() => [])).filter(({ phase }) => phase === 'ready');
  const items = problems.items.map((problem): HealthProblem =>
    unservedCountOf(problem) > ready.filter(({ queue }) => queue === problem.queue).length
      ? problem
      : { ...problem, severity: 'info', message: `The sample tasks of ${problem.queue} wait for a worker.` },
  );
  return { ...problems, items };
};
