import { describe, expect, it } from '@jest/globals';
import { limits, type Route } from '@spool/contracts';
import { addressOf, catalogue, prepareChangingCalls } from '../support/route-calls.js';
import { setUpSpool } from '../support/spool.js';
import { idsOf, TaskCalls } from '../support/task-calls.js';

const shop = 'https://shop.example';
const spool = setUpSpool({ environment: { SPOOL_CORS_ORIGINS: shop } });
const tasks = new TaskCalls(spool.call);

const get = (path: string, headers = {}) => spool.call('GET', path, undefined, headers);
const creates = ({ responses }: Route): boolean => 201 in responses || 202 in responses;

describe('Every call that creates', () => {
  it('names a Location, and repeats its response for an Idempotency-Key', async () => {
    const prepared = new Map(await prepareChangingCalls(spool));
    for (const { name, route } of catalogue) {
      if (!creates(route) && route.takesIdempotencyKey !== true) continue;
      const { params = {}, body, as = spool.call } = prepared.get(name) ?? {};
      const send = () => as(route.method, addressOf(route, params), body, { 'idempotency-key': name });
      const first = await send();
      const location = first.headers.get('location');
      const found = location === null ? null : (await get(location)).status;
      // A key can only be deleted at its address.
      const expected = name === 'createApiKey' ? 405 : 200;
      expect([name, first.status < 300, found]).toEqual([name, true, first.status === 200 ? null : expected]);
      if (route.takesIdempotencyKey !== true) continue;
      const second = await send();
      expect([name, second.status, second.body]).toEqual([name, first.status, first.body]);
    }
    const stored = await spool.database.read((sql) =>
      sql.rows<{ result: Buffer }>('SELECT result FROM idempotency_keys'),
    );
    expect(stored.filter(({ result }) => result.includes('spool_'))).toEqual([]);
  });
});

describe('A read', () => {
  it('gets 304 for its ETag until the resource changes', async () => {
    const queue = await tasks.makeQueue();
    const { id } = await tasks.enqueue(queue);
    for (const [path, change] of [
      [`/v1/tasks/${id}`, { priority: 1 }],
      [`/v1/queues/${queue}`, { maxAttempts: 1 }],
    ] as const) {
      const condition = { 'if-none-match': `"other", ${(await get(path)).headers.get('etag')}` };
      expect(await get(path, condition)).toMatchObject({ status: 304, body: undefined });
      expect((await spool.call('HEAD', path, undefined, condition)).status).toBe(304);
      await spool.call('PATCH', path, change);
      expect((await get(path, condition)).status).toBe(200);
    }
  });

  it.each([
    [2_000, 'br, gzip', 'gzip'],
    [2_000, 'gzip;q=0', null],
    [2_000, 'identity', null],
    [1, 'gzip', null],
  ])('of %d characters for %s has the encoding %s', async (length, accepted, encoding) => {
    const { id, payload } = await tasks.enqueue(await tasks.makeQueue(), { payload: 'é'.repeat(length) });
    const { headers, body } = await get(`/v1/tasks/${id}`, { 'accept-encoding': accepted });
    expect([headers.get('content-encoding'), body['payload']]).toEqual([encoding, payload]);
    expect(headers.get('vary')).toBe('Origin, Accept-Encoding');
  });

  it('lists tasks of several states, over pages', async () => {
    const queue = await tasks.makeQueue();
    const [completed, , dead, enqueued] = idsOf(await tasks.enqueueBatch(queue, [{}, {}, {}, {}]));
    const taken = await tasks.dequeue(queue, { max: 3, keepaliveTimeoutMs: 600_000 });
    await tasks.complete(taken.slice(0, 1));
    await tasks.fail(taken.slice(2), { retryable: false });
    const path = `/v1/tasks?queue=${queue}&state=COMPLETED,ENQUEUED&state=DEAD&limit=2`;
    const { body } = await get(path);
    expect(body).toMatchObject({ items: [{ id: enqueued }, { id: dead }] });
    const next = await get(`${path}&cursor=${String(body['nextCursor'])}`);
    expect(next.body).toMatchObject({ items: [{ id: completed }], nextCursor: null });
    expect((await get('/v1/tasks?state=DEAD,GONE')).status).toBe(400);
  });
});

describe('A request', () => {
  it.each([
    ['application/xml', 406],
    ['application/json;q=0', 406],
    ['application/json; charset=UTF-8', 200],
    ['text/html, application/*;q=0.1', 200],
  ])('that accepts %s gets %d', async (accept, status) => {
    expect((await get('/v1/workers', { accept })).status).toBe(status);
  });

  it.each([
    ['r'.repeat(limits.requestIdCharacters), true],
    ['r'.repeat(limits.requestIdCharacters + 1), false],
    ['=SUM(A1)', false],
  ])('keeps the id %s: %s', async (id, isKept) => {
    const { headers, body } = await get('/v1/tasks/999999', { 'x-request-id': id });
    expect([headers.get('x-request-id') === id, body['requestId'] === id]).toEqual([isKept, isKept]);
  });

  it('of a page is allowed for the origins of the setting, never with cookies', async () => {
    const ask = (origin: string) =>
      spool.callAnonymously('OPTIONS', '/v1/queues/orders', undefined, {
        origin,
        'access-control-request-method': 'PUT',
        'access-control-request-headers': 'authorization',
      });
    const { status, headers } = await ask(shop);
    expect([status, headers.get('access-control-allow-origin')]).toEqual([204, shop]);
    expect(headers.get('access-control-allow-headers')).toBe('authorization');
    expect(headers.has('access-control-allow-credentials')).toBe(false);
    expect((await ask('https://evil.example')).headers.has('access-control-allow-origin')).toBe(false);
    const refusal = await get('/v1/tasks/999999', { origin: shop });
    expect(refusal.headers.get('access-control-allow-origin')).toBe(shop);
  });
});
