/** The words for the outcomes of an operation's tasks, in its table and in its export. */
import type { CurrentOutcome, OperationOutcome, OperationTask } from '@spool/contracts';
import type { TaskStatus } from '../../features/tasks/task-status.js';

export interface ShownOutcome {
  readonly label: string;
  readonly status: TaskStatus;
  readonly meaning?: string;
}

export const firstOutcomes: Readonly<Record<OperationOutcome, ShownOutcome>> = {
  pending: { label: 'pending', status: 'scheduled' },
  restarted: { label: 'waiting', status: 'waiting', meaning: 'Enqueued or running.' },
  passed: { label: 'completed', status: 'done' },
  failed_again: { label: 'failed again', status: 'dead' },
  removed: { label: 'deleted since', status: 'paused' },
  deleted: { label: 'deleted', status: 'done' },
  done: { label: 'changed', status: 'done' },
  failed: { label: 'not processed', status: 'backoff' },
  undone: { label: 'undone', status: 'restarted' },
};

const currentOutcomes: Readonly<Record<CurrentOutcome, ShownOutcome>> = {
  pending: firstOutcomes.pending,
  waiting: firstOutcomes.restarted,
  completed: firstOutcomes.passed,
  dead: { label: 'dead', status: 'dead' },
  forwarded: {
    label: 'forwarded',
    status: 'forwarded',
    meaning: 'It died, and went on to a dead letter queue.',
  },
  cancelled: { label: 'cancelled', status: 'cancelled' },
  deleted: { label: 'deleted', status: 'cancelled' },
  unrecorded: {
    label: 'no longer recorded',
    status: 'paused',
    meaning: 'Spool no longer keeps the task. It may have completed.',
  },
  unchecked: { label: 'not looked up', status: 'paused', meaning: 'It was restarted too often to follow.' },
};

/** The present outcome of a restarted task. Null if the caller may not see the task, and its first outcome may be outdated. */
export const presentOutcomeOf = ({ current, outcome }: OperationTask): ShownOutcome | null => {
  if (current !== undefined) return currentOutcomes[current.outcome];
  return outcome === 'passed' ? currentOutcomes.completed : null;
};
