/**
 * Finds the current state of the tasks in a bulk restart. The operation's own counts record only each task's first
 * outcome.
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
import { idsOf, indexBy } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import { readDeathCauses } from '../../store/dead-tasks/death-errors.js';
import { readRestrictionsOfTasks } from '../../store/monitoring/overrides/overridden-tasks.js';
import { type LatestRestart, readLatestRestarts } from '../../store/operations/latest-restarts.js';
import { type BriefTask, readBriefTasks, readFirstTaskIds } from '../../store/operations/operation-tasks.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { listQueues } from '../../store/queues/queues.js';
import { selectLiveTasks, type TaskRecord } from '../../store/tasks/task-views.js';
import { awaitsEnds } from './operation-steps.js';
import { findOtherDead } from './other-dead.js';
import { countPassingCanary } from './passing-tasks.js';

type FollowedTask = BriefTask & { readonly latest: LatestRestart };

/** The average number of lookups allowed per task when following its chain of restarts. */
const lookupsPerTask = 10;
/**
 * The maximum number of tasks to look up for one restart in the list of operations. A restart that needs more is listed
 * without its current counts, to keep the list cheap.
 */
const maxFollowedInList = 100;
/** At most this many restarted tasks are checked for failed attempts. */
const maxWatchedTasks = 100;
/** A caller asks for the explanation of each of these tasks. */
const maxAwaitedCanaries = 5;

const pendingOf = ({ total, done, failed, undone }: Operation): number => total - done - failed - undone;

/**
 * Counts, by outcome, the tasks that did not complete and that the operation no longer tracks. Their current state has
 * to be looked up.
 */
const leftBehind = (operation: Operation): (readonly [OperationOutcome, number])[] => [
  ['failed_again', operation.verified.failedAgain],
  ['undone', operation.undone],
  ['pending', hasEnded(operation) ? pendingOf(operation) : 0],
  ['failed', operation.failed],
  ['removed', operation.verified.deleted],
];

/**
 * The latest id that the operation knows for a task. A restart creates a task with a new id. An undo deletes that task,
 * so the old id applies again.
 */
export const lastIdOf = ({ id, newId, outcome }: Pick<BriefTask, 'id' | 'newId' | 'outcome'>): string =>
  outcome === 'undone' ? id : (newId ?? id);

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

/** Adds current counts to an operation in a list, if it is a restart and only a few tasks need to be looked up. */
export const withCurrentCounts = async (sql: Sql, operation: Operation): Promise<Operation> => {
  const count = leftBehind(operation).reduce((sum, [, tasks]) => sum + tasks, 0);
  if (!awaitsEnds(operation) || count > maxFollowedInList) return operation;
  return { ...operation, current: currentOf(operation, await followTasks(sql, operation)) };
};

/** Adds the error of its first task to each restart in a list. */
export const withFirstErrors = async (sql: Sql, operations: readonly Operation[]): Promise<Operation[]> => {
  const taskIds = await readFirstTaskIds(sql, idsOf(operations.filter(awaitsEnds)));
  const errors = await readDeathCauses(sql, [...new Set(taskIds.values())]);
  return operations.map((operation) => {
    const error = errors.get(taskIds.get(operation.id) ?? '');
    if (error === undefined) return operation;
    const { type, message } = error.rootCause ?? error;
    return { ...operation, firstError: { type, message: listedMessage(message), headline: error.headline } };
  });
};

/** Returns the paused limit keys that keep some of these tasks from starting. */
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

/** Picks a few of the canary tasks that an operation waits for. Like tasks usually wait for the same reason. */
const pickAwaited = (operation: OperationDetail, tasks: readonly TaskRecord[]): string[] | undefined => {
  const { state, groups } = operation;
  if (groups === undefined ? state !== 'canary' : hasEnded(operation)) return undefined;
  const canaries = groups?.flatMap((group) => (group.state === 'canary' ? group.canaries : []));
  const ids = canaries && new Set(canaries.map(({ newId }) => newId));
  const awaited = tasks.filter(({ id }) => ids?.has(id) ?? true);
  const alike = Map.groupBy(awaited, ({ queue, type, phase }) => JSON.stringify([queue, type, phase]));
  return [...alike.values()].flatMap(([first]) => first?.id ?? []).slice(0, maxAwaitedCanaries);
};

/**
 * Finds what is delaying a bulk restart: tasks that are being retried, and paused limit keys. It checks only a sample
 * of the restarted tasks that have not ended. Canary tasks come first in the sample, because the other tasks wait for
 * them.
 */
const findDelays = async (
  sql: Sql,
  operation: OperationDetail,
  followed: readonly FollowedTask[],
  caller: Caller,
): Promise<Pick<OperationDetail, 'retrying' | 'pausedKeys' | 'awaitedCanaries'>> => {
  const { id, verified, groups = [] } = operation;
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
  // A task may have been moved to a queue that the caller may not access.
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
            limitKey: task.limitKey ?? undefined,
            failedAttempts: task.attempt - (lease === null ? 0 : 1),
            maxAttempts: task.maxAttempts,
            errorType: error.type,
            message: listedMessage(error.message),
            ...causes.get(task.id),
            nextAttemptAt: lease === null ? isoTime(task.scheduledAtMs) : null,
          },
    );
  return {
    retrying,
    pausedKeys: await findPausedKeys(sql, tasks),
    awaitedCanaries: pickAwaited(operation, tasks),
  };
};

const withCurrentGroups = (
  operation: Operation,
  groups: readonly OperationGroup[],
  followed: readonly FollowedTask[],
): OperationGroup[] => {
  const byGroup = Map.groupBy(followed, ({ group }) => group);
  return groups.map((group) => ({
    ...group,
    current: countCurrent(group, hasEnded(operation) ? 0 : group.pending, byGroup.get(group.group) ?? []),
  }));
};

/** Adds the tasks' current states to a restart operation. Call it within one snapshot, so that the counts add up. */
export const withResult = async (
  sql: Sql,
  operation: OperationDetail,
  caller: Caller,
): Promise<OperationDetail> => {
  if (!awaitsEnds(operation)) return operation;
  const followed = await followTasks(sql, operation);
  const dead = followed.filter(({ latest }) => latest.state === 'dead');
  const current = currentOf(operation, followed);
  const isAtRest = hasEnded(operation) ? operation.undo !== 'running' : operation.state === 'paused';
  const ownIds = new Set(followed.map(({ latest }) => latest.id));
  return {
    ...operation,
    current,
    // A task that was not looked up could not be told from the others.
    otherDead:
      isAtRest && current.unchecked === 0 ? await findOtherDead(sql, operation, ownIds, caller) : undefined,
    groups: operation.groups && withCurrentGroups(operation, operation.groups, followed),
    deadIds: dead
      .filter(({ latest }) => latest.isOutdated !== true)
      .slice(0, limits.batchItems)
      .map(({ latest }) => latest.id),
    ...(await countPassingCanary(sql, operation)),
    ...(await findDelays(sql, operation, followed, caller)),
  };
};
