import {
  type DeadLetterRecord,
  type DeadTask,
  type DeathHold,
  type EndedJoin,
  type ItemRefusal,
  type LeasedTask,
  type NextStep,
  type RunningResult,
  type ScheduledBy,
  type shownAttributes,
  type TaskAttempt,
  type TaskSummary,
  type ThreadHold,
  redactionMark,
} from '@spool/contracts';
import { isExpiredAt } from '@spool/thread-engine';
import type { Confirmation } from '../core/change/report.js';
import type { ClaimedTask } from '../core/claim/lease-tasks.js';
import { type Caller, coversQueue } from '../shared/caller.js';
import { SpoolError } from '../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../shared/time.js';
import type { FailedAttempt } from '../store/tasks/failed-attempts.js';
import { idempotencyKeyOf, type TaskAttributes } from '../store/tasks/task-attributes.js';
import { parseTags } from '../store/tasks/task-tags.js';
import type { TaskRecord, TaskTexts } from '../store/tasks/task-views.js';
import type { HoldRecord } from '../store/threads/thread-holds.js';
import type { ThreadView } from '../store/threads/thread-views.js';
import { readTraceparent } from '../telemetry/tracing.js';
import { RawJson, RedactedJson } from './json.js';

const toEndedJoin = (stored: string): EndedJoin => {
  const { id, name, counts } = JSON.parse(stored) as EndedJoin;
  return { id, name, counts };
};

/** A property that is left out of the response when its value is null. */
const optional = <Name extends string, Value>(
  name: Name,
  value: Value | null,
): Partial<Record<Name, Value>> => {
  const part: Partial<Record<Name, Value>> = {};
  if (value !== null) part[name] = value;
  return part;
};

const toLeaseResponse = (lease: NonNullable<TaskRecord['lease']>): NonNullable<TaskSummary['lease']> => ({
  workerId: lease.workerId,
  expiresAt: isoTime(lease.expiresAtMs),
  startedAt: isoTime(lease.startedAtMs),
  heardAt: isoTime(lease.heardAtMs),
  ...optional('progress', lease.progress === null ? null : new RedactedJson(lease.progress)),
});

/** The task attributes in a response. Every property is required, so that forgetting one is a type error. */
type ShownAttributes = { [Name in keyof typeof shownAttributes]: TaskSummary[Name] };

/** The attributes that every response with a task shows. The JSON writer leaves out those that are undefined. */
export const toAttributesResponse = (
  task: Pick<TaskRecord, 'id' | 'enqueuedAtMs'>,
  attributes: TaskAttributes,
): ShownAttributes => {
  const { priority, limitKey, tags, schedule, followsFrom, joinId, endedJoin, expiresAtMs } = attributes;
  return {
    idempotencyKey: idempotencyKeyOf(task, attributes),
    priority,
    limitKey: limitKey ?? undefined,
    tags: parseTags(tags) ?? undefined,
    // The cast is safe, because the service serialised this value from the same type.
    schedule: schedule === null ? undefined : (JSON.parse(schedule) as ScheduledBy),
    followsFrom: followsFrom ?? undefined,
    joinId: joinId ?? undefined,
    join: endedJoin === null ? undefined : toEndedJoin(endedJoin),
    expiresAt: expiresAtMs === null ? undefined : isoTime(expiresAtMs),
  };
};

/** A task in a list. */
export const toTaskSummaryResponse = (task: TaskRecord): TaskSummary => ({
  id: task.id,
  queue: task.queue,
  threadId: task.threadId,
  type: task.type,
  state: task.state,
  phase: task.phase,
  ...optional('reserved', task.isReserved || null),
  ...optional('possiblyRun', task.isPossiblyRun || null),
  attempt: task.attempt,
  maxAttempts: task.maxAttempts,
  scheduledAt: isoTime(task.scheduledAtMs),
  enqueuedAt: isoTime(task.enqueuedAtMs),
  ...toAttributesResponse(task, task),
  expiresBeforeDue: (task.state === 'ENQUEUED' && isExpiredAt(task, task.scheduledAtMs)) || undefined,
  expired: task.hasExpired || undefined,
  ...optional('finishedAt', task.state === 'DEAD' ? null : isoTimeOrNull(task.endedAtMs)),
  ...optional('error', task.error),
  ...optional('resultError', task.resultError),
  ...optional('refundedAttempts', task.refundedAttempts || null),
  ...optional('lease', task.lease === null ? null : toLeaseResponse(task.lease)),
  ...optional('restartedFrom', task.restartedFrom),
  ...optional('restartedAs', task.state === 'RESTARTED' ? task.successorId : null),
  ...optional('forwardedAs', task.state === 'FORWARDED' ? task.successorId : null),
  ...optional('supersededBy', task.supersededBy),
  // The cast is safe, because the service serialised this record from the same type.
  ...optional(
    'deadLetter',
    task.deadLetter === null ? null : (JSON.parse(task.deadLetter) as DeadLetterRecord),
  ),
});

/** The JSON text in place of a stored payload, for a caller without the permission `read`. */
export const hiddenPayload = JSON.stringify(redactionMark);

/** A task with its payload and result. */
export const toTaskResponse = (task: TaskRecord, texts: TaskTexts) => ({
  ...toTaskSummaryResponse(task),
  payload: new RedactedJson(texts.payload),
  ...optional('result', texts.result === null ? null : new RedactedJson(texts.result)),
});

/** A dead task in a list. */
export const toDeadTaskResponse = (task: TaskRecord, holds?: DeathHold): DeadTask => ({
  ...toTaskSummaryResponse(task),
  diedAt: isoTime(task.endedAtMs ?? task.enqueuedAtMs),
  error: task.error ?? { type: null, message: '' },
  group: task.errorGroup ?? '',
  holds,
});

/** Lists a task's attempts in order: the failed attempts, and then the running or completed attempt. */
export const toAttemptResponses = (task: TaskRecord, failed: readonly FailedAttempt[]): TaskAttempt[] => [
  ...failed.map(toFailedAttemptResponse),
  ...lastAttempt(task),
];

const toFailedAttemptResponse = (record: FailedAttempt): TaskAttempt => ({
  attempt: record.attempt,
  workerId: record.workerId,
  startedAt: isoTime(record.startedAtMs),
  endedAt: isoTime(record.endedAtMs),
  outcome: record.lapsed ? 'lapsed' : 'failed',
  error: {
    type: record.errorType,
    message: record.errorMessage,
    ...optional('stack', record.errorStack),
  },
});

const lastAttempt = ({ attempt, lease, completion, endedAtMs }: TaskRecord): TaskAttempt[] => {
  const last = lease ?? completion;
  if (last === null) return [];
  return [
    {
      attempt,
      workerId: last.workerId,
      startedAt: isoTime(last.startedAtMs),
      endedAt: isoTimeOrNull(endedAtMs),
      outcome: lease === null ? 'completed' : null,
    },
  ];
};

/**
 * Describes what a thread's head (or a task without a thread) is waiting for: the running task, its due time, a paused
 * queue, a hold, or nothing. Task ids and times that the caller may not read are left out.
 */
export const toNextStepResponse = (
  { head, inProgress, hold }: Pick<ThreadView, 'head' | 'inProgress' | 'hold'>,
  caller: Caller,
): NextStep => {
  if (head === null) return { code: 'none' };
  if (hold !== null) return { code: 'after_release', ...optional('at', isoTimeOrNull(hold.untilMs)) };
  const step = nextStepOf(head, inProgress);
  return coversQueue(caller, (inProgress ?? head).queue) ? step : { code: step.code };
};

const nextStepOf = (head: TaskRecord, inProgress: TaskRecord | null): NextStep => {
  if (inProgress !== null) return { code: 'after_task', taskId: inProgress.id };
  switch (head.phase) {
    case 'paused':
      return { code: 'after_resume', taskId: head.id };
    case 'scheduled':
    case 'backoff':
      return { code: 'at_time', taskId: head.id, at: isoTime(head.eligibleAtMs ?? head.scheduledAtMs) };
    case 'ready':
    case 'waiting':
    case null:
      return { code: 'ready', taskId: head.id };
  }
};

/**
 * Formats a hold. `queueIds` lists the queues that the caller may access, or is null for all queues. A hold from any
 * other queue shows only its times.
 */
export const toHoldResponse = (
  hold: HoldRecord,
  queueIds: readonly number[] | null,
  goneIds?: ReadonlySet<string>,
): ThreadHold => {
  const times = { until: isoTimeOrNull(hold.untilMs), heldAt: isoTime(hold.heldAtMs) };
  if (queueIds?.includes(hold.queueId) === false) return { reason: '(hidden)', ...times, heldBy: '(hidden)' };
  return {
    reason: hold.reason,
    ...times,
    heldBy: hold.heldBy,
    ...optional('deadTaskId', hold.deadTaskId),
    ...(goneIds?.has(hold.deadTaskId ?? '') === true && { deadTaskGone: true }),
    ...optional('group', hold.group),
  };
};

/** Returns the task's `traceparent` if it is valid. A stored value can be invalid because its ids are all zeros. */
const validTraceparentOf = ({ traceparent }: TaskAttributes): string | undefined =>
  traceparent !== null && readTraceparent(traceparent) !== null ? traceparent : undefined;

/** A call that claims tasks. `arrivedAtMs` is a `performance.now()` timestamp. */
export interface DequeueCall {
  readonly queue: string;
  readonly caller: Caller;
  readonly arrivedAtMs: number;
}

const waitedMsOf = (confirmedAtMs: number, { arrivedAtMs }: DequeueCall): number =>
  Math.max(0, Math.floor(confirmedAtMs - arrivedAtMs));

/** Formats the result for a reserved task that a worker has reported as running. */
export const toRunningResponse = (
  result: Confirmation | ItemRefusal,
  call: DequeueCall,
): RunningResult | ItemRefusal => {
  if (result.status === 'error') return result;
  const { confirmedAtMs, ...confirmed } = result;
  return {
    ...confirmed,
    waitedMs: confirmed.reservedIds.length === 0 ? undefined : waitedMsOf(confirmedAtMs, call),
  };
};

/** Formats a claimed task for its worker. The payload is redacted only if the caller is a signed-in operator. */
export const toLeasedTaskResponse = (
  task: ClaimedTask,
  call: DequeueCall,
  keepaliveTimeoutMs?: number,
): LeasedTask => ({
  id: task.id,
  queue: call.queue,
  threadId: task.threadId,
  type: task.type,
  payload: call.caller.actor.type === 'operator' ? new RedactedJson(task.payload) : new RawJson(task.payload),
  attempt: task.attempt,
  maxAttempts: task.maxAttempts,
  scheduledAt: isoTime(task.scheduledAtMs),
  enqueuedAt: isoTime(task.enqueuedAtMs),
  leaseToken: task.leaseToken,
  leaseExpiresAt: isoTime(task.leaseExpiresAtMs),
  keepaliveTimeoutMs,
  traceparent: validTraceparentOf(task.attributes),
  possiblyRun: task.isPossiblyRun || undefined,
  reservation: task.reservation?.map((member) => toLeasedTaskResponse(member, call, keepaliveTimeoutMs)),
  waitedMs: task.reservation && waitedMsOf(task.confirmedAtMs, call),
  ...toAttributesResponse(task, task.attributes),
});

/** Converts a batch item's refusal to the error that a single-task call throws. */
export const errorOfRefusal = ({ code, detail, outcome }: ItemRefusal): SpoolError =>
  new SpoolError(code, detail, { facts: { outcome } });

/** The result of a batch of one. Throws the item's refusal as an error. */
export const onlyResult = <Result extends { status: string }>(
  results: readonly (Result | ItemRefusal)[],
): Result => {
  const [result] = results;
  if (result === undefined) throw new Error('A batch of one has one result.');
  if (isRefusal(result)) throw errorOfRefusal(result);
  return result;
};

const isRefusal = (result: { status: string }): result is ItemRefusal => result.status === 'error';
