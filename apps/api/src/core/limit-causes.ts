/** Tells operators how the limits and the breaker of a queue hold its tasks back (L7). */
import { type Cause, type LaterTask, limits, type LimitUsage } from '@spool/contracts';
import {
  freeSlots,
  type Keyed,
  nextProbeAtMs,
  rampOf,
  rateFreeAtMs,
  type Room,
  startProbe,
  takeTokens,
  wholeQueue,
} from '@spool/thread-engine';
import type { Sql } from '../database/pipelined-session.js';
import { isoTime, isoTimeOrNull } from '../shared/time.js';
import { findSlotHolders } from '../store/claim/limit-usage.js';
import type { QueueRecord } from '../store/queues/queues.js';
import { ReadyReader } from '../store/claim/ready-reader.js';
import { admit, readRoom } from './claim/rooms.js';

/** The limits that hold a ready task back, those of its key first. `sql` must read one snapshot. */
export const explainLimits = async (
  sql: Sql,
  queue: QueueRecord,
  task: Keyed & { readonly id: string },
): Promise<Cause[]> => {
  const room = await readRoom(sql, queue);
  await admit({ reader: new ReadyReader(sql), queue, room }, [task]);
  const causes: Cause[] = [];
  for (const key of task.limitKey === null ? [wholeQueue] : [task.limitKey, wholeQueue]) {
    const subject = { taskId: task.id, queue: queue.name, ...(key === wholeQueue ? {} : { limitKey: key }) };
    if (freeSlots(room.limitOf(key), room.usageOf(key)) === 0) {
      const holders = await findSlotHolders(sql, queue.id, key, limits.namedInUse);
      causes.push({
        code: 'in_progress_limit',
        limit: room.limitOf(key).maxInProgress,
        holders: holders.map(({ taskId, workerId }) => ({ taskId, workerId })),
        until: isoTime(Math.min(...holders.map(({ expiresAtMs }) => expiresAtMs))),
        ...subject,
      });
    }
    const freeAtMs = room.rateFreeAtMsOf(key);
    if (freeAtMs !== null) causes.push({ code: 'rate_limit', ...subject, until: isoTime(freeAtMs) });
  }
  const ofBreaker = breakerCauseAfter(room, 0);
  if (ofBreaker !== null) causes.push({ ...ofBreaker, taskId: task.id, queue: queue.name });
  return causes;
};

/** The limit that refuses a ready task once the tasks before it have started, and when its rate allows another. */
export const refusalByLimits = (
  room: Room,
  { limitKey }: Keyed,
  started: readonly Keyed[],
): Pick<LaterTask, 'reason' | 'at'> => {
  const ofBreaker = breakerCauseAfter(room, started.length);
  if (ofBreaker !== null) return { reason: ofBreaker.code, at: ofBreaker.until ?? null };
  const ofKey = started.filter((task) => task.limitKey === limitKey).length;
  const [key, count] =
    limitKey !== null && ofKey >= room.ofKey(limitKey) ? [limitKey, ofKey] : [wholeQueue, started.length];
  const [limit, usage] = [room.limitOf(key), room.usageOf(key)];
  if (limit.rate === undefined || count >= freeSlots(limit, usage))
    return { reason: 'in_progress_limit', at: null };
  const bucket = takeTokens(limit.rate, usage.bucket, count, room.nowMs);
  return { reason: 'rate_limit', at: isoTimeOrNull(rateFreeAtMs(limit, { ...usage, bucket }, room.nowMs)) };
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

/** How the breaker holds tasks back once so many more have started; null if it does not. */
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
