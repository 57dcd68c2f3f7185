import {
  describeAuthor,
  describeKeyPause,
  describeLimit,
  type Cause as LimitCause,
  type OverrideTerms,
  type StuckReason,
  type TaskSummary,
  type ThreadStrip,
} from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { formatDuration } from '../../ui/format.js';
import { Name } from '../../ui/text/name.js';
import { IsolatedText } from '../../ui/text/text.js';
import { useNow } from '../../ui/time/time.js';
import { visibleTask } from '../addresses/links.js';
import { QueueName } from '../addresses/queue-name.js';
import { ErrorCause } from '../errors/error-cause.js';
import { AuthoredText } from '../reads/authored-text.js';
import { EndHoldAction, SkipGoneAction } from '../task-actions/death-hold.js';
import { RetryNowAction } from '../task-actions/retry-now.js';
import { TakeBackAction } from '../task-actions/take-back.js';

interface StripProps {
  readonly strip: ThreadStrip;
}

/** The task at the front; null if there is none, or if the operator may not read it. */
export const frontOf = ({ front }: ThreadStrip): TaskSummary | null => front && visibleTask(front);

/** The dead task that holds a thread, if the operator may read it. */
export const holdingTaskOf = (strip: ThreadStrip): TaskSummary | undefined => {
  const front = frontOf(strip);
  return front !== null && front.id === strip.hold?.deadTaskId ? front : undefined;
};

const headlines: Readonly<Record<StuckReason, string>> = {
  held: 'Held',
  retry: 'Blocked',
  'long-run': 'Blocked',
  // The time is that of the wait, which may have begun before the pause or after it.
  paused: 'Not started',
  'open-breaker': 'Not started',
  'no-workers': 'Not started',
  'no-worker-for-type': 'Not started',
  ready: 'Not started',
};

/** How long a thread has been stuck; nothing if it is not. */
export const StuckHeadline = ({ strip }: StripProps) => {
  const nowMs = useNow();
  if (strip.stuck === null) return null;
  const { reason, since } = strip.stuck;
  return (
    <strong className="stuck-headline" data-dead={frontOf(strip)?.state === 'DEAD'}>
      {headlines[reason]} for {formatDuration(Math.max(0, nowMs - Date.parse(since)))}
    </strong>
  );
};

const describeStuck = (
  reason: Exclude<StuckReason, 'held'>,
  { queue, type, lease }: TaskSummary,
): ReactNode => {
  const queueName = <QueueName queue={queue} />;
  const worker = lease === undefined ? 'its worker' : <Name text={lease.workerId} isPlain />;
  const typeName = type === null ? 'tasks without a type' : <Name text={type} isPlain isType />;
  return {
    retry: 'The tasks wait behind a retry.',
    'long-run': <>The run on {worker} takes unusually long.</>,
    paused: <>Queue {queueName} is paused.</>,
    'open-breaker': <>The breaker of {queueName} is open.</>,
    'no-workers': <>No worker asks for tasks of {queueName}.</>,
    'no-worker-for-type': (
      <>
        No worker of {queueName} takes {typeName}.
      </>
    ),
    ready: <>The task is ready in queue {queueName}.</>,
  }[reason];
};

const describeOverride = (
  { obstacle }: ThreadStrip,
  { limitKey, queue }: TaskSummary,
  terms: OverrideTerms,
): string =>
  obstacle === 'paused'
    ? `Key ${describeKeyPause(limitKey, queue, terms)}.`
    : `Key ${limitKey ?? ''} has its own limits, set ${describeAuthor(terms)}.`;

/** Why a thread is stuck, or what is already known to keep its tasks waiting. */
const reasonOf = (strip: ThreadStrip): StuckReason | undefined => {
  const isBehindRetry = frontOf(strip)?.phase === 'backoff' && strip.waiting.length > 0;
  const ofLimit = strip.limit === undefined ? undefined : 'ready';
  return strip.stuck?.reason ?? strip.obstacle ?? (isBehindRetry ? 'retry' : ofLimit);
};

const LimitText = ({ limit }: { readonly limit: LimitCause }) => {
  const clause = describeLimit(limit, useNow());
  const text = `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;
  return <AuthoredText text={text} title={text} />;
};

const Cause = ({ strip }: StripProps) => {
  const { hold, rootCause, headline } = strip;
  const reason = reasonOf(strip);
  const front = frontOf(strip);
  const error = front?.error && (
    <ErrorCause error={front.error} rootCause={rootCause} headline={headline} inline />
  );
  if (front?.state === 'DEAD') return error;
  if (hold?.deadTaskId !== undefined)
    return `Task ${hold.deadTaskId} died${hold.deadTaskGone === true ? ' and is gone' : ''}.`;
  if (hold !== null) return <IsolatedText text={hold.reason} title={hold.reason} />;
  if (front === null) return strip.front !== null && 'The task is in a queue that you may not read.';
  if (front.phase === 'backoff' && error !== undefined) return error;
  if (strip.limit !== undefined) return <LimitText limit={strip.limit} />;
  if (strip.override !== undefined) {
    const text = describeOverride(strip, front, strip.override);
    return <AuthoredText text={text} title={text} />;
  }
  if (reason !== undefined && reason !== 'held')
    return <span className="phrase">{describeStuck(reason, front)}</span>;
  return (
    front.lease !== undefined && (
      <span className="phrase faint">
        Running on <Name text={front.lease.workerId} isPlain />
      </span>
    )
  );
};

const size = 'compact-xs';

const Remedy = ({ strip }: StripProps) => {
  const { threadId, queue, hold } = strip;
  const reason = reasonOf(strip);
  const front = frontOf(strip);
  if (front === null && strip.front !== null) return null;
  if (hold !== null) {
    const { deadTaskId, deadTaskGone } = hold;
    const shared = { thread: { threadId, queue: queue ?? undefined }, hold, size };
    if (deadTaskId === undefined) return <EndHoldAction {...shared} action="release" />;
    if (deadTaskGone === true) return <SkipGoneAction {...shared} deadTaskId={deadTaskId} />;
    return <EndHoldAction key={deadTaskId} {...shared} task={holdingTaskOf(strip)} action="retry" />;
  }
  if (front === null) return null;
  if (reason === 'retry') return <RetryNowAction ids={[front.id]} size={size} />;
  if (reason === 'long-run') return <TakeBackAction task={front} size={size} />;
  return (
    <Link to="/queues/$queue" params={{ queue: front.queue }}>
      Open queue
    </Link>
  );
};

/** For a thread that is stuck or cannot go on, its cause and the action that helps. For a running thread its worker. */
export const StripStatus = ({ strip }: StripProps) => (
  <>
    {reasonOf(strip) !== undefined && (
      <div className="strip-remedy">
        {strip.stuck === null ? <span className="faint">Waiting</span> : <StuckHeadline strip={strip} />}
        <Remedy strip={strip} />
      </div>
    )}
    <div className="strip-cause">
      <Cause strip={strip} />
    </div>
  </>
);
