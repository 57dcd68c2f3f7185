import type { CanaryWait, OperationOutcome, OperationTask } from '@spool/contracts';
import { useQueries } from '@tanstack/react-query';
import { client } from './client.js';
import { useLiveList } from './live/live-list.js';
import { explanationQuery } from './tasks.js';

const keyOfTask = ({ place }: OperationTask): string => String(place);

/** The tasks of an operation with their outcomes, in order. `outcome` selects by the first outcome. */
export const useOperationTasks = (id: string, outcome: OperationOutcome | undefined) =>
  useLiveList(
    ['operations', 'tasks', id, outcome],
    (page, options) => client.operations.tasks(id, { outcome, ...page }, options),
    keyOfTask,
  );

/** The explanations of canary tasks, as far as they have arrived. */
export const useExplanations = (ids: readonly string[]): CanaryWait[] => {
  const results = useQueries({ queries: ids.map(explanationQuery) });
  return ids.flatMap((id, index) => {
    const explanation = results[index]?.data;
    return explanation === undefined ? [] : { id, explanation };
  });
};
