import { describe, expect, it } from '@jest/globals';
import type { ApiKey, CreatedApiKey, newApiKey, NewTaskInput, Problem, Task } from '@spool/contracts';
import type { z } from 'zod';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { setUpSibling, setUpSpool, type TestSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();
const sibling = setUpSibling(spool);

const createKey = async (given: Partial<z.input<typeof newApiKey>>): Promise<CreatedApiKey> => {
  const { status, body } = await spool.call<CreatedApiKey>('POST', '/v1/api-keys', {
    name: 'a service',
    scopes: ['read'],
    ...given,
  });
  expect(status).toBe(201);
  return body;
};

const keysOf = async (path: string) =>
  (await spool.call<{ items: ApiKey[]; nextCursor: string | null }>('GET', path)).body;

/** Expects that the sibling accepts no call that was sent more than a second after the end of its key. */
const expectRefusedWithinASecond = async (key: string, endedAtMs: number): Promise<void> => {
  const statusOf = async (path: string) => (await sibling.callWith(key)('GET', path)).status;
  let status = 200;
  for (let isLate = false; status === 200 && !isLate;) {
    isLate = performance.now() - endedAtMs >= 1_000;
    status = await statusOf('/v1/queues');
  }
  expect(status).toBe(401);
  // A scrape is let in as the last known caller while the database is slow.
  await until('a refused scrape', async () => (await statusOf('/metrics')) === 401);
};

describe('An API key', () => {
  it('is shown once', async () => {
    const { key, id } = await createKey({ name: 'shown once', queues: ['orders*'] });
    expect(key).toMatch(/^spool_[a-z0-9]+_[0-9a-f]{64}$/);
    const { items } = await keysOf('/v1/api-keys');
    const listed = items.find((item) => item.id === id);
    expect(listed).toMatchObject({
      name: 'shown once',
      scopes: ['read'],
      queues: ['orders*'],
      expiresAt: null,
    });
    expect(JSON.stringify(items)).not.toContain(key.slice(-40));
  });

  it('without the right to share threads uses only threads of one queue', async () => {
    await spool.call('PUT', '/v1/queues/shared', {});
    await spool.call('PUT', '/v1/queues/own', { threadScope: 'queue' });
    const { key, sharesThreads } = await createKey({ scopes: ['enqueue'], sharesThreads: false });
    expect(sharesThreads).toBe(false);
    const call = spool.callWith(key);
    const enqueue = (queue: string, task: Partial<NewTaskInput>) =>
      call<Task & Problem>('POST', `/v1/queues/${queue}/tasks`, { payload: null, ...task });
    const refused = await enqueue('shared', { threadId: 'account-9', scheduledAt: '2001-01-01T00:00:00Z' });
    expect([refused.status, refused.body.code]).toEqual([403, 'forbidden']);
    expect(refused.body.detail).toContain('"threadScope": "queue"');
    const batch = { tasks: [{ payload: 1 }, { payload: 2, threadId: 'account-9' }] };
    expect((await call('POST', '/v1/queues/shared/tasks/batch', batch)).status).toBe(403);
    expect((await enqueue('shared', { threadId: null })).status).toBe(201);
    expect((await enqueue('own', { threadId: 'account-9' })).status).toBe(201);
    const { body } = await spool.call<Task>('POST', '/v1/queues/shared/tasks', {
      payload: null,
      threadId: 'account-9',
    });
    const moved = await call('PATCH', `/v1/tasks/${body.id}`, { scheduledAt: '2001-01-01T00:00:00Z' });
    expect(moved.status).toBe(403);
    const other = await createKey({ scopes: ['enqueue'] });
    const shared = await spool.callWith(other.key)('POST', '/v1/queues/shared/tasks', {
      payload: null,
      threadId: 'account-9',
    });
    expect([other.sharesThreads, shared.status]).toEqual([true, 201]);
  });

  it('ends when it expires', async () => {
    const { key } = await createKey({ expiresAt: '2001-01-01T00:00:00Z' });
    expect((await spool.callWith(key)('GET', '/metrics')).status).toBe(401);
  });

  it('is revoked on every replica within a second', async () => {
    const { key, id } = await createKey({});
    const callSibling = sibling.callWith(key);
    expect((await callSibling('GET', '/metrics')).status).toBe(200);
    expect((await spool.call('DELETE', `/v1/api-keys/${id}`)).status).toBe(204);
    const revokedAtMs = performance.now();
    expect((await spool.callWith(key)('GET', '/v1/queues')).status).toBe(401);
    await expectRefusedWithinASecond(key, revokedAtMs);
  });

  it('cannot revoke itself, and an unknown one is not found', async () => {
    const [, ownId] = spool.apiKey.split('_');
    expect((await spool.call<Problem>('DELETE', `/v1/api-keys/${ownId}`)).body.code).toBe('conflict');
    expect((await spool.call<Problem>('DELETE', '/v1/api-keys/nobody')).body.code).toBe('not_found');
  });

  it('has the time of its last use', async () => {
    const { key, id } = await createKey({});
    await spool.callWith(key)('GET', '/metrics');
    let lastUsedAt: string | null | undefined = null;
    while (lastUsedAt === null) {
      lastUsedAt = (await keysOf('/v1/api-keys')).items.find((item) => item.id === id)?.lastUsedAt;
    }
    expect(Date.parse(lastUsedAt ?? '')).not.toBeNaN();
  });
});

describe('Another secret of an API key', () => {
  const works = async (replica: Pick<TestSpool, 'callWith'>, key: string): Promise<boolean> =>
    (await replica.callWith(key)('GET', '/v1/queues')).status === 200;

  const rotate = (id: string, body?: object) =>
    spool.call<CreatedApiKey & Problem>('POST', `/v1/api-keys/${id}/rotate`, body);

  it('works beside the old one, which ends after the overlap', async () => {
    const { key, id } = await createKey({});
    const { status, body } = await rotate(id);
    expect([status, body.id]).toEqual([200, id]);
    const hoursLeft = (Date.parse(body.previousSecretEndsAt ?? '') - Date.now()) / 3_600_000;
    expect(Math.round(hoursLeft)).toBe(24);
    expect([await works(spool, key), await works(spool, body.key)]).toEqual([true, true]);
    const listed = (await keysOf('/v1/api-keys')).items.find((item) => item.id === id);
    expect(listed?.previousSecretEndsAt).toBe(body.previousSecretEndsAt);
    await spool.database.write((sql) =>
      sql.change('UPDATE api_keys SET previous_ends_at = NOW(3) WHERE id = ?', [id]),
    );
    await until('the end of the old secret', async () => !(await works(spool, key)));
    expect(await works(spool, body.key)).toBe(true);
  });

  it('is one of two at most, unless the older ones are to end at once', async () => {
    const { key, id } = await createKey({});
    const second = (await rotate(id, { overlapMs: 60_000 })).body;
    const third = await rotate(id, { overlapMs: 60_000 });
    expect([third.status, third.body.code]).toEqual([409, 'conflict']);
    const last = (await rotate(id, { overlapMs: 0 })).body;
    for (const old of [key, second.key]) expect(await works(spool, old)).toBe(false);
    expect(await works(spool, last.key)).toBe(true);
    expect(last.previousSecretEndsAt).toBeNull();
  });

  it('ends the old one on every replica within a second', async () => {
    const { key, id } = await createKey({});
    expect(await works(sibling, key)).toBe(true);
    await rotate(id, { overlapMs: 0 });
    await expectRefusedWithinASecond(key, performance.now());
  });

  it.each([{ overlapMs: -1 }, { overlapMs: 30 * 86_400_000 + 1 }, { overlapMs: '1' }, { other: 1 }])(
    'is not made with %j',
    async (body) => {
      const { id } = await createKey({});
      expect((await rotate(id, body)).body.code).toBe('validation_failed');
    },
  );

  it('is not made for a key that does not exist', async () => {
    expect((await rotate('nobody')).body.code).toBe('not_found');
  });
});

describe('The list of API keys', () => {
  it('is paged, newest first, and refuses a foreign cursor', async () => {
    const made: string[] = [];
    for (let index = 0; index < 3; index += 1) made.push((await createKey({})).id);
    const seen: string[] = [];
    let cursor: string | null = '';
    while (cursor !== null) {
      const page = await keysOf(`/v1/api-keys?limit=2${cursor === '' ? '' : `&cursor=${cursor}`}`);
      seen.push(...page.items.map((item) => item.id));
      cursor = page.nextCursor;
    }
    expect(new Set(seen).size).toBe(seen.length);
    expect(seen.filter((id) => made.includes(id)).toSorted()).toEqual(made.toSorted());
    const { status, body } = await spool.call<Problem>('GET', '/v1/api-keys?cursor=foreign');
    expect([status, body.errors?.[0]?.path]).toEqual([400, '/cursor']);
  });

  it.each(['limit=0', 'limit=201', 'limit=x', 'limit=1&limit=2', 'limit=', 'cursor=', 'page=2'])(
    'answers 400 to ?%s',
    async (query) => {
      expect((await spool.call<Problem>('GET', `/v1/api-keys?${query}`)).body.code).toBe('validation_failed');
    },
  );
});

describe('A key that is revoked while it waits for work', () => {
  it('gets none: a later task goes to another key, and the attempt does not count', async () => {
    await spool.call('PUT', '/v1/queues/waited-for', {});
    const { key, id } = await createKey({ scopes: ['work'] });
    const path = '/v1/queues/waited-for/dequeue';
    const waiting = spool.callWith(key)<Problem>('POST', path, { workerId: 'revoked', waitMs: 12_000 });
    await eventually('the worker waits', async () => {
      const { body } = await spool.call<{ items: { workerId: string }[] }>('GET', '/v1/workers');
      return body.items.some(({ workerId }) => workerId === 'revoked') ? body : null;
    });
    const revokedAtMs = performance.now();
    expect((await spool.call('DELETE', `/v1/api-keys/${id}`)).status).toBe(204);
    await until('a second has passed', () => performance.now() - revokedAtMs > 1_000);
    await spool.call('POST', '/v1/queues/waited-for/tasks', { payload: 'for others' });
    const { status, body } = await waiting;
    expect([status, body.code]).toEqual([401, 'unauthenticated']);
    const next = await spool.call('POST', path, { workerId: 'another', waitMs: 5_000 });
    expect(next.body).toMatchObject({ tasks: [{ payload: 'for others', attempt: 1 }] });
  });
});
