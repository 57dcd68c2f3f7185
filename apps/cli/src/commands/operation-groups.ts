/** Says what a restart with a canary for each error group has done about each error. */
import type { OperationDetail, OperationGroup } from '@spool/contracts';
import type { CommandContext } from '../context.js';
import { formatCounted, formatError, type Column } from '../terminal.js';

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
  return own.join(', ') + (behind > 0 ? `; ${formatCounted(behind, 'task')} behind this group` : '');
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

/** Why an operation is paused, and the commands that let it go on. */
export const describePause = ({ id, groups = [] }: OperationDetail): string => {
  const resume = `spool operations resume ${id}`;
  const stopped = groups.filter(({ state }) => state === 'stopped');
  const next = stopped.find(({ pending }) => pending > 0);
  if (next !== undefined)
    return (
      `Operation ${id} is paused, because tasks of ${stopped.length} of ${formatCounted(groups.length, 'error group')} died again. ` +
      `After a fix, try more tasks: ${resume} --group ${next.group}; to restart the rest of the group, add --anyway`
    );
  const blocker = groups.find(({ behind }) => behind > 0);
  if (blocker === undefined)
    return `Operation ${id} is paused. Show it: spool operations show ${id}; resume it: ${resume}`;
  return (
    `Operation ${id} is paused, because tasks wait in their threads behind tasks that died again. ` +
    `Go on without those: ${resume} --group ${blocker.group} --anyway`
  );
};
