import { createHash, createHmac } from 'node:crypto';
import { limits } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';
import type { Database } from '../database/database.js';
import type { Sql } from '../database/pipelined-session.js';
import type { Caller } from '../shared/caller.js';
import { readSessionToken } from '../shared/credentials.js';
import { decrypt, encrypt } from '../shared/encryption.js';
import { SpoolError, validationFailed } from '../shared/spool-error.js';
import { lockIdempotencyKey, storeIdempotentResult } from '../store/idempotency-keys.js';

/** The form of an `Idempotency-Key`. */
export const idempotencyKeyForm = new RegExp(`^[ -~]{1,${limits.idempotencyKeyCharacters}}$`);

const digestBytes = 16;
const scope = 'idempotency';

/** The identity of a request that may be repeated. */
export interface Idempotency {
  /** A digest of the caller and its key. */
  readonly digest: Buffer;
  /** A digest of the credentials and the whole request. It encrypts the stored result, which may contain a secret. */
  readonly secret: Buffer;
}

/** Reads the `Idempotency-Key` of a request with a validated body; null without one. Throws `validation_failed`. */
export const readIdempotency = (
  caller: Caller,
  { headers, url }: FastifyRequest,
  body: unknown,
): Idempotency | null => {
  const key = headers['idempotency-key'];
  if (key === undefined) return null;
  if (typeof key !== 'string' || !idempotencyKeyForm.test(key)) {
    const message = `An Idempotency-Key has 1 to ${limits.idempotencyKeyCharacters} characters of printable ASCII, such as a UUID.`;
    throw validationFailed([{ path: '/headers/idempotency-key', message }]);
  }
  const credentials = headers.authorization ?? readSessionToken(headers.cookie) ?? '';
  const digest = createHash('sha256').update(`${caller.name}\n${key}`).digest().subarray(0, digestBytes);
  const secret = createHmac('sha256', credentials)
    .update(JSON.stringify([key, url, body]))
    .digest();
  return { digest, secret };
};

/**
 * Runs the work of a transaction, unless a request with the same `Idempotency-Key` has: then returns that result, which
 * must be plain JSON. Key and effect are committed together, and a concurrent repetition waits for the lock of the key.
 * Throws `idempotency_key_reused`.
 */
export const runOnce = async <Result extends object>(
  sql: Sql,
  idempotency: Idempotency | null,
  work: () => Promise<Result>,
): Promise<Result> => {
  if (idempotency === null) return await work();
  const { digest, secret } = idempotency;
  const stored = await lockIdempotencyKey(sql, digest);
  if (stored === null) {
    const result = await work();
    storeIdempotentResult(sql, digest, encrypt(secret, scope, JSON.stringify(result)));
    return result;
  }
  const text = decrypt(secret, scope, stored);
  if (text !== null) return JSON.parse(text) as Result;
  throw new SpoolError(
    'idempotency_key_reused',
    'A request with this Idempotency-Key took effect, with another address, body or secret: send a new key for a new request.',
  );
};

/** Runs a transaction as {@link runOnce} does. */
export const writeOnce = <Result extends object>(
  database: Database,
  idempotency: Idempotency | null,
  work: (sql: Sql) => Promise<Result>,
): Promise<Result> => database.write((sql) => runOnce(sql, idempotency, () => work(sql)));
