/** Tells operators how the limits and the breaker of a queue hold its tasks back (L7). */
import {
  type Cause,
  type LaterTask,
  limits,
  type LimitUsage,
  type NextStep,
  type OverrideTerms,
} from '@spool/contracts';
import {
  freeSlots,
  type Keyed,
  type Limit,
  nextProbeAtMs,
  overrideAt,
  rampOf,
  type Room,
  startProbe,
  takeTokens,
  wholeQueue,
} from '@spool/thread-engine';
import type { Sql } from '../database/pipelined-session.js';
import { isoTime, isoTimeOrNull } from '../shared/time.js';
import { findSlotHolders } from '../store/claim/limit-usage.js';
import { readOverrides, type StoredTerms } from '../store/queues/overrides.js';
import { isLimited, type QueueRecord } from '../store/queues/queues.js';
import { ReadyReader } from '../store/claim/ready-reader.js';
import { admit, readRoom, readRooms, type StoredRoom, unlimitedRoom } from './claim/rooms.js';

export const toTermsResponse = ({ reason, setBy, sinceMs, untilMs }: StoredTerms): OverrideTerms => ({
  reason,
  setBy,
  since: isoTime(sinceMs),
  until: untilMs === Infinity ? null : isoTime(untilMs),
});

/** Returns `{ override }` if this limit was set by an override for the key, and otherwise `{}`. */
const ownLimitOf = (room: StoredRoom, key: string, limit: keyof Limit): Pick<Cause, 'override'> => {
  const own = room.overrideOf(key).limits;
  return own?.[limit] === undefined ? {} : { override: toTermsResponse(own) };
};

const pauseOf = (room: StoredRoom, { limitKey }: Keyed): OverrideTerms | null => {
  const pause = limitKey === null ? null : room.overrideOf(limitKey).pause;
  return pause && toTermsResponse(pause);
};

type ReadyTask = Keyed & { readonly id: string };

/** Lists the limits that hold back a ready task, starting with its key's limits. The room must have admitted the task. */
const limitCausesOf = (room: StoredRoom, queue: QueueRecord, task: ReadyTask): Cause[] => {
  const causes: Cause[] = [];
  const pause = pauseOf(room, task);
  if (pause !== null)
    causes.push({
      code: 'queue_paused',
      taskId: task.id,
      queue: queue.name,
      limitKey: task.limitKey ?? undefined,
      since: pause.since,
      until: pause.until ?? undefined,
      override: pause,
    });
  for (const key of task.limitKey === null ? [wholeQueue] : [task.limitKey, wholeQueue]) {
    const subject = { taskId: task.id, queue: queue.name, ...(key === wholeQueue ? {} : { limitKey: key }) };
    if (freeSlots(room.limitOf(key), room.usageOf(key)) === 0) {
      causes.push({
        code: 'in_progress_limit',
        limit: room.limitOf(key).maxInProgress,
        ...subject,
        ...ownLimitOf(room, key, 'maxInProgress'),
      });
    }
    const freeAtMs = room.rateFreeAtMsOf(key);
    if (freeAtMs !== null)
      causes.push({
        code: 'rate_limit',
        ...subject,
        until: isoTime(freeAtMs),
        ...ownLimitOf(room, key, 'rate'),
      });
  }
  const ofBreaker = breakerCauseAfter(room, 0);
  if (ofBreaker !== null) causes.push({ ...ofBreaker, taskId: task.id, queue: queue.name });
  return causes;
};

const withHolders = async (sql: Sql, queue: QueueRecord, cause: Cause): Promise<Cause> => {
  if (cause.code !== 'in_progress_limit') return cause;
  const holders = await findSlotHolders(sql, queue.id, cause.limitKey ?? wholeQueue, limits.namedInUse);
  return {
    ...cause,
    holders: holders.map(({ taskId, workerId }) => ({ taskId, workerId })),
    until: isoTime(Math.min(...holders.map(({ expiresAtMs }) => expiresAtMs))),
  };
};

/** Lists the limits that hold back a ready task, and who has their slots. `sql` must read from one snapshot. */
export const explainLimits = async (sql: Sql, queue: QueueRecord, task: ReadyTask): Promise<Cause[]> => {
  const room = await readRoom(sql, queue);
  await admit({ reader: new ReadyReader(sql), queue, room }, [task]);
  return await Promise.all(limitCausesOf(room, queue, task).map((cause) => withHolders(sql, queue, cause)));
};

/** Returns a map from task id to the first limit that holds that ready task back. It reads only limited queues. */
export const readFirstLimits = async (
  sql: Sql,
  queues: readonly QueueRecord[],
  tasks: readonly (ReadyTask & { readonly queueId: number })[],
): Promise<Map<string, Cause | undefined>> => {
  const byQueue = Map.groupBy(tasks, ({ queueId }) => queueId);
  const limited = queues.filter(
    (queue) => byQueue.has(queue.id) && (isLimited(queue) || queue.overridden !== 'none'),
  );
  const { rooms } = await readRooms(sql, limited);
  const found = await Promise.all(
    limited.map(async (queue) => {
      const [room, ready] = [rooms.get(queue.id) ?? unlimitedRoom(queue), byQueue.get(queue.id) ?? []];
      await admit({ reader: new ReadyReader(sql), queue, room }, ready);
      return ready.map((task) => [task.id, limitCausesOf(room, queue, task)[0]] as const);
    }),
  );
  return new Map(found.flat());
};

/**
 * Corrects `step`, the forecast of when a thread continues. If it says `ready` but the head's limit key is paused, the
 * result says that the thread waits for the pause to end (L10).
 */
export const unlessKeyPaused = async (
  sql: Sql,
  step: NextStep,
  head: (Keyed & { readonly queueId: number }) | null,
): Promise<NextStep> => {
  if (step.code !== 'ready' || head === null || head.limitKey === null) return step;
  const [[stored] = []] = await readOverrides(sql, [{ queueId: head.queueId, limitKeys: [head.limitKey] }]);
  const untilMs = stored && overrideAt(stored, stored.nowMs).pause?.untilMs;
  if (untilMs === undefined) return step;
  // `taskId` is missing if the caller may not read the task. In that case, hide the pause's end time too.
  if (untilMs === Infinity || step.taskId === undefined) return { ...step, code: 'after_resume' };
  return { ...step, code: 'at_time', at: isoTime(untilMs) };
};

/** Explains which limit blocks a ready task once the `started` tasks are running, and until when, if that is known. */
export const refusalByLimits = (
  room: StoredRoom,
  { limitKey }: Keyed,
  started: readonly Keyed[],
): Pick<LaterTask, 'reason' | 'at' | 'override'> => {
  const pause = pauseOf(room, { limitKey });
  if (pause !== null) return { reason: 'queue_paused', at: pause.until, override: pause };
  const ofBreaker = breakerCauseAfter(room, started.length);
  if (ofBreaker !== null) return { reason: ofBreaker.code, at: ofBreaker.until ?? null };
  const ofKey = started.filter((task) => task.limitKey === limitKey).length;
  const [key, count] =
    limitKey !== null && ofKey >= room.ofKey(limitKey) ? [limitKey, ofKey] : [wholeQueue, started.length];
  const [limit, usage] = [room.limitOf(key), room.usageOf(key)];
  if (limit.rate === undefined || count >= freeSlots(limit, usage))
    return { reason: 'in_progress_limit', at: null, ...ownLimitOf(room, key, 'maxInProgress') };
  const bucket = takeTokens(limit.rate, usage.bucket, count, room.nowMs);
  return {
    reason: 'rate_limit',
    at: isoTimeOrNull(room.rateFreeAtMsOf(key, { ...usage, bucket })),
    ...ownLimitOf(room, key, 'rate'),
  };
};

export const readLimitUsage = async (sql: Sql, queue: QueueRecord): Promise<LimitUsage> => {
  const room = await readRoom(sql, queue);
  return {
    inProgress: room.usageOf(wholeQueue).inProgress,
    rateFreeAt: isoTimeOrNull(room.rateFreeAtMsOf(wholeQueue)),
    busiestKeys: [...room.inProgress]
      .filter(([limitKey]) => limitKey !== wholeQueue)
      .map(([limitKey, inProgress]) => ({ limitKey, inProgress }))
      .sort((left, right) => right.inProgress - left.inProgress)
      .slice(0, limits.namedInUse),
  };
};

/** Explains why the breaker would block a task after `started` more tasks have started. Null if it would not. */
const breakerCauseAfter = (room: Room, started: number): Cause | null => {
  if (room.breaker === null) return null;
  const { policy, breaker } = room.breaker;
  if (breaker.state === 'open') {
    const after = started > 0 ? startProbe(breaker, room.nowMs) : breaker;
    return {
      code: 'breaker_open',
      since: isoTime(after.sinceMs),
      until: isoTime(nextProbeAtMs(policy, after)),
    };
  }
  const ramp = rampOf(policy, breaker, room.nowMs);
  if (ramp === null || room.usageOf(wholeQueue).inProgress + started < ramp.slots) return null;
  return { code: 'breaker_ramp', limit: ramp.slots, until: isoTime(ramp.untilMs) };
};
