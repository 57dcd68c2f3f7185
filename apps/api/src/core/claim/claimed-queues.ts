/** A claim works with its queues as this replica read them last, which saves a round trip, and checks them afterwards. */
import { TransactionConflict } from '../../database/database-error.js';
import { findQueue, type QueueRecord, readQueues } from '../../store/queues/queues.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { ClaimGroup } from './claim-request.js';

/** The queues of groups by name. A paused queue is read again, because no later read would show that it was resumed. */
export const findClaimedQueues = async (
  { sql, cache }: TaskTransaction,
  groups: readonly ClaimGroup[],
): Promise<Map<string, QueueRecord>> => {
  const names = [...new Set(groups.map(({ queueName }) => queueName))];
  const cached = names.flatMap((name) => cache.queueNamed(name) ?? []);
  const pausedIds = cached.filter(({ isPaused }) => isPaused).map(({ id }) => id);
  const read = [...(await readQueues(sql, pausedIds)).values()];
  const queues = new Map(
    [...cached.filter(({ isPaused }) => !isPaused), ...read].map((queue) => [queue.name, queue]),
  );
  const unknown = names.filter((name) => !queues.has(name));
  for (const name of unknown) cache.forgetQueue(name);
  for (const queue of await Promise.all(unknown.map((name) => findQueue(sql, name))))
    if (queue !== null) read.push(queue);
  for (const queue of read) queues.set(queue.name, queue);
  cache.noteQueues(read);
  return queues;
};

/** Returns the queue as it is now. The transaction starts over if the queue is gone, or its limits may have changed. */
export const requireSameLimits = (
  { cache }: TaskTransaction,
  assumed: QueueRecord,
  current: QueueRecord | undefined,
): QueueRecord => {
  if (current?.name !== assumed.name) {
    cache.forgetQueue(assumed.name);
    throw new TransactionConflict(`Queue ${assumed.name} was deleted.`);
  }
  cache.noteQueue(current);
  if (current.hasHadLimits && current.version !== assumed.version)
    throw new TransactionConflict(`The limits of queue ${assumed.name} may have changed.`);
  return current;
};
