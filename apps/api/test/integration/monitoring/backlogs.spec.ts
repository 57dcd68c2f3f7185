// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { makeDeadBatch } from '@spool/test-bed/support/picture.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { Database } from '../../../src/database/database.js';
import { leaseBoundsOf } from '../../../src/features/monitoring/lease-problems.js';
import { WaitingWalk } from '../../../src/store/monitoring/overdue-members.js';
import { readProblemFacts } from '../../../src/store/monitoring/problem-facts.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, here } = setUpReplica();
const { problemsOf } = problemReadsOf(spool);
const ago = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();
const pauseKey = (queue: string, limitKey: string) =>
  spool.call('POST', `/v1/queues/${queue}/overrides/pause`, { limitKey });

const enqueueOld = async (queue: string, count: number, minutes: number, task = {}) => {
  await here.enqueueBatch(queue, repeat(count, { scheduledAt: ago(minutes), ...task }));
  await backdateEnqueues(spool, queue);
};

/** Twelve threads go from `shipping` to `emails`, and two of them are new. The last tasks of `emails` started late. */
const makeOrders = async (minutes: number) => {
  const shipping = await here.makeQueue({ onDeath: 'hold', retryOrder: 'block' });
  const emails = await here.makeQueue();
  await enqueueOld(emails, 3, 20);
  await here.complete(await here.dequeue(emails, { max: 3 }));
  const orders = Array.from({ length: 12 }, (_, at) => ({
    threadId: freshName('order'),
    limitKey: 'acme',
    scheduledAt: ago(at < 10 ? minutes : 0.1),
  }));
  for (const queue of [shipping, emails]) await here.enqueueBatch(queue, orders);
  await backdateEnqueues(spool, shipping, emails);
  return { shipping, emails };
};
const fail = async (queue: string, max: number, how: object) =>
  here.fail(await here.dequeue(queue, { max }), how);
const causesOf = async (queue: string) =>
  (await problemsOf(queue)).map(
    ({ severity, blockedBy, numbers }) => `${severity} ${numbers.waiting} ${blockedBy}`,
  );

describe('Tasks that wait behind another queue', () => {
  it.each([
    ['a hold', 6, 'warning', (queue) => fail(queue, 12, { retryable: false })],
    ['a hold', 2, 'info', (queue) => fail(queue, 12, { retryable: false })],
    ['a pause', 6, 'warning', (queue) => here.pause(queue)],
    ['a paused key', 6, 'info', (queue) => pauseKey(queue, 'acme')],
    ['a retry or a delay', 6, 'warning', (queue) => fail(queue, 12, { retryAfterMs: hourMs })],
    ['a backlog', 6, 'warning', (queue) => here.takeOne(queue)],
  ])('are no backlog, and name %s after %i minutes', async (...[cause, minutes, severity, stop]) => {
    const { shipping, emails } = await makeOrders(minutes);
    await stop(shipping);
    expect(await causesOf(emails)).toEqual([`${severity} 12 ${cause} in ${shipping}`]);
  });

  it('are counted by cause', async () => {
    const { shipping, emails } = await makeOrders(6);
    await fail(shipping, 5, { retryable: false });
    await pauseKey(shipping, 'acme');
    expect(await causesOf(emails)).toEqual([
      `warning 5 a hold in ${shipping}`,
      `info 7 a paused key in ${shipping}`,
    ]);
  });

  it('do not make their own queue late as they arrive, or after they have run', async () => {
    const { shipping, emails } = await makeOrders(6);
    await here.complete([await here.takeOne(shipping)]);
    expect(await causesOf(emails)).toEqual([`warning 11 a backlog in ${shipping}`]);
    for (const queue of [shipping, emails]) await here.complete(await here.dequeue(queue, { max: 12 }));
    await here.enqueueBatch(emails, repeat(20, { threadId: freshName('new') }));
    expect([await problemsOf(shipping), await problemsOf(emails)]).toEqual([[], []]);
  });
});

describe('A backlog', () => {
  it.each([{}, { perKey: { maxInProgress: 1 } }])(
    'names the key that has most of it, and no paused key, with the limits %j',
    async (limits) => {
      const queue = await here.makeQueue({ limits });
      await enqueueOld(queue, 50, 9, { limitKey: 'paused' });
      await pauseKey(queue, 'paused');
      await enqueueOld(queue, 21, 8, { limitKey: 'acme' });
      await enqueueOld(queue, 10, 7, { limitKey: 'acme', threadId: freshName('hot') });
      await enqueueOld(queue, 11, 6);
      await here.takeOne(queue);
      const [problem] = await problemsOf(queue);
      expect(problem).toMatchObject({ limitKey: 'acme', numbers: { backlog: 41, keyBacklog: 31 } });
      expect(problem.message).toMatch(/41 tasks wait.* Key acme has 31 of the tasks\.$/);
      await enqueueOld(queue, 21, 6, { limitKey: 'other' });
      expect((await problemsOf(queue))[0]).not.toHaveProperty('limitKey');
    },
  );

  it('is found in a running thread behind over 1,000 future tasks', async () => {
    const queue = await here.makeQueue();
    for (const count of [600, 500]) await enqueueOld(queue, count, -60, { threadId: queue });
    await enqueueOld(queue, 100, 6, { threadId: freshName('hot') });
    await here.takeOne(queue);
    const problems = await problemsOf(queue);
    expect(problems).toMatchObject([{ kind: 'falling-behind', isEstimate: true }]);
    expect(Math.abs(problems[0].numbers.backlog - 99)).toBeLessThan(20);
  });

  const fill = async (queue: string, count: number, threads: number, taskAt: (at: number) => object) => {
    const prefix = freshName('thread');
    const tasks = Array.from({ length: count }, (_, at) => ({
      threadId: `${prefix}-${at % threads}`,
      ...taskAt(at),
    }));
    for (let from = 0; from < count; from += 1_000)
      await here.enqueueBatch(queue, tasks.slice(from, from + 1_000));
  };
  const late = () => ({ scheduledAt: ago(1.2) });
  const stopped = (how: object) => async (queue: string) => {
    await fill(queue, 4_000, 10, late);
    await fail(queue, 10, how);
  };

  it.each<[string, number, (queue: string) => Promise<unknown>]>([
    ['nothing else', 40, () => Promise.resolve()],
    ['reminders', 40, (queue) => fill(queue, 6_000, 20, () => ({ scheduledAt: ago(-43_200), priority: 0 }))],
    ['held threads', 1_000, stopped({ retryable: false })],
    ['retries', 1, stopped({ retryAfterMs: hourMs })],
    [
      'a paused key',
      40,
      async (queue) => {
        await pauseKey(queue, 'paused');
        await fill(queue, 4_000, 10, () => ({ ...late(), limitKey: 'paused' }));
      },
    ],
  ])(
    'of 5,000 tasks is estimated after a minute, beside %s, in %i threads',
    async (_, threads, addOthers) => {
      const queue = await here.makeQueue({ onDeath: 'hold', retryOrder: 'block' });
      await addOthers(queue);
      await fill(queue, 5_000, threads, (at) => ({ ...late(), priority: 3 + (at % 3) }));
      await backdateEnqueues(spool, queue);
      await here.takeOne(queue);
      const problem = (await problemsOf(queue)).find(({ kind }) => kind === 'falling-behind');
      expect(problem).toMatchObject({ isEstimate: true, message: expect.stringContaining('An estimated') });
      expect(Math.abs((problem?.numbers.backlog ?? 0) - 5_000)).toBeLessThan(500);
    },
  );

  it('does not slow the search for blocked threads', async () => {
    const [first, queue, threadId] = [await here.makeQueue(), await here.makeQueue(), freshName('order')];
    await fill(queue, 7_000, 10, late);
    await enqueueOld(first, 1, 9, { threadId });
    await here.pause(first);
    await enqueueOld(queue, 1, 8, { threadId });
    const expected = { runP95Ms: new Map(), boundsOf: leaseBoundsOf };
    // The queues of other tests share the page.
    const walk = new WaitingWalk(200_000);
    const database = spool.application.app.get(Database);
    const { stalls } = await database.read((sql) => readProblemFacts(sql, expected, walk));
    expect(walk.isWhole).toBe(true);
    expect(stalls.map(({ thread }) => thread.id)).toContain(threadId);
  });
});

it('A stopped operation is no problem of a queue in which it has nothing left', async () => {
  const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  const [payments, shipping] = [await here.makeQueue(), await here.makeQueue()];
  const ids = [...(await makeDeadBatch(client, payments, 1)), ...(await makeDeadBatch(client, shipping, 2))];
  await client.operations.create({ action: 'restart', filter: { ids }, canary: 1 });
  const canary = await eventually('the canary', async () => (await here.dequeue(payments))[0] ?? null);
  await here.fail([canary], { retryable: false });
  const stoppedIn = async (queue: string) =>
    (await problemsOf(queue)).find(({ kind }) => kind === 'stopped-operation') ?? null;
  expect(await eventually('the stop', () => stoppedIn(shipping))).toMatchObject({
    numbers: { pendingInQueue: 2 },
  });
  expect(await stoppedIn(payments)).toBeNull();
});
