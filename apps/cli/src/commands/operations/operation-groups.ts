/** Says what a restart with a canary for each error group has done about each error. */
import {
  changedCounts,
  counted,
  currentPhrases,
  describePassing,
  passingTasksOf,
  type OperationDetail,
  type OperationGroup,
  type PreviewedGroup,
  type RetryingTask,
} from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import { formatTime, type Column } from '../../terminal.js';
import { describeTerms } from '../queues/limit-texts.js';
import { formatGroupCause } from '../tasks/error-names.js';

/** Names an error by its root cause, as the console does. */
export const describeCause = (
  error: Pick<OperationGroup, 'errorType' | 'message' | 'rootCause' | 'headline' | 'sharedText'>,
  tasks = 1,
): string =>
  formatGroupCause(error.rootCause ?? { type: error.errorType, message: error.message }, error, tasks);

export const describeGroup = (one: PreviewedGroup): string =>
  `${one.count} of group ${one.group} in ${one.queue}: ${describeCause(one, one.count)}`;

const describeResult = (group: OperationGroup): string => {
  const { verified, pending, blocked, behind, failed, undone } = group;
  const current = changedCounts(group);
  if (current !== null) {
    const rest = current.pending === 0 ? [] : [`${current.pending.toLocaleString('en')} not restarted yet`];
    return [...currentPhrases(current), ...rest].join(', ');
  }
  const counts = [
    [verified.passed, 'completed'],
    [verified.failedAgain, 'died again'],
    [verified.waiting, 'not ended yet'],
    [verified.deleted, 'cancelled or deleted'],
    [failed, 'could not be restarted'],
    [undone, 'undone'],
    [pending - blocked, 'not restarted'],
    [blocked, 'kept back for the order of their threads'],
  ] as const;
  const own = counts.flatMap(([count, text]) => (count > 0 ? `${count.toLocaleString('en')} ${text}` : []));
  // The tasks behind a group can be its own, which are counted already.
  if (behind === 0 || behind === blocked) return own.join(', ');
  return `${own.join(', ')}; ${counted(behind, 'task')} behind this group in all`;
};

/** A group stays `stopped` when others restart its tasks, which would mislead once all of them have completed. */
const stateOf = ({ state, total, current }: OperationGroup): string =>
  state === 'stopped' && current?.completed === total ? 'passed' : state;

const groupColumns: readonly Column<OperationGroup>[] = [
  { title: 'GROUP', value: ({ group }) => group },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'STATE', value: stateOf },
  { title: 'TASKS', value: ({ total }) => total, align: 'right' },
  { title: 'RESULT', value: describeResult },
  { title: 'ERROR', value: (group) => describeCause(group, group.total), mayMoveBelow: true },
];

/** Prints nothing for another operation, or as JSON, where the operation has its groups. */
export const printGroups = async ({ output }: CommandContext, { groups = [] }: OperationDetail) => {
  if (output.isJson || groups.length === 0) return;
  await output.line('');
  await output.table(groupColumns, groups);
};

const retryingColumns: readonly Column<RetryingTask>[] = [
  { title: 'RETRYING', value: ({ id }) => id, align: 'right' },
  {
    title: 'FAILED ATTEMPTS',
    value: ({ failedAttempts, maxAttempts }) => `${failedAttempts}/${maxAttempts}`,
  },
  { title: 'NEXT RETRY', value: ({ nextAttemptAt: at }) => (at === null ? 'running' : formatTime(at)) },
  { title: 'ERROR', value: describeCause, mayMoveBelow: true },
];

const maxRetryingRows = 10;

/** Prints the first restarted tasks that have failed and have attempts left. */
export const printRetrying = async ({ output }: CommandContext, { retrying = [] }: OperationDetail) => {
  if (retrying.length === 0) return;
  await output.line('');
  await output.table(retryingColumns, retrying.slice(0, maxRetryingRows));
};

/** A sentence for each paused key that keeps restarted tasks from starting. */
export const describePausedKeys = ({ pausedKeys = [] }: OperationDetail): string[] =>
  pausedKeys.map(
    ({ queue, limitKey, override }) =>
      `Restarted tasks wait, because the key ${limitKey} of ${queue} is paused ${describeTerms(override)}.`,
  );

export const describeGoingOn = (id: string): string =>
  `To go on without the canary: spool operations resume ${id} --anyway`;

/** If a restart waits for canary tasks that are failing or paused, says so and how it can go on. */
export const describeDelayedCanary = (operation: OperationDetail): string[] => {
  const { id, state, retrying = [], pausedKeys = [], groups } = operation;
  if (state !== 'canary') return [];
  const canaryIds = groups && new Set(groups.flatMap(({ canaries }) => canaries.map(({ newId }) => newId)));
  const failing = retrying.find((task) => canaryIds?.has(task.id) ?? true);
  const passing = describePassing(passingTasksOf(operation));
  const goingOn = [describeGoingOn(id), ...(passing === null ? [] : [`If you do, ${passing}`])];
  if (failing === undefined) return pausedKeys.length === 0 ? [] : goingOn;
  // The sentence names no task or error, because a command that follows the operation prints each new sentence.
  return [`Operation ${id} waits for canary tasks that fail and are retried.`, ...goingOn];
};

const describeAnyway = (resume: string, { group, wouldPass }: OperationGroup): string =>
  `To go on without a canary: ${resume} --group ${group} --anyway` +
  (wouldPass === 0
    ? ''
    : ` (${counted(wouldPass, 'task')} would then run before an earlier task of the same thread, which stays dead)`);

/** Why an operation is paused, and the commands that let it go on. */
export const describePause = ({ id, groups = [] }: OperationDetail): string => {
  const resume = `spool operations resume ${id}`;
  const stopped = groups.filter(({ state }) => state === 'stopped');
  const next = stopped.find(({ triable }) => triable > 0);
  const again = ({ group }: OperationGroup): string =>
    `After a fix, begin with the tasks that died and go on in order: ${resume} --group ${group} --dead-first`;
  if (next !== undefined)
    return (
      `Operation ${id} is paused, because tasks of ${stopped.length} of ${counted(groups.length, 'error group')} died again.\n` +
      (next.deadCanaries.length === 0
        ? 'After a fix, try more tasks'
        : `${again(next)}\nTo try more tasks instead`) +
      `: ${resume} --group ${next.group}\n${describeAnyway(resume, next)}`
    );
  const blockers = groups.filter(
    ({ state, pending, behind }) => behind > 0 || (state === 'stopped' && pending > 0),
  );
  const blocker = blockers.find(({ deadCanaries }) => deadCanaries.length > 0) ?? blockers[0];
  if (blocker === undefined)
    return `Operation ${id} is paused. Show it: spool operations show ${id}; resume it: ${resume}`;
  const inOrder = blocker.deadCanaries.length === 0 ? '' : `\n${again(blocker)}`;
  return `Operation ${id} is paused, because tasks wait in their threads behind canary tasks that died again.${inOrder}\n${describeAnyway(resume, blocker)}`;
};
