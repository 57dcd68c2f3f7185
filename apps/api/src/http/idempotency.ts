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

/** The identity of a request that may be repeated. */
export interface Idempotency {
  /** A digest of the caller and its key, in hexadecimal. */
  readonly digest: string;
  /** A digest of the credentials and the whole request. It encrypts the stored result, which may contain a secret. */
  readonly secret: Buffer;
}

/** In a validated body, payloads are JSON texts. */
const withComparableTexts = (name: string, value: unknown): unknown =>
  typeof value === 'string' && jsonMembers.has(name) ? comparableText(value) : value;

/** Reads the `Idempotency-Key` of a request with a validated body; null without one. Throws `validation_failed`. */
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

/** The refusal of a request whose key belongs to another request. */
export const keyReused = (): SpoolError =>
  new SpoolError(
    'idempotency_key_reused',
    'This Idempotency-Key was already used for a request with a different URL, body or secret: send a new key for a new request.',
  );

interface Repeatable {
  readonly idempotency: Idempotency | null;
}

/** The requests without a key, and the first one of each key whose digest is not among the used ones. */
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
 * The keys of the requests that share a transaction. Keys and effects are committed together, and a repetition in
 * another transaction waits for the lock of its key.
 */
export class LockedKeys {
  private constructor(
    private readonly sql: Sql,
    private readonly results: Map<string, Buffer>,
  ) {}

  /** Must come before every other lock of the transaction. */
  static async lock(sql: Sql, keys: readonly Idempotency[]): Promise<LockedKeys> {
    const digests = keys.map(({ digest }) => digest);
    return new LockedKeys(sql, await lockIdempotencyKeys(sql, digests));
  }

  /** The requests that take effect: those without a key, and the first one of each new key. */
  firstOf<Request extends Repeatable>(requests: readonly Request[]): Request[] {
    return firstOfEachKey(requests, this.results.keys());
  }

  /** Stores the results of first requests, which must be plain JSON. */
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

  /** The result for a repetition, as JSON text; null if the key belongs to another request. */
  resultOf({ digest, secret }: Idempotency): string | null {
    const stored = this.results.get(digest);
    if (stored === undefined) throw new Error('The first request of this key has stored no result.');
    return decrypt(secret, scope, stored);
  }
}

/**
 * Runs the work of a transaction, unless a request with the same `Idempotency-Key` has: then returns that result, which
 * must be plain JSON. Throws `idempotency_key_reused`.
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

/** Runs a transaction as {@link runOnce} does. */
export const writeOnce = <Result extends object>(
  database: Pick<Reads, 'write'>,
  idempotency: Idempotency | null,
  work: (sql: Sql) => Promise<Result>,
): Promise<Result> => database.write((sql) => runOnce(sql, idempotency, () => work(sql)));
