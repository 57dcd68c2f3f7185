/** Counts how the tasks of a thread have ended, and finds for which queues and since when that is complete (R35). */
import { type HistorySummary, isObject } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { isoTime } from '../../shared/time.js';
import { type AuditRecord, selectAudit } from '../../store/access/audit-log.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { readUnrecordedUntilMs } from '../../store/queues/shard-blocks.js';
import { readClock } from '../../store/sql/clock.js';
import { countEndings } from '../../store/threads/thread-events.js';
import type { ThreadPart } from '../../store/threads/thread-scopes.js';

const changesRead = 100;

/** Up to which time the retention before a change of a queue may have deleted its tasks. */
const prunedUntilMsOf = ({ atMs, before }: AuditRecord): number => {
  const retention = before?.['retention'];
  const completedMs = isObject(retention) ? retention['completedMs'] : undefined;
  return typeof completedMs === 'number' ? atMs - completedMs : 0;
};

/** Since when a queue has kept every completed task. A retention that was raised brings no task back. */
const readKeptSinceMs = async (sql: Sql, queue: QueueRecord, nowMs: number): Promise<number> => {
  const from = nowMs - queue.configuration.retention.completedMs;
  if (queue.version === 1 || queue.updatedAtMs < from) return from;
  const changes = await Promise.all(
    (['queue.put', 'queue.patch'] as const).map((action) =>
      selectAudit(sql, { target: `queue:${queue.name}`, action, from, before: null, rows: changesRead }),
    ),
  );
  const unreadUntilMs = changes.map((found) => found[changesRead - 1]?.atMs ?? 0);
  return Math.max(from, ...unreadUntilMs, ...changes.flat().map(prunedUntilMsOf));
};

/** `queues` has the caller's queues by id. */
export const readSummary = async (
  sql: Sql,
  parts: readonly ThreadPart[],
  queues: ReadonlyMap<number, QueueRecord>,
): Promise<HistorySummary> => {
  const [{ queueIds, ...counts }, unrecordedUntilMs, nowMs] = await Promise.all([
    countEndings(sql, parts),
    readUnrecordedUntilMs(sql),
    readClock(sql),
  ]);
  // An empty history does not tell the queues of its thread, so it speaks for all that were searched.
  const ids = new Set(queueIds.length > 0 ? queueIds : parts.flatMap((part) => part.queueIds));
  const covered = [...ids].flatMap((id) => queues.get(id) ?? []);
  const keptSinceMs = await Promise.all(covered.map((queue) => readKeptSinceMs(sql, queue, nowMs)));
  return {
    ...counts,
    completeSince: isoTime(Math.min(nowMs, Math.max(unrecordedUntilMs, ...keptSinceMs))),
    queues: covered.map(({ name }) => name).sort(),
  };
};
