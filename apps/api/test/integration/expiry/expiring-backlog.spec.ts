// @slow It lets backlogs expire in real time.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { callerOf } from '@spool/test-bed/caller.js';
import { NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { leasesOf, setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createApplication } from '../../../src/create-application.js';

const { spool, here } = setUpReplica();

/** A replica whose database is 2 ms away in each direction. */
const distant = forAllTests(
  async () => {
    const way = await NetworkProxy.start(spool.databaseUrl);
    const application = await createApplication({ ...spool.config, databaseUrl: way.url });
    const calls = new TaskCalls(callerOf(await application.listen(), spool.apiKey));
    way.slowDown({ delayMs: 2, pieceBytes: Infinity });
    return { way, application, calls };
  },
  async ({ way, application }) => {
    await application.close();
    way.close();
  },
);

const [backlog, expiresEveryMs, calls] = [4_000, 2, 12];

/** Fills a queue with tasks that expire in their order, and waits until the first has expired. */
const makeExpiring = async (settings: object, fieldsOf: (index: number) => object): Promise<string> => {
  const queue = await here.makeQueue(settings);
  const firstMs = Date.now() + 1_000;
  for (let from = 0; from < backlog; from += 500) {
    const tasks = Array.from({ length: 500 }, (_, offset) => ({
      expiresAt: new Date(firstMs + (from + offset) * expiresEveryMs).toISOString(),
      ...fieldsOf(from + offset),
    }));
    await here.enqueueBatch(queue, tasks);
  }
  // These tasks outlast the backlog, so that ready tasks are left however slow the machine is.
  await here.enqueueBatch(
    queue,
    Array.from({ length: calls + 1 }, (_, index) => fieldsOf(index)),
  );
  await pause(Math.max(0, firstMs - Date.now()));
  return queue;
};

describe('While 500 tasks expire each second (E1)', () => {
  const perKey = { limits: { perKey: { maxInProgress: 1 } } };

  it.each([
    ['without limits', {}, () => ({})],
    ['parked behind one key', perKey, () => ({ limitKey: 'a' })],
    ['parked behind many keys', perKey, (index: number) => ({ limitKey: `k${index % 50}` })],
  ])('dequeues and exchanges get tasks of a backlog %s', async (_, settings, fieldsOf) => {
    const queue = await makeExpiring(settings, fieldsOf);
    const dequeue = { workerId: 'worker-1', max: 1 };
    const responses = [];
    for (let count = 0; count < calls; count += 2) {
      const dequeued = await distant().calls.dequeue(queue, dequeue);
      const { tasks } = await distant().calls.exchange(queue, { complete: leasesOf(dequeued), dequeue });
      if (tasks.length > 0) await here.complete(tasks);
      responses.push(dequeued, tasks);
    }
    expect(responses.map((tasks) => tasks.length)).toEqual(responses.map(() => 1));
    expect(responses.flat().some(({ expiresAt }) => expiresAt !== undefined)).toBe(true);
    await here.pause(queue);
  });
});
