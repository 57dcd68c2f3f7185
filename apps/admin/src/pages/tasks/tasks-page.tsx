import { ActionIcon, Button, TextInput } from '@mantine/core';
import {
  compileFilter,
  type FilterIssue,
  filterStates,
  formatFilter,
  parseFilter,
  type TaskSummary,
} from '@spool/contracts';
import { IconBookmark, IconTrash } from '@tabler/icons-react';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { z } from 'zod';
import { useQueueNames } from '../../api/queues.js';
import { useSuggestions, useTasks } from '../../api/search.js';
import { useWorkerIds } from '../../api/workers.js';
import { FilterBar, type FilterField } from '../../components/filter-bar.js';
import { QueueLink, threadColumn } from '../../components/links.js';
import { Page } from '../../components/page.js';
import { PopoverAction, PopoverList } from '../../components/popover-list.js';
import { TaskPanel } from '../../components/task-details.js';
import { StatusBadge, statusOf } from '../../components/task-status.js';
import { Dash, UntrustedText } from '../../components/text.js';
import { storedObservable, useObservable } from '../../observable.js';
import type { TasksSearch } from '../../routes/search.js';
import { type Column, timeColumn } from '../../table/column.js';
import { LiveTable } from '../../table/live-table.js';
import { TaskView } from './task-page.js';

const maxNameLength = 60;
const maxViews = 30;

const viewSchema = z.object({ name: z.string().min(1).max(maxNameLength), filter: z.string().max(1_000) });
type View = z.output<typeof viewSchema>;

const builtInViews: readonly View[] = [
  { name: 'Running', filter: 'state:running' },
  { name: 'Running for over an hour', filter: 'state:running age:>1h' },
  { name: 'Dead', filter: 'state:dead' },
  { name: 'Dead, enqueued today', filter: 'state:dead age:<24h' },
  { name: 'Waiting for another attempt', filter: 'state:backoff' },
  { name: 'Waiting in a thread', filter: 'state:waiting' },
  { name: 'Ready for over ten minutes', filter: 'state:ready age:>10m' },
];

const savedViews = storedObservable<readonly View[]>('spool-task-views', {
  parse: (text) =>
    z
      .array(viewSchema)
      .catch([])
      .parse(JSON.parse(text ?? '[]')),
  stringify: (views) => JSON.stringify(views),
});

const otherViews = (name: string): View[] => savedViews.get().filter((view) => view.name !== name);
const deleteView = (name: string): void => savedViews.set(otherViews(name));
const saveView = (view: View): void => savedViews.set([view, ...otherViews(view.name)].slice(0, maxViews));

const SaveForm = ({ filter }: { readonly filter: string }) => {
  const [name, setName] = useState('');
  return (
    <form
      className="menu-row save-view"
      onSubmit={(event) => {
        event.preventDefault();
        if (name.trim() !== '') saveView({ name: name.trim(), filter });
        setName('');
      }}
    >
      <TextInput
        aria-label="Name of the view"
        placeholder="Save this filter as"
        maxLength={maxNameLength}
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <Button type="submit" variant="default">
        Save
      </Button>
    </form>
  );
};

interface ViewsMenuProps {
  readonly filter: string | undefined;
  readonly onSelect: (filter: string) => void;
}

const ViewsList = ({ filter, onSelect }: ViewsMenuProps) => {
  const saved = useObservable(savedViews);
  return (
    <>
      {saved.length > 0 && <p className="popover-label">Saved in this browser</p>}
      {saved.map((view) => (
        <div className="view-row" key={view.name}>
          <PopoverAction onSelect={() => onSelect(view.filter)}>{view.name}</PopoverAction>
          <ActionIcon
            variant="subtle"
            color="gray"
            aria-label={`Delete ${view.name}`}
            onClick={() => deleteView(view.name)}
          >
            <IconTrash size={14} aria-hidden />
          </ActionIcon>
        </div>
      ))}
      <p className="popover-label">Built in</p>
      {builtInViews.map((view) => (
        <PopoverAction key={view.name} onSelect={() => onSelect(view.filter)}>
          {view.name}
        </PopoverAction>
      ))}
      {filter !== undefined && <SaveForm filter={filter} />}
    </>
  );
};

const ViewsMenu = ({ filter, onSelect }: ViewsMenuProps) => (
  <PopoverList
    renderButton={(onToggle) => (
      <Button
        variant="default"
        size="sm"
        leftSection={<IconBookmark size={14} aria-hidden />}
        onClick={onToggle}
      >
        Views
      </Button>
    )}
    renderList={(onClose) => (
      <ViewsList
        filter={filter}
        onSelect={(selected) => {
          onClose();
          onSelect(selected);
        }}
      />
    )}
  />
);

const route = getRouteApi('/console/tasks');

const OpenLink = ({ id }: { readonly id: string }) => (
  <Link to="/tasks" search={(before) => ({ ...before, open: id })} className="untrusted">
    {id}
  </Link>
);

const columns: readonly Column<TaskSummary>[] = [
  { name: 'Task', width: 92, cell: ({ id }) => <OpenLink id={id} /> },
  { name: 'State', width: 108, cell: (task) => <StatusBadge status={statusOf(task)} /> },
  { name: 'Queue', width: 130, showsOnPhone: false, cell: ({ queue }) => <QueueLink queue={queue} /> },
  {
    name: 'Type',
    showsOnPhone: false,
    showsWhenNarrow: true,
    cell: ({ type }) => (type === null ? <Dash /> : <UntrustedText text={type} />),
  },
  threadColumn(),
  {
    name: 'Attempt',
    width: 76,
    align: 'end',
    showsOnPhone: false,
    cell: ({ attempt, maxAttempts }) => `${attempt} of ${maxAttempts}`,
  },
  timeColumn('Scheduled', ({ scheduledAt }) => scheduledAt, { showsOnPhone: false }),
  timeColumn('Enqueued', ({ enqueuedAt }) => enqueuedAt),
];

const FilterIssues = ({ issues }: { readonly issues: readonly FilterIssue[] }) => (
  <div className="notice" role="alert">
    <h2>Correct the filter</h2>
    {issues.map(({ index, message }) => (
      <p key={index}>{message}</p>
    ))}
  </div>
);

/** Links to the same filter with the threads that its first thread or word may mean. */
const MeantThreads = ({ q }: { readonly q: string }) => {
  const parts = parseFilter(q);
  const part = parts.find(({ key }) => key === 'thread' || key === '');
  const { data } = useSuggestions(part?.value ?? '');
  const ids = [...new Set(data?.threads.map(({ threadId }) => threadId))];
  if (part === undefined || ids.length === 0 || ids.includes(part.value)) return null;
  const filterWith = (value: string) =>
    formatFilter(parts.map((one) => (one === part ? { key: 'thread', value } : one)));
  return (
    <p className="meant-threads">
      Did you mean the thread
      {ids.map((id) => (
        <Link key={id} to="/tasks" search={{ q: filterWith(id) }}>
          <UntrustedText text={id} />
        </Link>
      ))}
    </p>
  );
};

/** Opens the task whose id is the filter, once, unless a task is open. */
const useOpenedById = (q: string | undefined, first: TaskSummary | undefined): void => {
  const navigate = route.useNavigate();
  const id = first?.id === q ? q : undefined;
  useEffect(() => {
    if (id !== undefined)
      void navigate({ search: (before) => ({ ...before, open: before.open ?? id }), replace: true });
  }, [id, navigate]);
};

const maxTypeRows = 500;

const typesOf = (tasks: readonly TaskSummary[]): string[] => {
  const types = tasks.slice(0, maxTypeRows).flatMap(({ type }) => type ?? []);
  return [...new Set(types)];
};

const useFilterFields = (types: readonly string[]): FilterField[] => [
  { key: 'state', hint: 'status of the task', values: [...filterStates.keys()] },
  { key: 'queue', hint: 'queue name', values: useQueueNames() },
  { key: 'type', hint: 'task type', values: types },
  { key: 'thread', hint: 'thread id; * matches any text', values: [] },
  { key: 'worker', hint: 'worker of any attempt', values: useWorkerIds() },
  { key: 'error', hint: 'error type or message', values: [] },
  { key: 'payload', hint: 'exact text; newest tasks first', values: [] },
  {
    key: 'age',
    hint: 'time since the enqueue',
    values: ['>10m', '>1h', '>2h', '>24h', '<10m', '<1h', '<24h'],
  },
];

/** Tasks, newest first. */
export const TasksPage = () => {
  const { q, open, tab } = route.useSearch();
  const navigate = route.useNavigate();
  const list = useTasks(q ?? '');
  const { issues } = compileFilter(q ?? '');
  useOpenedById(q, list.rows[0]);
  const fields = useFilterFields(typesOf(list.rows));
  const show = (change: Partial<TasksSearch>, replace: boolean) =>
    void navigate({ search: (before) => ({ ...before, ...change }), replace });
  return (
    <Page
      title="Tasks"
      isFullHeight
      panel={
        open !== undefined && (
          <TaskPanel
            id={open}
            label={`Task ${open}`}
            onClose={() => show({ open: undefined, tab: undefined }, false)}
          >
            {(task) => <TaskView task={task} tab={tab} onTab={(next) => show({ tab: next }, true)} />}
          </TaskPanel>
        )
      }
    >
      <div className="filter-row">
        <FilterBar
          label="Filter tasks"
          value={q}
          onChange={(value) => show({ q: value }, false)}
          fields={fields}
          issues={issues}
        />
        <ViewsMenu filter={q} onSelect={(filter) => show({ q: filter }, false)} />
      </div>
      {issues.length > 0 ? (
        <FilterIssues issues={issues} />
      ) : (
        <LiveTable
          isFullHeight
          label="Tasks"
          columns={columns}
          list={list}
          isFiltered={q !== undefined}
          emptyText="No task was enqueued yet."
          openKey={open}
          onOpen={({ id }) => show({ open: id }, open !== undefined)}
          noMatchHint={<MeantThreads q={q ?? ''} />}
        />
      )}
    </Page>
  );
};
