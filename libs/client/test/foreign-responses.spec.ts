import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '../src/index.js';
import { json, startRecordingServer, type RecordingServer } from './recording-server.js';

let server: RecordingServer;
let client: SpoolClient;

beforeAll(async () => {
  server = await startRecordingServer();
  client = new SpoolClient({ url: server.url, retry: false });
});
afterAll(() => server.stop());

const lease = { id: '1', leaseToken: '7' };
const emptyExchange = { complete: [], fail: [], tasks: [] };
const reportRunning = () => client.tasks.exchange('q', { running: [lease] });
const enqueueTwo = () => client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload: 2 }]);

describe('A response', () => {
  it.each<[string, unknown, () => Promise<unknown>]>([
    ['fewer tasks', { tasks: [{ id: '1' }] }, enqueueTwo],
    ['the tasks of the request', { tasks: [{ payload: 1 }, { payload: 2 }] }, enqueueTwo],
    ['an id that no task has', { id: 'req-1' }, () => client.tasks.enqueue('orders', { payload: 1 })],
    ['a bare id', { id: '1' }, () => client.tasks.enqueue('orders', { payload: 1 })],
    ['another task', { id: '2', status: 'ok' }, () => client.tasks.complete('1', { leaseToken: '7' })],
    ['another item', { results: [{ id: '2', status: 'ok' }] }, () => client.tasks.completeBatch([lease])],
    ['no results', emptyExchange, () => client.tasks.exchange('q', { complete: [lease] })],
    ['no result for a running task', emptyExchange, reportRunning],
    ['an empty list of running tasks', { ...emptyExchange, running: [] }, reportRunning],
    ['another running task', { ...emptyExchange, running: [{ id: '2', status: 'ok' }] }, reportRunning],
    ['no released ids', { status: 'ok' }, () => client.tasks.cancelDequeues('q', ['0123456789abcdef'])],
    ['no result for a release', { results: [] }, () => client.tasks.releaseBatch([lease])],
    ['a task without a lease', { tasks: [{ id: '1' }] }, () => client.tasks.dequeue('q', { workerId: 'w' })],
  ])('with %s is unexpected', async (_, body, call) => {
    server.respondWith(json(200, body));
    await expect(call()).rejects.toMatchObject({ code: 'unexpected_answer', status: 200 });
  });

  it('of another release counts, with fewer or further members and values', async () => {
    const task = { id: '1', queue: 'orders', threadId: null, state: 'LATER', maxAttempts: 1, more: [1] };
    server.respondWith(json(201, task));
    expect(await client.tasks.enqueue('orders', { payload: 1 })).toEqual(task);
  });

  it("counts after a redirect that the program's fetch follows", async () => {
    server.respondWith((response, request) => {
      if (request.url === '/moved') return json(200, { id: '1', status: 'ok' })(response, request);
      response.writeHead(307, { location: '/moved' }).end();
    });
    const { tasks } = client.child({ fetch });
    expect(await tasks.complete('1', { leaseToken: '7' })).toEqual({ id: '1', status: 'ok' });
  });

  it('of a sign-in page names the page without its query, also for the events', async () => {
    server.respondWith((response, { url }) => {
      if (url.startsWith('/sign-in')) response.writeHead(200, { 'content-type': 'text/html' }).end('<html>');
      else response.writeHead(302, { location: '/sign-in?state=secret' }).end();
    });
    await expect(enqueueTwo()).rejects.toThrow(`a redirect to ${server.url}/sign-in. `);
    await expect(client.child({ fetch }).tasks.get('1')).rejects.toThrow(
      `after a redirect to ${server.url}/sign-in, but not`,
    );
    await expect(client.events.follow().next()).rejects.toMatchObject({ code: 'unexpected_answer' });
  });
});

describe('A body over the limit of its route', () => {
  it('is refused without a request', async () => {
    const sent = server.requests.length;
    await expect(client.tasks.enqueue('orders', { payload: 'ü'.repeat(1_100_000) })).rejects.toMatchObject({
      code: 'payload_too_large',
      status: 413,
    });
    expect(server.requests).toHaveLength(sent);
  });
});
