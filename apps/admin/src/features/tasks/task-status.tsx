import type { TaskPhase, TaskState, TaskSummary } from '@spool/contracts';
import type { ReactNode } from 'react';
import { useAllOverrides } from '../../api/overrides.js';
import { serverNowMs } from '../../ui/time/clock.js';
import { useNow } from '../../ui/time/time.js';
import './task-status.css';

/** The status of a task as the console shows it: the phase of an ENQUEUED task, otherwise its state. */
export type TaskStatus = TaskPhase | 'running' | 'done' | 'dead' | 'restarted' | 'forwarded' | 'cancelled';

const statusOfState: Record<Exclude<TaskState, 'ENQUEUED'>, TaskStatus> = {
  IN_PROGRESS: 'running',
  COMPLETED: 'done',
  DEAD: 'dead',
  RESTARTED: 'restarted',
  FORWARDED: 'forwarded',
  CANCELLED: 'cancelled',
};

type StatefulTask = Pick<
  TaskSummary,
  'state' | 'phase' | 'attempt' | 'scheduledAt' | 'expired' | 'supersededBy'
>;

type KeyedTask = StatefulTask & Pick<TaskSummary, 'queue' | 'limitKey'>;

type MarkedTask = KeyedTask & Pick<TaskSummary, 'reserved' | 'possiblyRun'>;

/** A retry that is not first in its thread has the phase `waiting`, though it could not run yet in any case. */
export const isWaitingInBackoff = ({ phase, attempt, scheduledAt }: StatefulTask, nowMs: number): boolean =>
  phase === 'waiting' && attempt > 0 && Date.parse(scheduledAt) > nowMs;

/** Returns the status of a task. */
export const statusOf = (task: StatefulTask, nowMs = serverNowMs()): TaskStatus => {
  if (task.state !== 'ENQUEUED') return statusOfState[task.state];
  return isWaitingInBackoff(task, nowMs) ? 'backoff' : (task.phase ?? 'ready');
};

/** The word for a status. */
export const statusLabel = (status: TaskStatus): string => (status === 'done' ? 'completed' : status);

/** The word for the status of a task. A task that died of its expiry stays `dead`, because it needs an operator. */
export const taskStatusLabel = (task: StatefulTask, nowMs = serverNowMs()): string => {
  if (task.state === 'CANCELLED' && task.expired === true) return 'expired';
  return task.state === 'CANCELLED' && task.supersededBy !== undefined
    ? 'superseded'
    : statusLabel(statusOf(task, nowMs));
};

/** What the phases of an enqueued task mean. */
export const phaseMeanings: Readonly<Record<TaskPhase, string>> = {
  ready: 'Due, and free for a worker to take.',
  waiting: 'Behind another task of the same thread, or in a held thread.',
  scheduled: 'Not due yet, and never tried.',
  backoff: 'Failed, and waiting for the time of the next attempt.',
  paused: 'In a paused queue.',
};

const meanings: Readonly<Partial<Record<TaskStatus, string>>> = phaseMeanings;

/** What a status means, unless its word says it. */
export const meaningOf = (status: TaskStatus): string | undefined => meanings[status];

/** Icons on a 16-unit grid that differ in shape, not only in colour. */
const shapes: Record<TaskStatus, ReactNode> = {
  ready: <circle cx="8" cy="8" r="5.25" />,
  scheduled: (
    <>
      <circle cx="8" cy="8" r="5.75" />
      <path d="M8 4.75V8l2.25 1.5" />
    </>
  ),
  backoff: <path d="M12.9 9.6A5.25 5.25 0 1 1 11.7 4.3L13 5.6M13 2.75V5.6h-2.85" />,
  waiting: <path d="M3 4.5h10M3 8h10M3 11.5h6" />,
  paused: <path d="M5.75 3.75v8.5M10.25 3.75v8.5" strokeWidth="2.25" />,
  running: (
    <>
      <circle cx="8" cy="8" r="5.25" />
      <path d="M8 2.75a5.25 5.25 0 0 1 0 10.5z" fill="currentColor" />
    </>
  ),
  done: <path d="M3 8.5 6.5 12 13 4.5" />,
  dead: <path d="M5.5 2h5L14 5.5v5L10.5 14h-5L2 10.5v-5z" fill="currentColor" stroke="none" />,
  restarted: <path d="M3 8h9M8.5 4.25 12.25 8 8.5 11.75" />,
  cancelled: <path d="m4 4 8 8M12 4l-8 8" />,
  forwarded: <path d="M2.5 11.5V9a3 3 0 0 1 3-3H13M9.75 2.75 13 6 9.75 9.25" />,
};

/** The icon of a status. */
export const StatusIcon = ({ status }: { readonly status: TaskStatus }) => (
  <svg className="status-icon" data-status={status} viewBox="0 0 16 16" aria-hidden="true">
    {shapes[status]}
  </svg>
);

interface StatusBadgeProps {
  readonly status: TaskStatus;
  /** The text beside the icon; the status by default. */
  readonly label?: string;
  readonly meaning?: string | undefined;
}

/** A status as icon and text. */
export const StatusBadge = ({
  status,
  label = statusLabel(status),
  meaning = label === status ? meaningOf(status) : undefined,
}: StatusBadgeProps) => (
  <span className="status" data-status={status} title={meaning}>
    <StatusIcon status={status} />
    {label}
  </span>
);

interface BadgeProps {
  readonly task: KeyedTask;
  readonly suffix?: string;
}

/** All badges share one read of the overrides. Only if that is cut, a badge asks for its own key. */
const useIsKeyPaused = (task: KeyedTask): boolean => {
  const all = useAllOverrides().data;
  const own = useAllOverrides(all?.isWhole === false ? (task.limitKey ?? '') : '').data;
  return ((own ?? all)?.items ?? []).some(
    ({ queue, limitKey, pause }) => pause !== null && queue === task.queue && limitKey === task.limitKey,
  );
};

/** A task of a paused key keeps the phase `ready`. */
const ReadyBadge = ({ task, suffix = '' }: BadgeProps) =>
  useIsKeyPaused(task) ? (
    <StatusBadge status="paused" label={`paused${suffix}`} meaning="Ready, but its limit key is paused." />
  ) : (
    <StatusBadge status="ready" label={`ready${suffix}`} />
  );

/** The status of a task in one word. */
export const BriefTaskBadge = ({ task, suffix = '' }: BadgeProps) => {
  const nowMs = useNow();
  const status = statusOf(task, nowMs);
  if (status === 'ready' && task.limitKey !== undefined) return <ReadyBadge task={task} suffix={suffix} />;
  return <StatusBadge status={status} label={taskStatusLabel(task, nowMs) + suffix} />;
};

/** The status of a task, with the marks of lookahead (A1, A6). */
export const TaskBadge = ({ task }: { readonly task: MarkedTask }) => {
  const nowMs = useNow();
  if (task.reserved === true) return <StatusBadge status={statusOf(task, nowMs)} label="reserved" />;
  return <BriefTaskBadge task={task} suffix={task.possiblyRun === true ? ', possibly run' : ''} />;
};
