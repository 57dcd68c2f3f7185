import type { AlertChannel, AlertDelivery } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { Keyring } from '../../shared/keyring.js';
import {
  convertedValuesOf,
  RowSecrets,
  type SecretColumns,
  type SigningRow,
  type SigningSecrets,
} from '../encryption/secret-columns.js';
import { msOrNull } from '../sql/column-values.js';

/** The part of a channel that may be shown and audited. */
export type ChannelSettings = Pick<AlertChannel, 'type' | 'minSeverity' | 'queues' | 'from' | 'to'>;

/** Everything needed to send a message to a channel. */
export interface ChannelTarget extends SigningSecrets {
  readonly name: string;
  readonly settings: ChannelSettings;
  readonly url: string;
}

export interface ChannelRecord extends Pick<ChannelTarget, 'name' | 'settings'> {
  /** The channel's secrets as they are stored, which may be encrypted. */
  readonly stored: SigningRow & { readonly url: string };
  /** The time of the list of problems that was last checked for alerts to this channel. Null before the first check. */
  readonly checkedAtMs: number | null;
  /** The message that is waiting to be delivered, if any. */
  readonly messageId: string | null;
  readonly attempts: number;
  /** Whether a pending message can be sent now: its backoff has passed, and no replica has leased it. */
  readonly isDue: boolean;
  readonly lastSentAtMs: number | null;
  readonly error: string | null;
  readonly failingSinceMs: number | null;
  /** The database's time when the row was read. */
  readonly nowMs: number;
}

interface ChannelRow extends SigningRow {
  name: string;
  settings: string;
  url: string;
  checked_at: Date | null;
  message_id: string | null;
  attempts: number;
  retry_at: Date | null;
  leased_until: Date | null;
  last_sent_at: Date | null;
  error: string | null;
  failing_since: Date | null;
}

const columns = `name, settings, url, secret, previous_secret, previous_until, checked_at, message_id, attempts,
  retry_at, leased_until, last_sent_at, error, failing_since, NOW(3) AS now`;
export const fromChannels = 'FROM alert_channels';
const selectAll = `SELECT /* scan: the few channels */ ${columns} ${fromChannels} ORDER BY name`;
const selectOne = `SELECT ${columns} FROM alert_channels WHERE name = ?`;
const selectFailing = `
  SELECT /* scan: the few channels */ name, error, failing_since FROM alert_channels
  WHERE error IS NOT NULL ORDER BY name`;
const selectChannelState = 'SELECT told FROM alert_channels WHERE name = ?';
const selectMessage = 'SELECT message FROM alert_channels WHERE name = ?';
const lockSingleRow = 'SELECT floor FROM schema_floor WHERE id = 1 FOR UPDATE';
const upsert = `
  INSERT INTO alert_channels (name, settings, url, secret) VALUES (?, ?, ?, ?)
  ON DUPLICATE KEY UPDATE settings = VALUES(settings), url = VALUES(url), attempts = 0, retry_at = NULL,
    error = NULL, failing_since = NULL`;
const updateSigning =
  'UPDATE alert_channels SET secret = ?, previous_secret = ?, previous_until = ? WHERE name = ?';
const updateSecrets = 'UPDATE alert_channels SET url = ?, secret = ?, previous_secret = ? WHERE name = ?';
const deleteOne = 'DELETE FROM alert_channels WHERE name = ?';
const updateChecked = 'UPDATE alert_channels SET checked_at = ? WHERE name = ?';
const updateChannelState = 'UPDATE alert_channels SET told = ? WHERE name = ?';
const updateMessage = `
  UPDATE alert_channels SET message_id = ?, message = ?, attempts = 0, retry_at = NULL, leased_until = NULL
  WHERE name = ?`;
const updateText = 'UPDATE alert_channels SET message = ? WHERE name = ? AND message_id = ?';
const updateLease = `
  UPDATE alert_channels SET attempts = attempts + 1, leased_until = NOW(3) + INTERVAL ? MICROSECOND WHERE name = ?`;
const updateRenewed = `
  UPDATE alert_channels SET leased_until = NOW(3) + INTERVAL ? MICROSECOND
  WHERE name = ? AND message_id = ? AND leased_until IS NOT NULL`;
const setError = 'error = ?, failing_since = IF(?, COALESCE(failing_since, NOW(3)), NULL)';
const updateDelivered = `
  UPDATE alert_channels SET ${setError}, message_id = NULL, message = NULL, last_sent_at = NOW(3)
  WHERE name = ? AND message_id = ?`;
const updateFailed = `
  UPDATE alert_channels SET ${setError}, leased_until = NULL, retry_at = NOW(3) + INTERVAL ? MICROSECOND
  WHERE name = ? AND message_id = ?`;
const updateError = `UPDATE alert_channels SET ${setError} WHERE name = ?`;
const updateWorking = `
  UPDATE alert_channels SET retry_at = NULL, error = IF(message_id IS NULL, NULL, error),
    failing_since = IF(message_id IS NULL, NULL, failing_since) WHERE name = ?`;

const recordOf = (row: ChannelRow): ChannelRecord => ({
  name: row.name,
  // The cast is safe, because the settings were validated before they were stored.
  settings: JSON.parse(row.settings) as ChannelSettings,
  stored: row,
  checkedAtMs: msOrNull(row.checked_at),
  messageId: row.message_id,
  attempts: row.attempts,
  isDue:
    row.message_id !== null && [row.retry_at, row.leased_until].every((at) => at === null || at <= row.now),
  lastSentAtMs: msOrNull(row.last_sent_at),
  error: row.error,
  failingSinceMs: msOrNull(row.failing_since),
  nowMs: row.now.getTime(),
});

export const listChannels = async (sql: Sql): Promise<ChannelRecord[]> =>
  (await sql.rows<ChannelRow>(selectAll)).map(recordOf);

export const findChannel = async (sql: Sql, name: string): Promise<ChannelRecord | null> =>
  (await sql.rows<ChannelRow>(selectOne, [name])).map(recordOf)[0] ?? null;

export const lockChannel = async (sql: Sql, name: string): Promise<ChannelRecord | null> =>
  (await sql.rows<ChannelRow>(`${selectOne} FOR UPDATE`, [name])).map(recordOf)[0] ?? null;

/**
 * Serializes the transactions that add channels or silences, so that the limits on their numbers hold. It locks the
 * single row of `schema_floor`, because an empty table of channels has no row to lock.
 */
export const lockAlertLimits = (sql: Sql): Promise<unknown> => sql.rows(lockSingleRow);

const rowName = (name: string): string => `alert_channels/${name}`;

/** Returns the channel's URL in plain text. Throws `UnreadableSecret` if the keyring cannot decrypt it. */
export const urlOf = (keyring: Keyring, { name, stored }: ChannelRecord): string =>
  new RowSecrets(keyring, rowName(name)).open('url', stored.url);

/** Returns the channel's signing secrets. Throws `UnreadableSecret` if the keyring cannot decrypt them. */
export const signingSecretsOf = (keyring: Keyring, { name, stored }: ChannelRecord): SigningSecrets =>
  new RowSecrets(keyring, rowName(name)).openSigning(stored);

/**
 * Creates or updates a channel. An existing channel keeps its secret and its record of reported problems, and its
 * pending message is retried at once. The caller must hold {@link lockAlertLimits}.
 */
export const storeChannel = (
  sql: Sql,
  keyring: Keyring,
  { name, settings, url, secret }: Omit<ChannelTarget, 'previous'>,
): void => {
  const secrets = new RowSecrets(keyring, rowName(name));
  sql.defer(upsert, [
    name,
    JSON.stringify(settings),
    secrets.seal('url', url),
    secrets.seal('secret', secret),
  ]);
};

/** Changes a channel's settings but not its URL. This works even if this replica cannot decrypt the URL. */
export const storeSettings = (sql: Sql, { name, stored }: ChannelRecord, settings: ChannelSettings): void =>
  sql.defer(upsert, [name, JSON.stringify(settings), stored.url, stored.secret]);

/** Stores a channel's signing secrets. The caller must hold {@link lockAlertLimits}. */
export const storeSigningSecrets = (
  sql: Sql,
  keyring: Keyring,
  name: string,
  secrets: SigningSecrets,
): void => {
  sql.defer(updateSigning, [...new RowSecrets(keyring, rowName(name)).sealSigning(secrets), name]);
};

const columnsOf = ({ name, stored: { url, secret, previous_secret } }: ChannelRecord): SecretColumns => ({
  row: rowName(name),
  values: { url, secret, previous_secret },
});

export const listChannelSecrets = async (sql: Sql): Promise<{ name: string; columns: SecretColumns }[]> =>
  (await listChannels(sql)).map((channel) => ({ name: channel.name, columns: columnsOf(channel) }));

/** Encrypts a channel's secrets again, with the first key of the keyring. */
export const convertChannelSecrets = async (sql: Sql, keyring: Keyring, name: string): Promise<void> => {
  const channel = await lockChannel(sql, name);
  if (channel !== null) sql.defer(updateSecrets, [...convertedValuesOf(keyring, columnsOf(channel)), name]);
};

export const deleteChannel = (sql: Sql, name: string): void => sql.defer(deleteOne, [name]);

/** The problems already reported to a channel, as JSON. Null until the channel's first check. */
export const readChannelState = async (sql: Sql, name: string): Promise<string | null> => {
  const [row] = await sql.rows<{ told: string | null }>(selectChannelState, [name]);
  return row?.told ?? null;
};

export const storeChannelState = (sql: Sql, name: string, told: string): void =>
  sql.defer(updateChannelState, [told, name]);

export const storeCheck = (sql: Sql, name: string, atMs: number): void =>
  sql.defer(updateChecked, [new Date(atMs), name]);

export const storeMessage = (sql: Sql, name: string, id: string, message: string): void =>
  sql.defer(updateMessage, [id, message, name]);

/** The channel's pending message, as JSON. */
export const readMessage = async (sql: Sql, name: string): Promise<string | null> =>
  (await sql.rows<{ message: string | null }>(selectMessage, [name]))[0]?.message ?? null;

/** Changes the text of the pending message. Does nothing if `messageId` is no longer the pending message. */
export const rewriteMessage = (sql: Sql, { name, messageId }: ChannelRecord, message: string): void =>
  sql.defer(updateText, [message, name, messageId]);

/** Leases the pending message of a locked channel, so that no other replica sends it. Returns the message as JSON. */
export const leaseMessage = async (sql: Sql, name: string, leaseMs: number): Promise<string | null> => {
  sql.defer(updateLease, [leaseMs * 1_000, name]);
  return await readMessage(sql, name);
};

export const renewLease = (
  sql: Sql,
  { name, messageId }: Pick<ChannelRecord, 'name' | 'messageId'>,
  leaseMs: number,
): void => sql.defer(updateRenewed, [leaseMs * 1_000, name, messageId]);

/** Stores the result of a delivery and ends its lease. Does nothing if the channel has gone on to another message. */
export const settleMessage = (
  sql: Sql,
  { name, messageId }: ChannelRecord,
  { delivered, error }: AlertDelivery,
  backoffMs: number,
): void => {
  const failure = [error, Number(error !== null)];
  if (delivered) sql.defer(updateDelivered, [...failure, name, messageId]);
  else sql.defer(updateFailed, [...failure, backoffMs * 1_000, name, messageId]);
};

/** Sets or clears a channel's error, for a failure that did not come from an attempt to deliver a message. */
export const storeFailure = (sql: Sql, name: string, error: string | null): void =>
  sql.defer(updateError, [error, Number(error !== null), name]);

/** Ends a channel's backoff. Also clears the channel's error, unless a message is still undelivered. */
export const storeWorking = (sql: Sql, name: string): void => sql.defer(updateWorking, [name]);

export interface ChannelFailure {
  readonly name: string;
  readonly error: string;
  readonly sinceMs: number;
}

export const readChannelFailures = async (sql: Sql): Promise<ChannelFailure[]> =>
  (await sql.rows<{ name: string; error: string; failing_since: Date }>(selectFailing)).map((row) => ({
    name: row.name,
    error: row.error,
    sinceMs: row.failing_since.getTime(),
  }));
