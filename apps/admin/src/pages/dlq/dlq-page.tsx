import { Textarea } from '@mantine/core';
import type { DeadTask, DeadTaskGroup } from '@spool/contracts';
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { useMemo, useState } from 'react';
import {
  useDeadTasks,
  useDeleteDeadTasks,
  useErrorGroup,
  useErrorGroupList,
  useSetGroupStatus,
} from '../../api/dead-tasks.js';
import { useRestartTasks } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, ConfirmedAction } from '../../components/buttons.js';
import { DeathsSparkline, GroupStatusBadge } from '../../components/error-groups.js';
import { QueueFilter, TextFilter, TimeFilter } from '../../components/filters.js';
import { queueColumn, threadColumn } from '../../components/links.js';
import { Page, PageActions } from '../../components/page.js';
import { PartResult } from '../../components/query-result.js';
import { RestartRowButton, showRestart } from '../../components/task-actions.js';
import { Dash, ErrorSummary, IsolatedText, UntrustedText } from '../../components/text.js';
import { RelativeTime } from '../../components/time.js';
import { showFailure, showRefusals, showSuccess } from '../../components/toasts.js';
import { formatCount, formatCounted } from '../../format.js';
import type { LiveList } from '../../live/live-list.js';
import { deadTaskFilterOf, isNarrowed, type DlqSearch } from '../../routes/search.js';
import {
  actionsColumn,
  countColumn,
  timeColumn,
  useSelection,
  type Column,
  type Selection,
} from '../../table/data-table.js';
import { LiveTable } from '../../table/live-table.js';
import { TaskPanel } from '../tasks/task-page.js';
import './dlq.css';

const groupColumns: readonly Column<DeadTaskGroup>[] = [
  {
    name: 'Error',
    cell: ({ group, queue, errorType, message }) => (
      <Link to="/dlq" search={{ group, queue }} className="error-name" title={message}>
        <ErrorSummary type={errorType} message={message} />
      </Link>
    ),
  },
  {
    name: 'Status',
    width: 98,
    showsOnPhone: false,
    cell: ({ status }) => <GroupStatusBadge status={status} />,
  },
  {
    name: 'Dead',
    width: 68,
    align: 'end',
    cell: ({ count }) => <span className={count === 0 ? 'faint' : 'dead-count'}>{formatCount(count)}</span>,
  },
  countColumn('Threads', ({ threads }) => threads, { width: 68, showsOnPhone: false }),
  { name: 'Last day', width: 112, showsOnPhone: false, cell: (group) => <DeathsSparkline group={group} /> },
  queueColumn(112),
  timeColumn('First seen', ({ firstSeenAt }) => firstSeenAt, { showsOnPhone: false }),
  timeColumn('Last seen', ({ lastSeenAt }) => lastSeenAt),
  actionsColumn(
    94,
    ({ group, queue, count }) =>
      count > 0 && (
        <Link
          to="/dlq/plan"
          search={{ action: 'restart', group, queue }}
          aria-label={`Restart all ${formatCount(count)} of this error`}
        >
          Restart all…
        </Link>
      ),
    { showsOnPhone: false },
  ),
];

interface DlqViewProps {
  readonly search: DlqSearch;
  readonly onChange: (change: Partial<DlqSearch>) => void;
}

/** Dead tasks by error, the largest group first. */
const ErrorGroupList = ({ search, onChange }: DlqViewProps) => {
  const navigate = useNavigate();
  return (
    <>
      <search className="filters" aria-label="Filter errors">
        <QueueFilter value={search.queue} onChange={(queue) => onChange({ queue })} />
      </search>
      <LiveTable
        isFullHeight
        label="Errors"
        columns={groupColumns}
        list={useErrorGroupList(search.queue)}
        isFiltered={search.queue !== undefined}
        emptyText="No task is dead."
        onOpen={({ group, queue }) => void navigate({ to: '/dlq', search: { group, queue } })}
      />
    </>
  );
};

interface GroupProps {
  readonly group: DeadTaskGroup;
}

const StatusAction = ({ group }: GroupProps) => {
  const disabledReason = useMissingPermission('operate');
  const [note, setNote] = useState(group.note ?? '');
  const change = useSetGroupStatus(group.group);
  const notifyFailure = (error: Error) => showFailure('The status was not changed', error);
  if (group.status === 'resolved')
    return (
      <ActionButton
        label="Reopen"
        disabledReason={disabledReason}
        isBusy={change.isPending}
        onClick={() => change.run({ status: 'open' }, { notifyFailure })}
      />
    );
  return (
    <ConfirmedAction
      label="Resolve…"
      disabledReason={disabledReason}
      title="Mark this error as resolved?"
      confirmLabel="Resolve"
      isBusy={change.isPending}
      onConfirm={(close) =>
        change.run({ status: 'resolved', note: note.trim() || null }, { onSuccess: close, notifyFailure })
      }
    >
      <p className="dialog-text">It is marked as regressed when another task dies of it.</p>
      <Textarea
        label="Note"
        size="xs"
        autosize
        minRows={2}
        value={note}
        onChange={(event) => setNote(event.currentTarget.value)}
      />
    </ConfirmedAction>
  );
};

const GroupActions = ({ group, search }: GroupProps & { readonly search: DlqSearch }) => {
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const disabledReason = missing ?? (group.count === 0 ? 'No task is dead of this error.' : null);
  const open = (action: 'restart' | 'delete') =>
    void navigate({ to: '/dlq/plan', search: { action, ...deadTaskFilterOf(search), queue: group.queue } });
  return (
    <PageActions>
      <ActionButton
        label={isNarrowed(search) ? 'Restart matching…' : `Restart all ${formatCount(group.count)}…`}
        variant="filled"
        disabledReason={disabledReason}
        onClick={() => open('restart')}
      />
      <ActionButton
        label={isNarrowed(search) ? 'Delete matching…' : 'Delete all…'}
        isDestructive
        disabledReason={disabledReason}
        onClick={() => open('delete')}
      />
      <StatusAction group={group} />
    </PageActions>
  );
};

const GroupSummary = ({ group, search }: GroupProps & { readonly search: DlqSearch }) => {
  const { errorType, message, count, threads, firstSeenAt, lastSeenAt, status, note } = group;
  return (
    <>
      <p className="group-error">
        {errorType !== null && <UntrustedText text={errorType} />} <IsolatedText text={message} />
      </p>
      <p className="group-facts">
        <GroupStatusBadge status={status} />
        <span>
          <strong>{formatCounted(count, 'task')}</strong> dead, in {formatCounted(threads, 'thread')}
        </span>
        <span>
          first <RelativeTime at={firstSeenAt} />, last <RelativeTime at={lastSeenAt} />
        </span>
        <DeathsSparkline group={group} />
        {note !== null && <IsolatedText className="faint" text={`“${note}”`} />}
      </p>
      <GroupActions group={group} search={search} />
    </>
  );
};

/** One error: its counts, its times, and the actions on those of its tasks that the filter selects. */
const ErrorGroupHeader = ({ search }: { readonly search: DlqSearch }) => (
  <section className="group-head" aria-label="Error">
    <PartResult name="Error" query={useErrorGroup(search.group, search.queue)}>
      {(group) =>
        group === null ? (
          <p className="faint section-text">
            This error is not among the most frequent errors of dead tasks.
          </p>
        ) : (
          <GroupSummary group={group} search={search} />
        )
      }
    </PartResult>
  </section>
);

const OpenLink = ({ id }: { readonly id: string }) => (
  <Link to="/dlq" search={(before) => ({ ...before, open: id })} className="untrusted">
    {id}
  </Link>
);

const deadTaskColumns = (onRestarted: (id: string) => void): readonly Column<DeadTask>[] => [
  { name: 'Task', width: 96, cell: ({ id }) => <OpenLink id={id} /> },
  queueColumn(130),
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
const maxWithoutPreview = 10;

/** The address of the plan of selected tasks. */
const planOf = (action: 'restart' | 'delete', ids: readonly string[]) =>
  ({ to: '/dlq/plan', search: { action, ids: ids.join(',') } }) as const;

const DeleteSelected = ({ selection }: { readonly selection: Selection }) => {
  const deletion = useDeleteDeadTasks();
  const navigate = useNavigate();
  const disabledReason = useMissingPermission('operate');
  const { keys } = selection;
  if (keys.length > maxWithoutPreview)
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
        label={keys.length > maxWithoutPreview ? 'Plan the restart' : 'Restart selected'}
        variant="filled"
        disabledReason={disabledReason}
        isBusy={restart.isPending}
        onClick={() => {
          if (keys.length > maxWithoutPreview) return void navigate(planOf('restart', keys));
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

const Filters = ({ search, onChange }: DlqViewProps) => {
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
const DeadTaskList = ({ search, onChange }: DlqViewProps) => {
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
      aside={<ViewSwitch search={search} />}
      panel={
        open !== undefined && (
          <TaskPanel
            id={open}
            label={`Dead task ${open}`}
            onClose={() => onChange({ open: undefined, tab: undefined })}
            tab={tab}
            onTab={(next) => onChange({ tab: next })}
          />
        )
      }
    >
      {group !== undefined && <ErrorGroupHeader search={search} />}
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

const route = getRouteApi('/console/dlq');

const showsTaskList = (search: DlqSearch): boolean =>
  search.view === 'tasks' || search.group !== undefined || isNarrowed(search);

const exactMatch = { exact: true, explicitUndefined: true } as const;

const ViewSwitch = ({ search }: { readonly search: DlqSearch }) => {
  const { queue } = search;
  const views = [
    { label: 'By error', search: { queue }, isCurrent: !showsTaskList(search) },
    { label: 'By task', search: { queue, view: 'tasks' }, isCurrent: showsTaskList(search) },
  ] as const;
  return (
    <nav className="view-switch" aria-label="View">
      {views.map((view) => (
        <Link
          key={view.label}
          to="/dlq"
          search={view.search}
          activeOptions={exactMatch}
          aria-current={view.isCurrent ? 'page' : undefined}
        >
          {view.label}
        </Link>
      ))}
    </nav>
  );
};

/** Back undoes the opening and closing of the panel, but not a move to another row or a filter. */
const addsHistoryEntry = ({ open }: DlqSearch, change: Partial<DlqSearch>): boolean =>
  'open' in change && (open === undefined) !== (change.open === undefined);

/** The DLQ: its error groups, or its tasks. */
export const DlqPage = () => {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const show = (change: Partial<DlqSearch>) =>
    void navigate({
      search: (before) => ({ ...before, ...change }),
      replace: !addsHistoryEntry(search, change),
    });
  if (!showsTaskList(search))
    return (
      <Page title="Dead letter queue" isFullHeight aside={<ViewSwitch search={search} />}>
        <ErrorGroupList search={search} onChange={show} />
      </Page>
    );
  return <DeadTaskList search={search} onChange={show} />;
};
