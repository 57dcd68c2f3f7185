import type { DeadTask } from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useMemo, type ReactNode } from 'react';
import { useDeadTasks, useDeleteDeadTasks, useErrorGroup } from '../../api/dead-tasks.js';
import { useRestartTasks } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, ConfirmedAction } from '../../components/buttons.js';
import { QueueFilter, TextFilter, TimeFilter } from '../../components/filters.js';
import { QueueLink, threadColumn } from '../../components/links.js';
import { Page } from '../../components/page.js';
import { RestartRowButton, showRestart } from '../../components/task-actions.js';
import { TaskPanel } from '../../components/task-details.js';
import { Dash, ErrorSummary, UntrustedText } from '../../components/text.js';
import { showFailure, showRefusals, showSuccess } from '../../components/toasts.js';
import { formatCount, formatCounted } from '../../format.js';
import type { LiveList } from '../../live/live-list.js';
import { deadTaskFilterOf, type DlqSearch, isNarrowed } from '../../routes/search.js';
import { actionsColumn, timeColumn, type Column } from '../../table/column.js';
import { useSelection, type Selection } from '../../table/data-table.js';
import { LiveTable } from '../../table/live-table.js';
import { TaskView } from '../tasks/task-page.js';

const OpenLink = ({ id }: { readonly id: string }) => (
  <Link to="/dlq" search={(before) => ({ ...before, open: id })} className="untrusted">
    {id}
  </Link>
);

const deadTaskColumns = (onRestarted: (id: string) => void): readonly Column<DeadTask>[] => [
  { name: 'Task', width: 96, cell: ({ id }) => <OpenLink id={id} /> },
  { name: 'Queue', width: 130, showsOnPhone: false, cell: ({ queue }) => <QueueLink queue={queue} /> },
  threadColumn({ width: 150, showsOnPhone: false }),
  {
    name: 'Type',
    width: 130,
    showsOnPhone: false,
    cell: ({ type }) => (type === null ? <Dash /> : <UntrustedText text={type} />),
  },
  { name: 'Error', cell: ({ error }) => <ErrorSummary {...error} /> },
  { name: 'Attempts', width: 80, align: 'end', showsOnPhone: false, cell: ({ attempt }) => attempt },
  timeColumn('Died', ({ diedAt }) => diedAt, { showsOnPhone: false }),
  actionsColumn(86, ({ id }) => <RestartRowButton id={id} onRestarted={() => onRestarted(id)} />),
];

/** More tasks than this are restarted or deleted by a plan. */
const mostAtOnce = 10;

/** The address of the plan of selected tasks. */
const planOf = (action: 'restart' | 'delete', ids: readonly string[]) =>
  ({ to: '/dlq/plan', search: { action, ids: ids.join(',') } }) as const;

const DeleteSelected = ({ selection }: { readonly selection: Selection }) => {
  const deletion = useDeleteDeadTasks();
  const navigate = useNavigate();
  const disabledReason = useMissingPermission('operate');
  const { keys } = selection;
  if (keys.length > mostAtOnce)
    return (
      <ActionButton
        label="Plan the deletion"
        isDestructive
        disabledReason={disabledReason}
        onClick={() => void navigate(planOf('delete', keys))}
      />
    );
  const tasks = formatCounted(selection.keys.length, 'task');
  return (
    <ConfirmedAction
      label="Delete selected"
      isDestructive
      disabledReason={disabledReason}
      title={`Delete ${tasks}?`}
      confirmLabel={`Delete ${tasks}`}
      isBusy={deletion.isPending}
      onConfirm={(close) =>
        deletion.run(selection.keys, {
          onSuccess: () => {
            close();
            selection.clear();
          },
          notify: ({ deletedCount, refused }) => {
            if (deletedCount > 0) showSuccess(`Deleted ${formatCounted(deletedCount, 'task')}`);
            showRefusals('not deleted', refused);
          },
          notifyFailure: (error) => showFailure('Not all tasks were deleted', error),
        })
      }
    >
      They are deleted permanently and cannot be restarted.
    </ConfirmedAction>
  );
};

/** Opens the bulk action on all tasks that match the filter, rather than on their ids. */
const SelectAllMatching = ({ search }: { readonly search: DlqSearch }) => {
  const count = useErrorGroup(isNarrowed(search) ? undefined : search.group, search.queue).data?.count;
  return (
    <>
      <Link to="/dlq/plan" search={{ action: 'restart', ...deadTaskFilterOf(search) }}>
        Select all {count === undefined ? '' : `${formatCount(count)} `}matching
      </Link>
      <Link to="/dlq/plan" search={{ action: 'delete', ...deadTaskFilterOf(search) }}>
        Delete all matching
      </Link>
    </>
  );
};

interface SelectionBarProps {
  readonly selection: Selection;
  readonly list: LiveList<DeadTask>;
  readonly search: DlqSearch;
}

const SelectionBar = ({ selection, list, search }: SelectionBarProps) => {
  const disabledReason = useMissingPermission('operate');
  const restart = useRestartTasks();
  const navigate = useNavigate();
  const { keys } = selection;
  if (keys.length === 0) return null;
  const areAllLoadedSelected = list.rows.every(({ id }) => selection.has(id));
  return (
    <div className="selection-bar" role="toolbar" aria-label="Selected tasks">
      <span>{formatCounted(keys.length, 'task')} selected</span>
      {list.hasMore && areAllLoadedSelected && <SelectAllMatching search={search} />}
      <ActionButton
        label={keys.length > mostAtOnce ? 'Plan the restart' : 'Restart selected'}
        variant="filled"
        disabledReason={disabledReason}
        isBusy={restart.isPending}
        onClick={() => {
          if (keys.length > mostAtOnce) return void navigate(planOf('restart', keys));
          restart.run(keys, {
            onSuccess: selection.clear,
            notify: showRestart,
            notifyFailure: (error) => showFailure('The tasks were not restarted', error),
          });
        }}
      />
      <DeleteSelected selection={selection} />
      <ActionButton label="Clear" variant="subtle" onClick={selection.clear} />
    </div>
  );
};

interface DeadTaskListProps {
  readonly search: DlqSearch;
  readonly onChange: (change: Partial<DlqSearch>) => void;
  readonly aside: ReactNode;
  readonly children: ReactNode;
}

const Filters = ({ search, onChange }: Pick<DeadTaskListProps, 'search' | 'onChange'>) => {
  const navigate = useNavigate();
  const disabledReason = useMissingPermission('operate');
  const filter = deadTaskFilterOf(search);
  const field = (name: keyof typeof filter) => ({
    value: filter[name],
    onChange: (value: string | undefined) => onChange({ [name]: value }),
  });
  return (
    <search className="filters dead-task-filters" aria-label="Filter dead tasks">
      <QueueFilter {...field('queue')} />
      <TextFilter label="Thread" {...field('thread')} />
      <TextFilter label="Type" {...field('type')} />
      <TextFilter label="Tag" {...field('tag')} />
      {(search.group === undefined || search.error !== undefined) && (
        <TextFilter label="Error type" {...field('error')} />
      )}
      <TimeFilter label="Died from" {...field('from')} />
      <TimeFilter label="Until" {...field('to')} />
      {search.group === undefined && isNarrowed(search) && (
        <ActionButton
          label="Restart matching…"
          disabledReason={disabledReason}
          onClick={() => void navigate({ to: '/dlq/plan', search: { action: 'restart', ...filter } })}
        />
      )}
    </search>
  );
};

/** Dead tasks, newest first, with a panel and a selection. */
export const DeadTaskList = ({ search, onChange, aside, children }: DeadTaskListProps) => {
  const { queue, thread, type, tag, error, group, from, to, open, tab } = search;
  const selection = useSelection();
  const { setAll } = selection;
  const columns = useMemo(() => deadTaskColumns((id) => setAll([id], false)), [setAll]);
  const list = useDeadTasks({ queue, threadId: thread, type, tag, errorType: error, group, from, to });
  const filterBy = (change: Partial<DlqSearch>) => {
    selection.clear();
    onChange({ view: 'tasks', ...change });
  };
  return (
    <Page
      title="Dead letter queue"
      isFullHeight
      aside={aside}
      panel={
        open !== undefined && (
          <TaskPanel
            id={open}
            label={`Dead task ${open}`}
            onClose={() => onChange({ open: undefined, tab: undefined })}
          >
            {(task) => <TaskView task={task} tab={tab} onTab={(next) => onChange({ tab: next })} />}
          </TaskPanel>
        )
      }
    >
      {children}
      <Filters search={search} onChange={filterBy} />
      <LiveTable
        isFullHeight
        label="Dead tasks"
        columns={columns}
        list={list}
        isFiltered={queue !== undefined || group !== undefined || isNarrowed(search)}
        emptyText="No task is dead."
        selection={selection}
        openKey={open}
        onOpen={({ id }) => onChange({ open: id })}
      />
      <SelectionBar selection={selection} list={list} search={search} />
    </Page>
  );
};
