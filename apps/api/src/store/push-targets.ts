import type { Sql } from '../database/pipelined-session.js';
import type { QueueRecord } from './queues.js';
import { msOrNull } from './sql.js';

/** The parts of a push that are never shown. */
export interface PushAddress {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Where a queue pushes to, and its signing secrets. It changes only under the lock of the queue, whose version grows. */
export interface PushTarget extends PushAddress {
  readonly secret: string;
  /** The secret from before a rotation, while it signs too. */
  readonly previous: { readonly secret: string; readonly untilMs: number } | null;
  /** Tasks that were enqueued until then have the `webhook-id` of 0.2.0. Null for a push that is younger. */
  readonly shortIdsUntilMs: number | null;
  /** The database's time of the read. */
  readonly nowMs: number;
}

interface TargetRow {
  url: string;
  headers: string;
  secret: string;
  previous_secret: string | null;
  previous_until: Date | null;
  short_ids_until: Date | null;
  now: Date;
}

const selectByQueue =
  'SELECT url, headers, secret, previous_secret, previous_until, short_ids_until, NOW(3) AS now FROM push_targets WHERE queue_id = ?';
const selectVersions = `
  SELECT /* scan: every queue that pushes */ q.id, q.name, q.version FROM push_targets p
  STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = p.queue_id`;
const upsert = `
  INSERT INTO push_targets (queue_id, url, headers, secret) VALUES (?, ?, ?, ?)
  ON DUPLICATE KEY UPDATE url = VALUES(url), headers = VALUES(headers), refusal = NULL, refused_since = NULL`;
const rotate = `
  UPDATE push_targets SET previous_secret = ?, previous_until = NOW(3) + INTERVAL ? MICROSECOND, secret = ?
  WHERE queue_id = ?`;
const deleteByQueue = 'DELETE FROM push_targets WHERE queue_id = ?';

export const readPushTarget = async (sql: Sql, queueId: number): Promise<PushTarget | null> => {
  const [row] = await sql.rows<TargetRow>(selectByQueue, [queueId]);
  if (row === undefined) return null;
  const nowMs = row.now.getTime();
  const untilMs = msOrNull(row.previous_until) ?? 0;
  return {
    url: row.url,
    // The contract checked them when they were stored.
    headers: JSON.parse(row.headers) as Record<string, string>,
    secret: row.secret,
    previous:
      row.previous_secret === null || untilMs <= nowMs ? null : { secret: row.previous_secret, untilMs },
    shortIdsUntilMs: msOrNull(row.short_ids_until),
    nowMs,
  };
};

/** A queue that pushes. */
export interface PushQueue {
  readonly id: number;
  readonly name: string;
  readonly version: number;
}

export const listPushQueues = (sql: Sql): Promise<PushQueue[]> => sql.rows<PushQueue>(selectVersions);

/** Stores the address of a push. A queue that has a secret keeps it. */
export const storePushTarget = (
  sql: Sql,
  queueId: number,
  { url, headers }: PushAddress,
  secret: string,
): void => sql.defer(upsert, [queueId, url, JSON.stringify(headers), secret]);

export const storeRotation = (
  sql: Sql,
  queueId: number,
  {
    previous,
    secret,
    overlapMs,
  }: { readonly previous: string; readonly secret: string; readonly overlapMs: number },
): void => sql.defer(rotate, [previous, overlapMs * 1_000, secret, queueId]);

export const removePushTarget = (sql: Sql, queueId: number): void => sql.defer(deleteByQueue, [queueId]);

/** A replica that refuses an address repeats that within this time, so a refusal ends by itself. */
const refusalLasts = 'NOW(3) - INTERVAL 15 SECOND';
const noteRefusal = `
  UPDATE push_targets SET refused_since = IF(refusal IS NOT NULL AND refused_at > ${refusalLasts}, refused_since, NOW(3)),
    refusal = ?, refused_at = NOW(3) WHERE queue_id = ?`;
const selectRefusals = `
  SELECT queue_id, refusal, refused_since FROM push_targets FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND refusal IS NOT NULL AND refused_at > ${refusalLasts}`;

export const storeRefusal = (sql: Sql, queueId: number, reason: string): void =>
  sql.defer(noteRefusal, [reason, queueId]);

/** Why a replica does not deliver to a queue's address. */
export interface PushRefusal {
  readonly reason: string;
  readonly sinceMs: number;
}

export const readRefusals = async (
  sql: Sql,
  queues: readonly QueueRecord[],
): Promise<Map<number, PushRefusal>> => {
  const queueIds = queues.filter(({ configuration }) => configuration.push !== null).map(({ id }) => id);
  if (queueIds.length === 0) return new Map();
  const rows = await sql.rows<{ queue_id: number; refusal: string; refused_since: Date }>(selectRefusals, [
    queueIds,
  ]);
  return new Map(
    rows.map((row) => [row.queue_id, { reason: row.refusal, sinceMs: row.refused_since.getTime() }]),
  );
};
