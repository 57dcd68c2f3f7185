// @slow The tests in memory cover the same feature quickly.
import { describe, expect, it } from '@jest/globals';
import { RetryAfterError, SpoolClient } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { freshName } from '@spool/test-bed/support/spool.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpWorkers, untilSettled } from '@spool/test-bed/support/worker-processes.js';

const { spool, here, makeClient, startWorker } = setUpWorkers();

const retention = { completedMs: 3_600_000 };
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const countIn = async (queue: string): Promise<number> => {
  const ids = new Set<string>();
  for await (const { id } of makeClient().tasks.list({ queue, limit: 200 })) ids.add(id);
  return ids.size;
};

it.each([
  ['the service', () => makeClient()],
  ['MemorySpool', () => new MemorySpool().client],
])('%s gives a follow-up the limit key of its origin, in the same queue only (F2)', async (_, connect) => {
  const { queues, tasks } = connect();
  const [own, other] = [
    (await queues.put(freshName('own'))).name,
    (await queues.put(freshName('other'))).name,
  ];
  await tasks.enqueue(own, { payload: 0, limitKey: 'acme' });
  const [{ id, leaseToken }] = (await tasks.dequeue(own, { workerId: 'w' })).tasks;
  const given = [{}, { queue: own, limitKey: null }, { limitKey: 'zenith' }, { queue: other }];
  const followUps = given.map((task) => ({ payload: 1, ...task }));
  const { followUpIds } = await tasks.complete(id, { leaseToken, followUps });
  const stored = await Promise.all(followUpIds.map((one) => tasks.get(one)));
  expect(stored.map(({ limitKey }) => limitKey)).toEqual(['acme', 'acme', 'zenith', undefined]);
});

describe('A worker with follow-ups', () => {
  it.each([0, 50])('runs each step once after retries, with a lookahead of %i', async (lookahead) => {
    const queue = await here.makeQueue({ lookahead, retryOrder: 'block', retention });
    await here.enqueueBatch(
      queue,
      numbers(60).map((payload) => ({ type: 'charge', payload, threadId: queue })),
    );
    const shipped: unknown[] = [];
    const origins = new Map<unknown, string>();
    const { record } = startWorker(queue, {
      charge: (task) => {
        const { id, payload, threadId, attempt } = task;
        if (Number(payload) % 10 !== 9) return;
        origins.set(payload, id);
        task.followUp({ type: 'ship', threadId, payload });
        if (attempt === 1 && Number(payload) % 20 === 9) throw new RetryAfterError(0);
      },
      ship: ({ payload, followsFrom }) => void shipped.push([payload, followsFrom]),
    });
    await untilSettled(record, 60 + 3 + 6);
    expect(shipped).toEqual([9, 19, 29, 39, 49, 59].map((number) => [number, origins.get(number)]));
    expect([await countIn(queue), record.error, record.leaseLost]).toEqual([66, [], []]);
  });

  it.each([0, 50])('lets only refused tasks die, with a lookahead of %i', async (lookahead) => {
    const [queue, mail] = [await here.makeQueue({ lookahead, retention }), await here.makeQueue()];
    await here.enqueueBatch(mail, [{ payload: 'first', dedupKey: 'taken' }]);
    const members = numbers(40).map((payload) => ({ payload, threadId: queue }));
    const ids = (await here.enqueueBatch(queue, members)).map(({ id }) => id);
    const ran: unknown[] = [];
    const { record } = startWorker(queue, (task) => {
      const { payload } = task;
      ran.push(payload);
      if (payload === 10 || payload === 20 || payload === 30) task.followUp({ queue: mail, payload });
      if (payload === 10) task.followUp({ queue: 'nowhere', payload });
      if (payload === 20) task.followUp({ queue: mail, payload, dedupKey: 'taken' });
    });
    await untilSettled(record, 40);
    const dead = record.settled.filter(({ outcome }) => outcome === 'dead').map(({ task }) => task.id);
    expect([ran, dead, record.error, record.leaseLost]).toEqual([numbers(40), [ids[10], ids[20]], [], []]);
    expect(await Promise.all(dead.map((id) => makeClient().tasks.get(id)))).toMatchObject(
      ['queue_not_found', 'dedup_conflict'].map((code) => ({
        attempt: 1,
        error: { type: 'FOLLOW_UP_REFUSED', message: expect.stringContaining(code) },
      })),
    );
    expect(await countIn(mail)).toBe(2);
  });

  it('lets a task die if its key may not enqueue', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [{ payload: 1 }]);
    const { key } = await makeClient().apiKeys.create({
      name: 'only-work',
      scopes: ['work'],
      queues: [queue],
    });
    const client = new SpoolClient({ url: spool.url, apiKey: key });
    const { record } = startWorker(queue, (task) => task.followUp({ payload: 2 }), { client });
    await untilSettled(record, 1);
    expect([record.failed, record.settled]).toMatchObject([
      [{ error: { code: 'forbidden' } }],
      [{ outcome: 'dead' }],
    ]);
  });

  it('splits its requests, and stores no second set after a lost response', async () => {
    const [queue, mail] = [await here.makeQueue({ retention }), await here.makeQueue()];
    await here.enqueueBatch(queue, [{ payload: 1 }, { payload: 2 }]);
    let hasLost = false;
    const client = new SpoolClient({
      url: spool.url,
      apiKey: spool.apiKey,
      fetch: async (address, init) => {
        const response = await fetch(address, init);
        if (hasLost || typeof init?.body !== 'string' || !init.body.includes('followUps')) return response;
        hasLost = true;
        await response.text();
        throw new Error('The response is lost.');
      },
    });
    const { record } = startWorker(
      queue,
      (task) => numbers(501).forEach((payload) => task.followUp({ queue: mail, payload })),
      { client },
    );
    await until('both completions', () => record.settled.length === 2);
    expect([await countIn(mail), record.error.length, record.failed]).toEqual([1_002, 1, []]);
  });
});
