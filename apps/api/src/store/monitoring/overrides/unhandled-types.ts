import type { UnhandledType } from '@spool/contracts';
import type { Sql } from '../../../database/pipelined-session.js';
import { readRequestedTypes, readUnhandledTypes } from '../../leases/workers.js';
import type { QueueRecord } from '../../queues/queues.js';
import { readOfOtherTypes } from './ready-sample.js';
import { readRestrictedKeys } from './restricted-keys.js';

/**
 * Finds the types that have ready tasks but no worker, most frequent first. It looks at the front of the queue, and
 * also behind the backlogs of paused keys.
 */
export const findTypesWithoutWorker = async (sql: Sql, queue: QueueRecord): Promise<UnhandledType[]> => {
  const atFront = await readUnhandledTypes(sql, queue.id);
  if (queue.overridden === 'none') return atFront;
  const [requested, restricted] = await Promise.all([
    readRequestedTypes(sql, queue.id),
    readRestrictedKeys(sql, queue),
  ]);
  if (typeof requested === 'string' || restricted.keys.size === 0) return atFront;
  const counts = new Map(atFront.map(({ type, ready }) => [type, ready]));
  const behind = await readOfOtherTypes(sql, queue.id, requested, { restricted, limitedKeys: [] });
  for (const [type, tasks] of Map.groupBy(behind, (task) => task.type))
    counts.set(type, Math.max(tasks.length, counts.get(type) ?? 0));
  return [...counts]
    .map(([type, ready]) => ({ type, ready }))
    .sort((left, right) => right.ready - left.ready);
};
