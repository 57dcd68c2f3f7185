/**
 * Finds what has become of the tasks of a restart. The operation's own counts record only the first end of each task.
 */
import {
  type CurrentCounts,
  limits,
  type Operation,
  type OperationDetail,
  type OperationGroup,
  type OperationOutcome,
  type RetryingTask,
} from '@spool/contracts';
import { hasEnded } from '@spool/thread-engine';
import { toTermsResponse } from '../../core/limit-causes.js';
import type { Sql } from '../../database/pipelined-session.js';
import { listedMessage } from '../../shared/attempt-summary.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { groupBy, indexBy } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import { readRestrictionsOfTasks } from '../../store/monitoring/overridden-tasks.js';
import { type LatestRestart, readLatestRestarts } from '../../store/operations/latest-restarts.js';
import { type BriefTask, readBriefTasks } from '../../store/operations/operation-tasks.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { listQueues } from '../../store/queues/queues.js';
import { selectLiveTasks, type TaskRecord } from '../../store/tasks/task-views.js';
import { awaitsEnds } from './operation-steps.js';

type FollowedTask = BriefTask & { readonly latest: LatestRestart };

/** On average, a followed task may have been restarted this many times. */
const lookupsPerTask = 10;
/** A list has many operations, so it follows a restart's tasks only if at most this many need following. */
const maxFollowedInList = 100;
/** Failing tasks are searched among at most this many restarted tasks. */
const maxWatchedTasks = 100;

const pendingOf = ({ total, done, failed, undone }: Operation): number => total - done - failed - undone;

/** The outcomes after which the operation no longer tracks a task, each with its number of tasks. */
const leftBehind = (operation: Operation): (readonly [OperationOutcome, number])[] => [
  ['failed_again', operation.verified.failedAgain],
  ['undone', operation.undone],
  ['pending', hasEnded(operation) ? pendingOf(operation) : 0],
  ['failed', operation.failed],
  ['removed', operation.verified.deleted],
];

/** An undo deletes the restarted task, so the dead task continues under its old id. */
const lastIdOf = ({ id, newId, outcome }: BriefTask): string => (outcome === 'undone' ? id : (newId ?? id));

const followTasks = async (sql: Sql, operation: Operation): Promise<FollowedTask[]> => {
  let tasks: BriefTask[] = [];
  for (const [outcome, count] of leftBehind(operation)) {
    const limit = Math.min(count, limits.followedTasks - tasks.length);
    if (limit > 0) tasks = tasks.concat(await readBriefTasks(sql, operation.id, outcome, limit));
  }
  const latestOf = await readLatestRestarts(sql, tasks.map(lastIdOf), limits.followedTasks * lookupsPerTask);
  return tasks
    .toSorted((left, right) => left.place - right.place)
    .flatMap((task) => {
      const latest = latestOf.get(lastIdOf(task));
      return latest === undefined ? [] : { latest, ...task };
    });
};

const countCurrent = (
  { total, verified }: Pick<Operation, 'total' | 'verified'>,
  pending: number,
  followed: readonly FollowedTask[],
): CurrentCounts => {
  const countOf = (state: LatestRestart['state']): number =>
    followed.filter(({ latest }) => latest.state === state).length;
  return {
    completed: verified.passed + countOf('completed'),
    waiting: verified.waiting + countOf('live') + countOf('restarting'),
    dead: countOf('dead'),
    removed: countOf('removed'),
    pending,
    unchecked: Math.max(0, total - verified.passed - verified.waiting - pending - followed.length),
  };
};

const currentOf = (operation: Operation, followed: readonly FollowedTask[]): CurrentCounts =>
  countCurrent(operation, hasEnded(operation) ? 0 : pendingOf(operation), followed);

/** Adds the current counts to a listed operation, if it is a restart with only a few tasks to follow. */
export const withCurrentCounts = async (sql: Sql, operation: Operation): Promise<Operation> => {
  const count = leftBehind(operation).reduce((sum, [, tasks]) => sum + tasks, 0);
  if (!awaitsEnds(operation) || count > maxFollowedInList) return operation;
  return { ...operation, current: currentOf(operation, await followTasks(sql, operation)) };
};

/** The paused keys that keep some of these tasks from starting. */
const findPausedKeys = async (
  sql: Sql,
  tasks: readonly TaskRecord[],
): Promise<OperationDetail['pausedKeys']> => {
  const keyed = tasks.filter(({ limitKey, lease }) => limitKey !== null && lease === null);
  if (keyed.length === 0) return undefined;
  const restrictions = await readRestrictionsOfTasks(sql, await listQueues(sql), keyed);
  const paused = keyed.flatMap(({ id, queue }) => {
    const key = restrictions.get(id);
    return key?.isPause === true
      ? { queue, limitKey: key.limitKey, override: toTermsResponse(key.terms) }
      : [];
  });
  return paused.length === 0
    ? undefined
    : [...indexBy(paused, (one) => `${one.queue} ${one.limitKey}`).values()];
};

/** What delays the first live tasks of a restart. Canary tasks come first, because the rest waits for them. */
const findDelays = async (
  sql: Sql,
  { id, verified, groups = [] }: OperationDetail,
  followed: readonly FollowedTask[],
  caller: Caller,
): Promise<Pick<OperationDetail, 'retrying' | 'pausedKeys'>> => {
  const restarted = verified.waiting === 0 ? [] : await readBriefTasks(sql, id, 'restarted', maxWatchedTasks);
  const live = [
    ...groups.flatMap(({ group, canaries }) =>
      canaries.flatMap(({ newId, outcome }) =>
        outcome === 'restarted' && newId !== null ? { newId, group } : [],
      ),
    ),
    ...followed.flatMap(({ latest, group }) => (latest.state === 'live' ? { newId: latest.id, group } : [])),
    ...restarted.map((task) => ({ newId: lastIdOf(task), group: task.group })),
  ];
  const groupOf = new Map(live.map(({ newId, group }) => [newId, group]));
  const watched = await selectLiveTasks(sql, [...groupOf.keys()].slice(0, maxWatchedTasks));
  // A task may have been moved to a queue that the caller does not cover.
  const tasks = watched.filter(({ queue }) => coversQueue(caller, queue));
  const causes = await readRootCauses(sql, tasks);
  const retrying = tasks
    .toSorted((left, right) => left.scheduledAtMs - right.scheduledAtMs)
    .flatMap(({ error, lease, ...task }): RetryingTask | [] =>
      error === null
        ? []
        : {
            id: task.id,
            group: groupOf.get(task.id) ?? null,
            failedAttempts: task.attempt - (lease === null ? 0 : 1),
            maxAttempts: task.maxAttempts,
            errorType: error.type,
            message: listedMessage(error.message),
            rootCause: causes.get(task.id),
            nextAttemptAt: lease === null ? isoTime(task.scheduledAtMs) : null,
          },
    );
  return { retrying, pausedKeys: await findPausedKeys(sql, tasks) };
};

const withCurrentGroups = (
  operation: Operation,
  groups: readonly OperationGroup[],
  followed: readonly FollowedTask[],
): OperationGroup[] => {
  const byGroup = groupBy(followed, ({ group }) => group);
  return groups.map((group) => ({
    ...group,
    current: countCurrent(group, hasEnded(operation) ? 0 : group.pending, byGroup.get(group.group) ?? []),
  }));
};

/**
 * Adds the current state of its tasks to a restart. The caller must read in one snapshot, so that the counts add up.
 */
export const withResult = async (
  sql: Sql,
  operation: OperationDetail,
  caller: Caller,
): Promise<OperationDetail> => {
  if (!awaitsEnds(operation)) return operation;
  const followed = await followTasks(sql, operation);
  const dead = followed.filter(({ latest }) => latest.state === 'dead');
  return {
    ...operation,
    current: currentOf(operation, followed),
    groups: operation.groups && withCurrentGroups(operation, operation.groups, followed),
    deadIds: dead.slice(0, limits.batchItems).map(({ latest }) => latest.id),
    ...(await findDelays(sql, operation, followed, caller)),
  };
};
