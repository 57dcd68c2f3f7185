import type { ChangeKind } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';

/** The version of one part of the installation, such as a queue's tasks. It changes whenever that part changes. */
export interface PartVersion {
  readonly kind: ChangeKind;
  /** 0 for a part that belongs to no queue. */
  readonly queueId: number;
  readonly version: string;
}

/** A snapshot of every part's version, with a map from queue id to name. */
export interface ChangeSnapshot {
  readonly versions: readonly PartVersion[];
  readonly queueNames: ReadonlyMap<number, string>;
}

const selectQueues = 'SELECT id, name, version, paused, updated_at FROM queues';
/**
 * Sums `touched_at` over a queue's counter shards. MAX would miss a transaction that began earlier but committed later.
 * UNIX_TIMESTAMP is avoided because its range ends in January 2038 on MariaDB 10.11.
 */
const sumTouched = `
  SELECT queue_id, SUM(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', touched_at)) AS touched FROM counters GROUP BY queue_id`;
const selectMarks = 'SELECT kind, queue_id, version FROM change_marks';
const upsertMarks =
  'INSERT INTO change_marks (kind, queue_id, version) VALUES ? ON DUPLICATE KEY UPDATE version = version + 1';

interface QueueRow {
  id: number;
  name: string;
  version: number;
  paused: number;
  updated_at: Date;
}

/** Reads the versions of all parts. This reads only three small tables, however many tasks there are. */
export const readChangeSnapshot = async (sql: Sql): Promise<ChangeSnapshot> => {
  const queues = await sql.rows<QueueRow>(selectQueues);
  const touched = await sql.rows<{ queue_id: number; touched: string | number }>(sumTouched);
  const marks = await sql.rows<{ kind: ChangeKind; queue_id: number; version: string | number }>(selectMarks);
  return {
    queueNames: new Map(queues.map(({ id, name }) => [id, name])),
    versions: [
      ...queues.map(({ id, version, paused, updated_at: updatedAt }): PartVersion => {
        return { kind: 'queues', queueId: id, version: `${version}:${paused}:${updatedAt.getTime()}` };
      }),
      ...touched.map((row): PartVersion => {
        return { kind: 'tasks', queueId: row.queue_id, version: String(row.touched) };
      }),
      ...marks.map((row): PartVersion => {
        return { kind: row.kind, queueId: row.queue_id, version: `mark ${row.version}` };
      }),
    ],
  };
};

/**
 * Increments a part's version, for a change that the queue counters do not show. Call this at the end of a transaction,
 * because other transactions wait for the rows that it locks.
 */
export const markChanged = async (sql: Sql, kind: ChangeKind, queueIds: Iterable<number>): Promise<void> => {
  const sorted = [...new Set(queueIds)].sort((left, right) => left - right);
  if (sorted.length > 0) await sql.change(upsertMarks, [sorted.map((id) => [kind, id, 1])]);
};

export const fromStrayMarks = `
  FROM /* scan: a few rows per queue */ change_marks m
  LEFT JOIN queues q ON q.id = m.queue_id WHERE q.id IS NULL AND m.queue_id > 0 ORDER BY m.kind, m.queue_id`;
const selectStrayMarks = `SELECT m.kind, m.queue_id ${fromStrayMarks} LIMIT ?`;
const deleteMark = 'DELETE FROM change_marks WHERE kind = ? AND queue_id = ?';

/**
 * Deletes the rows of `change_marks` whose queue no longer exists, and returns their number. A job can write such a row
 * even after the queue was deleted.
 */
export const pruneChangeMarks = async (sql: Sql, limit: number): Promise<number> => {
  const rows = await sql.rows<{ kind: ChangeKind; queue_id: number }>(selectStrayMarks, [limit]);
  for (const row of rows) sql.defer(deleteMark, [row.kind, row.queue_id]);
  return rows.length;
};
