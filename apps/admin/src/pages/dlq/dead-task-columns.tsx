import type { DeadTask } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import { queueColumn, threadColumn } from '../../features/addresses/links.js';
import { ErrorAbove, ErrorCause } from '../../features/errors/error-cause.js';
import { describeWaiting, EndHoldAction, threadOf } from '../../features/task-actions/death-hold.js';
import { RestartRowButton } from '../../features/task-actions/task-restart.js';
import { formatCount } from '../../ui/format.js';
import { actionsColumn, timeColumn, type Column } from '../../ui/tables/data-table.js';
import { Dash, UntrustedText } from '../../ui/text/text.js';
import { WithQueue } from './with-queue.js';

const OpenLink = ({ id }: { readonly id: string }) => (
  <Link to="/dlq" search={(before) => ({ ...before, open: id })} className="untrusted">
    {id}
  </Link>
);

const ErrorCell = ({
  task: { error, rootCause, holds, queue, restartedFrom },
  messageAbove,
}: {
  readonly task: DeadTask;
  readonly messageAbove: string | undefined;
}) => (
  <WithQueue queue={queue}>
    {holds !== undefined && (
      <span
        className="holds-mark"
        title={`It holds thread ${holds.threadId}, in which ${describeWaiting(holds.waiting)}.`}
      >
        Holds thread, {formatCount(holds.waiting)} waiting.{' '}
      </span>
    )}
    {restartedFrom !== undefined && (
      <span className="holds-mark" title={`It is the restart of task ${restartedFrom}.`}>
        Restarted before.{' '}
      </span>
    )}
    {(rootCause ?? error).message === messageAbove ? (
      <ErrorAbove />
    ) : (
      <ErrorCause inline error={error} rootCause={rootCause} />
    )}
  </WithQueue>
);

const factsOf = (messageAbove: string | undefined): readonly Column<DeadTask>[] => [
  { name: 'Task', width: 96, idOf: ({ id }) => id, cell: ({ id }) => <OpenLink id={id} /> },
  timeColumn('Died', ({ diedAt }) => diedAt, { showsOnPhone: false, showsWhenNarrow: true }),
  queueColumn(130),
  threadColumn({ width: 150, showsOnPhone: false }),
  {
    name: 'Type',
    width: 130,
    showsOnPhone: false,
    cell: ({ type }) => (type === null ? <Dash /> : <UntrustedText text={type} />),
  },
  { name: 'Error', hasTwoLines: true, cell: (task) => <ErrorCell task={task} messageAbove={messageAbove} /> },
  { name: 'Attempts', width: 80, align: 'end', showsOnPhone: false, cell: ({ attempt }) => attempt },
];

const restart = actionsColumn<DeadTask>(86, (task) => <RestartRowButton task={task} />);

const drop = actionsColumn<DeadTask>(
  64,
  (task) =>
    task.holds !== undefined && (
      <EndHoldAction
        thread={threadOf(task.holds)}
        deadTaskId={task.id}
        task={task}
        action="drop"
        name={`Drop ${task.id}`}
        variant="subtle"
        size="compact-xs"
      />
    ),
  { name: 'Drop', showsOnPhone: false, showsWhenNarrow: true },
);

/**
 * The columns of dead tasks. Drop takes room only when one of them holds its thread. A row does not repeat the message
 * that the header of its error shows.
 */
export const useDeadTaskColumns = (
  tasks: readonly DeadTask[],
  messageAbove: string | undefined,
): readonly Column<DeadTask>[] => {
  const hasDrop = tasks.some(({ holds }) => holds !== undefined);
  return useMemo(
    () => [...factsOf(messageAbove), ...(hasDrop ? [drop] : []), restart],
    [hasDrop, messageAbove],
  );
};
