import { getEventListeners } from 'node:events';
import { describe, expect, it, jest } from '@jest/globals';
import { z } from 'zod';
import { defineJobs, NonRetryableError } from '../src/index.js';
import { pass } from './fake-clock.js';
import { hang, page, setUpGateways, type Gateway } from './gateway.js';

jest.setTimeout(30_000);
const behind = setUpGateways();
const caught = (call: Promise<unknown>) => call.catch((error: unknown) => error);
const onWaits =
  (gateway: Gateway): Gateway =>
  (request) =>
    request.url.includes('waitMs') ? gateway(request) : undefined;

describe('A wait for a task', () => {
  it.each<[unknown, Gateway]>([
    ['lost connections', () => Promise.reject(new Error('Reset.'))],
    ['silence', ({ signal }) => hang(signal)],
    ...[200, 404, 429, 500, 503, 521].map((status) => [status, () => page(status)]),
  ])('outlasts an outage with %p', async (_, outage) => {
    const backAtMs = performance.now() + 100_000;
    const { client, work } = behind(
      onWaits((call) => (performance.now() < backAtMs ? outage(call) : undefined)),
    );
    const waiting = caught(client.tasks.enqueueAndWait('orders', { payload: 1 }, { timeoutMs: 600_000 }));
    const worker = work(() => 'done');
    await pass(100);
    await Promise.all([worker.stop(), pass(200_000)]);
    expect(await waiting).toMatchObject({ result: 'done' });
  });

  it.each([
    [503, { name: 'SpoolTimeoutError', timeoutMs: 20_000, cause: { status: 503 } }],
    [403, { name: 'SpoolProblem', status: 403 }],
  ])('names the task in its error after a %p', async (status, error) => {
    const { client } = behind(onWaits(() => page(status)));
    const waiting = caught(client.tasks.enqueueAndWait('orders', { payload: 1 }, { timeoutMs: 20_000 }));
    await pass(20_010);
    expect(await waiting).toMatchObject({ taskId: '1', ...error });
  });

  it('rejects at once at an address where Spool has never responded', async () => {
    await expect(behind(() => page(404)).client.tasks.waitFor('1')).rejects.toMatchObject({ status: 404 });
  });

  it('names the task of a job that dies or has an invalid result', async () => {
    const { client, work } = behind();
    const queue = defineJobs({ add: { payload: z.number(), result: z.number() } }).queue(client, 'orders');
    const waiting = Promise.all([0, 1].map((payload) => caught(queue.enqueueAndWait('add', payload))));
    work(({ payload }) => (payload === 0 ? 'text' : Promise.reject(new NonRetryableError('No.'))));
    await pass(500);
    expect(await waiting).toMatchObject([{ taskId: '1' }, { taskId: '2' }]);
  });
});

describe('The stream of events', () => {
  it.each([500, 521])('reconnects after a %p', async (status) => {
    const stream = () =>
      new Response('event: reset\ndata: {}\n\n', { headers: { 'content-type': 'text/event-stream' } });
    const responses = [stream(), page(status), stream()];
    const events = behind(() => responses.shift()).client.events.follow();
    const first = await events.next();
    const [second] = await Promise.all([caught(events.next()), pass(30_000)]);
    await events.return();
    expect(second).toEqual(first);
  });
});

describe('Calls with one signal', () => {
  it('remove their listeners, and all end with the reason', async () => {
    const { client } = behind(({ url, signal }) => {
      if (url.endsWith('/dequeue')) return hang(signal);
      return url.includes('waitMs') ? page(500) : undefined;
    });
    const controller = new AbortController();
    const { signal } = controller;
    await client.queues.get('orders', { signal });
    expect(getEventListeners(signal, 'abort')).toHaveLength(0);
    const calls = Array.from({ length: 11 }, () => [
      caught(client.tasks.waitFor('1', { signal })),
      caught(client.tasks.dequeue('orders', { workerId: 'w', waitMs: 9_000 }, { signal })),
    ]).flat();
    await pass(1_000);
    controller.abort();
    for (const call of calls) expect(await call).toBe(signal.reason);
    expect(signal.reason).not.toHaveProperty('taskId');
    expect(getEventListeners(signal, 'abort')).toHaveLength(0);
  });
});
