import { Button } from '@mantine/core';
import { counted, formatCount, type PreviewedThread } from '@spool/contracts';
import type { usePreview } from '../../api/operations.js';
import { TaskLink, scopedThreadColumn } from '../../features/addresses/links.js';
import { Section } from '../../ui/page/page.js';
import type { Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { Name } from '../../ui/text/name.js';
import { AbsoluteTime } from '../../ui/time/time.js';

const maxCount = 1_000;
const formatBounded = (count: number): string => (count >= maxCount ? '1,000+' : String(count));

const BoundedCount = ({ count }: { readonly count: number }) => (
  <span className={count === 0 ? 'faint' : 'overtaken'}>{formatBounded(count)}</span>
);

const RestartOrder = ({ thread: { tasks, count } }: { readonly thread: PreviewedThread }) => (
  <span className="preview-order">
    {tasks.map(({ id, queue, type }, index) => (
      <span key={id}>
        {index > 0 && <span className="faint"> → </span>}
        <Name text={type ?? queue} isPlain isType={type !== null} /> <TaskLink id={id} isShort />
      </span>
    ))}
    {count > tasks.length && <span className="faint"> and {count - tasks.length} more</span>}
  </span>
);

const threadColumns: readonly Column<PreviewedThread>[] = [
  scopedThreadColumn({ hasOwnLineOnPhone: true }),
  {
    name: 'Restarted tasks',
    wishedWidth: 600,
    namesOf: ({ tasks }) => tasks.map(({ type, queue }) => type ?? queue),
    cell: (thread) => <RestartOrder thread={thread} />,
  },
  {
    name: 'Completed',
    meaning: 'The later tasks of the thread that have completed since one of these tasks first failed.',
    width: 96,
    showsOnPhone: false,
    align: 'end',
    cell: ({ ranPast }) => <BoundedCount count={ranPast} />,
  },
  {
    name: 'Ahead',
    meaning: 'The later tasks of the thread that are waiting or running, and run before the restarted ones.',
    width: 72,
    showsOnPhone: false,
    align: 'end',
    cell: ({ laterAhead = 0 }) => <BoundedCount count={laterAhead} />,
  },
];

const isOvertaken = ({ ranPast }: PreviewedThread): boolean => ranPast > 0;
const hasLaterAhead = ({ laterAhead = 0 }: PreviewedThread): boolean => laterAhead > 0;

interface AffectedThreadsProps {
  /** The threads that the preview has checked so far. */
  readonly threads: readonly PreviewedThread[];
  readonly pages: ReturnType<typeof usePreview>;
}

/** Whether later tasks run before the restarted ones: above the button that starts the restart. */
export const Overtaken = ({ threads, pages }: AffectedThreadsProps) => {
  const lookedBackTo = pages.data?.pages.flatMap((page) => page.lookedBackTo ?? []).at(-1);
  const which = pages.hasNextPage ? `the first ${formatCount(threads.length)} threads` : 'these threads';
  const overtaken = threads.filter(isOvertaken).length;
  const withLaterAhead = threads.filter(hasLaterAhead).length;
  const isWhole = lookedBackTo === undefined;
  return (
    <p className={overtaken + withLaterAhead === 0 && isWhole ? 'section-text' : 'section-text overtaken'}>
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
      {withLaterAhead > 0 &&
        ` In ${counted(withLaterAhead, 'thread')}, later tasks are waiting or running, and would run first.`}
    </p>
  );
};

/** The threads in which later tasks run before the restarted ones. */
export const AffectedThreads = ({ threads, pages }: AffectedThreadsProps) => {
  const changed = threads.filter((thread) => isOvertaken(thread) || hasLaterAhead(thread));
  return (
    <>
      {changed.length > 0 && (
        <Section title="Threads in which later tasks run first">
          <DataTable
            label="Threads in which later tasks run first"
            columns={threadColumns}
            rows={changed}
            rowKey={({ threadId, queue }) => `${queue ?? ''} ${threadId}`}
          />
        </Section>
      )}
      {pages.hasNextPage && (
        <div className="page-section">
          <Button
            variant="default"
            size="xs"
            loading={pages.isFetchingNextPage}
            onClick={() => void pages.fetchNextPage()}
          >
            Check the order of more threads
          </Button>
        </div>
      )}
    </>
  );
};
