/** Words what a thread waits for and what it does next, alike in the console and the command line. */
import {
  describeFreeSlot,
  describeLimit,
  describePause,
  describeStart,
  isEndOfKeyPause,
} from './cause-text.js';
import type { Cause, Explanation, NextStep } from './explanation.js';
import type { TaskSummary } from './task.js';
import type { FailureForecast, Thread, ThreadMember } from './thread.js';
import { formatBriefTime, formatRelativeTime, type TimeContext } from './time-text.js';

/** A code of a later release is shown as it is. The type keeps a known code from getting here. */
const asCode = (code: never): string => String(code);

/** Follows "held", and is followed by the id of the dead task (R23). */
export const untilResolvedText = 'until somebody restarts, skips or drops task';
export const goneDeadTaskText = 'That task is no longer among the dead tasks, so it cannot be restarted.';
export const hiddenFrontText = 'The task at the front is in a queue that you may not read.';

/** A head, null for none, or `hidden` when the operator may not read it. */
export type VisibleHead = TaskSummary | 'hidden' | null;

/** The rest of a sentence that begins with the head. */
const describeHeadNext = (head: TaskSummary, context: TimeContext): string => {
  if (head.phase === 'paused') return `is next, once queue ${head.queue} is resumed.`;
  const { scheduledAt, attempt, maxAttempts } = head;
  // A due head may still wait: for a worker, a limit, a breaker or a paused key.
  if (Date.parse(scheduledAt) <= context.nowMs) return 'is next.';
  const due = `due at ${formatBriefTime(scheduledAt, context)} (${formatRelativeTime(scheduledAt, context.nowMs)})`;
  return attempt === 0
    ? `is next: it is ${due}.`
    : `is next: its attempt ${attempt + 1} of ${maxAttempts} is ${due}.`;
};

/** Describes what runs when the running member finishes. */
export const describeCompletion = (
  runningId: string | null,
  head: VisibleHead,
  context: TimeContext,
): string => {
  const when = `When ${runningId === null ? 'it' : `task ${runningId}`} finishes, `;
  if (head === null) return `${when}the thread ends, because it has no other task.`;
  if (head === 'hidden') return `${when}a task in a queue that you may not read is next.`;
  return `${when}task ${head.id} ${describeHeadNext(head, context)}`;
};

/** A forecast is about a failure at the time of its read. The task has not failed since, so its retry moves on too. */
export const agedForecast = (forecast: FailureForecast, ageMs: number): FailureForecast =>
  forecast.outcome !== 'retrying'
    ? forecast
    : { ...forecast, at: new Date(Date.parse(forecast.at) + Math.max(0, ageMs)).toISOString() };

/** Describes what happens when the running member fails. */
export const describeFailure = (
  forecast: FailureForecast,
  running: TaskSummary,
  head: VisibleHead,
  context: TimeContext,
): string => {
  const next = head === 'hidden' ? null : head;
  if (forecast.outcome === 'cancelled')
    return `If it fails, it is cancelled, because task ${forecast.supersededBy} supersedes it.`;
  if (forecast.outcome === 'dead') {
    const headNext = next === null ? '' : ` Task ${next.id} ${describeHeadNext(next, context)}`;
    return `If it fails, it is dead: this is its last attempt of ${running.maxAttempts}.${forecast.holdsThread ? ' Spool then holds the thread.' : headNext}`;
  }
  const when =
    Date.parse(forecast.at) <= context.nowMs
      ? 'at once'
      : `at about ${formatBriefTime(forecast.at, context)}`;
  const due = `If it fails, its attempt ${forecast.attempt} of ${running.maxAttempts} is due ${when}`;
  if (forecast.blocksThread) return `${due}, and no task overtakes it.`;
  return next === null || next.scheduledAt <= forecast.at ? `${due}.` : `${due}, before task ${next.id}.`;
};

/** Describes when the head of a thread without a running member runs. */
export const describeHeadStep = (
  next: NextStep,
  head: TaskSummary,
  context: TimeContext,
  causes: readonly Cause[] = [],
): string => {
  switch (next.code) {
    case 'ready':
      return `Task ${head.id} runs ${describeStart(next, head.queue, causes)}.`;
    case 'at_time':
      return next.at === undefined
        ? `Task ${head.id} runs at its scheduled time.`
        : `${isEndOfKeyPause(next, causes) ? 'The pause ends' : `Task ${head.id} runs`} at ${formatBriefTime(next.at, context)} (${formatRelativeTime(next.at, context.nowMs)}).`;
    case 'after_resume':
      return head.phase === 'paused' || head.limitKey === undefined
        ? `Task ${head.id} runs when queue ${head.queue} is resumed.`
        : `Task ${head.id} runs when key ${head.limitKey} is resumed in ${head.queue}.`;
    case 'after_release':
      return `Task ${head.id} waits until the hold ends.`;
    case 'after_probe':
      return `Task ${head.id} runs as a probe, or when the breaker of ${head.queue} has closed.`;
    case 'after_slot':
      return `Task ${head.id} may run ${describeFreeSlot(next)}.`;
    case 'after_task':
    case 'none':
      return '';
    default:
      return `Task ${head.id} waits: ${asCode(next.code)}.`;
  }
};

const describeIdleCause = (cause: Cause, head: TaskSummary, nowMs: number): string => {
  const { code, queue, until } = cause;
  const when = until === undefined ? 'later' : formatRelativeTime(until, nowMs);
  switch (code) {
    case 'queue_paused':
      return describePause({ ...cause, queue: queue ?? head.queue });
    case 'backoff':
      return `task ${head.id} waits for its attempt ${head.attempt + 1}, due ${when}`;
    case 'not_due':
      return `task ${head.id} is not due: its scheduled time is ${when}`;
    case 'no_worker_seen':
      return `no worker has asked for tasks of ${queue ?? head.queue} for at least half a minute`;
    case 'no_worker_for_type':
      return `no worker of ${queue ?? head.queue} asks for the type of task ${head.id}`;
    case 'in_progress_limit':
    case 'rate_limit':
    case 'breaker_open':
    case 'breaker_ramp':
      return describeLimit(cause, nowMs);
    case 'thread_held':
      return 'the thread is held';
    case 'blocking_retry':
      return 'no task overtakes a retry';
    case 'less_urgent_head':
    case 'behind_in_thread':
    case 'in_progress':
      return '';
    default:
      return `task ${head.id} waits for ${asCode(code)}`;
  }
};

/** Describes why no member of a thread is running, by the explanation of its head. */
export const describeIdle = (causes: readonly Cause[], head: TaskSummary, nowMs: number): string => {
  const reasons = causes
    .map((cause) => describeIdleCause(cause, head, nowMs))
    .filter((reason) => reason !== '');
  if (reasons.length === 0) return `No task is running: no worker has dequeued task ${head.id} yet.`;
  return `No task is running: ${reasons.join(', and ')}.`;
};

type ThreadState = Pick<Thread, 'inProgress' | 'head' | 'hold' | 'ifItFails'>;

const visibleOf = (member: ThreadMember | null): TaskSummary | null =>
  member === null || 'hidden' in member ? null : member;

/** The head of a thread that neither runs nor is held. Only its explanation knows of limits and breakers. */
export const waitingHeadOf = ({ inProgress, head, hold }: ThreadState): TaskSummary | null =>
  inProgress === null && hold === null ? visibleOf(head) : null;

/** Describes why the head of {@link waitingHeadOf} is not running, and when it will. */
export const describeWaitingHead = (
  head: TaskSummary,
  { causes, next }: Pick<Explanation, 'causes' | 'next'>,
  context: TimeContext,
): string => `${describeIdle(causes, head, context.nowMs)} ${describeHeadStep(next, head, context, causes)}`;

/** Describes how a held or running thread goes on; empty for any other. The thread was read `ageMs` ago. */
export const describeNextOfThread = (thread: ThreadState, ageMs: number, context: TimeContext): string => {
  const { inProgress, ifItFails } = thread;
  const head = thread.head && (visibleOf(thread.head) ?? 'hidden');
  if (thread.hold !== null)
    return head === null || head === 'hidden'
      ? 'No task starts until the hold ends.'
      : `Task ${head.id} waits until the hold ends.`;
  if (inProgress === null) return '';
  const running = visibleOf(inProgress);
  const completion = describeCompletion(running?.id ?? null, head, context);
  return running === null || ifItFails === undefined
    ? completion
    : `${completion} ${describeFailure(agedForecast(ifItFails, ageMs), running, head, context)}`;
};
