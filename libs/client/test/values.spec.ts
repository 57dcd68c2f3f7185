import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { NotSerializableError, SpoolClient, withDates, type CallMiddleware } from '../src/index.js';
import { json, startRecordingServer, type RecordingServer } from './recording-server.js';

let server: RecordingServer;
let client: SpoolClient;

beforeAll(async () => {
  server = await startRecordingServer();
  client = new SpoolClient({ url: server.url });
});
beforeEach(() => {
  server.requests.length = 0;
  server.respondWith(json(200, {}));
});
afterAll(() => server.stop());

const time = '2026-11-30T01:02:03.004Z';
const cyclic: { self?: unknown } = {};
cyclic.self = cyclic;
const nested = (levels: number): unknown => (levels === 0 ? 1 : [nested(levels - 1)]);

describe('A payload', () => {
  it.each<[string, unknown, string]>([
    ['an instance of Map', { byId: new Map() }, '/byId'],
    ['an instance of Promise', Promise.resolve(), ''],
    ['an instance of Error', [new Error('Lost.')], '/0'],
    ['NaN', { lines: [{ price: Number.NaN }] }, '/lines/0/price'],
    ['undefined', undefined, ''],
    ['undefined', [1, undefined], '/1'],
    ['a function', { send: () => 1 }, '/send'],
    ['a bigint', 1n, ''],
    ['binary', Buffer.from('a'), ''],
    ['an invalid Date', new Date('never'), ''],
    ['contains itself', cyclic, '/self'],
    ['more than 100 levels', nested(101), '/0'.repeat(100)],
  ])('is refused with "%s" and the path, before it is sent', async (reason, payload, path) => {
    await expect(client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload }])).rejects.toMatchObject({
      name: 'NotSerializableError',
      path: `/tasks/1/payload${path}`,
      message: expect.stringContaining(reason),
    });
    expect(server.requests).toEqual([]);
  });

  it('is refused by the compiler where its type is known', async () => {
    const calls = [
      // @ts-expect-error JSON loses a Set.
      client.tasks.enqueue('orders', { payload: { ids: new Set([1]) } }),
      // @ts-expect-error JSON has no undefined.
      client.tasks.enqueue('orders', { payload: undefined }),
      // @ts-expect-error JSON loses a function.
      client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload: { send: () => 1 } }]),
    ];
    await Promise.all(calls.map((call) => expect(call).rejects.toBeInstanceOf(NotSerializableError)));
  });

  it('may have Dates, undefined members, repeated objects and 100 levels', async () => {
    const shared = { id: 1 };
    const payload = { at: new Date(time), note: undefined, both: [shared, shared], deep: nested(99) };
    await client.tasks.enqueueBatch('orders', [{ payload }] as const);
    expect(server.lastRequest().body).toEqual({ tasks: [{ payload: { ...payload, at: time } }] });
  });
});

describe('A time', () => {
  it('may be a Date in a body and in a query', async () => {
    await client.tasks.enqueue('orders', { payload: 1, scheduledAt: new Date(time) });
    await client.tasks.list({ from: new Date(time) });
    expect(server.requests).toMatchObject([
      { body: { scheduledAt: time } },
      { url: `/v1/tasks?from=${encodeURIComponent(time)}` },
    ]);
  });

  it('of a response becomes a Date on request, except in a payload', async () => {
    server.respondWith(
      json(200, {
        enqueuedAt: time,
        payload: { paidAt: time },
        history: [{ startedAt: time, endedAt: null }],
      }),
    );
    const task = withDates(await client.tasks.get('1'));
    expect(task.enqueuedAt.toISOString()).toBe(time);
    expect(task).toMatchObject({
      payload: { paidAt: time },
      history: [{ startedAt: new Date(time), endedAt: null }],
    });
  });
});

describe('A list', () => {
  it('yields the items of all pages, past an empty one', async () => {
    const pages = [
      { items: [{ id: '3' }, { id: '2' }], nextCursor: 'a' },
      { items: [], nextCursor: 'b' },
      { items: [{ id: '1' }], nextCursor: null },
    ];
    server.respondWith((response, request) => json(200, pages.shift())(response, request));
    const ids: string[] = [];
    for await (const task of client.tasks.list({ queue: 'orders' })) ids.push(task.id);
    expect(ids).toEqual(['3', '2', '1']);
    expect(server.lastRequest().url).toBe('/v1/tasks?queue=orders&cursor=b');
  });
});

describe('A child client', () => {
  it('adds its headers and middleware to those of its parent, which keeps its own', async () => {
    const named =
      (name: string): CallMiddleware =>
      (call, next) => {
        call.headers['x-steps'] = `${call.headers['x-steps'] ?? call.route} ${name}`;
        return next();
      };
    const parent = client.child({ headers: { 'x-shop': 'a' }, middleware: [named('outer')] });
    await parent.child({ headers: { 'x-request-id': 'r' }, middleware: [named('inner')] }).tasks.get('1');
    await parent.tasks.get('1');
    expect(server.requests.map(({ headers }) => headers)).toMatchObject([
      { 'x-shop': 'a', 'x-request-id': 'r', 'x-steps': '/v1/tasks/:id outer inner' },
      { 'x-steps': '/v1/tasks/:id outer' },
    ]);
  });
});
