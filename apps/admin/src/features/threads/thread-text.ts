import {
  type Cause,
  type DeadTask,
  type FailureForecast,
  type NextStep,
  type TaskSummary,
  type ThreadRun,
} from '@spool/contracts';
import type { MemberRow } from '../../api/threads.js';
import {
  formatPreciseDuration,
  formatRelativeTime,
  formatTime,
  formatTimeOfDay,
  isoTime,
  minuteMs,
} from '../../ui/format.js';
import {
  describeFreeSlot,
  describeLimit,
  describePause,
  describeStart,
  isEndOfKeyPause,
} from '../tasks/explanation.js';

/** The current time, and the name of the zone of times in sentences. */
export interface TimeContext {
  readonly nowMs: number;
  readonly zone: string;
}

const dateOf = (at: string, zone: string): string => formatTime(at, zone).slice(0, 10);

/** Formats a time without seconds when it is not close, and with a date when it is another day. */
const formatBriefTime = (at: string, { nowMs, zone }: TimeContext): string => {
  const isClose = Math.abs(Date.parse(at) - nowMs) < minuteMs;
  const time = formatTimeOfDay(at, zone).slice(0, isClose ? 8 : 5);
  const date = dateOf(at, zone);
  return date === dateOf(isoTime(nowMs), zone) ? time : `${date} ${time}`;
};

interface Comparison {
  /** The times of both, with dates when these differ. */
  readonly headTime: string;
  readonly otherTime: string;
  readonly decidedBy: 'time' | 'id';
  readonly reason: string;
}

/** Compares a head with the member after it (R2): the earlier time is first, and at the same time the smaller id. */
export const describeOrder = (head: TaskSummary, other: TaskSummary, zone: string): Comparison => {
  const isSameDay = dateOf(head.scheduledAt, zone) === dateOf(other.scheduledAt, zone);
  const timeOf = ({ scheduledAt }: TaskSummary): string =>
    isSameDay ? formatTimeOfDay(scheduledAt, zone) : formatTime(scheduledAt, zone).slice(0, 23);
  const isSameTime = head.scheduledAt === other.scheduledAt;
  return {
    headTime: timeOf(head),
    otherTime: timeOf(other),
    decidedBy: isSameTime ? 'id' : 'time',
    reason: isSameTime ? 'same time, smaller id' : 'earlier time',
  };
};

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
    : { ...forecast, at: isoTime(Date.parse(forecast.at) + Math.max(0, ageMs)) };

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

/** The outcome of a run; `running` until it has ended. */
export const runOutcome = ({ outcome }: ThreadRun): 'running' | 'completed' | 'failed' | 'lapsed' =>
  outcome ?? 'running';

/** Describes the outcome of a run. */
export const describeOutcome = ({ outcome }: ThreadRun): string => outcome ?? 'is running';

/** Describes the times and the duration of a run. */
export const describeRunTime = ({ startedAt, endedAt }: ThreadRun, zone: string): string => {
  const start = formatTime(startedAt, zone).slice(0, 23);
  if (endedAt === null) return `since ${start}`;
  const durationMs = Date.parse(endedAt) - Date.parse(startedAt);
  return `${start} to ${formatTimeOfDay(endedAt, zone)}, ${formatPreciseDuration(durationMs)}`;
};

const overtakeReasons = {
  backoff: 'waited for its retry',
  restart: 'was restarted',
};

/** Describes whom a run passed; empty for nobody, and for a task that was not due yet. */
export const describeOvertake = ({ overtook }: ThreadRun): string =>
  overtook === undefined || overtook.reason === 'scheduled_at'
    ? ''
    : `; it overtook task ${overtook.taskId}, which ${overtakeReasons[overtook.reason]}`;

/** Describes a run in one sentence. */
export const describeRun = (run: ThreadRun, zone: string): string =>
  `${run.type === undefined ? '' : `${run.type}: `}Task ${run.taskId}, attempt ${run.attempt}, ${describeOutcome(run)} on ${run.workerId}, ${describeRunTime(run, zone)}${describeOvertake(run)}`;

/** A row of the thread's tasks: a member, a hidden member, or a dead task at the position of its restart. */
export type ThreadTaskRow =
  | { readonly kind: 'member'; readonly key: string; readonly position: number; readonly task: TaskSummary }
  | { readonly kind: 'hidden'; readonly key: string; readonly position: number }
  | { readonly kind: 'dead'; readonly key: string; readonly task: DeadTask };

const memberRow = ({ member, key }: MemberRow, index: number): ThreadTaskRow =>
  'hidden' in member
    ? { kind: 'hidden', key, position: index + 1 }
    : { kind: 'member', key, position: index + 1, task: member };

interface ThreadFacts {
  readonly nowMs: number;
  /** Whether all members are loaded. */
  readonly isComplete: boolean;
  /** The dead task that holds the thread: it returns to the front (R23). */
  readonly holdingId?: string | undefined;
  /** Whether the first member stays in front (R24). */
  readonly isPinned?: boolean | undefined;
}

/**
 * Inserts the dead tasks into the members of a thread. A restart arrives now (R9): after every member that is due, and
 * before every member that is not. The dead tasks are left out while that position is not loaded.
 */
export const threadTaskRows = (
  members: readonly MemberRow[],
  dead: readonly DeadTask[],
  { nowMs, isComplete, holdingId, isPinned = false }: ThreadFacts,
): ThreadTaskRow[] => {
  const rows = members.map(memberRow);
  const firstFuture = rows.findIndex(
    (row, place) =>
      row.kind === 'member' && !(isPinned && place === 0) && Date.parse(row.task.scheduledAt) > nowMs,
  );
  const deadRow = (task: DeadTask): ThreadTaskRow => ({ kind: 'dead', key: `dead ${task.id}`, task });
  const front = dead.filter(({ id }) => id === holdingId).map(deadRow);
  if (firstFuture < 0 && !isComplete) return [...front, ...rows];
  const at = firstFuture < 0 ? rows.length : firstFuture;
  const others = dead.filter(({ id }) => id !== holdingId).map(deadRow);
  return [...front, ...rows.slice(0, at), ...others, ...rows.slice(at)];
};
