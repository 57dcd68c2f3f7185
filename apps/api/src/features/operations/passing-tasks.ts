/** Counts the pending tasks of a restart that would overtake the canary tasks of their threads, if it stopped waiting. */
import { limits, type Operation, type PassingTasks } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { readLatestRestarts } from '../../store/operations/latest-restarts.js';
import { type PendingPlace, readPendingPlaces } from '../../store/operations/operation-groups.js';
import { readProcessedBelow } from '../../store/operations/operation-tasks.js';
import { readClock } from '../../store/sql/clock.js';
import { selectLiveTasks } from '../../store/tasks/task-views.js';
import { readHolds } from '../../store/threads/thread-holds.js';
import { readThreads } from '../../store/threads/thread-views.js';

/** The maximum number of pending tasks to read when counting the blocked ones. It keeps polling an operation cheap. */
export const maxCheckedTasks = 50_000;

interface DiedCanary {
  readonly threadKey: string | null;
  readonly deadId: string | null;
}

/**
 * Returns a map from task id to thread key, for those of these live tasks that a new task of their thread would
 * overtake. Such a task is not due yet, and is not pinned to the front of its thread (R23, R24).
 */
export const findPassable = async (sql: Sql, ids: readonly string[]): Promise<Map<string, string>> => {
  if (ids.length === 0) return new Map();
  const [tasks, nowMs] = await Promise.all([selectLiveTasks(sql, ids), readClock(sql)]);
  const passable = new Map(
    tasks.flatMap(({ id, threadKey, lease, scheduledAtMs }) =>
      threadKey !== null && lease === null && scheduledAtMs > nowMs ? [[id, threadKey] as const] : [],
    ),
  );
  for (const { pinned } of await readThreads(sql, [...new Set(passable.values())]))
    if (pinned !== null) passable.delete(pinned.id);
  return passable;
};

/**
 * Returns a function that counts the pending tasks in the threads of some `deaths`, and in the threads of passable
 * canary tasks. A thread that is on hold for its dead canary is not counted, because the hold prevents overtaking.
 */
export const readPassing = async (
  sql: Sql,
  allDeaths: readonly DiedCanary[],
  pending: readonly PendingPlace[],
) => {
  const byThread = Map.groupBy(
    pending.filter(({ hold }) => hold !== 'own'),
    ({ threadKey }) => threadKey,
  );
  const keys = allDeaths.flatMap(({ threadKey }) =>
    threadKey !== null && byThread.has(threadKey) ? threadKey : [],
  );
  const holds = keys.length === 0 ? undefined : await readHolds(sql, keys);
  const countIn = (threadKeys: ReadonlySet<string>): number =>
    [...threadKeys].reduce((sum, key) => sum + (byThread.get(key)?.length ?? 0), 0);
  return (deaths: readonly DiedCanary[], passableKeys: Iterable<string>) => {
    const open = new Set(
      deaths.flatMap(({ threadKey, deadId }) =>
        threadKey === null || (deadId !== null && holds?.get(threadKey)?.deadTaskId === deadId)
          ? []
          : threadKey,
      ),
    );
    return { wouldPass: countIn(open), wouldPassRetry: countIn(new Set(passableKeys).difference(open)) };
  };
};

/** Counts for a restart with a plain `canary`. Returns no counts unless the restart rests after its canary tasks. */
export const countPassingCanary = async (sql: Sql, operation: Operation): Promise<PassingTasks> => {
  const { id, state, canary, total, done, verified } = operation;
  const isAtRest = state === 'canary' || state === 'paused';
  if (canary === null || !isAtRest || done < canary || done - verified.deleted > canary) return {};
  const range = { below: total + 1, limit: limits.operationCanary };
  const restarted = await readProcessedBelow(sql, id, { outcome: 'restarted', ...range });
  const died = await readProcessedBelow(sql, id, { outcome: 'failed_again', ...range });
  const threaded = [...restarted, ...died].filter(({ threadKey }) => threadKey !== null);
  const latestOf = await readLatestRestarts(
    sql,
    threaded.flatMap(({ newId }) => newId ?? []),
  );
  const deaths = threaded.flatMap(({ threadKey, newId }) => {
    const latest = latestOf.get(newId ?? '');
    return latest?.state === 'dead' ? { threadKey, deadId: latest.id } : [];
  });
  const passable = await findPassable(
    sql,
    [...latestOf.values()].flatMap((latest) => (latest.state === 'live' ? latest.id : [])),
  );
  const pending =
    deaths.length + passable.size === 0 ? [] : await readPendingPlaces(sql, id, 0, maxCheckedTasks);
  return (await readPassing(sql, deaths, pending))(deaths, passable.values());
};
