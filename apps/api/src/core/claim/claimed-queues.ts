/** A claim starts from the cached rows of its queues, which saves a round trip. It checks those rows afterwards. */
import { isDeepStrictEqual } from 'node:util';
import { TransactionConflict } from '../../database/database-error.js';
import { findQueue, type QueueRecord, readQueues, revisionOf } from '../../store/queues/queues.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { ClaimGroup } from './claim-request.js';

/**
 * Returns the groups' queues by name, from the cache if possible. A queue that is cached as paused is read again,
 * because the claim would skip it and never notice that it was resumed.
 */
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

/** The maximum number of cached queues to refresh after one of them turns out to be stale. */
const maxReadAgain = 1_000;

const limitsOf = ({
  name,
  configuration: { limits, breaker },
  mayHaveLanes,
  overridden,
}: QueueRecord): unknown => [name, limits, breaker, mayHaveLanes, overridden];

/** Whether the cached queue (`assumed`) has the current limits. If not, the claim used the wrong locks or limits. */
export const hasSameLimits = (
  assumed: QueueRecord,
  current: QueueRecord | undefined,
): current is QueueRecord =>
  current !== undefined &&
  ((current.name === assumed.name &&
    (revisionOf(current) === revisionOf(assumed) || !current.mayHaveLanes)) ||
    isDeepStrictEqual(limitsOf(assumed), limitsOf(current)));

/**
 * Returns the error that retries a transaction after a queue was deleted or its limits changed. Users often change many
 * queues at once, so this also refreshes the other cached queues, to avoid a rollback for each.
 */
export const conflictOverLimits = async (
  { sql, cache }: TaskTransaction,
  changed: QueueRecord,
): Promise<TransactionConflict> => {
  const assumed = [changed, ...cache.queues.slice(0, maxReadAgain)];
  const current = await readQueues(
    sql,
    assumed.map(({ id }) => id),
  );
  for (const { id, name } of assumed) if (current.get(id)?.name !== name) cache.forgetQueue(name);
  cache.noteQueues(current.values());
  return new TransactionConflict(`Queue ${changed.name} was deleted, or its limits have changed.`);
};
