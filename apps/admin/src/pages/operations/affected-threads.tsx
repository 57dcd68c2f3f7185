import { Button } from '@mantine/core';
import type { PreviewedThread } from '@spool/contracts';
import { taskColumn, TaskLink, threadColumn } from '../../components/links.js';
import { Section } from '../../components/page.js';
import { AbsoluteTime } from '../../components/time.js';
import { formatCount } from '../../format.js';
import { DataTable, type Column } from '../../table/data-table.js';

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
        <TaskLink id={id} isShort />
      </span>
    ))}
    {count > tasks.length && <span className="faint"> and {count - tasks.length} more</span>}
  </span>
);

const threadColumns: readonly Column<PreviewedThread>[] = [
  threadColumn({ width: 190 }),
  taskColumn('In progress', ({ inProgress }) => inProgress, { width: 100, showsOnPhone: false }),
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
export const Overtaken = ({ threads, hasMore, lookedBackTo }: OvertakenProps) => {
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

export const AffectedThreads = ({ threads, hasMore, isLoadingMore, onLoadMore }: AffectedThreadsProps) => (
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
