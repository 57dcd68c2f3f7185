import { limits, type QueueBacklog } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { readCounters } from './counters.js';
import { leaseKeyOfTask } from '../leases/leases.js';
import { textOrNull } from '../sql/column-values.js';

/**
 * The maximum number of tasks in a sample. The extra 500 allow for chance, and for tasks enqueued since the counters
 * were read.
 */
const maxSampled = limits.backlogSample + 500;

/**
 * Counts a sample of a queue's tasks by limit key. No index contains the limit key, so an exact count would read every
 * row. Tasks are sampled by a hash of their id. Taking the first tasks would miss a recent flood, and taking every n-th
 * id could miss one of several producers that enqueue in turn.
 */
const countSample = `
  SELECT /* scan: index entries, until the sample is full */ t.limit_key, COUNT(*) AS sampled, COUNT(l.task_id) AS running
  FROM (SELECT id FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND MOD(CRC32(id), ?) = 0 LIMIT ?) s
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = s.id
  LEFT JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = ${leaseKeyOfTask('t')} AND l.task_id = t.id
  GROUP BY t.limit_key ORDER BY t.limit_key`;

interface SampleRow {
  limit_key: Buffer | null;
  sampled: string | number;
  running: string | number;
}

/** Counts a queue's ENQUEUED tasks by limit key: exactly in a small queue, and otherwise in a sample. */
export const readBacklog = async (sql: Sql, queueId: number): Promise<QueueBacklog> => {
  const { live = 0, inProgress = 0 } = (await readCounters(sql, [queueId])).get(queueId) ?? {};
  if (live <= Math.max(0, inProgress)) return { keys: [], enqueued: 0, estimated: false };
  const oneIn = Math.ceil(Math.min(live, limits.backlogTasks) / limits.backlogSample);
  const rows = await sql.rows<SampleRow>(countSample, [queueId, oneIn, maxSampled]);
  const enqueuedOf = (row: SampleRow): number => Number(row.sampled) - Number(row.running);
  const found = rows.reduce((sum, row) => sum + enqueuedOf(row), 0);
  const isCut = rows.reduce((sum, row) => sum + Number(row.sampled), 0) === maxSampled;
  // Estimate the total of enqueued tasks. If the sample was drawn from the whole queue, take the total from the
  // counters, so that no key's estimate exceeds the queue's own count.
  const enqueued = oneIn === 1 || isCut ? found * oneIn : live - inProgress;
  const keys = rows
    .flatMap((row) => {
      const limitKey = textOrNull(row.limit_key);
      const count = enqueuedOf(row);
      return limitKey === null || count === 0
        ? []
        : { limitKey, enqueued: Math.round((count * enqueued) / found) };
    })
    .sort((left, right) => right.enqueued - left.enqueued)
    .slice(0, limits.namedInUse);
  return { keys, enqueued, estimated: oneIn > 1 || isCut };
};
