/** Writes the records of dead and finished tasks, and the history of their failed attempts. */
import type { DeadLetterRecord } from '@spool/contracts';
import { decideForward, rankOf } from '@spool/thread-engine';
import { idsOf } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import {
  type AwaitedOutcome,
  insertAwaitedOutcomes,
  mayLoseOutcomes,
} from '../../store/tasks/awaited-outcomes.js';
import { idempotencyKeyOf } from '../../store/tasks/task-attributes.js';
import { insertDead } from '../../store/dead-tasks/dead-tasks.js';
import { deleteChecks } from '../../store/tasks/expiry-checks.js';
import { insertFailedAttempts } from '../../store/tasks/failed-attempts.js';
import {
  type FinishedInsert,
  insertCompletedWithoutResult,
  insertFinished,
} from '../../store/tasks/finished-tasks.js';
import { storeLapses } from '../../store/claim/suspects.js';
import { readPayloads } from '../../store/tasks/payloads.js';
import { deleteRemains } from '../../store/tasks/task-remains.js';
import type { LockedTask, LockedTasks } from './locked-tasks.js';
import {
  type ChangeTo,
  hasFailed,
  isCancellation,
  isFinal,
  isForgotten,
  isRetained,
  routeOf,
  settledTokenOf,
  targetOf,
  type Work,
} from './changes.js';
import { insertCopies, type TaskCopy } from './task-copies.js';

/**
 * Applies each queue's dead-letter policy (R6): a dead task is stored in the DLQ, forwarded to another queue, or
 * discarded. Returns a map from the id of each forwarded task to that of its copy.
 */
export const insertDeaths = async (work: Work): Promise<Map<string, string>> => {
  const { transaction, locked, changes } = work;
  const byRoute = Map.groupBy(
    changes.filter((change) => change.kind === 'dead'),
    (death) => routeOf(locked, death),
  );
  const copyIds = await forwardDead(work, byRoute.get('forward') ?? []);
  const retained = byRoute.get('retain') ?? [];
  await insertDead(
    transaction.sql,
    retained.map((death) => ({
      id: death.id,
      diedAtMs: locked.nowMs,
      errorType: death.failure.type,
      errorMessage: death.failure.message,
      group: death.failure.group,
      token: settledTokenOf(death),
    })),
  );
  return copyIds;
};

/**
 * Enqueues a copy of each dead task into the queue named by `deadLetter.queue`. The original is kept as FORWARDED (R6,
 * R13).
 */
const forwardDead = async (work: Work, deaths: readonly ChangeTo<'dead'>[]): Promise<Map<string, string>> => {
  const { transaction, locked } = work;
  const copies = deaths.map((death) => forwardedCopyOf(work, death));
  for (const { queueId, type, attributes } of copies) {
    transaction.counters.add(queueId, 'live', 1);
    transaction.stats.add(queueId, 'enqueued');
    transaction.ready.add(queueId, type, rankOf(attributes.priority, locked.nowMs));
  }
  // If a payload is missing, so is that of the copy, which then dies in its own queue.
  const newIds = await insertCopies(
    transaction,
    copies,
    async (sql, ids) =>
      new Map((await readPayloads(sql, 'tasks', ids)).map(({ id, payload }) => [id, payload ?? ''])),
  );
  await insertFinished(
    transaction.sql,
    deaths.map((death, index) => ({
      ...finishedInsertOf(locked, death.task),
      state: 'FORWARDED',
      token: settledTokenOf(death),
      successorId: newIds[index] ?? null,
      errorType: death.failure.type,
      errorMessage: death.failure.message,
    })),
  );
  return new Map(deaths.map(({ id }, index) => [id, newIds[index] ?? '']));
};

const forwardedCopyOf = (
  { transaction, locked }: Work,
  { task, queue, failure }: ChangeTo<'dead'>,
): TaskCopy => {
  const target = targetOf(locked, queue);
  if (target === undefined) throw new Error(`Task ${task.id} is forwarded to a queue that is not locked.`);
  const { nowMs } = locked;
  const origin: DeadLetterRecord = {
    taskId: task.id,
    queue: queue.name,
    threadId: task.threadId,
    attempt: task.attempt,
    diedAt: isoTime(nowMs),
    error: { type: failure.type, message: failure.message },
  };
  return {
    ...decideForward(target.configuration, nowMs),
    sourceId: task.id,
    queueId: target.id,
    threadKey: null,
    threadId: null,
    type: task.type,
    enqueuedAtMs: nowMs,
    payloadBytes: task.payloadBytes,
    attributes: {
      ...task,
      backoff: null,
      restartedFrom: null,
      deadLetter: JSON.stringify(origin),
      schedule: null,
      followsFrom: null,
      joinId: null,
      expiresAtMs: null,
      inheritedKey: idempotencyKeyOf(task, task),
    },
    isParked: transaction.parks(target, task, nowMs, nowMs),
  };
};

const finishedInsertOf = (
  { nowMs }: LockedTasks,
  { id, lease }: LockedTask,
): Omit<FinishedInsert, 'state'> => ({
  id,
  endedAtMs: nowMs,
  result: null,
  workerId: lease?.workerId ?? '',
  startedAtMs: lease?.startedAtMs ?? nowMs,
  token: lease?.token ?? null,
  successorId: null,
  errorType: null,
  errorMessage: null,
});

/** Stores completed tasks in `finished_tasks`, if their queue retains them. */
export const insertCompletions = async ({ transaction, locked, changes }: Work): Promise<void> => {
  const { sql } = transaction;
  const retained = changes.filter((change) => change.kind === 'completed').filter(isRetained);
  const isPlain = ({ result, resultError, task }: ChangeTo<'completed'>): boolean =>
    result === null && resultError === null && task.lease !== null;
  insertCompletedWithoutResult(
    sql,
    retained.filter(isPlain).map(({ id }) => id),
    locked.nowMs,
  );
  await insertFinished(
    sql,
    retained
      .filter((completion) => !isPlain(completion))
      .map(({ task, result, resultError }) => ({
        state: 'COMPLETED',
        ...finishedInsertOf(locked, task),
        result,
        errorMessage: resultError,
      })),
  );
};

/**
 * Stores the outcome of each task that a caller awaits, if the queue might delete the task before the caller reads it.
 * Sends no query if there is no such task.
 */
export const keepAwaited = async ({ transaction, locked, changes }: Work): Promise<void> => {
  const awaited = changes
    .filter(({ task, queue }) => task.isAwaited && mayLoseOutcomes(queue))
    .flatMap((change): AwaitedOutcome[] => {
      const ended = { id: change.id, endedAtMs: locked.nowMs, result: null, resultError: null, error: null };
      if (change.kind === 'completed')
        return [{ ...ended, state: 'COMPLETED', result: change.result, resultError: change.resultError }];
      if (isCancellation(change)) return [{ ...ended, state: 'CANCELLED' }];
      if (change.kind !== 'dead') return [];
      const { type, message } = change.failure;
      return [{ ...ended, state: 'DEAD', error: { type, message } }];
    });
  if (awaited.length > 0) await insertAwaitedOutcomes(transaction.sql, awaited);
};

/**
 * Deletes the scheduled expiry checks of tasks that have ended. If no record of a task is kept, this also deletes its
 * failed attempts, tags and payload.
 */
export const deleteEnded = ({ transaction, locked, changes }: Work): void => {
  const ended = changes.filter(isFinal);
  const ids = idsOf(ended);

  deleteChecks(transaction.sql, idsOf(ended.filter(({ task }) => task.expiresAtMs !== null)));
  transaction.cache.forgetLocations(ids);
  const forgotten = ended.filter((change) => isForgotten(locked, change));
  deleteRemains(
    transaction.sql,
    forgotten.map(({ task }) => task),
  );
};

/** Records failed attempts in the tasks' histories, except for dead tasks that their queue discards. */
export const insertFailures = ({ transaction, locked, changes }: Work): void => {
  const failures = changes.filter(hasFailed).filter((change) => !isForgotten(locked, change));
  storeLapses(
    transaction.sql,
    failures
      .filter((change) => change.kind === 'retrying')
      .filter(({ task, lapses }) => lapses !== task.lapses),
  );
  insertFailedAttempts(
    transaction.sql,
    failures.flatMap(({ task, task: { lease }, failure }) =>
      lease === null
        ? []
        : [
            {
              taskId: task.id,
              queueId: task.queueId,
              threadKey: task.threadKey,
              attempt: task.attempt,
              token: lease.token,
              lapsed: failure.lapsed,
              workerId: lease.workerId,
              startedAtMs: lease.startedAtMs,
              endedAtMs: locked.nowMs,
              errorType: failure.type,
              errorMessage: failure.message,
              errorStack: failure.stack,
            },
          ],
    ),
  );
};
