import type { ThreadView } from '@spool/client';
import { counted, formatFilterPart } from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useMemo, useState, type ReactNode } from 'react';
import type { LiveList } from '../../api/live/live-list.js';
import { useThreadHistory, type ReadHistory } from '../../api/thread-history.js';
import {
  isThreadNotFound,
  useMembers,
  useThread,
  useThreadDeadTasks,
  useThreadStrip,
  type MemberRow,
  type ThreadKey,
} from '../../api/threads.js';
import { useColumnsWithKey } from '../../features/addresses/limit-key-column.js';
import { HiddenTask, QueueLink, TaskLink } from '../../features/addresses/links.js';
import { ErrorAbove, ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { BelowProblems } from '../../features/problems/subject-problems.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { FactSkeletons, PartResult, PartUnknown, QueryResult } from '../../features/reads/query-result.js';
import { RestartRowButton } from '../../features/task-actions/task-restart.js';
import { TaskBadge } from '../../features/tasks/task-status.js';
import { HistoryList } from '../../features/threads/history-list.js';
import { HistorySection } from '../../features/threads/history-section.js';
import { threadTaskRows, type ThreadTaskRow } from '../../features/threads/thread-text.js';
import type { TimeSpan } from '../../ui/charts/time-axis.js';
import { Page, PageActions, Section } from '../../ui/page/page.js';
import { actionsColumn, typeColumnOf, type Column } from '../../ui/tables/columns.js';
import { RelativeTime, useNow } from '../../ui/time/time.js';
import { idleText, idOfPanelError, StripWithPanel, type LiveThread } from './chip-panel.js';
import { FinishedTasks } from './finished-tasks.js';
import { HistoryExport } from './history-export.js';
import { HoldAction } from './thread-hold.js';
import '../../features/threads/thread.css';

const leadingColumns: readonly Column<ThreadTaskRow>[] = [
  {
    name: 'Position',
    width: 68,
    align: 'end',
    cell: (row) =>
      row.kind === 'dead' ? (
        <span className="restart-position" title="The position after a restart">
          ↪
        </span>
      ) : (
        row.position
      ),
  },
  {
    name: 'Task',
    width: 64,
    idOf: (row) => (row.kind === 'hidden' ? null : row.task.id),
    cell: (row) => (row.kind === 'hidden' ? <HiddenTask /> : <TaskLink id={row.task.id} />),
  },
  {
    name: 'State',
    width: 110,
    cell: (row) => row.kind !== 'hidden' && <TaskBadge task={row.task} />,
  },
  {
    name: 'Queue',
    namesOf: (row) => (row.kind === 'hidden' ? [] : [row.task.queue]),
    showsOnPhone: false,
    cell: (row) => row.kind !== 'hidden' && <QueueLink queue={row.task.queue} />,
  },
  typeColumnOf((row) => (row.kind === 'hidden' ? null : row.task.type), { hasOwnLineOnPhone: true }),
];

const columnsOf = (
  idOfErrorAbove: string | undefined,
  holdingId: string | undefined,
): readonly Column<ThreadTaskRow>[] => [
  ...leadingColumns,
  errorColumnOf(
    (row) =>
      row.kind !== 'hidden' &&
      row.task.error !== undefined &&
      (row.task.id === idOfErrorAbove ? (
        <ErrorAbove />
      ) : (
        <ErrorCause
          inline
          error={row.task.error}
          rootCause={row.task.rootCause}
          headline={row.task.headline}
        />
      )),
    { showsOnPhone: false },
  ),
  {
    name: 'Attempt',
    width: 80,
    align: 'end',
    showsOnPhone: false,
    cell: (row) => row.kind !== 'hidden' && `${row.task.attempt} of ${row.task.maxAttempts}`,
  },
  {
    name: 'Scheduled',
    width: 150,
    align: 'end',
    cell: (row) => {
      if (row.kind === 'member') return <RelativeTime at={row.task.scheduledAt} />;
      return (
        row.kind === 'dead' && (
          <>
            died <RelativeTime at={row.task.diedAt} />
          </>
        )
      );
    },
  },
  // The task that holds the thread is restarted in the panel of the hold.
  actionsColumn(
    84,
    (row) => row.kind === 'dead' && row.task.id !== holdingId && <RestartRowButton task={row.task} />,
    {
      showsOnPhone: false,
    },
  ),
];

const keyOfRow = ({ key }: ThreadTaskRow): string => key;
const limitKeyOfRow = (row: ThreadTaskRow) => (row.kind === 'hidden' ? undefined : row.task.limitKey);
/** The interval at which the positions of the dead tasks are updated. */
const updateIntervalMs = 5_000;

/** About as many rows as fill a screen. */
const manyTasks = 30;

interface ThreadTasksProps {
  readonly thread: ThreadKey;
  readonly members: LiveList<MemberRow>;
  readonly view: ThreadView;
  readonly idOfErrorAbove: string | undefined;
}

/** The members of a thread in running order, and its dead tasks at the position of a restart. */
const ThreadTasks = ({
  thread,
  members,
  idOfErrorAbove,
  view: { deadCount = 0, hold, pinned, size, queue: scope },
}: ThreadTasksProps) => {
  const { data: dead, error: deadError } = useThreadDeadTasks(thread, deadCount > 0);
  // Rounded up: a restart comes after the members that have just arrived.
  const nowMs = Math.ceil(useNow() / updateIntervalMs) * updateIntervalMs;
  const { rows, hasMore } = members;
  // The first size decides, because a change would draw the table anew and lose the focus.
  const [hasMany] = useState(size > manyTasks);
  const holdingId = hold?.deadTaskId;
  const columns = useMemo(() => columnsOf(idOfErrorAbove, holdingId), [idOfErrorAbove, holdingId]);
  const list: LiveList<ThreadTaskRow> = useMemo(
    () => ({
      ...members,
      rows: threadTaskRows(rows, dead ?? [], {
        nowMs,
        isComplete: !hasMore,
        holdingId,
        isPinned: pinned,
      }),
      keyOf: keyOfRow,
    }),
    [members, rows, hasMore, dead, nowMs, holdingId, pinned],
  );
  return (
    <Section
      title="Tasks"
      aside={
        <div className="thread-links">
          {deadCount > 0 && (
            <Link to="/dlq" search={{ thread: thread.threadId, queue: scope ?? undefined }}>
              {counted(deadCount, 'dead task')} of this thread
            </Link>
          )}
          <Link to="/tasks" search={{ q: formatFilterPart({ key: 'thread', value: thread.threadId }) }}>
            Show finished tasks too
          </Link>
        </div>
      }
    >
      {dead === undefined && deadError !== null && <PartUnknown name="Dead tasks" error={deadError} />}
      <div className={hasMany ? 'many-thread-tasks' : undefined}>
        <LiveTable
          isFullHeight={hasMany}
          label="Tasks of the thread"
          columns={useColumnsWithKey(columns, list.rows, limitKeyOfRow)}
          list={list}
          emptyText="The thread has no waiting or running task."
        />
      </div>
    </Section>
  );
};

const route = getRouteApi('/console/threads/line');

interface ThreadProps {
  readonly thread: ThreadView;
}

interface ThreadDetailsProps extends ThreadProps, Pick<ThreadTasksProps, 'idOfErrorAbove'> {
  readonly readAtMs: number;
  readonly threadKey: ThreadKey;
  readonly renderStrip: (live: LiveThread) => ReactNode;
  readonly history: ReadHistory;
  readonly children: ReactNode;
}

const ThreadDetails = ({
  thread,
  readAtMs,
  threadKey,
  idOfErrorAbove,
  renderStrip,
  history,
  children,
}: ThreadDetailsProps) => {
  const members = useMembers(threadKey);
  return (
    <>
      {renderStrip({ view: thread, readAtMs, members })}
      {children}
      <ThreadTasks thread={threadKey} members={members} view={thread} idOfErrorAbove={idOfErrorAbove} />
      {!members.isLoading && <HistoryList history={history} idOfErrorAbove={idOfErrorAbove} />}
    </>
  );
};

interface ThreadStripProps {
  readonly thread: ThreadKey;
  readonly query: ReturnType<typeof useThreadStrip>;
  readonly history: ReadHistory;
  readonly live: LiveThread | undefined;
}

const ThreadStripPart = ({ thread, query, history, live }: ThreadStripProps) => {
  const { task } = route.useSearch();
  const navigate = route.useNavigate();
  const select = (id: string | undefined) =>
    void navigate({ search: (before) => ({ ...before, task: id }), replace: true, resetScroll: false });
  if (isThreadNotFound(query.error)) return live === undefined && <p className="page-text">{idleText}</p>;
  return (
    <PartResult name="Running order" query={query}>
      {(strip) => (
        <StripWithPanel
          thread={thread}
          strip={strip}
          history={history}
          live={live}
          selectedId={task}
          onSelect={select}
        />
      )}
    </PartResult>
  );
};

const Scope = ({ thread: { size, queue } }: ThreadProps) => (
  <span className="faint">
    {counted(size, 'task')} waiting or running
    {queue !== null && ' in queue '}
    {queue !== null && <QueueLink queue={queue} />}
  </span>
);

/** The problems above the strip leave out that a hold blocks the thread, because its panel says so. */
const problemsOf = ({ threadId, queue, hold }: ThreadView) =>
  ({
    subject: { type: 'thread', id: threadId, scope: queue },
    except: hold === null ? [] : (['blocked-thread'] as const),
  }) as const;

const parseSpan = (text: string | undefined): TimeSpan | null => {
  const [fromMs = Number.NaN, toMs = Number.NaN] = (text ?? '').split('-').map(Number);
  return fromMs < toMs ? { fromMs, toMs } : null;
};

/** The span of the timeline, which the address keeps. */
const useSelectedSpan = () => {
  const { runs } = route.useSearch();
  const navigate = route.useNavigate();
  const onSelectSpan = (span: TimeSpan | null) =>
    void navigate({
      search: (before) => ({
        ...before,
        runs: span === null ? undefined : `${Math.round(span.fromMs)}-${Math.round(span.toMs)}`,
      }),
      replace: true,
    });
  return { selectedSpan: parseSpan(runs), onSelectSpan };
};

/** One thread: its strip, its history and its tasks. */
export const ThreadPage = () => {
  const { threadId, queue, task } = route.useSearch();
  const span = useSelectedSpan();
  const threadKey: ThreadKey = { threadId, queue };
  const query = useThread(threadKey);
  const strip = useThreadStrip(threadKey);
  const history = useThreadHistory(threadKey);
  const renderStrip = (live?: LiveThread) => (
    <ThreadStripPart thread={threadKey} query={strip} history={history} live={live} />
  );
  const timeline = (
    <HistorySection
      isLastErrorAbove
      history={history}
      aside={<HistoryExport thread={threadKey} />}
      isRunning={(query.data?.inProgress ?? null) !== null}
      // The pause of a handler always has an end.
      mayLackRuns={strip.data?.obstacle === 'paused' && (strip.data.override?.until ?? null) !== null}
      {...span}
    />
  );
  return (
    <Page
      title={`Thread ${threadId}`}
      aside={
        query.data !== undefined &&
        !isThreadNotFound(query.error) && (
          <>
            <Scope thread={query.data} />
            <PageActions>
              <HoldAction thread={threadKey} isHeld={query.data.hold !== null} />
            </PageActions>
          </>
        )
      }
    >
      {strip.isPending && <FactSkeletons />}
      {!strip.isPending && isThreadNotFound(query.error) && (
        <>
          {renderStrip()}
          {timeline}
          <HistoryList history={history} />
          {!history.pages.isPending && (
            <FinishedTasks thread={threadKey} hasHistory={history.entries.length > 0} />
          )}
        </>
      )}
      {!strip.isPending && !isThreadNotFound(query.error) && (
        <QueryResult query={query}>
          {(thread) => (
            <BelowProblems {...problemsOf(thread)}>
              <ThreadDetails
                readAtMs={query.dataUpdatedAt}
                thread={thread}
                threadKey={threadKey}
                idOfErrorAbove={strip.data && idOfPanelError(strip.data, task)}
                renderStrip={renderStrip}
                history={history}
              >
                {timeline}
              </ThreadDetails>
            </BelowProblems>
          )}
        </QueryResult>
      )}
    </Page>
  );
};
