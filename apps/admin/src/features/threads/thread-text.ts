import type { DeadTask, TaskSummary, ThreadRun } from '@spool/contracts';
import type { MemberRow } from '../../api/threads.js';
import { formatPreciseDuration, formatTime, formatTimeOfDay } from '../../ui/format.js';

const dateOf = (at: string, zone: string): string => formatTime(at, zone).slice(0, 10);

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
