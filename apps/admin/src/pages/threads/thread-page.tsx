import { Group } from '@mantine/core';
import { SpoolProblem, type ThreadView } from '@spool/client';
import { formatFilterPart, type TaskSummary, type ThreadMember } from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useMemo, type ReactNode } from 'react';
import { useExplanation } from '../../api/tasks.js';
import {
  useMembers,
  useThread,
  useThreadDeadTasks,
  type MemberRow,
  type ThreadKey,
} from '../../api/threads.js';
import { HiddenTask, QueueLink, TaskLink, visibleTask } from '../../components/links.js';
import { Page, PageActions, Section } from '../../components/page.js';
import { describeError, PartUnknown, QueryResult } from '../../components/query-result.js';
import { awaitsRetry, RetryNowAction } from '../../components/retry-now.js';
import { BelowProblems } from '../../components/subject-problems.js';
import { TakeBackAction } from '../../components/take-back.js';
import { RestartRowButton } from '../../components/task-restart.js';
import { StatusBadge, TaskBadge } from '../../components/task-status.js';
import { ErrorSummary, UntrustedText } from '../../components/text.js';
import type { TimeSpan } from '../../components/time-axis.js';
import { RelativeTime, useNow, useZone, zoneName } from '../../components/time.js';
import { formatCounted, formatDuration } from '../../format.js';
import type { LiveList } from '../../live/live-list.js';
import { actionsColumn, type Column } from '../../table/data-table.js';
import { LiveTable } from '../../table/live-table.js';
import { FinishedTasks } from './finished-tasks.js';
import { HistorySection } from './history-section.js';
import { EmptyThreadHold, HoldAction, HoldBanner } from './thread-hold.js';
import {
  agedForecast,
  describeCompletion,
  describeFailure,
  describeHeadStep,
  describeIdle,
  describeOrder,
  threadTaskRows,
  type ThreadTaskRow,
  type TimeContext,
  type VisibleHead,
} from './thread-text.js';
import './thread.css';

const columns: readonly Column<ThreadTaskRow>[] = [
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
    width: 96,
    cell: (row) => (row.kind === 'hidden' ? <HiddenTask /> : <TaskLink id={row.task.id} />),
  },
  {
    name: 'State',
    width: 110,
    cell: (row) => row.kind !== 'hidden' && <TaskBadge task={row.task} />,
  },
  {
    name: 'Queue',
    width: 120,
    showsOnPhone: false,
    cell: (row) => row.kind !== 'hidden' && <QueueLink queue={row.task.queue} />,
  },
  {
    name: 'Type',
    width: 150,
    showsOnPhone: false,
    cell: (row) => row.kind !== 'hidden' && row.task.type !== null && <UntrustedText text={row.task.type} />,
  },
  {
    name: 'Error',
    showsOnPhone: false,
    cell: (row) =>
      row.kind !== 'hidden' && row.task.error !== undefined && <ErrorSummary {...row.task.error} />,
  },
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
  actionsColumn(84, (row) => row.kind === 'dead' && <RestartRowButton id={row.task.id} />, {
    showsOnPhone: false,
  }),
];

const keyOfRow = ({ key }: ThreadTaskRow): string => key;
/** The interval at which the positions of the dead tasks are updated. */
const updateIntervalMs = 5_000;

interface ThreadTasksProps {
  readonly thread: ThreadKey;
  readonly members: LiveList<MemberRow>;
  readonly view: ThreadView;
}

/** The members of a thread in running order, and its dead tasks at the position of a restart. */
const ThreadTasks = ({ thread, members, view: { deadCount = 0, hold, pinned } }: ThreadTasksProps) => {
  const { data: dead, error: deadError } = useThreadDeadTasks(thread, deadCount > 0);
  // Rounded up: a restart comes after the members that have just arrived.
  const nowMs = Math.ceil(useNow() / updateIntervalMs) * updateIntervalMs;
  const { rows, hasMore } = members;
  const list: LiveList<ThreadTaskRow> = useMemo(
    () => ({
      ...members,
      rows: threadTaskRows(rows, dead ?? [], {
        nowMs,
        isComplete: !hasMore,
        holdingId: hold?.deadTaskId,
        isPinned: pinned,
      }),
      keyOf: keyOfRow,
    }),
    [members, rows, hasMore, dead, nowMs, hold, pinned],
  );
  return (
    <Section
      title="Tasks"
      aside={
        <Group gap="md">
          {deadCount > 0 && (
            <Link to="/dlq" search={{ thread: thread.threadId, queue: thread.queue }}>
              {formatCounted(deadCount, 'dead task')} of this thread
            </Link>
          )}
          <Link to="/tasks" search={{ q: formatFilterPart({ key: 'thread', value: thread.threadId }) }}>
            Show finished tasks too
          </Link>
        </Group>
      }
    >
      {dead === undefined && deadError !== null && <PartUnknown name="Dead tasks" error={deadError} />}
      <LiveTable
        label="Tasks of the thread"
        columns={columns}
        list={list}
        emptyText="The thread has no waiting or running task."
      />
    </Section>
  );
};

const route = getRouteApi('/console/threads/line');

type Lease = NonNullable<TaskSummary['lease']>;

/** The share of the lease below which its bar is highlighted. */
const lowShare = 0.2;

/** The running time of a lease's task, and the time that is left until the lease lapses. */
const LeaseFacts = ({ lease, queue }: { readonly lease: Lease; readonly queue: string }) => {
  const nowMs = useNow();
  const startedMs = Date.parse(lease.startedAt);
  const expiresMs = Date.parse(lease.expiresAt);
  const leftMs = Math.max(expiresMs - nowMs, 0);
  const share = Math.min(leftMs / Math.max(expiresMs - startedMs, 1), 1);
  return (
    <>
      <p className="state-line">
        on <UntrustedText text={lease.workerId} /> for {formatDuration(Math.max(nowMs - startedMs, 0))}, from{' '}
        <QueueLink queue={queue} />
      </p>
      <div className="lease">
        <div className="lease-bar" aria-hidden="true">
          <span style={{ width: `${share * 100}%` }} data-low={share < lowShare} />
        </div>
        <span className="faint">
          {leftMs === 0
            ? 'the lease has lapsed'
            : `the lease lapses in ${formatDuration(leftMs)} without a keepalive`}
          , last heard <RelativeTime at={lease.heardAt} />
        </span>
      </div>
    </>
  );
};

const IdleReason = ({ head }: { readonly head: TaskSummary }) => {
  const { data, error } = useExplanation(head.id);
  const nowMs = useNow();
  return (
    <p className="state-line">
      {data === undefined ? 'No task is running.' : describeIdle(data.causes, head, nowMs)}
      {data === undefined && error !== null && ` The reason is unknown: ${describeError(error)}`}
    </p>
  );
};

interface ThreadProps {
  readonly thread: ThreadView;
}

interface MembersProps {
  readonly members: LiveList<MemberRow>;
}

/** The retry of one member covers the others. */
const RetryThreadAction = ({ members: { rows, removed } }: MembersProps) => {
  const nowMs = useNow();
  const failed = rows
    .flatMap(({ member, key }) => (removed.has(key) ? [] : (visibleTask(member) ?? [])))
    .find((task) => awaitsRetry(task, nowMs));
  return (
    <PageActions>
      <RetryNowAction
        ids={failed === undefined ? [] : [failed.id]}
        size="compact-xs"
        isHidden={failed === undefined}
      />
    </PageActions>
  );
};

/** The running member, or the reason why there is none. */
const NowSection = ({ thread: { inProgress, head }, members }: ThreadProps & MembersProps) => {
  const running = inProgress && visibleTask(inProgress);
  const visibleHead = head && visibleTask(head);
  return (
    <Section title="Now" aside={<RetryThreadAction members={members} />}>
      {running !== null && (
        <>
          <p className="state-line">
            <StatusBadge status="running" /> <TaskLink id={running.id} />{' '}
            <span className="faint">
              attempt {running.attempt} of {running.maxAttempts}
            </span>{' '}
            <TakeBackAction task={running} size="compact-xs" />
          </p>
          {running.lease !== undefined && <LeaseFacts lease={running.lease} queue={running.queue} />}
        </>
      )}
      {inProgress !== null && running === null && (
        <p className="state-line">
          <StatusBadge status="running" /> a task in a queue that you may not read
        </p>
      )}
      {inProgress === null && visibleHead !== null && <IdleReason head={visibleHead} />}
      {inProgress === null && visibleHead === null && <p className="state-line">No task is running.</p>}
    </Section>
  );
};

/** Returns the member that would be the head without this one. */
const memberAfterHead = (head: TaskSummary, members: readonly ThreadMember[]): VisibleHead => {
  const at = members.findIndex((member) => !('hidden' in member) && member.id === head.id);
  const after = members.slice(at + 1).find((member) => 'hidden' in member || member.state !== 'IN_PROGRESS');
  return after === undefined ? null : (visibleTask(after) ?? 'hidden');
};

const HeadComparison = ({ head, other }: { readonly head: TaskSummary; readonly other: TaskSummary }) => {
  const zone = zoneName(useZone());
  const { headTime, otherTime, decidedBy, reason } = describeOrder(head, other, zone);
  return (
    <p className="comparison" data-decided-by={decidedBy} title={`Times in ${zone}`}>
      <span className="comparison-member">
        <span className="comparison-time">{headTime}</span>, id{' '}
        <span className="comparison-id">{head.id}</span>
      </span>{' '}
      comes before{' '}
      <span className="comparison-member">
        <span className="comparison-time">{otherTime}</span>, id{' '}
        <span className="comparison-id">
          <TaskLink id={other.id} />
        </span>
      </span>
      : <strong>{reason}</strong>.
    </p>
  );
};

interface HeadReasonProps {
  readonly head: TaskSummary;
  /** Null while they are unknown. */
  readonly members: readonly ThreadMember[] | null;
}

const HeadReason = ({ head, members }: HeadReasonProps) => {
  if (members === null) return <p className="state-line faint">The task after it is not known yet.</p>;
  const other = memberAfterHead(head, members);
  if (other === null) return <p className="state-line faint">No other task is waiting.</p>;
  if (other === 'hidden')
    return <p className="state-line faint">The task after it is in a queue that you may not read.</p>;
  return (
    <details className="head-proof">
      <summary>Why this task?</summary>
      <HeadComparison head={head} other={other} />
    </details>
  );
};

/** The head, and the comparison that makes it the head (R2). */
const HeadSection = ({ thread, members }: ThreadProps & Pick<HeadReasonProps, 'members'>) => {
  const head = thread.head && visibleTask(thread.head);
  return (
    <Section title="Head">
      {thread.head === null && <p className="state-line faint">No task is waiting.</p>}
      {thread.head !== null && head === null && (
        <p className="state-line">The head is in a queue that you may not read.</p>
      )}
      {head !== null && (
        <>
          <p className="state-line">
            Task <TaskLink id={head.id} /> {thread.hold === null ? 'is next' : 'waits until the hold ends'}.{' '}
            <TaskBadge task={head} />
          </p>
          {thread.hold?.deadTaskId !== undefined && thread.hold.deadTaskGone !== true && (
            <p className="state-line">A restart puts task {thread.hold.deadTaskId} in front of it.</p>
          )}
          {thread.pinned && thread.inProgress === null ? (
            <p className="state-line">It stays in front: no task overtakes it.</p>
          ) : (
            <HeadReason head={head} members={members} />
          )}
        </>
      )}
    </Section>
  );
};

const nextSentences = (thread: ThreadView, readAtMs: number, context: TimeContext): string[] => {
  const { inProgress, ifItFails, next } = thread;
  const head = thread.head && (visibleTask(thread.head) ?? 'hidden');
  if (thread.hold !== null) return ['No task starts until the hold ends.'];
  if (inProgress === null) {
    if (head === null || head === 'hidden' || next === undefined) return [];
    return [describeHeadStep(next, head, context)];
  }
  const running = visibleTask(inProgress);
  const completion = describeCompletion(running?.id ?? null, head, context);
  return running === null || ifItFails === undefined
    ? [completion]
    : [
        completion,
        describeFailure(agedForecast(ifItFails, context.nowMs - readAtMs), running, head, context),
      ];
};

const NextSection = ({ thread, readAtMs }: ThreadProps & { readonly readAtMs: number }) => {
  const context = { nowMs: useNow(), zone: zoneName(useZone()) };
  const sentences = nextSentences(thread, readAtMs, context).filter((sentence) => sentence !== '');
  return (
    <Section title="Next">
      {sentences.length === 0 && <p className="state-line faint">The next step is not known.</p>}
      {sentences.map((sentence) => (
        <p className="state-line" key={sentence.slice(0, 8)}>
          {sentence}
        </p>
      ))}
    </Section>
  );
};

interface ThreadDetailsProps extends ThreadProps {
  readonly readAtMs: number;
  readonly threadKey: ThreadKey;
  readonly children: ReactNode;
}

const ThreadDetails = ({ thread, readAtMs, threadKey, children }: ThreadDetailsProps) => {
  const members = useMembers(threadKey);
  return (
    <>
      {thread.hold !== null && <HoldBanner thread={threadKey} hold={thread.hold} />}
      <div className="thread-state">
        <NowSection thread={thread} members={members} />
        <HeadSection
          thread={thread}
          members={
            members.isLoading || members.loadError !== null ? null : members.rows.map(({ member }) => member)
          }
        />
        <NextSection thread={thread} readAtMs={readAtMs} />
      </div>
      {children}
      <ThreadTasks thread={threadKey} members={members} view={thread} />
    </>
  );
};

const Scope = ({ thread: { size, queue } }: ThreadProps) => (
  <span className="faint">
    {formatCounted(size, 'task')} waiting or running
    {queue !== null && ' in queue '}
    {queue !== null && <QueueLink queue={queue} />}
  </span>
);

const isNotFound = (error: Error | null): boolean =>
  error instanceof SpoolProblem && error.code === 'thread_not_found';

const parseSpan = (text: string | undefined): TimeSpan | null => {
  const [fromMs = Number.NaN, toMs = Number.NaN] = (text ?? '').split('-').map(Number);
  return fromMs < toMs ? { fromMs, toMs } : null;
};

/** One thread: its running member, its head, its next step, its history and its tasks. */
export const ThreadPage = () => {
  const { threadId, queue, runs } = route.useSearch();
  const navigate = route.useNavigate();
  const threadKey: ThreadKey = { threadId, queue };
  const query = useThread(threadKey);
  const selectSpan = (span: TimeSpan | null) =>
    void navigate({
      search: (before) => ({
        ...before,
        runs: span === null ? undefined : `${Math.round(span.fromMs)}-${Math.round(span.toMs)}`,
      }),
      replace: true,
    });
  const history = (
    <HistorySection
      thread={threadKey}
      isRunning={(query.data?.inProgress ?? null) !== null}
      selectedSpan={parseSpan(runs)}
      onSelectSpan={selectSpan}
    />
  );
  return (
    <Page
      title={`Thread ${threadId}`}
      aside={
        query.data !== undefined &&
        !isNotFound(query.error) && (
          <>
            <Scope thread={query.data} />
            <PageActions>
              <HoldAction thread={threadKey} isHeld={query.data.hold !== null} />
            </PageActions>
          </>
        )
      }
    >
      {isNotFound(query.error) ? (
        <>
          <EmptyThreadHold thread={threadKey} />
          <p className="page-text">No task of this thread waits or runs.</p>
          <FinishedTasks thread={threadKey} />
          {history}
        </>
      ) : (
        <QueryResult query={query}>
          {(thread) => (
            <BelowProblems subject={{ type: 'thread', id: threadId, scope: thread.queue }}>
              <ThreadDetails readAtMs={query.dataUpdatedAt} thread={thread} threadKey={threadKey}>
                {history}
              </ThreadDetails>
            </BelowProblems>
          )}
        </QueryResult>
      )}
    </Page>
  );
};
