/** Predicts which tasks a dequeue without types would get from this replica. It locks and writes nothing. */
import { type LaterTask, limits, type NextTasks } from '@spool/contracts';
import {
  compareMembers,
  comparePositions,
  dealAll,
  phaseOf,
  rankOf,
  type ReadyPosition,
} from '@spool/thread-engine';
import { Dealing } from '../../core/claim/dealing.js';
import { findParked } from '../../core/claim/open-lanes.js';
import { admit, type QueueRoom, readRoom } from '../../core/claim/rooms.js';
import { refusalByLimits } from '../../core/limit-causes.js';
import type { ReplicaCache } from '../../core/replica/replica-cache.js';
import type { Sql } from '../../database/pipelined-session.js';
import { toTaskSummaryResponse } from '../../http/task-presenter.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { isoTimeOrNull } from '../../shared/time.js';
import { findNotReady, findReady, firstPosition } from '../../store/claim/ready-index.js';
import { ReadyReader } from '../../store/claim/ready-reader.js';
import { findFirstUnsuspected, findSkippedSuspects } from '../../store/monitoring/waiting-suspects.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { selectLiveTasks, type TaskRecord } from '../../store/tasks/task-views.js';
import { readHolds } from '../../store/threads/thread-holds.js';

/** A snapshot of the database, and the replica's memory, which has its place in each ring of lanes. */
export interface Snapshot {
  readonly sql: Sql;
  readonly cache: ReplicaCache;
}

/** The first ready tasks of a queue in order: those that a dequeue would get now, and those that it would not. */
interface ReadyLine {
  readonly allowed: readonly TaskRecord[];
  readonly refused: readonly LaterTask[];
}

const positionOf = ({ id, readyPriority, eligibleAtMs }: TaskRecord): ReadyPosition => ({
  id,
  rank: rankOf(readyPriority, eligibleAtMs ?? 0),
});

type WhyLater = Pick<LaterTask, 'reason' | 'at' | 'suspect' | 'override'>;

const toLaterResponse = (task: TaskRecord, why: WhyLater): LaterTask => ({
  ...toTaskSummaryResponse(task),
  ...why,
});

/**
 * Simulates a dequeue of `max` tasks (R14, R20, R33, L1 to L3). The tasks in `changed` replace their stored versions,
 * to model a proposed change.
 */
export const playDequeue = async (
  { sql, cache }: Snapshot,
  queue: QueueRecord,
  max: number,
  changed: readonly TaskRecord[] = [],
): Promise<ReadyLine> => {
  const room = await readRoom(sql, queue);
  const queueRoom = { reader: new ReadyReader(sql), queue, room };
  const { ids, places } = await findFirstReady(sql, cache, queueRoom, max + limits.lookAheadTasks);
  const known = indexBy([...(await selectLiveTasks(sql, ids)), ...changed], ({ id }) => id);
  const ready = Array.from(known.values(), (task) => ({ ...task, ...positionOf(task) })).sort(
    comparePositions,
  );
  const skipped = await findSkippedSuspects(sql, queue.id, idsOf(ready));
  const offered = queue.isPaused ? [] : ready.filter(({ id }) => !skipped.has(id));
  const { cursor } = cache.rings.of(queue.id, undefined);
  const placeOf = (key: string): number => places.get(key) ?? Number.MAX_SAFE_INTEGER;
  const dealt = dealAll(await admit(queueRoom, offered), cursor, placeOf);
  const allowed = dealt.slice(0, room.ofQueue).map(({ task }) => task);
  const whyNot = (task: TaskRecord): WhyLater => {
    if (queue.isPaused) return { reason: 'queue_paused', at: null };
    if (skipped.has(task.id)) return { reason: 'in_progress_limit', at: null, suspect: true };
    return refusalByLimits(room, task, allowed);
  };
  const startable = new Set(idsOf(allowed));
  const inOrder = dealAll(ready, cursor, placeOf);
  const refused = inOrder.filter(({ task }) => !startable.has(task.id)).slice(0, limits.lookAheadTasks);
  return {
    allowed: allowed.slice(0, max),
    refused: refused.map(({ task }) => toLaterResponse(task, whyNot(task))),
  };
};

/**
 * Finds the tasks that a claim would deal, and the places of their keys. It adds the queue's earliest tasks, whether
 * their keys have room or not.
 */
const findFirstReady = async (
  sql: Sql,
  cache: ReplicaCache,
  queueRoom: QueueRoom,
  count: number,
): Promise<{ readonly ids: string[]; readonly places: ReadonlyMap<string, number> }> => {
  const { reader, queue, room } = queueRoom;
  const alone = {
    isShared: false,
    requireOwnTransaction: () => undefined,
    taken: [],
    filled: [],
  };
  const dealing = new Dealing({ ...queueRoom, ...alone, cache, wanted: count, types: undefined });
  const [dealt, inMainLane, behindSuspects, lanes] = await Promise.all([
    dealing.next({}),
    findReady(sql, { queueId: queue.id, after: firstPosition, entries: count }),
    findFirstUnsuspected(sql, queue.id, count),
    reader.findEarliestLanes(queue.id, room.dependsOnKeys ? count : 0),
  ]);
  const parked = await Promise.all(lanes.map((lane, nth) => findParked(queueRoom, [lane], {}, count - nth)));
  const earliest = parked.flat().sort(comparePositions).slice(0, count);
  return {
    ids: idsOf([...dealt.map(({ task }) => task), ...inMainLane, ...behindSuspects, ...earliest]),
    places: new Map(
      [...dealing.keys.byKey.values(), ...lanes].map(({ limitKey, place }) => [limitKey, place]),
    ),
  };
};

/**
 * Returns the tasks that a queue would hand out next (`items`), and the first tasks that must wait (`later`). `later`
 * starts with the ready tasks that are held back, followed by the tasks that are not ready, by scheduled time.
 */
export const readNextTasks = async (
  { sql, cache }: Snapshot,
  queue: QueueRecord,
  max: number,
): Promise<NextTasks> => {
  // Tasks that are not ready are read first, so a task that becomes due meanwhile is found twice instead of being
  // missed.
  const notReady = await selectLiveTasks(sql, await findNotReady(sql, queue.id, limits.lookAheadTasks));
  const { allowed, refused } = await playDequeue({ sql, cache }, queue, max);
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
    // `nowMs: -Infinity` keeps the task from counting as ready. It was not ready when it was read, but may have become
    // due since.
    const phase = phaseOf({ isQueuePaused: false, eligibleAtMs, attempt, nowMs: -Infinity });
    if (phase === 'waiting') return { reason: 'behind_in_thread', at: null };
    return { reason: phase === 'backoff' ? 'backoff' : 'not_due', at: isoTimeOrNull(eligibleAtMs) };
  };
  return {
    items: allowed.map(toTaskSummaryResponse),
    later: [...refused, ...others.map((task) => toLaterResponse(task, whyNot(task)))],
  };
};
