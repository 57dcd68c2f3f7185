/**
 * A queue's lock keeps its deletion apart from whatever is added to it, but holds only on one Galera node. In a cluster,
 * both sides therefore change a row of the queue's counters, and the cluster aborts one of them (ADR 34).
 */
import { serverTypeOf } from '../../database/data-source.js';
import type { Sql } from '../../database/pipelined-session.js';
import { addToLive, counterShards } from './counters.js';

/** An extra shard that holds no counts. The shard before it belongs to corrections. */
const referenceShard = counterShards + 1;

const isClustered = (sql: Sql): boolean => serverTypeOf(sql.manager.dataSource).isClustered;

/**
 * Changes every shard, because a new task can be counted in any of them. Call this before checking that the queue is
 * unused. The counts are wrong afterwards, so the transaction must remove them or roll back.
 */
export const conflictWithAdditions = (sql: Sql, queueId: number): void => {
  if (isClustered(sql)) addToLive(sql, queueId, [...Array(referenceShard + 1).keys()], 1);
};

/** For a schedule or a join, which refers to a queue without changing its counts. */
export const conflictWithDeletion = (sql: Sql, queueId: number): void => {
  if (isClustered(sql)) for (const count of [1, -1]) addToLive(sql, queueId, [referenceShard], count);
};
