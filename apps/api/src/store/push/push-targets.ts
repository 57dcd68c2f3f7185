import type { Sql } from '../../database/pipelined-session.js';
import type { Keyring } from '../../shared/keyring.js';
import type { QueueRecord } from '../queues/queues.js';
import {
  convertedValuesOf,
  RowSecrets,
  type SecretColumns,
  type SigningRow,
  type SigningSecrets,
} from '../encryption/secret-columns.js';
import { msOrNull } from '../sql/column-values.js';

/** A push endpoint's URL and headers. They are secret, and are never shown. */
export interface PushAddress {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * A queue's push endpoint and signing secrets. Changing them requires the queue's lock, and increments the queue's
 * version.
 */
export interface PushTarget extends PushAddress, SigningSecrets {
  /**
   * Tasks enqueued up to this time keep the shorter `webhook-id` header, under which their receiver may already know
   * them. Null if the queue has no such tasks.
   */
  readonly shortIdsUntilMs: number | null;
  /** The database's time when the row was read. */
  readonly nowMs: number;
}

interface TargetRow extends SigningRow {
  url: string;
  headers: string;
  short_ids_until: Date | null;
}

const selectByQueue =
  'SELECT url, headers, secret, previous_secret, previous_until, short_ids_until, NOW(3) AS now FROM push_targets WHERE queue_id = ?';
const selectVersions = `
  SELECT /* scan: every queue that pushes */ q.id, q.name, q.version FROM push_targets p
  STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = p.queue_id`;
const selectSecrets = `
  SELECT /* scan: every queue that pushes */ q.id, q.name, p.url, p.headers, p.secret, p.previous_secret
  FROM push_targets p STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = p.queue_id`;
const upsert = `
  INSERT INTO push_targets (queue_id, url, headers, secret, previous_secret, previous_until) VALUES (?, ?, ?, ?, ?, ?)
  ON DUPLICATE KEY UPDATE url = VALUES(url), headers = VALUES(headers), secret = VALUES(secret),
    previous_secret = VALUES(previous_secret), previous_until = VALUES(previous_until), refusal = NULL,
    refused_since = NULL`;
const updateSecrets =
  'UPDATE push_targets SET url = ?, headers = ?, secret = ?, previous_secret = ? WHERE queue_id = ?';
const deleteByQueue = 'DELETE FROM push_targets WHERE queue_id = ?';

const rowName = (queueId: number): string => `push_targets/${queueId}`;

/** Reads a queue's push target, or null if it has none. Throws `UnreadableSecret` if it cannot be decrypted. */
export const readPushTarget = async (
  sql: Sql,
  keyring: Keyring,
  queueId: number,
): Promise<PushTarget | null> => {
  const [row] = await sql.rows<TargetRow>(selectByQueue, [queueId]);
  if (row === undefined) return null;
  const secrets = new RowSecrets(keyring, rowName(queueId));
  return {
    url: secrets.open('url', row.url),
    // The cast is safe, because the headers were validated before they were stored.
    headers: JSON.parse(secrets.open('headers', row.headers)) as Record<string, string>,
    ...secrets.openSigning(row),
    shortIdsUntilMs: msOrNull(row.short_ids_until),
    nowMs: row.now.getTime(),
  };
};

/** A queue whose tasks Spool pushes to an endpoint. */
export interface PushQueue {
  readonly id: number;
  readonly name: string;
  readonly version: number;
}

export const listPushQueues = (sql: Sql): Promise<PushQueue[]> => sql.rows<PushQueue>(selectVersions);

export const storePushTarget = (
  sql: Sql,
  keyring: Keyring,
  queueId: number,
  target: PushAddress & SigningSecrets,
): void => {
  const secrets = new RowSecrets(keyring, rowName(queueId));
  const address = [secrets.seal('url', target.url), secrets.seal('headers', JSON.stringify(target.headers))];
  sql.defer(upsert, [queueId, ...address, ...secrets.sealSigning(target)]);
};

const columnsOf = (queueId: number, { url, headers, secret, previous_secret }: TargetRow): SecretColumns => ({
  row: rowName(queueId),
  values: { url, headers, secret, previous_secret },
});

/** Lists every push queue's name, with its secrets as they are stored. */
export const listPushSecrets = async (sql: Sql): Promise<{ name: string; columns: SecretColumns }[]> =>
  (await sql.rows<TargetRow & { id: number; name: string }>(selectSecrets)).map((row) => ({
    name: row.name,
    columns: columnsOf(row.id, row),
  }));

/**
 * Re-encrypts a queue's push secrets with the keyring's first key. The caller must have locked the queue. The plain
 * text does not change, so the queue keeps its version.
 */
export const convertPushSecrets = async (sql: Sql, keyring: Keyring, queueId: number): Promise<void> => {
  const [row] = await sql.rows<TargetRow>(selectByQueue, [queueId]);
  if (row === undefined) return;
  sql.defer(updateSecrets, [...convertedValuesOf(keyring, columnsOf(queueId, row)), queueId]);
};

export const removePushTarget = (sql: Sql, queueId: number): void => sql.defer(deleteByQueue, [queueId]);

/**
 * The cutoff time for stored refusals. A replica stores a refusal when it will not push to a queue's address, and keeps
 * renewing it. A refusal that has not been renewed for 15 seconds is ignored.
 */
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
