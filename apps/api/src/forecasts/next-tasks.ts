import { type LaterTask, limits, type NextTasks } from '@spool/contracts';
import { compareMembers, comparePositions, phaseOf, rankOf, type ReadyPosition } from '@spool/thread-engine';
import { Allowances } from '../core/allowances.js';
import type { Sql } from '../database/pipelined-session.js';
import { toTaskSummaryResponse } from '../http/task-presenter.js';
import { findLanes, findParked } from '../store/lanes.js';
import { wholeQueue } from '../store/limit-usage.js';
import type { QueueRecord } from '../store/queues.js';
import { findNotReady, findReady, firstPosition } from '../store/ready-index.js';
import { idsOf } from '../store/sql.js';
import { selectLiveTasks, type TaskRecord } from '../store/task-views.js';
import { readHolds } from '../store/thread-holds.js';
import { isoTimeOrNull } from '../time-text.js';

/** The first ready tasks of a queue in order: those that a dequeue would get now, and those that it would not. */
interface ReadyLine {
  readonly allowed: readonly TaskRecord[];
  readonly refused: readonly LaterTask[];
}

/** The main lane of a limited queue may begin with tasks of saturated keys that no claim has parked yet. */
const unparkedTasks = 1_000;

const positionOf = ({ id, readyPriority, eligibleAtMs }: TaskRecord): ReadyPosition => ({
  id,
  rank: rankOf(readyPriority, eligibleAtMs ?? 0),
});

const toLaterResponse = (task: TaskRecord, why: Pick<LaterTask, 'reason' | 'at'>): LaterTask => ({
  ...toTaskSummaryResponse(task),
  ...why,
});

/** Plays a dequeue of `max` tasks without a lock (R14, R20, L1 to L3). `changed` are ready tasks as a change leaves them. */
export const playDequeue = async (
  sql: Sql,
  queue: QueueRecord,
  max: number,
  changed: readonly TaskRecord[] = [],
): Promise<ReadyLine> => {
  const allowances = await Allowances.read(sql, queue);
  const stored = await selectLiveTasks(
    sql,
    await findFirstReady(sql, queue, allowances, max + limits.lookAheadTasks),
  );
  const ready = [...new Map([...stored, ...changed].map((task) => [task.id, task])).values()].sort(
    (left, right) => comparePositions(positionOf(left), positionOf(right)),
  );
  await allowances.load(ready);
  const allowed = queue.isPaused ? [] : allowances.admit(ready).slice(0, allowances.of(wholeQueue));
  const refused = ready.filter((task) => !allowed.includes(task)).slice(0, limits.lookAheadTasks);
  return {
    allowed: allowed.slice(0, max),
    refused: refused.map((task) =>
      toLaterResponse(
        task,
        queue.isPaused ? { reason: 'queue_paused', at: null } : allowances.refusalOf(task, allowed),
      ),
    ),
  };
};

/** The first tasks of the main lane, of all lanes, and of the lanes whose keys allow a task (ADR 37). */
const findFirstReady = async (
  sql: Sql,
  queue: QueueRecord,
  allowances: Allowances,
  count: number,
): Promise<string[]> => {
  const step = { queueId: queue.id, after: firstPosition, entries: count };
  if (!queue.hasHadLimits) return idsOf(await findReady(sql, step));
  const open = [];
  for await (const lanes of allowances.openLanes(count)) if (open.push(...lanes) >= count) break;
  const firstOf = async (lanes: Parameters<typeof findParked>[2]) =>
    (await findParked(sql, queue.id, lanes)).sort(comparePositions).slice(0, count);
  const found = await Promise.all([
    findReady(sql, { ...step, entries: count + unparkedTasks }),
    firstOf(open.map(({ limitKey }) => ({ limitKey, depth: Math.min(count, allowances.of(limitKey)) }))),
    firstOf((await findLanes(sql, step)).map(({ limitKey }, place) => ({ limitKey, depth: count - place }))),
  ]);
  return idsOf(found.flat());
};

/** The tasks that a queue hands out next. The later ones are ready tasks that it holds back, then the others by time. */
export const readNextTasks = async (sql: Sql, queue: QueueRecord, max: number): Promise<NextTasks> => {
  // Read first: a task that comes due meanwhile is found twice, and not lost.
  const notReady = await selectLiveTasks(sql, await findNotReady(sql, queue.id, limits.lookAheadTasks));
  const { allowed, refused } = await playDequeue(sql, queue, max);
  const readyIds = new Set(idsOf([...allowed, ...refused]));
  const others = notReady
    .filter(({ id }) => !readyIds.has(id))
    .sort(compareMembers)
    .slice(0, limits.lookAheadTasks - refused.length);
  const holds = await readHolds(
    sql,
    others.flatMap(({ threadKey }) => threadKey ?? []),
  );
  const whyNot = ({ threadKey, eligibleAtMs, attempt }: TaskRecord): Pick<LaterTask, 'reason' | 'at'> => {
    const hold = holds.get(threadKey ?? '');
    if (hold !== undefined) return { reason: 'thread_held', at: isoTimeOrNull(hold.untilMs) };
    // The task was not ready when it was found, even if its time has come since.
    const phase = phaseOf({ isQueuePaused: false, eligibleAtMs, attempt, nowMs: -Infinity });
    if (phase === 'waiting') return { reason: 'behind_in_thread', at: null };
    return { reason: phase === 'backoff' ? 'backoff' : 'not_due', at: isoTimeOrNull(eligibleAtMs) };
  };
  return {
    items: allowed.map(toTaskSummaryResponse),
    later: [...refused, ...others.map((task) => toLaterResponse(task, whyNot(task)))],
  };
};
