import { Column, Entity, PrimaryColumn, Raw } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { BytesTextColumn } from '../tasks/columns.js';
import { keyValues } from '../sql/key-lists.js';

/**
 * The number of sign-in attempts by one user or address in the current time window, and the time left in that window.
 */
export interface CountedAttempts {
  readonly attempts: number;
  readonly windowEndsInMs: number;
}

const windowMinutes = 15;
const isOver = `began_at <= NOW(3) - INTERVAL ${windowMinutes} MINUTE`;
const upsertAttempts = (subjects: number): string => `
  INSERT INTO sign_in_attempts (subject, began_at, attempts)
  VALUES ${Array.from({ length: subjects }, () => '(?, NOW(3), 1)').join(', ')}
  ON DUPLICATE KEY UPDATE attempts = IF(${isOver}, 1, attempts + 1), began_at = IF(${isOver}, NOW(3), began_at)`;
const selectAttempts = `
  SELECT LOWER(HEX(subject)) AS subject, attempts,
    TIMESTAMPDIFF(MICROSECOND, NOW(3), began_at + INTERVAL ${windowMinutes} MINUTE) DIV 1000 AS ends_in_ms
  FROM sign_in_attempts WHERE subject IN (?)`;
const deleteAttempts = 'DELETE FROM sign_in_attempts WHERE subject = ?';
const takeBack = 'UPDATE sign_in_attempts SET attempts = attempts - 1 WHERE subject IN (?) AND attempts > 0';
export const fromOldSignInAttempts = `FROM sign_in_attempts WHERE ${isOver} ORDER BY began_at`;
const deleteOld = `DELETE ${fromOldSignInAttempts} LIMIT ?`;

/**
 * Adds one sign-in attempt to each subject's 15-minute window, and returns the new counts. A subject is the user or
 * address being counted, given as a SHA-256 hash in hexadecimal.
 */
export const countAttempts = async (
  sql: Sql,
  subjects: readonly string[],
): Promise<ReadonlyMap<string, CountedAttempts>> => {
  const keys = keyValues(subjects);
  await sql.change(upsertAttempts(keys.length), keys);
  const rows = await sql.rows<{ subject: string; attempts: number; ends_in_ms: number | string }>(
    selectAttempts,
    [keys],
  );
  return new Map(
    rows.map(({ subject, attempts, ends_in_ms: endsInMs }) => [
      subject,
      { attempts, windowEndsInMs: Number(endsInMs) },
    ]),
  );
};

/** Resets the count of sign-in attempts for a user or address (`subject`). */
export const forgetAttempts = async (sql: Sql, subject: string): Promise<void> => {
  await sql.change(deleteAttempts, keyValues([subject]));
};

/** Subtracts one from each subject's count of sign-in attempts. */
export const takeBackAttempt = async (sql: Sql, subjects: readonly string[]): Promise<void> => {
  await sql.change(takeBack, [keyValues(subjects)]);
};

/** Deletes up to `limit` attempt counters whose window has ended, and returns the number deleted. */
export const pruneSignInAttempts = async (sql: Sql, limit: number): Promise<number> =>
  (await sql.change(deleteOld, [limit])).affectedRows;

const knownDays = 90;
const selectKnown = `
  SELECT 1 FROM known_addresses WHERE subject = ? AND seen_at > NOW(3) - INTERVAL ${knownDays} DAY`;
const upsertKnown = `
  INSERT INTO known_addresses (subject, seen_at) VALUES (?, NOW(3)) ON DUPLICATE KEY UPDATE seen_at = NOW(3)`;
export const fromUnseenAddresses = `
  FROM known_addresses WHERE seen_at <= NOW(3) - INTERVAL ${knownDays} DAY ORDER BY seen_at`;
const deleteUnseen = `DELETE ${fromUnseenAddresses} LIMIT ?`;

/**
 * Whether an operator gave the correct password from an address in the last 90 days. `subject` identifies that pair.
 */
export const isKnownAddress = async (sql: Sql, subject: string): Promise<boolean> =>
  (await sql.rows(selectKnown, keyValues([subject]))).length > 0;

/** Records that an operator gave the correct password from an address. `subject` identifies that pair. */
export const noteKnownAddress = async (sql: Sql, subject: string): Promise<void> => {
  await sql.change(upsertKnown, keyValues([subject]));
};

/** Deletes addresses that were not used for 90 days; returns how many. */
export const pruneKnownAddresses = async (sql: Sql, limit: number): Promise<number> =>
  (await sql.change(deleteUnseen, [limit])).affectedRows;

/** How long an operator may take to sign in at the identity provider. */
export const providerSignInSeconds = 600;

/**
 * A sign-in in progress at the identity provider. Holds the values for verifying the provider's response, and the page
 * to return to.
 */
@Entity('provider_sign_ins')
export class PendingSignIn {
  @PrimaryColumn('binary', { name: 'token_hash' }) declare readonly tokenHash: Buffer;
  @Column('varchar') declare readonly state: string;
  @Column('varchar') declare readonly nonce: string;
  @Column('varchar') declare readonly verifier: string;
  /** The console page to open after the sign-in. */
  @BytesTextColumn('return_to') declare readonly returnTo: string;
  @Column('datetime', { name: 'expires_at', precision: 3 }) declare readonly expiresAt: Date;
}

/** A pending sign-in without its token. */
export type ProviderSignIn = Omit<PendingSignIn, 'tokenHash' | 'expiresAt'>;

const deleteExpired =
  'DELETE FROM provider_sign_ins WHERE expires_at <= NOW(3) ORDER BY expires_at LIMIT 100';

/** Stores a sign-in that begins now, and removes some that were not finished in time. */
export const insertProviderSignIn = async (
  sql: Sql,
  tokenHash: Buffer,
  signIn: ProviderSignIn,
): Promise<void> => {
  await sql.change(deleteExpired);
  const expiresAt = () => `NOW(3) + INTERVAL ${providerSignInSeconds} SECOND`;
  await sql.manager.insert(PendingSignIn, { ...signIn, tokenHash, expiresAt });
};

/** Reads and deletes a pending sign-in, so that only one replica can use it. Null if it has expired or was used. */
export const takeProviderSignIn = async (
  { manager }: Sql,
  tokenHash: Buffer,
): Promise<ProviderSignIn | null> => {
  const signIn = await manager.findOne(PendingSignIn, {
    where: { tokenHash, expiresAt: Raw((column) => `${column} > NOW(3)`) },
    lock: { mode: 'pessimistic_write' },
  });
  await manager.delete(PendingSignIn, { tokenHash });
  return signIn;
};
