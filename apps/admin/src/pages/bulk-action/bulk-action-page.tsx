import { Button } from '@mantine/core';
import type { OperationPreview, PreviewedThread } from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useEffect } from 'react';
import { usePreview, type NewOperation } from '../../api/operations.js';
import { ErrorNotice, FactSkeletons } from '../../components/error-notice.js';
import { QueueLink, TaskLink, threadColumn } from '../../components/links.js';
import { Page, Section } from '../../components/page.js';
import { StatusBadge } from '../../components/task-status.js';
import { Dash } from '../../components/text.js';
import { formatCount } from '../../format.js';
import type { BulkActionSearch } from '../../routes/search.js';
import type { Column } from '../../table/column.js';
import { DataTable } from '../../table/data-table.js';
import { OperationFilter } from '../operations/operation-progress.js';
import { BulkActionForm } from './bulk-action-form.js';
import './bulk-action.css';

const route = getRouteApi('/console/dlq/plan');

const exclusionReasons = { in_another_operation: 'they are in another operation' } as const;

const PreviewQueues = ({ queues }: Pick<OperationPreview, 'queues'>) => (
  <ul className="preview-queues">
    {queues.map(({ queue, count, paused }) => (
      <li key={queue}>
        {formatCount(count)} of <QueueLink queue={queue} />
        {paused && (
          <>
            {' '}
            <StatusBadge status="paused" /> they would wait until it is resumed
          </>
        )}
      </li>
    ))}
  </ul>
);

const PreviewSummary = ({ preview }: { readonly preview: OperationPreview }) => {
  const { action, eligible, total, notEligible, queues, withoutThread, threadCount } = preview;
  const sums = {
    [action === 'restart' ? 'would be restarted' : 'would be deleted']: formatCount(eligible),
    'threads affected': formatCount(threadCount),
    'without a thread': formatCount(withoutThread),
    excluded: formatCount(total - eligible),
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
      {(queues.length > 1 || queues.some(({ paused }) => paused)) && <PreviewQueues queues={queues} />}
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
    cell: ({ inProgress }) => (inProgress === null ? <Dash /> : <TaskLink id={inProgress} />),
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
      <span
        className={ranPast === 0 ? 'faint' : 'overtaken'}
        title="Later members that have completed since the first of these tasks died"
      >
        {formatBounded(ranPast)}
      </span>
    ),
  },
];

/** Whether later members have already run past the tasks: above the button that starts the restart. */
const Overtaken = ({ threads, hasMore }: Pick<AffectedThreadsProps, 'threads' | 'hasMore'>) => {
  const which = hasMore ? `the first ${formatCount(threads.length)} threads` : 'these threads';
  const overtaken = threads.filter(({ ranPast }) => ranPast > 0).length;
  return (
    <p className={overtaken === 0 ? 'section-text' : 'section-text overtaken'}>
      {overtaken === 0
        ? `No later member of ${which} has completed since.`
        : `In ${overtaken} of ${which}, later members have already completed: the restarted tasks would run after them.`}
    </p>
  );
};

interface AffectedThreadsProps {
  readonly threads: readonly PreviewedThread[];
  readonly hasMore: boolean;
  readonly isLoadingMore: boolean;
  readonly onLoadMore: () => void;
}

const AffectedThreads = ({ threads, hasMore, isLoadingMore, onLoadMore }: AffectedThreadsProps) => {
  return (
    <Section title="Affected threads">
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
};

const newOperationOf = (search: BulkActionSearch): NewOperation => {
  const { action = 'restart', ids, thread, error, queue, type, tag, group, from, to } = search;
  const filter = { queue, threadId: thread, type, tag, errorType: error, group, from, to };
  return { action, filter: ids === undefined ? filter : { ...filter, ids: ids.split(',') } };
};

/** Puts the time of the first preview into the address, so that later deaths stay excluded. */
const useFixedTime = (preview: OperationPreview | undefined): void => {
  const { to } = route.useSearch();
  const navigate = route.useNavigate();
  const takenAt = preview?.takenAt;
  useEffect(() => {
    if (to !== undefined || takenAt === undefined) return;
    void navigate({ search: (before) => ({ ...before, to: takenAt }), replace: true });
  }, [to, takenAt, navigate]);
};

const titles = { restart: 'Restart dead tasks', delete: 'Delete dead tasks' } as const;

/** A bulk action before it starts: its tasks, its preview and its options. */
export const BulkActionPage = () => {
  const search = route.useSearch();
  const operation = newOperationOf(search);
  const query = usePreview(operation);
  const preview = query.data?.pages[0];
  useFixedTime(preview);
  const threads = query.data?.pages.flatMap((page) => page.threads.items) ?? [];
  return (
    <Page title={titles[operation.action]} parent={<Link to="/dlq">Dead letter queue</Link>}>
      <Section title="1. Tasks">
        <OperationFilter filter={operation.filter} />
        <p className="section-text faint">Tasks that die after this time are not included.</p>
      </Section>
      {query.error !== null && <ErrorNotice error={query.error} onRetry={() => void query.refetch()} />}
      {query.error === null && preview === undefined && <FactSkeletons />}
      {preview !== undefined && (
        <>
          <Section title="2. Preview">
            <PreviewSummary preview={preview} />
          </Section>
          {operation.action === 'restart' && threads.length > 0 && (
            <Overtaken threads={threads} hasMore={query.hasNextPage} />
          )}
          <BulkActionForm operation={operation} preview={preview} />
          {operation.action === 'restart' && threads.length > 0 && (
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
