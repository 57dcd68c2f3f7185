/**
 * Reads the strips of threads. A strip shows a thread's last ended tasks, its front (the current task, or the dead task
 * that holds the thread), and its first waiting tasks. The number of statements does not depend on the number of
 * threads.
 */
import { type Cause, pastOfStrip, type StripGap, type StripTask, type ThreadStrip } from '@spool/contracts';
import { noWorkersAfterMs, type Stuck, stuckOf } from '@spool/thread-engine';
import { readFirstLimits, toTermsResponse } from '../../core/limit-causes.js';
import type { ThreadFacts } from '../../core/problem-facts-source.js';
import type { Sql } from '../../database/pipelined-session.js';
import { toHoldResponse, toTaskSummaryResponse } from '../../http/task-presenter.js';
import type { ListedCause } from '../../shared/attempt-summary.js';
import { type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import {
  type KeyRestriction,
  readRestrictionsOfTasks,
} from '../../store/monitoring/overrides/overridden-tasks.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { listQueues, type QueueRecord, visibleQueueIds } from '../../store/queues/queues.js';
import {
  type Period,
  readFirstMembers,
  readLastEnded,
  type StripRecord,
} from '../../store/threads/strip-tasks.js';
import { readTasksInAnyState, type TaskRecord } from '../../store/tasks/task-views.js';
import { type DepartureRecord, readLastDepartures } from '../../store/threads/thread-events.js';
import { readThreadFronts, type ThreadFront } from '../../store/threads/thread-fronts.js';
import { type HoldRecord, readHolds } from '../../store/threads/thread-holds.js';
import type { ThreadIdentity } from '../../store/threads/threads.js';
import { readPresentTypes } from '../../store/leases/workers.js';
import { longTaskIdsOf } from './active-threads.js';
import { readEventPresenter } from './event-presenter.js';

export interface StripRead {
  readonly caller: Caller;
  readonly facts: ThreadFacts;
  readonly nowMs: number;
  readonly period: Period;
  /** The maximum number of ended tasks, and of waiting tasks, to show in a strip. */
  readonly tasks: number;
}

export const toStripTask = (task: StripRecord, queue: string): StripTask => ({
  id: task.id,
  queue,
  type: task.type,
  state: task.state,
  attempt: task.attempt,
  scheduledAt: isoTime(task.scheduledAtMs),
  startedAt: task.startedAtMs === null ? undefined : isoTime(task.startedAtMs),
  endedAt: task.endedAtMs === null ? undefined : isoTime(task.endedAtMs),
  expiresAt: task.state !== 'ENQUEUED' || task.expiresAtMs === null ? undefined : isoTime(task.expiresAtMs),
});

interface Parts {
  readonly thread: ThreadIdentity;
  readonly state: ThreadFront | undefined;
  readonly hold: HoldRecord | undefined;
  readonly front: TaskRecord | undefined;
  /** Whether the task that caused the hold is no longer in the DLQ. */
  readonly isDeadTaskGone: boolean;
  readonly stuck: Stuck | null;
}

const readParts = async (sql: Sql, threads: readonly ThreadIdentity[], read: StripRead): Promise<Parts[]> => {
  const keys = threads.map(({ key }) => key);
  const [fronts, holds] = await Promise.all([
    readThreadFronts(sql, keys, longTaskIdsOf(read.facts), read.nowMs),
    readHolds(sql, keys),
  ]);
  const ids = [
    ...fronts.flatMap(({ front }) => front?.id ?? []),
    ...[...holds.values()].flatMap(({ deadTaskId }) => deadTaskId ?? []),
  ];
  const tasks = indexBy(ids.length === 0 ? [] : await readTasksInAnyState(sql, ids), ({ id }) => id);
  const states = indexBy(fronts, ({ key }) => key);
  return threads.map((thread) => {
    const [state, hold] = [states.get(thread.key), holds.get(thread.key)];
    const current = tasks.get(state?.front?.id ?? '');
    const dead = tasks.get(hold?.deadTaskId ?? '');
    const isDead = dead?.state === 'DEAD';
    return {
      thread,
      state,
      hold,
      front: isDead && current?.state !== 'IN_PROGRESS' ? dead : current,
      isDeadTaskGone: !isDead,
      stuck:
        hold === undefined
          ? state === undefined
            ? null
            : stuckOf(state, read.nowMs)
          : { kind: 'held', sinceMs: hold.heldAtMs },
    };
  });
};

type Obstacle = ThreadStrip['obstacle'];

/** Returns a map from task id to the reason why that due task cannot start, if a reason is known. */
const readObstacles = async (
  sql: Sql,
  ready: readonly TaskRecord[],
  { facts: { queues }, nowMs }: StripRead,
): Promise<Map<string, Obstacle>> => {
  const factsOf = indexBy(queues, ({ id }) => id);
  const waitsLong = ({ scheduledAtMs }: TaskRecord): boolean => nowMs - scheduledAtMs > noWorkersAfterMs;
  // The explanation of a task reads the same, so that a thread's row and its page agree.
  const queueIds = [...new Set(ready.filter(waitsLong).map(({ queueId }) => queueId))];
  const requested = new Map(
    await Promise.all(queueIds.map(async (id) => [id, await readPresentTypes(sql, id)] as const)),
  );
  const reasonOf = (task: TaskRecord): Obstacle => {
    if (task.phase === 'paused') return 'paused';
    if (factsOf.get(task.queueId)?.openBreaker) return 'open-breaker';
    const types = waitsLong(task) ? requested.get(task.queueId) : undefined;
    if (types === 'none') return 'no-workers';
    return typeof types === 'object' && !types.has(task.type) ? 'no-worker-for-type' : undefined;
  };
  return new Map(ready.map((task) => [task.id, reasonOf(task)]));
};

/** Returns a map from thread key to the departures from that thread. Those of deleted queues are left out. */
const readGaps = async (
  sql: Sql,
  departures: readonly DepartureRecord[],
  queues: ReadonlyMap<number, QueueRecord>,
  caller: Caller,
): Promise<Map<string, StripGap[]>> => {
  const visible = departures.flatMap((one) => {
    const queue = queues.get(one.queueId)?.name;
    return queue === undefined ? [] : { ...one, queue };
  });
  const present = await readEventPresenter(sql, visible, queues, caller);
  return new Map(
    Array.from(
      Map.groupBy(visible, ({ threadKey }) => threadKey),
      ([key, own]) => [
        key,
        own.map((one) => ({
          ...present(one),
          taskId: one.taskId,
          queue: one.queue,
          afterwards: one.afterwards,
        })),
      ],
    ),
  );
};

interface Found {
  readonly queues: ReadonlyMap<number, QueueRecord>;
  readonly members: ReadonlyMap<string, StripRecord[]>;
  readonly ended: ReadonlyMap<string, StripRecord[]>;
  readonly gaps: ReadonlyMap<string, StripGap[]>;
  readonly obstacles: ReadonlyMap<string, Obstacle>;
  readonly restrictions: ReadonlyMap<string, KeyRestriction>;
  readonly limits: ReadonlyMap<string, Cause | undefined>;
  readonly causes: ReadonlyMap<string, ListedCause>;
}

/**
 * Chooses which reason to show for a due task that cannot start. A paused queue takes precedence, and then a paused
 * limit key. Limits that an operator has set for the key are shown only if there is no other reason.
 */
const obstacleOf = (
  id: string,
  { obstacles, restrictions }: Found,
): Pick<ThreadStrip, 'obstacle' | 'override'> => {
  const [obstacle, key] = [obstacles.get(id), restrictions.get(id)];
  if (key === undefined || obstacle === 'paused') return { obstacle };
  if (key.isPause) return { obstacle: 'paused', override: toTermsResponse(key.terms) };
  return obstacle === undefined ? { override: toTermsResponse(key.terms) } : { obstacle };
};

const toStrip = (parts: Parts, found: Found, { caller, tasks: most }: StripRead): ThreadStrip => {
  const { thread, state, hold, front, stuck } = parts;
  const shown = (task: StripRecord): StripTask | null => {
    const queue = found.queues.get(task.queueId)?.name;
    return queue !== undefined && coversQueue(caller, queue) ? toStripTask(task, queue) : null;
  };
  const isBeside = ({ id }: StripRecord): boolean => id !== front?.id;
  const ended = (found.ended.get(thread.key) ?? []).filter(isBeside).flatMap((task) => shown(task) ?? []);
  const shownIds = new Set([front?.id, ...idsOf(ended)]);
  const gaps = (found.gaps.get(thread.key) ?? []).filter(({ taskId }) => !shownIds.has(taskId));
  const past = pastOfStrip({ ended, gaps });
  const latest = past.slice(-most);
  const waiting = (found.members.get(thread.key) ?? []).filter(isBeside).slice(0, most);
  const behind = (state?.size ?? 0) - Number(front !== undefined && front.state !== 'DEAD');
  const queueIds = coversEveryQueue(caller)
    ? null
    : [...found.queues.values()].filter(({ name }) => coversQueue(caller, name)).map(({ id }) => id);
  const goneIds = new Set(parts.isDeadTaskGone ? [hold?.deadTaskId ?? '0'] : []);
  const isShown = front !== undefined && coversQueue(caller, front.queue);
  const { obstacle, override } = obstacleOf(front?.id ?? '', found);
  return {
    threadId: thread.threadId,
    queue: found.queues.get(thread.scopeQueueId)?.name ?? null,
    ended: latest.filter((one) => 'state' in one),
    gaps: latest.filter((one) => 'kind' in one),
    hasMoreEnded: past.length > most,
    front: isShown ? toTaskSummaryResponse(front) : front === undefined ? null : { hidden: true },
    ...found.causes.get(front?.id ?? ''),
    waiting: waiting.map((task) => shown(task) ?? { hidden: true }),
    moreWaiting: Math.max(0, behind - waiting.length),
    hold: hold === undefined ? null : toHoldResponse(hold, queueIds, goneIds),
    stuck: stuck && {
      reason: obstacle ?? stuck.kind,
      since: isoTime(stuck.sinceMs),
    },
    obstacle,
    override,
    limit: obstacle === undefined ? found.limits.get(front?.id ?? '') : undefined,
  };
};

/**
 * Reads each thread's strip: a summary of its ended, current and waiting tasks. Call it within one snapshot, because
 * tasks move between tables. A thread that has ended has only `ended` tasks.
 */
export const readStrips = async (
  sql: Sql,
  threads: readonly ThreadIdentity[],
  read: StripRead,
): Promise<ThreadStrip[]> => {
  if (threads.length === 0) return [];
  const keys = threads.map(({ key }) => key);
  // Read one extra waiting task and one extra ended task, because either list may include the task at the thread's
  // front, which is shown separately. A second extra ended task tells whether there are more (`hasMoreEnded`).
  const [all, queues, members, ended, departures] = await Promise.all([
    readParts(sql, threads, read),
    listQueues(sql),
    readFirstMembers(sql, keys, read.tasks + 1),
    readLastEnded(sql, keys, read.period, read.tasks + 2),
    visibleQueueIds(sql, read.caller, undefined).then((queueIds) =>
      readLastDepartures(sql, keys, { fromMs: read.period.fromMs, queueIds }, read.tasks + 2),
    ),
  ]);
  const frontsOf = (some: readonly Parts[]): TaskRecord[] =>
    some.flatMap(({ front }) => (front !== undefined && coversQueue(read.caller, front.queue) ? front : []));
  const isDue = ({ front, stuck }: Parts): boolean =>
    stuck === null
      ? (front?.phase === 'ready' || front?.phase === 'paused') && front.scheduledAtMs <= read.nowMs
      : stuck.kind === 'ready';
  const due = frontsOf(all.filter(isDue));
  const queuesById = indexBy(queues, ({ id }) => id);
  const [obstacles, restrictions, limits, causes, gaps] = await Promise.all([
    readObstacles(sql, due, read),
    readRestrictionsOfTasks(sql, queues, due),
    readFirstLimits(sql, queues, due),
    readRootCauses(sql, frontsOf(all)),
    readGaps(sql, departures, queuesById, read.caller),
  ]);
  const found = {
    queues: queuesById,
    members,
    ended,
    gaps,
    obstacles,
    restrictions,
    limits,
    causes,
  };
  return all.map((parts) => toStrip(parts, found, read));
};
