// @slow It has a large backlog, several replicas and pauses that end by themselves.
import { afterAll, describe, expect, it, jest } from '@jest/globals';
import { limits } from '@spool/contracts';
import { eventually, until } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { createApplication } from '../../../src/create-application.js';
import { WorkerPausesService } from '../../../src/features/queues/worker-pauses.service.js';
import { SpoolError, unavailable } from '../../../src/shared/spool-error.js';
import { problemReadsOf } from '../../support/problem-reads.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: { ...loopbackAllowed, SPOOL_LOG_LEVEL: 'silent' } });
const here = new TaskCalls(spool.call);
const { cleanUps, makePush, untilState } = setUpPushes(spool);
const { problemsOf } = problemReadsOf(spool);
const pausing = { 'spool-pause': 'limit-key', 'retry-after': '3600' };
const throttle = ({ response }) => response.writeHead(429, pausing).end('Slow down.');

afterAll(() => void jest.restoreAllMocks());

const overridesOf = async (queue) => (await spool.call('GET', `/v1/overrides?queue=${queue}`)).body.items;
const responsesOf = async (queue) => (await spool.call('GET', `/v1/queues/${queue}/push/responses`)).body;
const untilPaused = (queue) => eventually('the pause', async () => (await overridesOf(queue))[0] ?? null);
const threadsOf = (limitKey, count, fields = {}) =>
  repeat(count).map(() => ({ limitKey, threadId: freshName(limitKey), ...fields }));

const failFirstPause = (error) => {
  const spy = jest
    .spyOn(spool.application.app.get(WorkerPausesService), 'pause')
    .mockRejectedValueOnce(error);
  cleanUps.push(() => spy.mockRestore());
};

describe('A 429 with Spool-Pause', () => {
  it.each([1, 3])('stops one key of 500 threads and no other key, on %d replicas', async (replicas) => {
    const { queue, deliveries } = await makePush(
      (delivery) => (delivery.task.limitKey === 'globex' ? throttle(delivery) : delivery.response.end()),
      { maxAttempts: 1 },
    );
    for (let count = 1; count < replicas; count += 1) {
      const application = await createApplication(spool.config);
      cleanUps.push(() => application.close());
      await application.listen();
    }
    await here.enqueueBatch(queue, threadsOf('globex', 500));
    for (const { id } of await here.enqueueBatch(queue, threadsOf('acme', 30)))
      expect(await untilState(id, 'COMPLETED')).toMatchObject({ attempt: 1 });

    // No slot takes a second task of the key.
    const refused = deliveries.filter(({ task }) => task.limitKey === 'globex');
    expect(refused.length).toBeLessThanOrEqual(10 * replicas);
    for (const { task } of refused)
      expect(await untilState(task.id, 'ENQUEUED')).toMatchObject({ attempt: 0, history: [] });
    const [{ limitKey, pause }, ...others] = await overridesOf(queue);
    expect([limitKey, pause.setBy, others]).toEqual(['globex', 'system', []]);
    expect(Date.parse(pause.until) - Date.parse(pause.since)).toBeGreaterThanOrEqual(hourMs);
    expect((await responsesOf(queue)).restingUntil).toBeNull();
  });

  it('lets an open breaker close within five probes while two keys keep pausing, on 3 replicas (B2)', async () => {
    const { queue, deliveries } = await makePush(
      ({ task, response }) =>
        task.limitKey === 'acme'
          ? response.end()
          : response.writeHead(429, { ...pausing, 'retry-after': '1' }).end(),
      { breaker: { probeEveryMs: 1_500, rampMs: 0 } },
    );
    for (let count = 1; count < 3; count += 1) {
      const application = await createApplication(spool.config);
      cleanUps.push(() => application.close());
      await application.listen();
    }
    await spool.call('POST', `/v1/queues/${queue}/pause`, {});
    await here.enqueueBatch(queue, [...threadsOf('globex', 150), ...threadsOf('initech', 150)]);
    const [{ id }] = await here.enqueueBatch(queue, threadsOf('acme', 3));
    await spool.call('POST', `/v1/queues/${queue}/breaker/open`, {});
    await spool.call('POST', `/v1/queues/${queue}/resume`, {});

    await untilState(id, 'COMPLETED');

    expect(deliveries.slice(0, 3).map(({ task }) => task.limitKey)).toEqual(['globex', 'initech', 'acme']);
    expect((await here.queue(queue)).breakerStatus).toMatchObject({ state: 'closed' });
  });

  it.each([0, 100])('keeps the order and the attempts of a thread, with lookahead %d', async (lookahead) => {
    const { queue, deliveries } = await makePush(
      ({ response }) =>
        deliveries.length === 20
          ? response.writeHead(429, { 'Spool-Pause': 'limit-key' }).end()
          : response.end(),
      { lookahead, maxAttempts: 1 },
    );
    const ids = idsOf(
      await here.enqueueBatch(queue, repeat(30, { limitKey: 'a', threadId: freshName('t') })),
    );
    for (const id of ids) expect(await untilState(id, 'COMPLETED')).toMatchObject({ attempt: 1 });
    expect(deliveries.map(({ task }) => task.id)).toEqual([...ids.slice(0, 20), ...ids.slice(19)]);
  });

  it('is a warning if the tasks of the key are an hour late', async () => {
    const { queue, deliveries } = await makePush(() => undefined);
    await here.enqueue(queue, {
      limitKey: 'a',
      scheduledAt: new Date(Date.now() - 2 * hourMs).toISOString(),
    });
    await until('the delivery', () => deliveries.length === 1);
    await backdateEnqueues(spool, queue);
    throttle(deliveries[0]);
    await untilPaused(queue);
    await untilState(deliveries[0].task.id, 'ENQUEUED');
    const problem = await eventually('the problem', async () => (await problemsOf(queue))[0] ?? null);
    expect(problem).toMatchObject({ kind: 'paused-queue', severity: 'warning' });
  });

  it('is an ordinary 429 for tasks without a key', async () => {
    const { queue, deliveries } = await makePush(throttle, { push: { concurrency: 1 } });
    const [{ id }] = await here.enqueueBatch(queue, repeat(20));
    await eventually('the rest', async () => (await responsesOf(queue)).restingUntil);
    expect(deliveries).toHaveLength(limits.pushThrottledThreads);
    expect(await here.task(id)).toMatchObject({ attempt: 1, history: [{ error: { type: 'HTTP_429' } }] });
    expect(await overridesOf(queue)).toEqual([]);
  });

  it('is an ordinary 429 if the pause is refused', async () => {
    failFirstPause(new SpoolError('conflict', 'The queue has too many overrides.'));
    const { queue } = await makePush(throttle, { maxAttempts: 1 });
    const { id } = await here.enqueue(queue, { limitKey: 'a' });
    expect((await untilState(id, 'DEAD')).history).toMatchObject([{ error: { message: 'Slow down.' } }]);
  });

  it('uses no attempt if the database is away for a moment', async () => {
    failFirstPause(unavailable('The database cannot be reached.'));
    const { queue, deliveries } = await makePush(throttle, { maxAttempts: 1 });
    const { id } = await here.enqueue(queue, { limitKey: 'a' });
    await untilPaused(queue);
    expect(await untilState(id, 'ENQUEUED')).toMatchObject({ attempt: 0 });
    expect(deliveries).toHaveLength(1);
  });

  it('pauses nothing for a task that was deleted meanwhile', async () => {
    const { queue, deliveries } = await makePush(() => undefined, { push: { concurrency: 1 } });
    const [{ id }] = await here.enqueueBatch(queue, repeat(2, { limitKey: 'a' }));
    await until('the first delivery', () => deliveries.length === 1);
    expect((await spool.call('DELETE', `/v1/tasks/${id}`)).status).toBeLessThan(300);
    throttle(deliveries[0]);
    await until('the second delivery', () => deliveries.length === 2);
    deliveries[1].response.end();
    expect(await overridesOf(queue)).toEqual([]);
  });
});
