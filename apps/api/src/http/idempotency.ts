import { createHmac, hash } from 'node:crypto';
import { isObject, limits } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';
import type { TaskTransaction } from '../core/transaction/task-transactions.js';
import type { Reads } from '../database/long-reads.js';
import type { Sql } from '../database/pipelined-session.js';
import type { AuditContext, Caller, Idempotency } from '../shared/caller.js';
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
  { headers, method, url }: FastifyRequest,
  body: unknown,
): Idempotency | null => {
  const key = headers['idempotency-key'];
  // A dry run changes nothing, so its key stays free for the change itself.
  if (key === undefined || (isObject(body) && body['dryRun'] === true)) return null;
  if (typeof key !== 'string' || !idempotencyKeyForm.test(key)) {
    const message = `An Idempotency-Key must have 1 to ${limits.idempotencyKeyCharacters} characters of printable ASCII, such as a UUID.`;
    throw validationFailed([{ path: '/headers/idempotency-key', message }]);
  }
  const credentials = headers.authorization ?? readSessionToken(headers.cookie) ?? '';
  const digest = hash('sha256', `${caller.name}\n${key}`, 'hex').slice(0, digestDigits);
  const conditions = method === 'POST' ? [] : [method, headers['if-match'], headers['if-none-match']];
  const secret = createHmac('sha256', credentials)
    .update(
      JSON.stringify(
        [key, url, body, ...conditions],
        asksForExactNumbers(headers) ? withComparableTexts : undefined,
      ),
    )
    .digest();
  return { digest, secret };
};

/** The error for an idempotency key that was already used with a different request. */
export const keyReused = (): SpoolError =>
  new SpoolError(
    'idempotency_key_reused',
    'This Idempotency-Key was already used for a request with a different method, URL, body, condition or secret: send a new key for a new request.',
  );

interface Repeatable {
  readonly audit: AuditContext;
}

/** Filters out repeats. Keeps all requests without a key, and the first request for each key not in `usedDigests`. */
export const firstOfEachKey = <Request extends Repeatable>(
  requests: readonly Request[],
  usedDigests: Iterable<string> = [],
): Request[] => {
  const used = new Set(usedDigests);
  return requests.filter(({ audit: { idempotency } }) => {
    if (idempotency === undefined) return true;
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
  store(results: readonly (readonly [Idempotency, unknown])[]): void {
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

/** Returns what a repeat gets instead of a result. That must not hold a task's text, which an erasure would miss. */
type ForRepeat<Result> = (result: Result) => Result;

/**
 * Runs `work` once per `Idempotency-Key`. A repeated request gets the stored result, which must be plain JSON. Throws
 * `idempotency_key_reused` if the key was used with a different request.
 */
const runOnce = async <Result>(
  sql: Sql,
  audit: AuditContext,
  work: () => Promise<Result>,
  forRepeat: ForRepeat<Result> = (result) => result,
): Promise<Result> => {
  const { idempotency } = audit;
  if (idempotency === undefined) return await work();
  const keys = await LockedKeys.lock(sql, [idempotency]);
  if (keys.firstOf([{ audit }]).length > 0) {
    const result = await work();
    keys.store([[idempotency, forRepeat(result) ?? null]]);
    return result;
  }
  const text = keys.resultOf(idempotency);
  if (text === null) throw keyReused();
  return (JSON.parse(text) ?? undefined) as Result;
};

/** Runs a change in a new transaction, once per `Idempotency-Key`. */
export const writeOnce = <Result>(
  database: Pick<Reads, 'write'>,
  audit: AuditContext,
  work: (sql: Sql) => Promise<Result>,
  forRepeat?: ForRepeat<Result>,
): Promise<Result> => database.write((sql) => runOnce(sql, audit, () => work(sql), forRepeat));

/** Makes the work of a transaction on tasks run once per `Idempotency-Key`. */
export const once =
  <Result>(
    audit: AuditContext,
    work: (transaction: TaskTransaction) => Promise<Result>,
    forRepeat?: ForRepeat<Result>,
  ) =>
  (transaction: TaskTransaction): Promise<Result> =>
    runOnce(transaction.sql, audit, () => work(transaction), forRepeat);
