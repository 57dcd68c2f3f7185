// @nightly It waits for locks, and parks thousands of tasks.
import { afterEach, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { hourMs, idsOf, repeat, setUpReplicas, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { WorkerCalls } from '../../../src/core/claim/worker-calls.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { ParkBacklogs } from '../../../src/features/leases/park-backlogs.job.js';

const { spool, here, elsewhere } = setUpReplicas();
const timers = setUpTimers();

afterEach(() => expectConsistent(spool));

const makeQueue = (limits, more = {}) => here.makeQueue({ keepaliveTimeoutMs: hourMs, limits, ...more });
const ofQueue = 'queue_id = (SELECT id FROM queues WHERE name = ?)';
const perHour = { tasks: 1, perMs: hourMs };
const bulk = { type: 'bulk', priority: 9, limitKey: 'a' };

describe('While another connection locks the limits of twelve queues', () => {
  it.each([
    ['rate_buckets', { maxInProgress: 500 }, {}],
    ['breakers', {}, { breaker: {} }],
  ])(
    'in %s, enqueues and other queues go on, and the workers get their tasks afterwards',
    async (table, limits, more) => {
      const queues = await Promise.all(repeat(12).map(() => makeQueue(limits, more)));
      const free = await makeQueue({ maxInProgress: 5 });
      const polls = [];
      for (const [index, queue] of queues.entries()) {
        polls.push(here.dequeue(queue, { waitMs: 30_000, max: index % 2 === 0 ? 120 : 1 }));
        await untilWaiting(spool, queue);
      }
      const ids = queues.map((name) => spool.application.app.get(TaskTransactions).cache.queueNamed(name).id);
      const other = await holdOpen(
        spool,
        `SELECT 1 FROM ${table} FORCE INDEX (PRIMARY) WHERE queue_id IN (${ids.join()}) FOR UPDATE`,
        [],
      );
      let tasks;
      try {
        tasks = await Promise.all(queues.map((queue) => here.enqueue(queue)));
        for (let round = 0; round < 20; round += 1) {
          await Promise.all([free, ...queues].map((queue) => here.enqueue(queue)));
          await here.complete([await here.takeOne(free)]);
        }
      } finally {
        await other.end();
      }
      expect((await Promise.all(polls)).map(([first]) => first.id)).toEqual(idsOf(tasks));
    },
  );
});

describe('Keys that wait long for their rate', () => {
  const setUp = async (keys) => {
    const queue = await makeQueue({ perKey: { rate: perHour } });
    await here.enqueueBatch(
      queue,
      repeat(2 * keys).map((_, index) => ({ limitKey: String(index % keys) })),
    );
    expect(await here.dequeue(queue, { max: keys })).toHaveLength(keys);
    expect(await here.dequeue(queue)).toEqual([]);
    return queue;
  };

  it('are not read by the claim for a new key', async () => {
    timers.set(steadyTransactions);
    timers.hold('nextPoll');
    const queue = await setUp(100);
    await here.enqueue(queue, { limitKey: 'new' });
    const pages = countStatements(spool.database, /lanes_in_ring/);
    expect([(await here.takeOne(queue)).limitKey, pages()]).toEqual(['new', 1]);
    expect(await countRows(spool, `lanes WHERE ${ofQueue} AND wait_until_ms = 0`, [queue])).toBe(0);
  });

  it('L6: start in their order as soon as the rate is raised, even by a replica that knows no waits', async () => {
    const queue = await setUp(100);
    const raise =
      "configuration = JSON_SET(configuration, '$.limits.perKey.rate.burst', 5), version = version + 1";
    await byHand(spool, `UPDATE queues SET ${raise} WHERE name = ?`, [queue]);
    const keys = [];
    for (const max of [1, 9, 90])
      keys.push(...(await here.dequeue(queue, { max })).map(({ limitKey }) => Number(limitKey)));
    expect(keys).toEqual(repeat(100).map((_, index) => index));
  });

  it('reach a waiting worker when their time has come', async () => {
    const queue = await makeQueue({ perKey: { rate: { tasks: 1, perMs: 3_000 } } });
    const [, second] = await here.enqueueBatch(queue, repeat(2, { limitKey: 'a' }));
    await here.takeOne(queue);
    expect((await elsewhere.takeOne(queue, { waitMs: 30_000 })).id).toBe(second.id);
  });
});

it('An idle worker causes no claim while only other types are parked, and gets a task that is parked behind those', async () => {
  // The job would lock the limits of an earlier test's queue, which counts like a claim.
  const startJob = await stopJobs(spool.application, ParkBacklogs);
  const queue = await makeQueue({ perKey: { maxInProgress: 2 } });
  for (const _ of [1, 2, 3]) await here.enqueueBatch(queue, repeat(1_000, bulk));
  await here.complete(await here.dequeue(queue, { max: 9 }));
  const waiting = here.takeOne(queue, { waitMs: 30_000, types: ['mail'] });
  await untilWaiting(spool, queue, 1, ['mail']);
  const claims = countStatements(spool.database, /claims = claims/);
  const looks = countStatements(spool.database, /lanes_in_ring/);
  await until('ten looks for tasks', () => looks() > 10);
  expect(claims()).toBe(0);
  startJob();
  const [, , mail] = await elsewhere.enqueueBatch(queue, [bulk, bulk, { ...bulk, type: 'mail' }]);
  expect((await waiting).id).toBe(mail.id);
});

it('L6: new limits of thirty queues roll back one transaction', async () => {
  timers.set(steadyTransactions);
  const queues = await Promise.all(
    repeat(30).map((_, index) => makeQueue(index % 2 === 0 ? { maxInProgress: 9 } : {})),
  );
  for (const queue of queues) await here.enqueueBatch(queue, repeat(2));
  for (const queue of queues) await elsewhere.putQueue(queue, { limits: { maxInProgress: 1 } });
  const rollbacks = countStatements(spool.database, /^ROLLBACK/);
  const calls = spool.application.app.get(WorkerCalls);
  const claim = (queue) => calls.dequeue(queue, [{ max: 2, workerId: 'w', keepaliveTimeoutMs: null }]);
  const claims = [
    ...(await Promise.all(queues.slice(0, 20).map(claim))),
    ...(await Promise.all(queues.slice(20).map(claim))),
  ];
  expect(claims.map(({ shares }) => shares.flat().length)).toEqual(queues.map(() => 1));
  // Where queues share no transaction, each of the first twenty claims can begin before the change is noticed.
  const most = spool.application.app.get(TaskTransactions).spansQueues ? 1 : 20;
  expect([rollbacks() > 0, rollbacks() <= most]).toEqual([true, true]);
});
