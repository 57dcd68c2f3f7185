import type { ThreadView } from '@spool/client';
import {
  describeNextOfThread,
  describeWaitingHead,
  hiddenFrontText,
  limits,
  waitingHeadOf,
  type OneStrip,
  type StripGap,
  type StripTask,
  type TaskSummary,
  type ThreadMember,
  type TimeContext,
  type VisibleHead,
} from '@spool/contracts';
import type { LiveList } from '../../api/live/live-list.js';
import { useExplanation, useTask } from '../../api/tasks.js';
import type { ReadHistory } from '../../api/thread-history.js';
import type { MemberRow, ThreadKey } from '../../api/threads.js';
import { QueueLink, TaskLink, visibleTask } from '../../features/addresses/links.js';
import { ErrorCause } from '../../features/errors/error-cause.js';
import { AuthoredText } from '../../features/reads/authored-text.js';
import { describeError, PartResult } from '../../features/reads/query-result.js';
import { awaitsRetry, RetryNowAction } from '../../features/task-actions/retry-now.js';
import { TakeBackAction } from '../../features/task-actions/take-back.js';
import { describeExplanation } from '../../features/tasks/explanation.js';
import { lastErrorOf } from '../../features/tasks/task-error.js';
import { TaskBadge } from '../../features/tasks/task-status.js';
import { tasksOf } from '../../features/threads/chips.js';
import { EntryList } from '../../features/threads/history-list.js';
import { frontOf, StuckHeadline } from '../../features/threads/strip-status.js';
import { Strip } from '../../features/threads/strip.js';
import { describeOrder } from '../../features/threads/thread-text.js';
import { formatDuration } from '../../ui/format.js';
import { PageActions } from '../../ui/page/page.js';
import { IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { RelativeTime, useAgeMs, useNow, useZone, zoneName } from '../../ui/time/time.js';
import { HoldBanner } from './thread-hold.js';

type Lease = NonNullable<TaskSummary['lease']>;

/** The share of the lease below which its end is highlighted. */
const lowShare = 0.2;

/** The running time of a lease's task, and the time that is left until the lease lapses. */
const LeaseFacts = ({ lease }: { readonly lease: Lease }) => {
  const nowMs = useNow();
  const startedMs = Date.parse(lease.startedAt);
  const expiresMs = Date.parse(lease.expiresAt);
  const leftMs = Math.max(expiresMs - nowMs, 0);
  const share = Math.min(leftMs / Math.max(expiresMs - startedMs, 1), 1);
  return (
    <p className="state-line">
      Running on <UntrustedText text={lease.workerId} /> for {formatDuration(Math.max(nowMs - startedMs, 0))},
      last heard <RelativeTime at={lease.heardAt} />.{' '}
      <span className="faint lease-end" data-near={share < lowShare}>
        {leftMs === 0
          ? 'The lease has lapsed.'
          : `Without a keepalive, the lease lapses in ${formatDuration(leftMs)}.`}
      </span>
    </p>
  );
};

/** Why the head is not running, and when it will. Only its explanation knows of limits and breakers. */
const IdleReason = ({ head, context }: { readonly head: TaskSummary; readonly context: TimeContext }) => {
  const { data, error } = useExplanation(head.id);
  return (
    <p className="state-line">
      {data === undefined ? (
        'No task is running.'
      ) : (
        <AuthoredText text={describeWaitingHead(head, data, context)} />
      )}
      {data === undefined && error !== null && ` The reason is unknown: ${describeError(error)}`}
    </p>
  );
};

interface MembersProps {
  readonly members: LiveList<MemberRow>;
}

const RetryThreadAction = ({ members: { rows, removed } }: MembersProps) => {
  const nowMs = useNow();
  const failed = rows
    .flatMap(({ member, key }) => (removed.has(key) ? [] : (visibleTask(member) ?? [])))
    .filter(({ state, attempt }) => state === 'ENQUEUED' && attempt > 0);
  return (
    <PageActions>
      <RetryNowAction
        ids={failed.slice(0, limits.batchItems).map(({ id }) => id)}
        size="compact-xs"
        isHidden={!failed.some((task) => awaitsRetry(task, nowMs))}
      />
    </PageActions>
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
  if (other === null) return null;
  if (other === 'hidden')
    return <p className="state-line faint">The task after it is in a queue that you may not read.</p>;
  return (
    <details className="head-proof">
      <summary>Why this task?</summary>
      <HeadComparison head={head} other={other} />
    </details>
  );
};

/** What is known of a thread while it has a waiting or running task. */
export interface LiveThread {
  readonly view: ThreadView;
  readonly readAtMs: number;
  readonly members: LiveList<MemberRow>;
}

/** The comparison that makes a task the head (R2). */
const WhyHead = ({ live: { view, members } }: { readonly live: LiveThread }) => {
  const head = view.head && visibleTask(view.head);
  if (head === null) return null;
  if (view.pinned && view.inProgress === null)
    return <p className="state-line">Task {head.id} stays in front: no task overtakes it.</p>;
  if (view.size <= (view.inProgress === null ? 1 : 2)) return null;
  const isKnown = !members.isLoading && members.loadError === null;
  return <HeadReason head={head} members={isKnown ? members.rows.map(({ member }) => member) : null} />;
};

const NextSteps = ({ live }: { readonly live: LiveThread }) => {
  const context = { nowMs: useNow(), zone: zoneName(useZone()) };
  const ageMs = useAgeMs(live.readAtMs);
  const idleHead = waitingHeadOf(live.view);
  return (
    <>
      {idleHead === null ? (
        <p className="state-line">{describeNextOfThread(live.view, ageMs, context)}</p>
      ) : (
        <IdleReason head={idleHead} context={context} />
      )}
      <WhyHead live={live} />
    </>
  );
};

const TaskLine = ({ task }: { readonly task: TaskSummary }) => (
  <p className="state-line">
    <strong>
      <IsolatedText text={task.type ?? task.queue} />
    </strong>{' '}
    <TaskBadge task={task} />{' '}
    <span className="faint">
      Task <TaskLink id={task.id} /> in <QueueLink queue={task.queue} />
      {task.attempt > 0 && `, attempt ${task.attempt} of ${task.maxAttempts}`}
    </span>{' '}
    <TakeBackAction task={task} size="compact-xs" />
  </p>
);

/** A strip has the root cause, but only the task itself has the trace. */
const FrontError = ({
  id,
  error,
  strip,
}: { readonly strip: OneStrip } & Pick<TaskSummary, 'id' | 'error'>) => {
  const { data } = useTask(id);
  const shown = (data && lastErrorOf(data)) ?? error;
  return (
    shown !== undefined && <ErrorCause error={shown} rootCause={strip.rootCause} headline={strip.headline} />
  );
};

export const idleText = 'The thread is idle. No task of this thread waits or runs.';

interface FrontProps {
  readonly thread: ThreadKey;
  readonly strip: OneStrip;
  readonly live: LiveThread | undefined;
}

const FrontFacts = ({ thread, strip, live }: FrontProps) => {
  const front = frontOf(strip);
  return (
    <>
      {strip.hold !== null && <HoldBanner thread={thread} hold={strip.hold} strip={strip} />}
      {strip.hold === null && strip.stuck !== null && (
        <p className="state-line">
          <StuckHeadline strip={strip} />
        </p>
      )}
      {front !== null && <TaskLine task={front} />}
      {front === null && strip.front !== null && <p className="state-line">{hiddenFrontText}</p>}
      {strip.front === null && <p className="state-line">{idleText}</p>}
      {front?.lease !== undefined && <LeaseFacts lease={front.lease} />}
      {front?.error !== undefined && front.lease === undefined && (
        <FrontError key={front.id} id={front.id} error={front.error} strip={strip} />
      )}
      {live !== undefined && <NextSteps live={live} />}
    </>
  );
};

const WaitReason = ({ id }: { readonly id: string }) => {
  const { data } = useExplanation(id);
  const nowMs = useNow();
  return (
    <p className="state-line">
      {data !== undefined && <AuthoredText text={describeExplanation(data, { taskId: id, nowMs })} />}
    </p>
  );
};

const OtherFacts = ({
  task: { id, endedAt },
  live,
}: { readonly task: StripTask } & Pick<FrontProps, 'live'>) => (
  <PartResult name="Task" query={useTask(id)}>
    {(task) => (
      <>
        <TaskLine task={task} />
        {endedAt !== undefined && (
          <p className="state-line">
            It ended <RelativeTime at={endedAt} />.
          </p>
        )}
        {task.state === 'ENQUEUED' && <WaitReason id={id} />}
        {task.error !== undefined && <ErrorCause error={lastErrorOf(task) ?? task.error} />}
        {live?.view.head && visibleTask(live.view.head)?.id === id && <WhyHead live={live} />}
      </>
    )}
  </PartResult>
);

/** A gap tells only who made its task leave. The history also tells who has dropped or restarted that task. */
const GapFacts = ({ gap, history }: { readonly gap: StripGap; readonly history: ReadHistory }) => {
  const events = history.entries.filter((entry) => 'kind' in entry && entry.taskId === gap.taskId);
  const hasGap = events.some((event) => 'kind' in event && event.leftThread);
  const goneIds = gap.taskGone === true ? new Set([...history.goneIds, gap.taskId]) : history.goneIds;
  return (
    <>
      {gap.taskGone === true && <p className="state-line">Spool no longer has task {gap.taskId}.</p>}
      <EntryList entries={hasGap ? events : [...events, gap]} goneIds={goneIds} />
    </>
  );
};

const gapOf = (strip: OneStrip, selectedId: string | undefined): StripGap | undefined =>
  strip.gaps?.find(({ taskId }) => taskId === selectedId);

const otherThanFront = (strip: OneStrip, selectedId: string | undefined): StripTask | undefined =>
  tasksOf(strip).find(({ id }) => id === selectedId && id !== frontOf(strip)?.id);

/** The task whose error the panel shows, if that task has one. */
export const idOfPanelError = (strip: OneStrip, selectedId: string | undefined): string | undefined => {
  if (gapOf(strip, selectedId) !== undefined) return undefined;
  const front = frontOf(strip);
  return otherThanFront(strip, selectedId)?.id ?? (front?.lease === undefined ? front?.id : undefined);
};

interface StripWithPanelProps extends FrontProps {
  readonly history: ReadHistory;
  /** Without it, the panel follows the front. */
  readonly selectedId: string | undefined;
  readonly onSelect: (id: string | undefined) => void;
}

/** The strip of a thread, and the panel of its selected chip. */
export const StripWithPanel = ({ history, selectedId, onSelect, ...front }: StripWithPanelProps) => {
  const { strip, live } = front;
  const frontId = frontOf(strip)?.id;
  const other = otherThanFront(strip, selectedId);
  const gap = gapOf(strip, selectedId);
  const otherId = other?.id ?? gap?.taskId;
  return (
    <div className="thread-strip">
      <Strip
        strip={strip}
        selectedId={otherId ?? frontId}
        onSelect={(id) => onSelect(id === frontId || id === otherId ? undefined : id)}
      />
      <section className="chip-panel" aria-label="Selected task">
        {live !== undefined && <RetryThreadAction members={live.members} />}
        {otherId === undefined && <FrontFacts {...front} />}
        {other !== undefined && <OtherFacts task={other} live={live} />}
        {gap !== undefined && <GapFacts gap={gap} history={history} />}
      </section>
    </div>
  );
};
