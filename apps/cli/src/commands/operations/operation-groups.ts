/** Says what a restart with a canary for each error group has done about each error. */
import { limits, type OperationDetail, type OperationGroup } from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import { formatCounted, formatError, type Column } from '../../terminal.js';

const describeResult = ({ verified, pending, blocked, behind, failed, undone }: OperationGroup): string => {
  const counts = [
    [verified.passed, 'completed'],
    [verified.failedAgain, 'died again'],
    [verified.waiting, 'not ended yet'],
    [verified.deleted, 'cancelled or deleted'],
    [failed, 'could not be restarted'],
    [undone, 'undone'],
    [pending - blocked, 'still dead'],
    [blocked, 'kept back for the order of their threads'],
  ] as const;
  const own = counts.flatMap(([count, text]) => (count > 0 ? `${count.toLocaleString('en')} ${text}` : []));
  // The tasks behind a group can be its own, which are counted already.
  if (behind === 0 || behind === blocked) return own.join(', ');
  return `${own.join(', ')}; ${formatCounted(behind, 'task')} behind this group in all`;
};

const groupColumns: readonly Column<OperationGroup>[] = [
  { title: 'GROUP', value: ({ group }) => group },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'STATE', value: ({ state }) => state },
  { title: 'TASKS', value: ({ total }) => total, align: 'right' },
  { title: 'RESULT', value: describeResult },
  {
    title: 'ERROR',
    value: ({ errorType: type, message, rootCause = { type, message } }) =>
      formatError(rootCause.type, rootCause.message),
  },
];

/** Prints nothing for another operation, or as JSON, where the operation has its groups. */
export const printGroups = async ({ output }: CommandContext, { groups = [] }: OperationDetail) => {
  if (output.isJson || groups.length === 0) return;
  await output.line('');
  await output.table(groupColumns, groups);
};

const describeAnyway = (resume: string, { group, wouldPass }: OperationGroup): string =>
  `To go on without a canary: ${resume} --group ${group} --anyway` +
  (wouldPass === 0
    ? ''
    : ` (${formatCounted(wouldPass, 'task')} would then run before an earlier task of the same thread, which stays dead)`);

/** Why an operation is paused, and the commands that let it go on. */
export const describePause = ({ id, groups = [] }: OperationDetail): string => {
  const resume = `spool operations resume ${id}`;
  const stopped = groups.filter(({ state }) => state === 'stopped');
  const next = stopped.find(({ triable }) => triable > 0);
  if (next !== undefined)
    return (
      `Operation ${id} is paused, because tasks of ${stopped.length} of ${formatCounted(groups.length, 'error group')} died again. ` +
      `After a fix, try more tasks: ${resume} --group ${next.group}\n${describeAnyway(resume, next)}`
    );
  const blockers = groups.filter(
    ({ state, pending, behind }) => behind > 0 || (state === 'stopped' && pending > 0),
  );
  const blocker = blockers.find(({ deadCanaries }) => deadCanaries.length > 0) ?? blockers[0];
  if (blocker === undefined)
    return `Operation ${id} is paused. Show it: spool operations show ${id}; resume it: ${resume}`;
  const { group, state, pending, deadCanaries } = blocker;
  const goOn = state === 'stopped' && pending > 0 ? `${resume} --group ${group}` : resume;
  const inOrder =
    deadCanaries.length === 0
      ? ''
      : `\nAfter a fix, restart those and go on in order: spool dead restart ${deadCanaries.slice(0, limits.batchItems).join(' ')} && ${goOn}`;
  return `Operation ${id} is paused, because tasks wait in their threads behind canary tasks that died again.${inOrder}\n${describeAnyway(resume, blocker)}`;
};
