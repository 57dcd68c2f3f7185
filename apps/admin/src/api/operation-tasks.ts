import type { OperationOutcome, OperationTask } from '@spool/contracts';
import { client } from './client.js';
import { useLiveList } from './live/live-list.js';

const keyOfTask = ({ place }: OperationTask): string => String(place);

/** The tasks of an operation with their outcomes, in order. `outcome` selects by the first outcome. */
export const useOperationTasks = (id: string, outcome: OperationOutcome | undefined) =>
  useLiveList(
    ['operations', 'tasks', id, outcome],
    (page, options) => client.operations.tasks(id, { outcome, ...page }, options),
    keyOfTask,
  );
