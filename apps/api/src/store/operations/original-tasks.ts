import type { Sql } from '../../database/pipelined-session.js';
import { idList, idTable } from '../sql/key-lists.js';

/** A dead task that a restart selected. */
export interface OriginalTask {
  readonly id: string;
  readonly queue: string;
  readonly type: string | null;
  readonly limitKey: string | null;
}

const selectOriginals = `
  SELECT j.id, q.name AS queue, CONVERT(COALESCE(d.type, f.type) USING utf8mb4) AS type,
    CONVERT(COALESCE(d.limit_key, f.limit_key) USING utf8mb4) AS limitKey
  FROM ${idTable} j
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id
  LEFT JOIN queues q FORCE INDEX (PRIMARY) ON q.id = COALESCE(d.queue_id, f.queue_id)`;

/** Reads those of these dead or restarted tasks that are still kept. */
export const readOriginalTasks = async (sql: Sql, ids: readonly string[]): Promise<OriginalTask[]> => {
  if (ids.length === 0) return [];
  const rows = await sql.rows<Omit<OriginalTask, 'queue'> & { queue: string | null }>(selectOriginals, [
    idList(ids),
  ]);
  return rows.flatMap(({ queue, ...task }) => (queue === null ? [] : { queue, ...task }));
};
