import type { TaskDetail } from '@spool/contracts';
import type { ReactNode } from 'react';
import { useIsEdited } from '../../api/payload-edit.js';
import { CopyIcon } from '../../ui/buttons/buttons.js';
import { Facts } from '../../ui/page/page.js';
import { IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { AbsoluteTime, RelativeTime } from '../../ui/time/time.js';
import { JoinLink, LimitKeyLink, QueueLink, TagLinks, TaskLink, ThreadLink } from '../addresses/links.js';

/** A time to the millisecond, and how long ago that is. */
const PreciseTime = ({ at }: { readonly at: string }) => (
  <span className="precise-time">
    <AbsoluteTime at={at} />
    <RelativeTime at={at} />
  </span>
);

interface CopiedIdProps {
  /** The kind of id, such as `thread`. */
  readonly label: string;
  readonly text: string;
  readonly children?: ReactNode;
}

/** An id, and the button that copies it. */
const CopiedId = ({ label, text, children }: CopiedIdProps) => (
  <span className="copied-id">
    {children ?? <UntrustedText text={text} />}
    <CopyIcon text={text} label={`Copy the ${label}`} />
  </span>
);

const RestartLink = ({ id }: { readonly id: string }) => (
  <span>
    <TaskLink id={id} />
    {useIsEdited(id) && ', with an edited payload'}
  </span>
);

/** The facts of a task. */
export const TaskFacts = ({ task }: { readonly task: TaskDetail }) => {
  const { lease, restartedFrom, restartedAs, forwardedAs, deadLetter, traceId, traceUrl } = task;
  const diedAt =
    task.state === 'DEAD' && task.expired !== true ? (task.history.at(-1)?.endedAt ?? null) : null;
  return (
    <Facts
      facts={{
        Died: diedAt !== null && <PreciseTime at={diedAt} />,
        Queue: <QueueLink queue={task.queue} />,
        Thread: task.threadId !== null && (
          <CopiedId label="thread" text={task.threadId}>
            <ThreadLink threadId={task.threadId} queue={task.queue} />
          </CopiedId>
        ),
        Type: task.type !== null && <UntrustedText text={task.type} />,
        Tags: task.tags !== undefined && <TagLinks tags={task.tags} />,
        'Idempotency key': task.idempotencyKey !== undefined && (
          <CopiedId label="idempotency key" text={task.idempotencyKey}>
            <IsolatedText className="untrusted" text={task.idempotencyKey} />
          </CopiedId>
        ),
        Attempt: `${task.attempt} of ${task.maxAttempts}`,
        'Refunded attempts': task.refundedAttempts,
        Priority: task.priority,
        'Limit key': task.limitKey !== undefined && <LimitKeyLink limitKey={task.limitKey} />,
        Scheduled: <PreciseTime at={task.scheduledAt} />,
        Expiry: task.expiresAt !== undefined && (
          <>
            <PreciseTime at={task.expiresAt} />
            {task.expiresBeforeDue === true && ' (before it is due, so it will not run)'}
          </>
        ),
        Enqueued: <PreciseTime at={task.enqueuedAt} />,
        Finished: task.finishedAt !== undefined && <PreciseTime at={task.finishedAt} />,
        Worker: lease !== undefined && <CopiedId label="worker" text={lease.workerId} />,
        Started: lease !== undefined && <PreciseTime at={lease.startedAt} />,
        'Last heard': lease !== undefined && <PreciseTime at={lease.heardAt} />,
        'Lease lapses': lease !== undefined && <PreciseTime at={lease.expiresAt} />,
        Join: task.joinId !== undefined && <JoinLink id={task.joinId} />,
        'Final task of join': task.join !== undefined && <JoinLink id={task.join.id} />,
        'Follows from': task.followsFrom !== undefined && <TaskLink id={task.followsFrom} />,
        'Restarted from': restartedFrom !== undefined && <TaskLink id={restartedFrom} />,
        'Restarted as': restartedAs !== undefined && <RestartLink id={restartedAs} />,
        'Forwarded as': forwardedAs !== undefined && <TaskLink id={forwardedAs} />,
        'Superseded by': task.supersededBy !== undefined && <TaskLink id={task.supersededBy} />,
        'Forwarded from': deadLetter !== undefined && <TaskLink id={deadLetter.taskId} />,
        Trace: traceId !== undefined && (
          <CopiedId label="trace id" text={traceId}>
            {traceUrl === undefined ? null : (
              <a href={traceUrl} target="_blank" rel="noreferrer" title={traceId}>
                Open the trace
              </a>
            )}
          </CopiedId>
        ),
      }}
    />
  );
};
