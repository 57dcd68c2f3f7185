import {
  describeFreeSlot,
  describeLimit,
  describePause,
  describeStart,
  isEndOfKeyPause,
  timeLabel,
  withoutPackage,
  type Cause,
  type Explanation,
  type NextStep,
  type TaskState,
  type TaskSummary,
} from '@spool/contracts';
import { unrecordedRuns } from '../overrides/override-text.js';

/** The badge and the error of a dead task say it all. */
const stateSentences: Record<Exclude<TaskState, 'ENQUEUED'>, string> = {
  IN_PROGRESS: 'It is in progress.',
  COMPLETED: 'It is completed.',
  DEAD: '',
  RESTARTED: 'It was restarted as a new task.',
  FORWARDED: 'It was forwarded to another queue as a new task.',
  CANCELLED: 'It is cancelled. It can be restored until its retention ends.',
};

const taskLabel = (id: string | undefined): string => (id === undefined ? 'another task' : `task ${id}`);

/** The task that the sentences are about, and the current time. */
interface ExplanationContext {
  readonly taskId: string | null;
  readonly nowMs: number;
}

const possessive = (taskId: string | undefined, context: ExplanationContext): string =>
  taskId === undefined || taskId === context.taskId ? 'its' : `task ${taskId}’s`;

/** The reason of a death's hold has the reported type, but an error goes by its root cause. */
const describeHold = ({ reason = '', taskId, rootCause }: Cause): string =>
  taskId === undefined
    ? reason
    : `task ${taskId} died${rootCause?.type ? `: ${withoutPackage(rootCause.type)}` : ''}`;

const describeCause = (cause: Cause, context: ExplanationContext): string => {
  const { nowMs } = context;
  if (cause.hidden === true) return 'it is behind a task in a queue that you may not read';
  switch (cause.code) {
    case 'not_due':
      return `${possessive(cause.taskId, context)} scheduled time is${timeLabel(cause.until, nowMs)}`;
    case 'backoff':
      return `${possessive(cause.taskId, context)} retry is due${timeLabel(cause.until, nowMs)}`;
    case 'behind_in_thread':
      return `it is behind ${taskLabel(cause.taskId)} in its thread`;
    case 'blocking_retry':
      return cause.taskId === context.taskId
        ? 'it waits for its own retry'
        : 'no task overtakes a retry in this thread';
    case 'thread_held':
      return `its thread is held (${describeHold(cause)})`;
    case 'in_progress':
      return cause.workerId === undefined
        ? `${taskLabel(cause.taskId)} is in progress`
        : `${taskLabel(cause.taskId)} is in progress on ${cause.workerId}`;
    case 'queue_paused':
      return describePause(cause);
    case 'in_progress_limit':
    case 'rate_limit':
    case 'breaker_open':
    case 'breaker_ramp':
      return describeLimit(cause, nowMs);
    case 'less_urgent_head':
      return `${taskLabel(cause.taskId)} waits with the less urgent priority ${cause.priority ?? ''}`;
    case 'no_worker_seen':
      return cause.queue === undefined
        ? 'no worker was seen for at least half a minute'
        : `no worker was seen on ${cause.queue} for at least half a minute`;
    case 'no_worker_for_type':
      return `no worker asks for ${possessive(cause.taskId, context)} type`;
  }
};

const subjectOf = (taskId: string | undefined, context: ExplanationContext): string =>
  taskId === undefined || taskId === context.taskId ? 'It' : `Task ${taskId}`;

/** Describes what runs next, and when; empty when that is not known. */
export const describeNextStep = (
  next: NextStep,
  context: ExplanationContext,
  causes: readonly Cause[] = [],
): string => {
  const isKeyPaused = causes.some(({ code, override }) => code === 'queue_paused' && override !== undefined);
  switch (next.code) {
    case 'ready':
      return `${subjectOf(next.taskId, context)} runs ${describeStart(next, 'its queue', causes)}.`;
    case 'at_time':
      if (isEndOfKeyPause(next, causes))
        return `The pause ends${timeLabel(next.at, context.nowMs)}. ${unrecordedRuns}`;
      return `${subjectOf(next.taskId, context)} may run${timeLabel(next.at, context.nowMs)}.`;
    case 'after_task':
      return `The next task runs as soon as ${taskLabel(next.taskId)} leaves the thread.`;
    case 'after_resume':
      return `${subjectOf(next.taskId, context)} runs when its ${isKeyPaused ? 'key' : 'queue'} is resumed.`;
    case 'after_release':
      return `The thread goes on when it is released${timeLabel(next.at, context.nowMs)}.`;
    case 'after_probe':
      return `${subjectOf(next.taskId, context)} runs as a probe, or when the breaker has closed.`;
    case 'after_slot':
      return `${subjectOf(next.taskId, context)} may run ${describeFreeSlot(next)}.`;
    case 'none':
      return '';
  }
};

/** Describes why a task is not running, from the nearest cause to the root. */
export const describeExplanation = ({ state, causes }: Explanation, context: ExplanationContext): string => {
  if (state !== 'ENQUEUED') return stateSentences[state];
  const [nearest, ...deeper] = causes.map((cause) => describeCause(cause, context));
  if (nearest === undefined) return 'It is ready.';
  return `It is not running because ${[nearest, ...deeper].join('; ')}.`;
};

/** Describes the end of a task that has expired. */
export const describeExpiry = ({ state, attempt, expiresAt }: TaskSummary, nowMs: number): string => {
  const expired = `It expired${timeLabel(expiresAt, nowMs)}, before attempt ${attempt + 1} could start.`;
  return state === 'ENQUEUED' ? expired : `${expired} ${stateSentences[state]}`.trim();
};

/** Describes the backoff of a task whose explanation is about the tasks in front of it. */
export const describeOwnBackoff = ({ attempt, scheduledAt }: TaskSummary, nowMs: number): string =>
  `Attempt ${attempt} failed, and its retry is due${timeLabel(scheduledAt, nowMs)}.`;

/** Describes a cancelled or dead task that a newer task has replaced (D5). */
export const describeReplacement = ({ state, supersededBy }: TaskSummary): string | undefined =>
  supersededBy !== undefined && (state === 'CANCELLED' || state === 'DEAD')
    ? `The newer task ${supersededBy} has replaced it.`
    : undefined;
