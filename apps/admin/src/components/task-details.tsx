import type { TaskAttempt, TaskDetail, TaskError } from '@spool/contracts';
import type { ReactNode } from 'react';
import { useTask } from '../api/tasks.js';
import { formatPreciseDuration } from '../format.js';
import { timeColumn, type Column } from '../table/column.js';
import { DataTable } from '../table/data-table.js';
import { CopyIcon } from './buttons.js';
import { QueryResult } from './error-notice.js';
import { QueueLink, TagLinks, TaskLink, ThreadLink } from './links.js';
import { Facts } from './page.js';
import { SidePanel } from './side-panel.js';
import { TaskActions } from './task-actions.js';
import { StatusBadge, statusOf } from './task-status.js';
import { IsolatedText, UntrustedText } from './text.js';
import { AbsoluteTime, RelativeTime } from './time.js';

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

/** The facts of a task. */
export const TaskFacts = ({ task }: { readonly task: TaskDetail }) => {
  const { lease, restartedFrom, restartedAs, forwardedAs, deadLetter, traceId, traceUrl } = task;
  return (
    <Facts
      facts={{
        Queue: <QueueLink queue={task.queue} />,
        Thread: task.threadId !== null && (
          <CopiedId label="thread" text={task.threadId}>
            <ThreadLink threadId={task.threadId} queue={task.queue} />
          </CopiedId>
        ),
        Type: task.type !== null && <UntrustedText text={task.type} />,
        Tags: task.tags !== undefined && <TagLinks tags={task.tags} />,
        Attempt: `${task.attempt} of ${task.maxAttempts}`,
        'Refunded attempts': task.refundedAttempts,
        Priority: task.priority,
        'Limit key': task.limitKey !== undefined && <UntrustedText text={task.limitKey} />,
        Scheduled: <PreciseTime at={task.scheduledAt} />,
        Enqueued: <PreciseTime at={task.enqueuedAt} />,
        Finished: task.finishedAt !== undefined && <PreciseTime at={task.finishedAt} />,
        Worker: lease !== undefined && <CopiedId label="worker" text={lease.workerId} />,
        Started: lease !== undefined && <PreciseTime at={lease.startedAt} />,
        'Last heard': lease !== undefined && <PreciseTime at={lease.heardAt} />,
        'Lease lapses': lease !== undefined && <PreciseTime at={lease.expiresAt} />,
        'Restarted from': restartedFrom !== undefined && <TaskLink id={restartedFrom} />,
        'Restarted as': restartedAs !== undefined && <TaskLink id={restartedAs} />,
        'Forwarded as': forwardedAs !== undefined && <TaskLink id={forwardedAs} />,
        'Dead letter of': deadLetter !== undefined && <TaskLink id={deadLetter.taskId} />,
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

/** Returns the last error of a task. Only the history contains the stack. */
export const lastErrorOf = (task: TaskDetail): TaskError | undefined =>
  task.history.findLast((attempt) => attempt.error !== undefined)?.error ?? task.error;

const attemptDuration = ({ startedAt, endedAt }: TaskAttempt): string =>
  endedAt === null ? '–' : formatPreciseDuration(Date.parse(endedAt) - Date.parse(startedAt));

const attemptColumns: readonly Column<TaskAttempt>[] = [
  { name: 'Attempt', width: 70, cell: ({ attempt }) => attempt },
  { name: 'Outcome', width: 90, cell: ({ outcome }) => outcome ?? 'running' },
  {
    name: 'Worker',
    width: 150,
    showsOnPhone: false,
    cell: ({ workerId }) => <UntrustedText text={workerId} />,
  },
  {
    name: 'Error',
    cell: ({ error }) => error !== undefined && <IsolatedText title={error.message} text={error.message} />,
  },
  { name: 'Took', width: 80, align: 'end', showsOnPhone: false, cell: attemptDuration },
  timeColumn('Started', ({ startedAt }) => startedAt),
];

/** The attempts of a task, in order. */
export const AttemptTable = ({ attempts }: { readonly attempts: readonly TaskAttempt[] }) =>
  attempts.length === 0 ? (
    <p className="faint section-text">It has not been dequeued yet.</p>
  ) : (
    <DataTable
      label="Attempts"
      columns={attemptColumns}
      rows={attempts}
      rowKey={({ attempt, startedAt }) => `${attempt} ${startedAt}`}
    />
  );

interface TaskPanelProps {
  readonly id: string;
  readonly label: string;
  readonly onClose: () => void;
  readonly children: (task: TaskDetail) => ReactNode;
}

/** The panel of a task beside its list: status, actions, and the given content. */
export const TaskPanel = ({ id, label, onClose, children }: TaskPanelProps) => {
  const query = useTask(id);
  return (
    <SidePanel
      label={label}
      title={
        <>
          Task <TaskLink id={id} />
        </>
      }
      aside={query.data !== undefined && <StatusBadge status={statusOf(query.data)} />}
      onClose={onClose}
    >
      <QueryResult query={query}>
        {(task) => (
          <>
            <div className="panel-actions">
              <TaskActions task={task} onDeleted={onClose} />
            </div>
            {children(task)}
          </>
        )}
      </QueryResult>
    </SidePanel>
  );
};
