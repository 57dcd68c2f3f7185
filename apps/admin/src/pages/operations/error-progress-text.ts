import {
  changedCounts,
  counted,
  describePassing,
  formatCount,
  type OperationDetail,
  type OperationGroup,
  type RetryingTask,
} from '@spool/contracts';
import { describeResults, isFinished } from '../../features/operations/operation-text.js';

/** What happened to the tasks of one error, and what that leaves. */
export interface ErrorProgress {
  readonly headline: string;
  readonly tone: 'dead' | 'done' | 'plain';
  readonly notes: readonly string[];
}

const countCanaries = (
  { canaries }: OperationGroup,
  outcome: OperationGroup['canaries'][number]['outcome'],
): number => canaries.filter((canary) => canary.outcome === outcome).length;

const describeStop = (group: OperationGroup): string => {
  const died = countCanaries(group, 'failed_again');
  if (group.canaries.length === 1) return 'Stopped: its canary task died again';
  return `Stopped: ${died === group.canaries.length ? 'all' : `${formatCount(died)} of`} ${formatCount(group.canaries.length)} died again`;
};

/** Whether a canary has stopped an error, and its tasks that died have not completed since. */
const isUnfixed = ({ state, verified, current }: OperationGroup): boolean =>
  state === 'stopped' &&
  (current === undefined || current.completed < verified.passed + verified.failedAgain);

/** Whether an error is worth a warning. One whose tasks were all restarted or removed by others is not. */
const isOpen = (group: OperationGroup): boolean => {
  const current = changedCounts(group);
  return isUnfixed(group) && (current === null || current.dead + current.pending + current.unchecked > 0);
};

/** The canary tasks of an error that have failed and are retried. */
export const failingCanariesOf = (
  { canaries }: OperationGroup,
  { retrying = [] }: OperationDetail,
): RetryingTask[] => retrying.filter(({ id }) => canaries.some(({ newId }) => newId === id));

const describeFailing = (retrying: readonly RetryingTask[]): string => {
  const attempts = retrying.reduce((sum, { failedAttempts }) => sum + failedAttempts, 0);
  return `${counted(retrying.length, 'canary task is', 'canary tasks are')} failing: ${counted(attempts, 'failed attempt')} so far`;
};

const shownHeadline = (group: OperationGroup, operation: OperationDetail): Omit<ErrorProgress, 'notes'> => {
  const { state, total, pending, failed, undone, verified } = group;
  const hasEnded = isFinished(operation);
  const current = changedCounts(group);
  if ((current?.completed ?? verified.passed) === total)
    return { headline: total === 1 ? 'Completed' : `All ${formatCount(total)} completed`, tone: 'done' };
  if (isOpen(group) && (current === null || !hasEnded))
    return { headline: describeStop(group), tone: 'dead' };
  const failing = failingCanariesOf(group, operation);
  if (state === 'canary' && failing.length > 0) return { headline: describeFailing(failing), tone: 'dead' };
  const running = countCanaries(group, 'restarted');
  if (state === 'canary' && !hasEnded)
    return { headline: `Waiting for ${counted(running, 'canary task')}`, tone: 'plain' };
  if (current !== null)
    return { headline: describeResults(group), tone: current.dead > 0 ? 'dead' : 'plain' };
  if (pending + failed + undone === total)
    return {
      headline: hasEnded || pending === 0 ? 'None is restarted' : 'Waiting for its turn',
      tone: 'plain',
    };
  return { headline: describeResults(group), tone: verified.failedAgain > 0 ? 'dead' : 'plain' };
};

export const describeErrorProgress = (group: OperationGroup, operation: OperationDetail): ErrorProgress => {
  const { state, pending, blocked, behind, failed, undone } = group;
  const hasEnded = isFinished(operation);
  // The headline then counts every task as it is now.
  if (hasEnded && changedCounts(group) !== null) return { ...shownHeadline(group, operation), notes: [] };
  const notes: readonly (readonly [count: number, one: string, several: string])[] = [
    [hasEnded || state === 'stopped' ? pending : 0, 'stays dead', 'stay dead'],
    [
      hasEnded ? 0 : behind,
      'task waits behind this error in its thread',
      'tasks wait behind this error in their threads',
    ],
    // The tasks behind this error can be its own. Any others are counted in the row of the error that they wait for.
    [
      hasEnded || behind > 0 ? 0 : blocked,
      'waits behind a task that is not fixed',
      'wait behind tasks that are not fixed',
    ],
    [undone, 'is dead again after the undo', 'are dead again after the undo'],
    [failed, 'was not processed', 'were not processed'],
  ];
  return {
    ...shownHeadline(group, operation),
    notes: notes.flatMap(([count, one, several]) => (count === 0 ? [] : counted(count, one, several))),
  };
};

/** What it means to go on without the canary of an error. */
export const describeAnyway = (group: OperationGroup): string =>
  `${describePassing(group) ?? ''} Spool restarts the remaining tasks without waiting for a canary of this error, even if they die again.`.trim();

/** Null while no canary has stopped an error. */
export const describeUnfixed = (groups: readonly OperationGroup[] = []): string | null => {
  const stopped = groups.filter(isOpen).length;
  if (stopped === 0) return null;
  if (groups.length === 1) return 'The error is not fixed.';
  return `${formatCount(stopped)} of ${formatCount(groups.length)} errors ${stopped === 1 ? 'is' : 'are'} not fixed.`;
};
