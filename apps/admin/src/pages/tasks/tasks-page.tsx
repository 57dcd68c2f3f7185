import {
  compileFilter,
  counted,
  formatFilter,
  type FoundTask,
  parseFilter,
  type TaskSummary,
} from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useEffect } from 'react';
import type { LiveList } from '../../api/live/live-list.js';
import { useSuggestions, useTasks } from '../../api/tasks.js';
import { keyOfTask, useColumnsWithKey } from '../../features/addresses/limit-key-column.js';
import type { TasksSearch } from '../../features/addresses/search.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { FilterIssues } from '../../features/reads/query-result.js';
import { useExactTaskTerms, WidenOffer } from '../../features/search/exact-terms.js';
import { useFilterFields } from '../../features/search/filter-fields.js';
import { PayloadSearchOffer } from '../../features/search/payload-search.js';
import { FilterBar, ViewsMenu } from '../../features/search/task-filter.js';
import { RetryNowAction } from '../../features/task-actions/retry-now.js';
import { TaskPanel } from '../../features/task-details/task-view.js';
import { hasFailed, taskColumns } from '../../features/tasks/task-columns.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { Page, PageActions } from '../../ui/page/page.js';
import { useSelectionAnnouncement } from '../../ui/selection-announcement.js';
import { useSelection, type Selection } from '../../ui/tables/selection.js';
import { UntrustedText } from '../../ui/text/text.js';
import { EnqueueTimes, useEnqueueTimes } from './enqueue-times.js';
import { TaskBulkActions } from './task-bulk-actions.js';

const route = getRouteApi('/console/tasks');

/** Links to the same filter with the threads that its first thread or word may mean. */
const SuggestedThreads = ({ q }: { readonly q: string }) => {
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

interface SelectionBarProps {
  readonly selection: Selection;
}

const SelectionBar = ({ selection }: SelectionBarProps) =>
  selection.keys.length > 0 && (
    <div className="selection-bar" role="toolbar" aria-label="Selected tasks">
      <span>{counted(selection.keys.length, 'task')} selected</span>
      <RetryNowAction ids={selection.keys} onRetried={selection.clear} />
      <ActionButton label="Clear" variant="subtle" onClick={selection.clear} />
    </div>
  );

interface TaskListProps {
  readonly list: LiveList<FoundTask>;
  readonly search: TasksSearch;
  readonly onOpen: (id: string) => void;
}

const TaskList = ({ list, search: { q, open }, onOpen }: TaskListProps) => {
  const selection = useSelection(list, { q });
  useSelectionAnnouncement(selection.keys.length, counted(selection.keys.length, 'task'));
  const filter = compileFilter(q ?? '');
  const columns = useColumnsWithKey(taskColumns(filter, list.rows), list.rows, keyOfTask);
  if (filter.issues.length > 0)
    return <FilterIssues messages={filter.issues.map(({ message }) => message)} />;
  const isSelectable = selection.keys.length > 0 || list.rows.some(hasFailed);
  const hasWords = filter.texts.some(({ field }) => field === 'word');
  const payloadOffer = <PayloadSearchOffer q={q ?? ''} />;
  return (
    <>
      {hasWords && <div className="payload-offer">{payloadOffer}</div>}
      <LiveTable
        isFullHeight
        label="Tasks"
        columns={columns}
        list={list}
        selection={isSelectable ? selection : undefined}
        isFiltered={q !== undefined}
        emptyText="No task was enqueued yet."
        openKey={open}
        onOpen={({ id }) => onOpen(id)}
        noMatchHint={
          <>
            {!hasWords && payloadOffer}
            <SuggestedThreads q={q ?? ''} />
          </>
        }
      />
      <SelectionBar selection={selection} />
    </>
  );
};

/** Tasks, newest first. */
export const TasksPage = () => {
  const { q, terms, open, tab } = route.useSearch();
  const exact = useExactTaskTerms({ q, terms });
  const navigate = route.useNavigate();
  const list = useTasks(q ?? '');
  const { issues } = compileFilter(q ?? '');
  useOpenedById(q, list.rows[0]);
  const times = useEnqueueTimes();
  const fields = useFilterFields(list.rows, 'enqueue');
  const show = (change: Partial<TasksSearch>, replace: boolean) =>
    void navigate({ search: (before) => ({ ...before, ...change }), replace });
  return (
    <Page
      title="Tasks"
      aside={
        <PageActions>
          <TaskBulkActions text={q ?? ''} terms={terms} issue={times.issue} list={list} />
        </PageActions>
      }
      isFullHeight
      panel={
        open !== undefined && (
          <TaskPanel
            id={open}
            label={`Task ${open}`}
            onClose={() => show({ open: undefined, tab: undefined }, false)}
            tab={tab}
            onTab={(next) => show({ tab: next }, true)}
          />
        )
      }
    >
      <div className="filter-row">
        <FilterBar
          label="Filter tasks"
          placeholder="An id, a word, or state:dead thread:order-*"
          value={q}
          onChange={(value) => show({ q: value }, false)}
          fields={fields}
          issues={issues}
        />
        <ViewsMenu filter={q} onSelect={(filter) => show({ q: filter }, false)} />
      </div>
      <WidenOffer {...exact} />
      <EnqueueTimes q={q ?? ''} times={times} onChange={(value) => show({ q: value }, true)} />
      <TaskList list={list} search={{ q, open }} onOpen={(id) => show({ open: id }, open !== undefined)} />
    </Page>
  );
};
