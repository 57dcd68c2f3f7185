import { Entity, Not, PrimaryColumn, VirtualColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { sqlTime } from '../../shared/time.js';
import { BytesTextColumn, databaseTime, EntityRows, milliseconds, TimeColumn } from '../tasks/columns.js';
import { OperatorRecord } from './operators.js';
import { bytesOrNull } from '../sql/column-values.js';
import { keyValues } from '../sql/key-lists.js';

const idleHours = 8;
const absoluteHours = 24;
const idBytes = 12;
const userAgentBytes = 400;
const idleEnd = (alias: string): string => `${alias}.last_used_at + INTERVAL ${idleHours} HOUR`;
const endOf = (alias: string): string => `LEAST(${alias}.expires_at, ${idleEnd(alias)})`;

/** A session as its owner sees it. */
@Entity('sessions')
export class OwnSessionRecord {
  @PrimaryColumn('binary', { name: 'token_hash' }) declare readonly tokenHash: Buffer;
  @BytesTextColumn('username') declare readonly username: string;
  @TimeColumn('created_at') declare readonly createdAtMs: number;
  @TimeColumn('last_used_at') declare readonly lastUsedAtMs: number;
  /** When the session ends: at its absolute end or after its idle time, whichever comes first. */
  @VirtualColumn('datetime', { query: endOf, transformer: milliseconds })
  declare readonly expiresAtMs: number;
  @BytesTextColumn('address') declare readonly address: string | null;
  @BytesTextColumn('user_agent') declare readonly userAgent: string | null;
}

/** An active session, with the operator's current record. */
export interface SessionRecord {
  readonly operator: OperatorRecord;
  readonly expiresAtMs: number;
  /** Whether the session's `last_used_at` is more than a minute old. */
  readonly isStale: boolean;
}

/** A session to store, with the client that began it. */
export interface NewSession {
  readonly tokenHash: Buffer;
  readonly username: string;
  readonly address: string;
  readonly userAgent: string | null;
  /** The encrypted ID token from the identity provider. Null for a local account. */
  readonly sealedIdToken: Buffer | null;
}

/** The position after which a page of sessions begins. */
export interface SessionPosition {
  readonly createdAtMs: number;
  readonly id: string;
}

const operatorRows = new EntityRows(OperatorRecord);
const ownSessionRows = new EntityRows(OwnSessionRecord);
const isLive = `s.expires_at > NOW(3) AND ${idleEnd('s')} > NOW(3)`;
const idOf = `LOWER(HEX(LEFT(s.token_hash, ${idBytes})))`;
const selectCurrent = `
  SELECT s.token_hash, ${endOf('s')} AS ends_at, s.last_used_at < NOW(3) - INTERVAL 60 SECOND AS is_stale,
    ${operatorRows.select('o')}
  FROM sessions s FORCE INDEX (PRIMARY) STRAIGHT_JOIN operators o ON o.username = s.username
  WHERE s.token_hash IN (?) AND ${isLive} AND o.enabled = 1`;
const selectOwn = (after: string): string => `
  SELECT ${ownSessionRows.select('s')} FROM sessions s WHERE s.username = ? AND ${isLive} ${after}
  ORDER BY s.created_at DESC, s.token_hash DESC LIMIT ?`;
const selectOwnFirst = selectOwn('');
const selectOwnNext = selectOwn(`AND (s.created_at < ? OR s.created_at = ? AND ${idOf} < ?)`);
const insert = `
  INSERT INTO sessions (token_hash, username, created_at, last_used_at, expires_at, address, user_agent, id_token)
  VALUES (?, ?, NOW(3), NOW(3), NOW(3) + INTERVAL ${absoluteHours} HOUR, ?, ?, ?)`;
const selectIdToken = 'SELECT id_token FROM sessions WHERE token_hash = ?';
const deleteById = `DELETE s FROM sessions s WHERE s.username = ? AND ${isLive} AND ${idOf} = ?`;
const deleteExpired = 'DELETE FROM sessions WHERE expires_at <= NOW(3) ORDER BY expires_at LIMIT 100';
const noToken = Buffer.alloc(32);

/** Derives a session's id from the start of its token's hash. The id cannot be used to authenticate. */
export const sessionIdOf = (tokenHash: Buffer): string => tokenHash.subarray(0, idBytes).toString('hex');

/**
 * Finds sessions by the hashes of their tokens, in hexadecimal. The result leaves out sessions that have ended by the
 * database's clock (R15), and sessions of disabled operators.
 */
export const findSessions = async (
  sql: Sql,
  tokenHashes: readonly string[],
): Promise<Map<string, SessionRecord>> => {
  const rows = await sql.rows<{ token_hash: Buffer; ends_at: Date; is_stale: number | string }>(
    selectCurrent,
    [keyValues(tokenHashes)],
  );
  return new Map(
    rows.map((row) => [
      row.token_hash.toString('hex'),
      {
        operator: operatorRows.entityOf({ ...row }),
        expiresAtMs: row.ends_at.getTime(),
        isStale: Number(row.is_stale) === 1,
      },
    ]),
  );
};

/** Like {@link findSessions}, but for one token hash. Returns null if there is no active session. */
export const findSession = async (sql: Sql, tokenHash: Buffer): Promise<SessionRecord | null> => {
  const hash = tokenHash.toString('hex');
  return (await findSessions(sql, [hash])).get(hash) ?? null;
};

/** Lists a page of an operator's active sessions, newest first, starting after the cursor `after`. */
export const listSessions = async (
  sql: Sql,
  username: string,
  after: SessionPosition | null,
  limit: number,
): Promise<OwnSessionRecord[]> => {
  const owner = Buffer.from(username, 'utf8');
  const createdAt = sqlTime(after?.createdAtMs ?? 0);
  const rows = await (after === null
    ? sql.rows<Record<string, unknown>>(selectOwnFirst, [owner, limit])
    : sql.rows<Record<string, unknown>>(selectOwnNext, [owner, createdAt, createdAt, after.id, limit]));
  return rows.map(ownSessionRows.entityOf);
};

/** Stores a session that begins now. */
export const insertSession = async (sql: Sql, session: NewSession): Promise<void> => {
  const userAgent = bytesOrNull(session.userAgent)?.subarray(0, userAgentBytes) ?? null;
  await sql.change(insert, [
    session.tokenHash,
    Buffer.from(session.username, 'utf8'),
    Buffer.from(session.address, 'utf8'),
    userAgent,
    session.sealedIdToken,
  ]);
};

/** The encrypted ID token of a session; null when it has none. */
export const findSealedIdToken = async (sql: Sql, tokenHash: Buffer): Promise<Buffer | null> => {
  const [row] = await sql.rows<{ id_token: Buffer | null }>(selectIdToken, [tokenHash]);
  return row?.id_token ?? null;
};

/** Resets a session's idle timeout. */
export const touchSession = async ({ manager }: Sql, tokenHash: Buffer): Promise<void> => {
  await manager.update(OwnSessionRecord, { tokenHash }, { lastUsedAtMs: databaseTime });
};

/** Replaces a session's token, so every replica refuses the old token. Returns false if there is no such session. */
export const replaceToken = async (
  { manager }: Sql,
  tokenHash: Buffer,
  newTokenHash: Buffer,
): Promise<boolean> =>
  (await manager.update(OwnSessionRecord, { tokenHash }, { tokenHash: newTokenHash })).affected === 1;

/** Ends a session on every replica. Returns false if there is no such session. */
export const deleteSession = async ({ manager }: Sql, tokenHash: Buffer): Promise<boolean> =>
  (await manager.delete(OwnSessionRecord, { tokenHash })).affected === 1;

/** Ends one of an operator's sessions. Returns false if the operator has no active session with this id. */
export const deleteSessionById = async (sql: Sql, username: string, id: string): Promise<boolean> =>
  (await sql.change(deleteById, [Buffer.from(username, 'utf8'), id])).affectedRows > 0;

/** Ends all of an operator's sessions on every replica, except `exceptTokenHash`. Returns the number ended. */
export const deleteSessionsOf = async (
  { manager }: Sql,
  username: string,
  exceptTokenHash: Buffer = noToken,
): Promise<number> => {
  const { affected } = await manager.delete(OwnSessionRecord, { username, tokenHash: Not(exceptTokenHash) });
  return affected ?? 0;
};

/** Removes some sessions that have ended. */
export const deleteExpiredSessions = async (sql: Sql): Promise<void> => {
  await sql.change(deleteExpired);
};
