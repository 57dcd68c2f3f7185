import { permission, type Permission, queuePattern } from '@spool/contracts';
import { Column, Entity, In, LessThan, PrimaryColumn, VirtualColumn } from 'typeorm';
import { z } from 'zod';
import type { Sql } from '../../database/pipelined-session.js';
import { databaseTime, flag, FlagColumn, JsonColumn, milliseconds, TimeColumn } from '../tasks/columns.js';

const whileCurrent =
  (column: string) =>
  (alias: string): string =>
    `IF(${alias}.previous_ends_at > NOW(3), ${alias}.${column}, NULL)`;
const hasExpired = (alias: string): string => `COALESCE(${alias}.expires_at <= NOW(3), 0)`;

/** Parses a key's stored scopes. Scopes that a later release has added are dropped, so they grant nothing here. */
const storedScopes = z
  .array(z.string())
  .transform((scopes) => scopes.flatMap((scope) => permission.safeParse(scope).data ?? []));
const storedPatterns = z.array(queuePattern);

/** An API key as stored, with a hash of its secret. */
@Entity('api_keys')
export class ApiKeyRecord {
  @PrimaryColumn('varchar') declare readonly id: string;
  @Column('varchar') declare readonly name: string;
  @Column('binary', { name: 'secret_hash' }) declare readonly secretHash: Buffer;
  /**
   * The hash of the secret that the last rotation replaced. Null once that secret has expired by the database's clock
   * (R15).
   */
  @VirtualColumn('binary', { query: whileCurrent('previous_secret_hash') })
  declare readonly previousSecretHash: Buffer | null;
  @VirtualColumn('datetime', { query: whileCurrent('previous_ends_at'), transformer: milliseconds })
  declare readonly previousEndsAtMs: number | null;
  @JsonColumn('scopes', (json) => storedScopes.parse(json)) declare readonly scopes: readonly Permission[];
  @JsonColumn('queue_patterns', (json) => storedPatterns.parse(json))
  declare readonly queuePatterns: readonly string[];
  /** Whether tasks enqueued with this key may belong to threads that span queues. */
  @FlagColumn('shares_threads') declare readonly sharesThreads: boolean;
  @TimeColumn('created_at') declare readonly createdAtMs: number;
  @TimeColumn('expires_at') declare readonly expiresAtMs: number | null;
  @TimeColumn('last_used_at') declare readonly lastUsedAtMs: number | null;
  /** Whether the key had expired when it was read, by the database's clock (R15). */
  @VirtualColumn('tinyint', { query: hasExpired, transformer: flag }) declare readonly hasExpired: boolean;
}

export type NewApiKeyRecord = Pick<
  ApiKeyRecord,
  'id' | 'name' | 'secretHash' | 'scopes' | 'queuePatterns' | 'sharesThreads' | 'expiresAtMs'
>;

/** A pagination cursor: the last key of the previous page. */
export type ApiKeyPosition = Pick<ApiKeyRecord, 'createdAtMs' | 'id'>;

const rotate = `
  UPDATE api_keys
  SET previous_secret_hash = secret_hash, previous_ends_at = NOW(3) + INTERVAL ? MICROSECOND, secret_hash = ?
  WHERE id = ?`;
const updateLastUsed = `
  UPDATE api_keys SET last_used_at = NOW(3)
  WHERE id = ? AND (last_used_at IS NULL OR last_used_at < NOW(3) - INTERVAL 60 SECOND)`;

/** Finds an API key by id, even if the key has expired. Returns null if there is no such key. */
export const findApiKey = ({ manager }: Sql, id: string): Promise<ApiKeyRecord | null> =>
  manager.findOneBy(ApiKeyRecord, { id });

/** Returns a map from id to API key, including expired keys. Unknown ids are left out. */
export const findApiKeys = async (
  { manager }: Sql,
  ids: readonly string[],
): Promise<Map<string, ApiKeyRecord>> => {
  const keys = await manager.findBy(ApiKeyRecord, { id: In(ids) });
  return new Map(keys.map((key) => [key.id, key]));
};

/** Reads an API key and locks its row. Returns null if there is no such key. */
export const lockApiKey = ({ manager }: Sql, id: string): Promise<ApiKeyRecord | null> =>
  manager.findOne(ApiKeyRecord, { where: { id }, lock: { mode: 'pessimistic_write' } });

/** Lists a page of API keys, newest first, starting after the cursor `after`. */
export const listApiKeys = (
  { manager }: Sql,
  after: ApiKeyPosition | null,
  limit: number,
): Promise<ApiKeyRecord[]> =>
  manager.find(ApiKeyRecord, {
    where:
      after === null
        ? {}
        : [
            { createdAtMs: LessThan(after.createdAtMs) },
            { createdAtMs: after.createdAtMs, id: LessThan(after.id) },
          ],
    order: { createdAtMs: 'DESC', id: 'DESC' },
    take: limit,
  });

/** Inserts a key, with the database's current time as its creation time. */
export const insertApiKey = async ({ manager }: Sql, key: NewApiKeyRecord): Promise<void> => {
  await manager.insert(ApiKeyRecord, { ...key, createdAtMs: databaseTime });
};

/** Rotates a key's secret. The replaced secret stays valid for `overlapMs`, and any older secret expires at once. */
export const storeNewSecret = async (
  sql: Sql,
  id: string,
  { secretHash, overlapMs }: { readonly secretHash: Buffer; readonly overlapMs: number },
): Promise<void> => {
  await sql.change(rotate, [overlapMs * 1_000, secretHash, id]);
};

/** Revokes a key. */
export const deleteApiKey = async ({ manager }: Sql, id: string): Promise<void> => {
  await manager.delete(ApiKeyRecord, { id });
};

/** Notes that a key was used, at most once a minute. */
export const touchApiKey = async (sql: Sql, id: string): Promise<void> => {
  await sql.change(updateLastUsed, [id]);
};
