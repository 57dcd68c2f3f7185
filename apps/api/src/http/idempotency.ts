import { createHmac, hash } from 'node:crypto';
import { limits } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';
import type { Reads } from '../database/long-reads.js';
import type { Sql } from '../database/pipelined-session.js';
import type { Caller } from '../shared/caller.js';
import { readSessionToken } from '../shared/credentials.js';
import { decrypt, encryptRandomly } from '../shared/encryption.js';
import { comparableText } from '../shared/exact-json.js';
import { SpoolError, validationFailed } from '../shared/spool-error.js';
import { lockIdempotencyKeys, storeIdempotentResults } from '../store/tasks/idempotency-keys.js';
import { jsonMembers } from './json-scan.js';
import { asksForExactNumbers } from './numbers-header.js';

/** The form of an `Idempotency-Key`. */
export const idempotencyKeyForm = new RegExp(`^[ -~]{1,${limits.idempotencyKeyCharacters}}$`);

const digestDigits = 32;
const scope = 'idempotency';

/** Identifies a request that has an `Idempotency-Key`. */
export interface Idempotency {
  /** A digest of the caller and its key, in hexadecimal. */
  readonly digest: string;
  /**
   * The encryption key for the stored result, which may contain a secret. It is a digest of the credentials and the
   * whole request.
   */
  readonly secret: Buffer;
}

/**
 * A `JSON.stringify` replacer that normalises how the numbers in payloads are written, so that equal requests get the
 * same digest. In a validated body, each payload is a string of JSON text.
 */
const withComparableTexts = (name: string, value: unknown): unknown =>
  typeof value === 'string' && jsonMembers.has(name) ? comparableText(value) : value;

/**
 * Reads the `Idempotency-Key` header, or returns null if there is none. `body` must already be validated. Throws
 * `validation_failed` if the key is malformed.
 */
export const readIdempotency = (
  caller: Caller,
  { headers, url }: FastifyRequest,
  body: unknown,
): Idempotency | null => {
  const key = headers['idempotency-key'];
  if (key === undefined) return null;
  if (typeof key !== 'string' || !idempotencyKeyForm.test(key)) {
    const message = `An Idempotency-Key must have 1 to ${limits.idempotencyKeyCharacters} characters of printable ASCII, such as a UUID.`;
    throw validationFailed([{ path: '/headers/idempotency-key', message }]);
  }
  const credentials = headers.authorization ?? readSessionToken(headers.cookie) ?? '';
  const digest = hash('sha256', `${caller.name}\n${key}`, 'hex').slice(0, digestDigits);
  const secret = createHmac('sha256', credentials)
    .update(JSON.stringify([key, url, body], asksForExactNumbers(headers) ? withComparableTexts : undefined))
    .digest();
  return { digest, secret };
};

/** The error for an idempotency key that was already used with a different request. */
export const keyReused = (): SpoolError =>
  new SpoolError(
    'idempotency_key_reused',
    'This Idempotency-Key was already used for a request with a different URL, body or secret: send a new key for a new request.',
  );

interface Repeatable {
  readonly idempotency: Idempotency | null;
}

/** Filters out repeats. Keeps all requests without a key, and the first request for each key not in `usedDigests`. */
export const firstOfEachKey = <Request extends Repeatable>(
  requests: readonly Request[],
  usedDigests: Iterable<string> = [],
): Request[] => {
  const used = new Set(usedDigests);
  return requests.filter(({ idempotency }) => {
    if (idempotency === null) return true;
    const isFirst = !used.has(idempotency.digest);
    used.add(idempotency.digest);
    return isFirst;
  });
};

/**
 * The idempotency keys that a transaction has locked. Each key is committed together with its request's changes. A
 * repeat of the request in another transaction waits for the key's lock.
 */
export class LockedKeys {
  private constructor(
    private readonly sql: Sql,
    private readonly results: Map<string, Buffer>,
  ) {}

  /** Locks the keys. Call this before the transaction takes any other lock. */
  static async lock(sql: Sql, keys: readonly Idempotency[]): Promise<LockedKeys> {
    const digests = keys.map(({ digest }) => digest);
    return new LockedKeys(sql, await lockIdempotencyKeys(sql, digests));
  }

  /** Returns the requests to execute: those without a key, and the first request for each new key. */
  firstOf<Request extends Repeatable>(requests: readonly Request[]): Request[] {
    return firstOfEachKey(requests, this.results.keys());
  }

  /** Stores results so that they can be replayed for repeated requests. Each result must be plain JSON. */
  store(results: readonly (readonly [Idempotency, object])[]): void {
    const encrypted = new Map(
      results.map(([{ digest, secret }, result]) => [
        digest,
        encryptRandomly(secret, scope, JSON.stringify(result)),
      ]),
    );
    storeIdempotentResults(this.sql, encrypted);
    for (const [digest, bytes] of encrypted) this.results.set(digest, bytes);
  }

  /** Returns the stored result as JSON text, or null if the key was used with a different request. */
  resultOf({ digest, secret }: Idempotency): string | null {
    const stored = this.results.get(digest);
    if (stored === undefined) throw new Error('The first request of this key has stored no result.');
    return decrypt(secret, scope, stored);
  }
}

/**
 * Runs `work` once per `Idempotency-Key`. A repeated request gets the stored result, which must be plain JSON. Throws
 * `idempotency_key_reused` if the key was used with a different request.
 */
export const runOnce = async <Result extends object>(
  sql: Sql,
  idempotency: Idempotency | null,
  work: () => Promise<Result>,
): Promise<Result> => {
  if (idempotency === null) return await work();
  const keys = await LockedKeys.lock(sql, [idempotency]);
  if (keys.firstOf([{ idempotency }]).length > 0) {
    const result = await work();
    keys.store([[idempotency, result]]);
    return result;
  }
  const text = keys.resultOf(idempotency);
  if (text === null) throw keyReused();
  return JSON.parse(text) as Result;
};

/** Runs {@link runOnce} in a new transaction. */
export const writeOnce = <Result extends object>(
  database: Pick<Reads, 'write'>,
  idempotency: Idempotency | null,
  work: (sql: Sql) => Promise<Result>,
): Promise<Result> => database.write((sql) => runOnce(sql, idempotency, () => work(sql)));
