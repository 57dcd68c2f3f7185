import { Button } from '@mantine/core';
import {
  actionTraits,
  describeSideEffects,
  unitOf,
  type OperationAction,
  type OperationPreview,
  type PreviewedThread,
} from '@spool/contracts';
import { Link, useNavigate, useSearch } from '@tanstack/react-router';
import { useEffect } from 'react';
import { useTopErrorGroups } from '../../api/dead-tasks.js';
import { usePreview, type NewOperation } from '../../api/operations.js';
import { EarlierDeadWarning } from '../../components/earlier-dead.js';
import { ChoiceFilter } from '../../components/filters.js';
import { QueueLink, TaskLink, threadColumn } from '../../components/links.js';
import { Page, Section } from '../../components/page.js';
import { ErrorNotice, FactSkeletons } from '../../components/query-result.js';
import { SideEffectsWarning } from '../../components/side-effects.js';
import { StatusBadge } from '../../components/task-status.js';
import { AbsoluteTime } from '../../components/time.js';
import { formatCount } from '../../format.js';
import { bulkActionSearch, deadTaskFilterOf, type BulkActionSearch } from '../../routes/search.js';
import { DataTable, type Column } from '../../table/data-table.js';
import { BulkActionForm } from './bulk-action-form.js';
import { HeldThreadsWarning } from './held-threads-warning.js';
import { OperationFilter } from './operation-filter.js';
import { actionTitle, actionWords, doneWord } from './operation-text.js';
import './bulk-action.css';

const exclusionReasons = {
  in_another_operation: 'they are in another operation',
  held_by_death: 'a dead task holds each of them, so restart, skip or drop that task',
} as const;

const isOnDeadTasks = (action: OperationAction): boolean => actionTraits[action].subject === 'dead task';

const PreviewQueues = ({ action, queues }: Pick<OperationPreview, 'action' | 'queues'>) => (
  <ul className="preview-queues">
    {queues.map(({ queue, count, paused }) => (
      <li key={queue}>
        {formatCount(count)} of <QueueLink queue={queue} />
        {paused && (
          <>
            {' '}
            <StatusBadge status="paused" />
            {actionTraits[action].awaitsEnds && ' they would wait until it is resumed'}
          </>
        )}
      </li>
    ))}
  </ul>
);

const PreviewSummary = ({ preview }: { readonly preview: OperationPreview }) => {
  const { action, eligible, total, notEligible, queues, withoutThread, threadCount } = preview;
  const sums = {
    [`would be ${doneWord(action)}`]: formatCount(eligible),
    ...(unitOf(action) === 'task' && {
      'threads affected': formatCount(threadCount),
      'without a thread': formatCount(withoutThread),
    }),
    ...(isOnDeadTasks(action) && { excluded: formatCount(total - eligible) }),
  };
  return (
    <>
      <dl className="preview-sums">
        {Object.entries(sums).map(([name, sum]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{sum}</dd>
          </div>
        ))}
      </dl>
      {notEligible.map(({ code, count }) => (
        <p className="section-text" key={code}>
          {formatCount(count)} excluded: {exclusionReasons[code]}.
        </p>
      ))}
      {(queues.length > 1 || queues.some(({ paused }) => paused)) && (
        <PreviewQueues action={action} queues={queues} />
      )}
    </>
  );
};

const maxCount = 1_000;
const formatBounded = (count: number): string => (count >= maxCount ? '1,000+' : String(count));

const BoundedCount = ({ count }: { readonly count: number }) => (
  <span className={count === 0 ? 'faint' : undefined}>{formatBounded(count)}</span>
);

const RestartOrder = ({ thread: { tasks, count } }: { readonly thread: PreviewedThread }) => (
  <span className="preview-order">
    {tasks.map(({ id }, index) => (
      <span key={id}>
        {index > 0 && <span className="faint"> → </span>}
        <TaskLink id={id} />
      </span>
    ))}
    {count > tasks.length && <span className="faint"> and {count - tasks.length} more</span>}
  </span>
);

const threadColumns: readonly Column<PreviewedThread>[] = [
  threadColumn({ width: 190 }),
  {
    name: 'In progress',
    width: 100,
    showsOnPhone: false,
    cell: ({ inProgress }) => <TaskLink id={inProgress} />,
  },
  { name: 'Ahead', width: 72, align: 'end', cell: ({ ahead }) => <BoundedCount count={ahead} /> },
  { name: 'New order', cell: (thread) => <RestartOrder thread={thread} /> },
  {
    name: 'Behind',
    width: 72,
    align: 'end',
    showsOnPhone: false,
    cell: ({ behind }) => <BoundedCount count={behind} />,
  },
  {
    name: 'Overtaken',
    width: 90,
    align: 'end',
    cell: ({ ranPast }) => (
      <span className={ranPast === 0 ? 'faint' : 'overtaken'}>{formatBounded(ranPast)}</span>
    ),
  },
];

interface OvertakenProps extends Pick<AffectedThreadsProps, 'threads' | 'hasMore'> {
  /** The time of the oldest completion that was searched; undefined when the search reached every death. */
  readonly lookedBackTo: string | undefined;
}

/** Whether later members have already run past the tasks: above the button that starts the restart. */
const Overtaken = ({ threads, hasMore, lookedBackTo }: OvertakenProps) => {
  const which = hasMore ? `the first ${formatCount(threads.length)} threads` : 'these threads';
  const overtaken = threads.filter(({ ranPast }) => ranPast > 0).length;
  const isWhole = lookedBackTo === undefined;
  return (
    <p className={overtaken === 0 && isWhole ? 'section-text' : 'section-text overtaken'}>
      {overtaken > 0 &&
        `In ${overtaken} of ${which}, later tasks have already completed: the restarted tasks would run after them.`}
      {overtaken === 0 &&
        (isWhole
          ? `No later task of ${which} has completed in the meantime.`
          : `It is unknown whether later tasks of ${which} have completed.`)}
      {!isWhole && (
        <>
          {' '}
          Completions before <AbsoluteTime at={lookedBackTo} /> were not searched.
        </>
      )}
    </p>
  );
};

interface AffectedThreadsProps {
  readonly threads: readonly PreviewedThread[];
  readonly hasMore: boolean;
  readonly isLoadingMore: boolean;
  readonly onLoadMore: () => void;
}

const AffectedThreads = ({ threads, hasMore, isLoadingMore, onLoadMore }: AffectedThreadsProps) => (
  <Section title="Affected threads">
    <p className="section-text faint">
      <strong>Ahead</strong> counts the tasks of the thread that run before the restarted ones, and{' '}
      <strong>Behind</strong> those that run after them. <strong>Overtaken</strong> counts the later tasks
      that have already completed since the first of these tasks died.
    </p>
    <DataTable
      label="Affected threads"
      columns={threadColumns}
      rows={threads}
      rowKey={({ threadId, queue }) => `${queue ?? ''} ${threadId}`}
    />
    {hasMore && (
      <div className="load-more">
        <Button variant="default" loading={isLoadingMore} onClick={onLoadMore}>
          Load more
        </Button>
      </div>
    )}
  </Section>
);

const newOperationOf = (search: BulkActionSearch): NewOperation => {
  const { action = 'restart', ids, thread, error, priority, to, asOf, ...others } = search;
  const isLater = to === undefined || Date.parse(to) > Date.parse(asOf ?? to);
  const filter = {
    ...others,
    to: isLater ? asOf : to,
    threadId: thread,
    errorType: error,
    priority: priority === undefined ? undefined : Number(priority),
  };
  return { action, filter: ids === undefined ? filter : { ...filter, ids: ids.split(',') } };
};

/** Puts the time of the first preview into the address, so that later subjects stay excluded. */
const useFixedTime = ({ asOf }: BulkActionSearch, preview: OperationPreview | undefined): void => {
  const navigate = useNavigate();
  const takenAt = preview?.takenAt;
  useEffect(() => {
    if (asOf !== undefined || takenAt === undefined) return;
    void navigate({ to: '.', search: (before) => ({ ...before, asOf: takenAt }), replace: true });
  }, [asOf, takenAt, navigate]);
};

type Sample = NonNullable<OperationPreview['sample']>;

const sampleColumns: readonly Column<Sample[number]>[] = [
  { name: 'Task', width: 104, cell: ({ id }) => <TaskLink id={id} /> },
  {
    name: 'Queue',
    width: 150,
    cell: ({ queue }) => <QueueLink queue={queue} />,
  },
  threadColumn(),
];

const Examples = ({ sample = [] }: Pick<OperationPreview, 'sample'>) =>
  sample.length > 0 && (
    <Section title="Examples">
      <DataTable
        label="Examples"
        columns={sampleColumns}
        rows={sample}
        rowKey={(row) => JSON.stringify(row)}
      />
    </Section>
  );

const offeredGroups = 50;

const GroupChoice = ({ queue, group }: NewOperation['filter']) => {
  const navigate = useNavigate();
  const groups = useTopErrorGroups({ queue, limit: offeredGroups }).data?.items ?? [];
  return (
    <div className="group-choice">
      <ChoiceFilter
        label="Error group"
        all="All"
        value={group}
        choices={groups.map((one) => ({
          value: one.group,
          label: `${one.queue}: ${one.errorType ?? ''} ${one.message}`,
        }))}
        onChange={(value) =>
          void navigate({ to: '.', search: (before) => ({ ...before, group: value }), replace: true })
        }
      />
    </div>
  );
};

const Subjects = ({
  operation: { action, filter },
  search,
}: {
  readonly operation: NewOperation;
  readonly search: BulkActionSearch;
}) => (
  <Section
    title={unitOf(action) === 'task' ? '1. Tasks' : '1. Threads'}
    aside={
      isOnDeadTasks(action) &&
      (search.ids ?? search.joinId) === undefined && (
        <Link to="/dlq" search={{ ...deadTaskFilterOf(search), view: 'tasks' }}>
          Change the times or the filter
        </Link>
      )
    }
  >
    {actionTraits[action].subject === 'failed thread' && <GroupChoice {...filter} />}
    <OperationFilter action={action} filter={filter} />
    <p className="section-text faint">
      {isOnDeadTasks(action)
        ? 'Tasks that die after this time are not included.'
        : `${unitOf(action) === 'task' ? 'Tasks' : 'Threads'} that are added after this time are not included.`}{' '}
      {actionWords[action].effect}
    </p>
  </Section>
);

/** The form has the value that an action sets. An action without a value selects the same tasks, and stands in. */
const previewedAs = (operation: NewOperation): NewOperation =>
  actionTraits[operation.action].subject === 'enqueued task' &&
  actionTraits[operation.action].parameter !== undefined
    ? { ...operation, action: 'cancel' }
    : operation;

/** A bulk action before it starts: its tasks, its preview and its options. */
export const BulkActionPage = () => {
  const search = bulkActionSearch.parse(useSearch({ strict: false }));
  const operation = newOperationOf(search);
  const { action } = operation;
  const query = usePreview(previewedAs(operation));
  const preview = query.data?.pages[0];
  useFixedTime(search, preview);
  const threads = query.data?.pages.flatMap((page) => page.threads.items) ?? [];
  const lookedBackTo = query.data?.pages.flatMap((page) => page.lookedBackTo ?? []).at(-1);
  return (
    <Page
      title={actionTitle(action)}
      parent={
        isOnDeadTasks(action) ? <Link to="/dlq">Dead tasks</Link> : <Link to="/operations">Operations</Link>
      }
    >
      <Subjects operation={operation} search={search} />
      {query.error !== null && <ErrorNotice error={query.error} onRetry={() => void query.refetch()} />}
      {query.error === null && preview === undefined && <FactSkeletons />}
      {preview !== undefined && (
        <>
          <Section title="2. Preview">
            <PreviewSummary preview={{ ...preview, action }} />
            {preview.action === action && <SideEffectsWarning sentences={describeSideEffects(preview)} />}
            {preview.heldThreads !== undefined && (
              <HeldThreadsWarning held={preview.heldThreads} search={search} />
            )}
            {preview.earlierDead !== undefined && (
              <EarlierDeadWarning earlier={preview.earlierDead} isRetry={preview.action === 'retry-now'} />
            )}
            {action === 'restart' && threads.length > 0 && (
              <Overtaken threads={threads} hasMore={query.hasNextPage} lookedBackTo={lookedBackTo} />
            )}
          </Section>
          <BulkActionForm key={action} operation={operation} preview={preview} />
          <Examples sample={preview.sample} />
          {action === 'restart' && threads.length > 0 && (
            <AffectedThreads
              threads={threads}
              hasMore={query.hasNextPage}
              isLoadingMore={query.isFetchingNextPage}
              onLoadMore={() => void query.fetchNextPage()}
            />
          )}
        </>
      )}
    </Page>
  );
};
