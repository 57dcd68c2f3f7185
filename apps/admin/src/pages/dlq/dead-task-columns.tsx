import type { DeadTask } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { describeWaiting, EndHoldAction, threadOf } from '../../components/death-hold.js';
import { ErrorCause } from '../../components/error-cause.js';
import { queueColumn, threadColumn } from '../../components/links.js';
import { RestartRowButton } from '../../components/task-restart.js';
import { Dash, UntrustedText } from '../../components/text.js';
import { formatCount } from '../../format.js';
import { actionsColumn, timeColumn, type Column } from '../../table/data-table.js';
import { WithQueue } from './with-queue.js';

const OpenLink = ({ id }: { readonly id: string }) => (
  <Link to="/dlq" search={(before) => ({ ...before, open: id })} className="untrusted">
    {id}
  </Link>
);

const ErrorCell = ({
  task: { error, rootCause, holds, queue, restartedFrom },
}: {
  readonly task: DeadTask;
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
    <ErrorCause inline error={error} rootCause={rootCause} />
  </WithQueue>
);

const facts: readonly Column<DeadTask>[] = [
  { name: 'Task', width: 96, cell: ({ id }) => <OpenLink id={id} /> },
  timeColumn('Died', ({ diedAt }) => diedAt, { showsOnPhone: false, showsWhenNarrow: true }),
  queueColumn(130),
  threadColumn({ width: 150, showsOnPhone: false }),
  {
    name: 'Type',
    width: 130,
    showsOnPhone: false,
    cell: ({ type }) => (type === null ? <Dash /> : <UntrustedText text={type} />),
  },
  { name: 'Error', hasTwoLines: true, cell: (task) => <ErrorCell task={task} /> },
  { name: 'Attempts', width: 80, align: 'end', showsOnPhone: false, cell: ({ attempt }) => attempt },
];

const restart = actionsColumn<DeadTask>(86, ({ id }) => <RestartRowButton id={id} />);

const drop = actionsColumn<DeadTask>(
  64,
  ({ id, holds }) =>
    holds !== undefined && (
      <EndHoldAction
        thread={threadOf(holds)}
        deadTaskId={id}
        action="drop"
        name={`Drop ${id}`}
        variant="subtle"
        size="compact-xs"
      />
    ),
  { name: 'Drop', showsOnPhone: false, showsWhenNarrow: true },
);

const withoutDrop = [...facts, restart];
const withDrop = [...facts, drop, restart];

/** The columns of dead tasks. Drop takes room only when one of them holds its thread. */
export const deadTaskColumns = (tasks: readonly DeadTask[]): readonly Column<DeadTask>[] =>
  tasks.some(({ holds }) => holds !== undefined) ? withDrop : withoutDrop;
