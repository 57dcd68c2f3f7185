/** The warning that tasks would overtake canary tasks. The console and the command line share it. */
import type { OperationDetail } from './operation.js';

/** The pending tasks of a restart or of one of its error groups that would overtake its canary tasks. */
export type PassingTasks = Pick<OperationDetail, 'wouldPass' | 'wouldPassRetry'>;

/** The tasks that would overtake canary tasks if a whole restart stopped waiting. Stopped groups stay stopped. */
export const passingTasksOf = ({ groups, wouldPass, wouldPassRetry }: OperationDetail): PassingTasks => {
  if (groups === undefined) return { wouldPass, wouldPassRetry };
  const sumOf = (name: keyof PassingTasks): number =>
    groups.reduce((sum, group) => sum + (group.state === 'canary' ? (group[name] ?? 0) : 0), 0);
  return { wouldPass: sumOf('wouldPass'), wouldPassRetry: sumOf('wouldPassRetry') };
};

/** Warns of tasks that would overtake canary tasks. Null if there are none. */
export const describePassing = ({ wouldPass = 0, wouldPassRetry = 0 }: PassingTasks): string | null => {
  const phrases = [
    [wouldPass, 'task will pass a dead task of its thread', 'tasks will pass dead tasks of their threads'],
    [
      wouldPassRetry,
      'task will pass a canary task of its thread that waits for its retry',
      'tasks will pass canary tasks of their threads that wait for their retries',
    ],
  ] as const;
  const sentences = phrases.flatMap(([count, one, several]) =>
    count === 0 ? [] : `${count.toLocaleString('en')} later ${count === 1 ? one : several}.`,
  );
  return sentences.length === 0
    ? null
    : `${sentences.join(' ')} That changes the order in which the tasks run.`;
};
