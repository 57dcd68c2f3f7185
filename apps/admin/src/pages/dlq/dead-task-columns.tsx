import { counted, type DeadTask, formatCount } from '@spool/contracts';
import { IconHistory, IconLock, IconRepeat, type Icon } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import { keyOfTask, useColumnsWithKey } from '../../features/addresses/limit-key-column.js';
import { queueColumn, ThreadLink } from '../../features/addresses/links.js';
import { InQueue } from '../../features/addresses/queue-name.js';
import { ErrorAbove, ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { comparedTextOf, shortTypeOf, shownHeadline } from '../../features/errors/error-text.js';
import { describeWaiting, EndHoldAction, threadOf } from '../../features/task-actions/death-hold.js';
import { RestartRowButton } from '../../features/task-actions/task-restart.js';
import { formatRoughDuration, shortenId } from '../../ui/format.js';
import { actionsColumn, ageColumn, type Column } from '../../ui/tables/columns.js';
import { Name } from '../../ui/text/name.js';
import { Dash, IsolatedText } from '../../ui/text/text.js';
import { RelativeTime, useNow } from '../../ui/time/time.js';

const OpenLink = ({ id }: { readonly id: string }) => (
  <Link to="/dlq" search={(before) => ({ ...before, open: id })} className="untrusted">
    {id}
  </Link>
);

/** In a table that is too narrow for the column of times, the age stands below the id. */
const IdCell = ({ task: { id, diedAt } }: { readonly task: DeadTask }) => {
  const age = formatRoughDuration(Math.max(0, useNow() - Date.parse(diedAt)));
  return (
    <>
      <OpenLink id={id} />
      <div className="when-narrow faint" title={`Died ${age} ago`}>
        {age}
      </div>
    </>
  );
};

interface MarkProps {
  readonly icon: Icon;
  readonly label: string;
  readonly title: string;
  readonly text?: string;
}

/** A small sign beside a thread. A screen reader gets its words. */
const Mark = ({ icon: MarkIcon, label, title, text }: MarkProps) => (
  <span className="dead-mark" title={title}>
    <MarkIcon size={13} aria-hidden />
    {text !== undefined && <span aria-hidden>{text}</span>}
    <span className="screen-reader-only">{label}</span>
  </span>
);

/** Whose task it is, and which step. A phone has no column of ids, so the id there names a task without a thread. */
const TaskCell = ({
  task: { id, threadId, queue, type, holds, restartedFrom, supersededBy },
}: {
  readonly task: DeadTask;
}) => (
  <>
    <span className="phrase">
      {threadId === null ? (
        <>
          <span className="cell-not-on-phone">
            <Dash />
          </span>
          <span className="only-on-phone">
            Task <OpenLink id={id} />
          </span>
        </>
      ) : (
        <ThreadLink threadId={threadId} queue={queue} />
      )}
      {holds !== undefined && (
        <Mark
          icon={IconLock}
          text={formatCount(holds.waiting)}
          label={`Holds thread, ${formatCount(holds.waiting)} waiting.`}
          title={`It holds thread ${holds.threadId}, in which ${describeWaiting(holds.waiting)}.`}
        />
      )}
      {supersededBy !== undefined && (
        <Mark
          icon={IconHistory}
          text={`by ${shortenId(supersededBy)}`}
          label={`Superseded by task ${supersededBy}.`}
          title={`The newer task ${supersededBy} supersedes it.`}
        />
      )}
      {restartedFrom !== undefined && (
        <Mark
          icon={IconRepeat}
          label="Restarted before."
          title={`It is the restart of task ${restartedFrom}.`}
        />
      )}
    </span>
    {type !== null && (
      <span className="phrase faint">
        <Name text={type} isType />
      </span>
    )}
  </>
);

interface ErrorCellProps {
  readonly task: DeadTask;
  readonly errorAbove: string | undefined;
}

/** In a table that is too narrow for the column of queues, the queue takes the place of the function. */
const ErrorCell = ({ task, errorAbove }: ErrorCellProps) => {
  const { queue, lastFailure } = task;
  // The error of an expired task says only that it has expired, and not why its attempts failed.
  const { error, rootCause, headline } =
    lastFailure === undefined ? task : { ...lastFailure, error: lastFailure };
  const shown = shownHeadline({ error, rootCause, headline });
  const isAbove = comparedTextOf({ error, rootCause, headline }) === errorAbove;
  const type = shown === '' || isAbove ? '' : shortTypeOf((rootCause ?? error).type ?? '');
  return (
    <div className="dead-error">
      {isAbove ? (
        <ErrorAbove />
      ) : (
        <ErrorCause
          compact
          error={error}
          rootCause={rootCause}
          headline={lastFailure === undefined ? headline : `Expired after: ${shown}`}
        />
      )}
      <div className="when-narrow dead-origin">
        {type !== '' && <IsolatedText className="untrusted faint" text={type} />} <InQueue queue={queue} />
      </div>
    </div>
  );
};

const factsOf = (errorAbove: string | undefined): readonly Column<DeadTask>[] => [
  {
    name: 'Task',
    width: 56,
    idOf: ({ id }) => id,
    isTicking: true,
    showsOnPhone: false,
    showsWhenNarrow: true,
    cell: (task) => <IdCell task={task} />,
  },
  {
    name: 'Thread and type',
    namesOf: ({ threadId, type }) => [threadId, type],
    widthBesideName: 40,
    hasTwoLines: true,
    cell: (task) => <TaskCell task={task} />,
  },
  errorColumnOf((task) => <ErrorCell task={task} errorAbove={errorAbove} />, { hasTwoLines: true }),
  queueColumn({ share: 280 }),
  ageColumn('Died', ({ diedAt }) => diedAt, {
    showsOnPhone: false,
    cell: ({ diedAt, attempt }) => (
      <>
        <RelativeTime at={diedAt} isRough />
        <div className="faint second-line">{counted(attempt, 'attempt')}</div>
      </>
    ),
  }),
];

const restart = actionsColumn<DeadTask>(76, (task) => <RestartRowButton task={task} />);

const drop = actionsColumn<DeadTask>(
  60,
  (task) =>
    task.holds !== undefined && (
      <EndHoldAction
        thread={threadOf(task.holds)}
        hold={{ deadTaskId: task.id }}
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
 * The columns of dead tasks. Drop takes room only when one of them holds its thread. A row does not repeat the error
 * that the header shows, of which `errorAbove` is the {@link comparedTextOf}.
 */
export const useDeadTaskColumns = (
  tasks: readonly DeadTask[],
  errorAbove: string | undefined,
): readonly Column<DeadTask>[] => {
  const hasDrop = tasks.some(({ holds }) => holds !== undefined);
  const columns = useMemo(
    () => [...factsOf(errorAbove), ...(hasDrop ? [drop] : []), restart],
    [hasDrop, errorAbove],
  );
  return useColumnsWithKey(columns, tasks, keyOfTask);
};
