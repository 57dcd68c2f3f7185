import { findBusyLimits, lockLimits } from '../../store/claim/limit-locks.js';
import { isLimited } from '../../store/queues/queues.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { conflictOverLimits, hasSameLimits } from './claimed-queues.js';
import { type Asking, readRooms, type StoredRoom } from './rooms.js';

/**
 * Locks the limits of each limited queue, and reads its room: how many tasks may start. Queues without limits cost no
 * statement. The result omits a queue if another transaction holds its lock and the claim may not wait.
 *
 * This lock makes a limit hold across replicas. Every claim in a limited queue locks the same row until its leases are
 * committed. Only then can the next claim count the leases and read the token bucket, and at READ COMMITTED it sees
 * everything that earlier claims took (L1, L2). Slots are counted from the leases, so no counter can drift (L5). The
 * breaker's row serializes probes, the test tasks of an open breaker, in the same way (B2).
 */
export const lockRooms = async (
  transaction: TaskTransaction,
  callers: readonly Asking[],
  mayWait: boolean,
): Promise<Map<number, StoredRoom>> => {
  const { sql, cache, limitWaits } = transaction;
  const limited = [...new Set(callers.map(({ queue }) => queue))].filter(isLimited);
  if (limited.length === 0) return new Map();
  const awaited = limited.filter(({ id }) => mayWait && limitWaits.mayWait(id));
  const tried = limited.filter((queue) => !awaited.includes(queue));
  // Callers without types never yield, so they need the turns only to have their own note served (L9).
  const turnQueueIds = callers.flatMap(({ queue, types }) =>
    types !== undefined || cache.notedWithoutTypes.has(queue.name) ? queue.id : [],
  );
  lockLimits(sql, awaited);
  const lockRest = async (): ReturnType<typeof readRooms> => {
    const busy = tried.length === 0 ? new Map<number, number>() : await findBusyLimits(sql, tried);
    for (const { id } of tried) limitWaits.noteTried(id, busy.get(id));
    const free = tried.filter(({ id }) => !busy.has(id));
    lockLimits(sql, free);
    return await readRooms(sql, [...awaited, ...free], turnQueueIds);
  };
  const { rooms, queues } = await (awaited.length === 0 ? lockRest() : limitWaits.during(lockRest()));
  const changed = limited.find((queue) => rooms.has(queue.id) && !hasSameLimits(queue, queues.get(queue.id)));
  if (changed !== undefined) throw await conflictOverLimits(transaction, changed);
  cache.noteQueues(queues.values());
  return rooms;
};
