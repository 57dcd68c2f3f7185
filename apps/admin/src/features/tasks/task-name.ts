import type { TaskSummary } from '@spool/contracts';

export type NamedTask = Pick<TaskSummary, 'id' | 'queue' | 'type' | 'threadId'>;

/** What a task does and for whom, such as `charge-card · customer-4711`. */
export const taskName = ({ queue, type, threadId }: NamedTask): string =>
  [type ?? queue, ...(threadId === null ? [] : [threadId])].join(' · ');

/** A task in the title of a dialog. */
export const taskNameAndId = (task: NamedTask): string => `${taskName(task)} (task ${task.id})`;
