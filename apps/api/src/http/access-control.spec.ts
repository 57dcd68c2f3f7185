import { setTimeout as pause } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from '@jest/globals';
import type { FastifyRequest } from 'fastify';
import { type RecordedStatement, statementsOf } from '../../test/support/query-plan.js';
import { type Caller, systemCaller } from '../shared/caller.js';
import {
  generateApiKey,
  hashSecret,
  parseApiKey,
  sessionCookieName,
  writeApiKey,
} from '../shared/credentials.js';
import { SpoolError, unavailable } from '../shared/spool-error.js';
import type { ApiKeyRecord } from '../store/access/api-keys.js';
import { ApiKeyAccess } from './api-key-access.js';
import { LastKnownCallers } from './last-known-callers.js';
import type { StoredApiKeys } from './stored-api-keys.js';
import { StreamCallers } from './stream-callers.js';

const key = generateApiKey();

const aRecord = (changes: Partial<ApiKeyRecord> = {}): ApiKeyRecord => ({
  id: key.id,
  name: 'a service',
  secretHash: hashSecret(key.secret),
  previousSecretHash: null,
  previousEndsAtMs: null,
  scopes: ['read'],
  queuePatterns: ['orders*'],
  sharesThreads: true,
  createdAtMs: 0,
  expiresAtMs: null,
  lastUsedAtMs: null,
  hasExpired: false,
  ...changes,
});

class FakeStoredApiKeys implements Pick<StoredApiKeys, 'find' | 'noteUse'> {
  record: ApiKeyRecord | null = aRecord();
  failure: Error | null = null;
  reads = 0;
  readonly used: string[] = [];

  async find(): Promise<ApiKeyRecord | null> {
    this.reads += 1;
    if (this.failure !== null) throw this.failure;
    return this.record;
  }

  noteUse(id: string): void {
    this.used.push(id);
  }
}

describe('ApiKeyAccess', () => {
  let stored: FakeStoredApiKeys;
  let nowMs: number;
  let access: ApiKeyAccess;

  beforeEach(() => {
    stored = new FakeStoredApiKeys();
    nowMs = 0;
    access = new ApiKeyAccess(stored, () => nowMs);
  });

  it('returns the caller of a key', async () => {
    const caller = await access.callerOf(writeApiKey(key));
    expect(caller).toEqual({
      name: `key:${key.id}`,
      actor: { type: 'api-key', id: key.id, name: 'a service' },
      permissions: new Set(['read']),
      queuePatterns: ['orders*'],
      sharesThreads: true,
    });
  });

  it('returns null for a wrong secret, an expired key, an unknown key, or no key at all', async () => {
    expect(await access.callerOf(writeApiKey({ ...key, secret: 'x'.repeat(64) }))).toBeNull();
    expect(await access.callerOf('nonsense')).toBeNull();
    stored.record = aRecord({ hasExpired: true });
    access.forget(key.id);
    expect(await access.callerOf(writeApiKey(key))).toBeNull();
    stored.record = null;
    access.forget(key.id);
    expect(await access.callerOf(writeApiKey(key))).toBeNull();
  });

  it('reads a key once for many requests, and again within a second', async () => {
    await Promise.all(Array.from({ length: 50 }, () => access.callerOf(writeApiKey(key))));
    expect(stored.reads).toBe(1);
    stored.record = null;
    nowMs = 999;
    expect(await access.callerOf(writeApiKey(key))).toBeNull();
    expect(stored.reads).toBe(2);
  });

  it('does not cache a failure', async () => {
    stored.failure = new Error('the database is away');
    await expect(access.callerOf(writeApiKey(key))).rejects.toThrow('away');
    stored.failure = null;
    expect(await access.callerOf(writeApiKey(key))).not.toBeNull();
  });

  it('records the use of a key at most once a minute', async () => {
    for (nowMs = 0; nowMs <= 60_000; nowMs += 10_000) await access.callerOf(writeApiKey(key));
    expect(stored.used).toEqual([key.id, key.id]);
  });
});

describe('The form of a key', () => {
  it('is parsed as it was written', () => {
    expect(parseApiKey(writeApiKey(key))).toEqual(key);
    expect(key.secret).toHaveLength(64);
  });

  it.each(['', 'spool_', 'spool_id_short', `spool_ID_${'a'.repeat(32)}`, `spool_id_${'a'.repeat(31)}/`])(
    'is refused in %j',
    (text) => {
      expect(parseApiKey(text)).toBeNull();
    },
  );
});

const caller = systemCaller;
const requestWith = (authorization: string) => ({ headers: { authorization } }) as FastifyRequest;
const hour = 3_600_000;

const setUp = () => {
  let nowMs = 0;
  let respond = (): Promise<Caller> => Promise.resolve(caller);
  const callers = new LastKnownCallers({ authenticate: () => respond() }, () => nowMs);
  return {
    authenticate: (authorization = 'Bearer a') => callers.authenticate(requestWith(authorization)),
    respondWith: (next: () => Promise<Caller>) => (respond = next),
    passTime: (ms: number) => (nowMs += ms),
  };
};

const unreachable = (): Promise<never> => Promise.reject(unavailable('unreachable'));

describe('LastKnownCallers', () => {
  it('returns the last caller of a key for an hour while the database is unreachable', async () => {
    const { authenticate, respondWith, passTime } = setUp();
    await authenticate();
    respondWith(unreachable);
    expect(await authenticate()).toBe(caller);
    passTime(hour);
    expect(await authenticate()).toBe(caller);
    passTime(1);
    await expect(authenticate()).rejects.toMatchObject({ code: 'unavailable' });
  });

  it('does so within half a second when the database does not respond', async () => {
    const { authenticate, respondWith } = setUp();
    await authenticate();
    respondWith(() => new Promise(() => undefined));
    // Timers fire in their order, however late.
    expect(await Promise.race([authenticate(), pause(500, 'too late')])).toBe(caller);
  });

  it('refuses an unknown key', async () => {
    const { authenticate, respondWith } = setUp();
    await authenticate('Bearer a');
    respondWith(unreachable);
    await expect(authenticate('Bearer b')).rejects.toMatchObject({ code: 'unavailable' });
  });

  it('does not cache a rejected key', async () => {
    const { authenticate, respondWith } = setUp();
    await authenticate();
    respondWith(() => Promise.reject(new SpoolError('unauthenticated', 'revoked')));
    await expect(authenticate()).rejects.toMatchObject({ code: 'unauthenticated' });
    respondWith(unreachable);
    await expect(authenticate()).rejects.toMatchObject({ code: 'unavailable' });
  });
});

const withHeaders = (headers: FastifyRequest['headers']): FastifyRequest => ({ headers }) as FastifyRequest;
const withKey = () => withHeaders({ authorization: `Bearer ${writeApiKey(generateApiKey())}` });
const withSession = (mark: number) =>
  withHeaders({ cookie: `${sessionCookieName}=${String(mark).padStart(43, '0')}` });

const lookUp = async (
  requests: readonly FastifyRequest[],
): Promise<{ callers: unknown[]; statements: RecordedStatement[] }> => {
  let callers: unknown[] = [];
  const statements = await statementsOf(async (sql) => {
    const access = new ApiKeyAccess({ find: () => Promise.resolve(null), noteUse: () => undefined });
    const callersNow = new StreamCallers({ read: (work) => work(sql) }, access);
    callers = await callersNow.of(requests);
  });
  return { callers, statements };
};

describe('StreamCallers', () => {
  it('looks up any number of callers by two statements', async () => {
    const requests = Array.from({ length: 500 }, (_, index) => [withKey(), withSession(index)]).flat();
    const { callers, statements } = await lookUp(requests);
    expect(callers).toHaveLength(1_000);
    expect(statements).toHaveLength(2);
  });

  it('looks up callers with the same key by one statement', async () => {
    const request = withKey();
    const { statements } = await lookUp(Array.from({ length: 50 }, () => request));
    expect(statements.map(({ parameters }) => parameters)).toEqual([
      [{ id: expect.objectContaining({ value: [expect.any(String)] }) }],
    ]);
  });

  it('returns null for requests without valid credentials', async () => {
    const requests = [{}, { authorization: 'Basic YTpi' }, { authorization: 'Bearer nonsense' }];
    const { callers, statements } = await lookUp(requests.map(withHeaders));
    expect([callers, statements]).toEqual([[null, null, null], []]);
  });
});
