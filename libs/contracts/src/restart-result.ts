/** What has become of the tasks of a restart by now. The console and the command line share its words. */
import { z } from 'zod';
import { headline, rootCause } from './listed-error.js';
import { limits } from './limits.js';
import { taskId } from './scalars.js';
import { timestampOut } from './time.js';

const count = z.int().min(0);

/** The tasks of a restart by their present state. Each task counts once, as its latest restart. */
export const currentCounts = z
  .object({
    completed: count,
    waiting: count.describe('The tasks that are enqueued or running.'),
    dead: count.describe('The tasks that are dead, and that this operation will not restart.'),
    removed: count.describe('The tasks that were cancelled, deleted or forwarded, or are no longer kept.'),
    pending: count.describe('The tasks that this operation has yet to restart.'),
    unchecked: count.describe(
      `The tasks that Spool has not looked up. It follows up to ${limits.followedTasks.toLocaleString('en')} of the tasks that died again or were left behind.`,
    ),
  })
  .describe(
    'What has become of the tasks by now, also through later restarts by other operations or by hand. The counts add up to `total`.',
  );
export type CurrentCounts = z.infer<typeof currentCounts>;

/** A restarted task that has failed, and has attempts left. */
export const retryingTask = z.object({
  id: taskId,
  group: z.string().nullable().describe('The error group from which the operation restarted it.'),
  limitKey: z.string().optional().describe('Present if the task has a limit key.'),
  failedAttempts: count,
  maxAttempts: count,
  errorType: z.string().nullable(),
  message: z.string().describe('The error of its latest failed attempt.'),
  rootCause: rootCause.optional(),
  headline,
  nextAttemptAt: timestampOut.nullable().describe('When its retry is due. Null while the retry is running.'),
});
export type RetryingTask = z.infer<typeof retryingTask>;

interface RestartCounts {
  readonly verified: Readonly<Record<'passed' | 'deleted' | 'waiting', number>>;
  readonly current?: CurrentCounts | undefined;
}

/** The present counts of a restart or of one of its error groups; null while its own counts still tell the truth. */
export const changedCounts = ({ verified, current }: RestartCounts): CurrentCounts | null => {
  if (current === undefined) return null;
  const { completed, waiting, removed } = current;
  return completed > verified.passed || waiting > verified.waiting || removed > verified.deleted
    ? current
    : null;
};

/** The present counts as phrases, such as "5 are still dead". Pending tasks are left to the caller. */
export const currentPhrases = ({ completed, dead, waiting, removed, unchecked }: CurrentCounts): string[] => {
  const phrases = [
    [completed, 'completed', 'completed'],
    [dead, 'is still dead', 'are still dead'],
    [waiting, 'has not finished', 'have not finished'],
    [removed, 'was removed or is no longer kept', 'were removed or are no longer kept'],
    [unchecked, 'was not looked up', 'were not looked up'],
  ] as const;
  return phrases.flatMap(([tasks, one, several]) =>
    tasks === 0 ? [] : `${tasks.toLocaleString('en')} ${tasks === 1 ? one : several}`,
  );
};
