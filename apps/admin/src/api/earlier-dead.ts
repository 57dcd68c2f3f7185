import { limits, type OperationPreview } from '@spool/contracts';
import { client } from './client.js';

/** The threads in which a task stays dead that ran before a restarted one. */
export type EarlierDead = NonNullable<OperationPreview['earlierDead']>;

/** Returns a lookup of the scope of a queue's threads: the queue itself, or null for the installation. It reads each queue once. */
export const threadScopes = () => {
  const scopes = new Map<string, string | null>();
  return async (queue: string): Promise<string | null> => {
    if (!scopes.has(queue))
      scopes.set(queue, (await client.queues.get(queue)).threadScope === 'queue' ? queue : null);
    return scopes.get(queue) ?? null;
  };
};

/**
 * Adds the dead tasks of some threads to the ids, as a restart by filter would select them (D5). A queue with its own
 * scope can have another thread of the same id.
 */
export const withWholeThreads = async (
  ids: readonly string[],
  { sample }: EarlierDead,
): Promise<string[]> => {
  const scopeOf = threadScopes();
  const all = new Set(ids);
  for (const { threadId, queue } of sample)
    for await (const task of client.deadTasks.list({ threadId, limit: limits.listItems })) {
      if (task.supersededBy !== undefined && task.holds === undefined) continue;
      if ((await scopeOf(task.queue)) === (await scopeOf(queue))) all.add(task.id);
      if (all.size > limits.batchItems)
        throw new Error(
          `These threads have more than ${limits.batchItems} dead tasks. Filter the dead tasks by thread, and use “Restart matching”.`,
        );
    }
  return [...all];
};
