import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs, withoutJobs } from '@spool/test-bed/support/jobs.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { idsOf, repeat, setUpReplicas, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { LimitWaits } from '../../../src/core/replica/limit-waits.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { ParkBacklogs } from '../../../src/features/leases/park-backlogs.job.js';
import { ReadyReader } from '../../../src/store/claim/ready-reader.js';

const { spool, here, elsewhere } = setUpReplicas();
afterEach(() => expectConsistent(spool));

const ofQueue = 'queue_id = (SELECT id FROM queues WHERE name = ?)';
const keysOf = (tasks) => tasks.map(({ limitKey }) => limitKey ?? '-').join('');
const tasksOf = (keys, more = {}) =>
  keys.split('').map((key) => ({ limitKey: key === '-' ? null : key, ...more }));
const take = async (queue, max, more = {}) => keysOf(await here.dequeue(queue, { max, ...more }));
const countParked = (queue) => countRows(spool, `tasks WHERE ${ofQueue} AND lane <> ''`, [queue]);
const countLanes = (queue) => countRows(spool, `lanes WHERE ${ofQueue}`, [queue]);

/** Leaves a queue as a release that parked only refused tasks has stored it. */
const asStored = async (queue) => {
  await byHand(spool, `UPDATE /* scan: a test */ tasks SET lane = '' WHERE ${ofQueue}`, [queue]);
  await byHand(spool, `DELETE /* scan: a test */ FROM lanes WHERE ${ofQueue}`, [queue]);
  await byHand(spool, 'UPDATE queues SET had_limits = 0, version = version + 1 WHERE name = ?', [queue]);
};

describe('R20: limit keys take turns', () => {
  it.each([[[1]], [[2, 5]], [[100]]])('in the same order with dequeues of %j tasks', async (sizes) => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, tasksOf('zzzzzaaab---'));
    let order = '';
    for (let call = 0; order.length < 12; call += 1) order += await take(queue, sizes[call % sizes.length]);
    expect([order, await countLanes(queue)]).toEqual(['-z-a-bzazazz', 0]);
  });

  it.each([15, 200])(
    'with the tasks without a key, of which others have locked the first %i',
    async (count) => {
      const queue = await here.makeQueue();
      const keyed = await here.enqueueBatch(
        queue,
        repeat(300).map((_, index) => ({ limitKey: `key-${index % 100}` })),
      );
      const keyless = await here.enqueueBatch(queue, repeat(count + 20));
      const locked = idsOf([...keyed.slice(0, 3), ...keyed.slice(100, 103), ...keyless.slice(0, count)]);
      const lock = `SELECT 1 FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (${locked.join()}) FOR UPDATE`;
      const other = await holdOpen(spool, lock, []);
      const tasks = await here.dequeue(queue, { max: 20 }).finally(() => other.end());
      const taken = tasks.filter(({ limitKey }) => limitKey === undefined || limitKey === null);
      expect([tasks.length, idsOf(taken)]).toEqual([20, idsOf(keyless.slice(count, count + 10))]);
    },
  );

  it.each([1, 7, 40])('in a ring of several pages, with dequeues of %i tasks', async (max) => {
    const queue = await here.makeQueue();
    const keys = repeat(70).map((_, index) => `é🧵${70 - index}`);
    await here.enqueueBatch(
      queue,
      keys.flatMap((limitKey) => repeat(2, { limitKey })),
    );
    const taken = [];
    while (taken.length < 140) taken.push(...(await here.dequeue(queue, { max })));
    expect(taken.map(({ limitKey }) => limitKey)).toEqual([...keys, ...keys]);
  });

  it('if the first task with a key is a dead task that another queue forwards', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, tasksOf('---'));
    const source = await here.makeQueue({ deadLetter: { mode: 'forward', queue } });
    await makeDead(here, source, tasksOf('x'));
    expect([await countParked(queue), await take(queue, 4)]).toEqual([1, '-x--']);
  });

  it('although new keys keep arriving', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, tasksOf('aaaaaaaa'));
    let order = '';
    for (const key of 'bcdefg') {
      order += await take(queue, 1);
      await pause(2);
      await here.enqueue(queue, { limitKey: key });
    }
    expect(order.match(/a/g).length).toBeGreaterThanOrEqual(3);
    expect(order).toContain('b');
  });

  it('within each priority, and within each set of types', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [
      ...tasksOf('aabb', { type: 'mail' }),
      ...tasksOf('aabb', { type: 'bill' }),
      ...tasksOf('bbc', { type: 'mail', priority: 1 }),
    ]);
    let order = '';
    for (const type of 'mail mail mail mail bill mail bill mail bill mail bill'.split(' '))
      order += await take(queue, 1, { types: [type] });
    expect(order).toBe('bcbaabbaabb');
  });

  it('behind more urgent tasks of another type, with few reads', async () => {
    const queue = await here.makeQueue();
    const keys = repeat(400).map((_, index) => `key-${index}`);
    await here.enqueueBatch(
      queue,
      keys.flatMap((limitKey) => [{ limitKey, type: 'alarm', priority: 1 }, { limitKey }]),
    );
    const reads = countStatements(spool.database, /AS is_locked|payload_bytes, type, limit_key/);
    const tasks = [];
    for (const _ of [1, 2]) tasks.push(...(await here.dequeue(queue, { max: 10, types: [null] })));
    expect(tasks.map(({ limitKey }) => limitKey)).toEqual(keys.slice(0, 20));
    expect(reads()).toBeLessThan(40);
  });

  it('behind expired tasks, with few reads', async () => {
    const queue = await here.makeQueue();
    await withoutJobs(spool.application, async () => {
      await here.enqueueBatch(queue, tasksOf('abcdefghij'.repeat(100), { ttlMs: 1_000 }));
      const live = await here.enqueueBatch(queue, tasksOf('abcdefghij'));
      await pause(1_050);
      const locks = countStatements(spool.database, /FOR UPDATE\), t\.payload\)/);
      expect([idsOf(await here.dequeue(queue, { max: 10 })), locks() > 0 && locks() < 4]).toEqual([
        idsOf(live),
        true,
      ]);
    });
  });

  it('when the tasks of threads are promoted', async () => {
    const queue = await here.makeQueue();
    const ofThreads = (limitKey, threads) =>
      repeat(60).map((_, index) => ({ limitKey, threadId: `${queue} ${limitKey} ${index % threads}` }));
    await here.enqueueBatch(queue, [...ofThreads('a', 30), ...ofThreads('b', 3)]);
    let order = '';
    for (let call = 0; call < 10; call += 1) {
      const tasks = await here.dequeue(queue, { max: 2 });
      order += keysOf(tasks);
      await here.complete(tasks);
    }
    expect(order).toBe('ab'.repeat(10));
  });

  it('in what a waiting worker gets from one batch', async () => {
    const queue = await here.makeQueue();
    const waiting = here.dequeue(queue, { max: 4, waitMs: 20_000 });
    await untilWaiting(spool, queue);
    await here.enqueueBatch(queue, tasksOf('aaaaaabc'));
    expect(keysOf(await waiting)).toBe('abca');
  });

  it('as `next` predicts', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, tasksOf('aaaabbbc--'));
    await take(queue, 2);
    const { body } = await here.call('GET', `/v1/queues/${queue}/next?limit=8`);
    expect(idsOf(body.items)).toEqual(idsOf(await here.dequeue(queue, { max: 8 })));
  });

  it('and a released task keeps its place in its key', async () => {
    const queue = await here.makeQueue();
    const [first] = await here.enqueueBatch(queue, tasksOf('aa'));
    const held = await here.takeOne(queue);
    await here.enqueueBatch(queue, repeat(50, { scheduledAt: '2001-01-01T00:00:00Z' }));
    await here.release([held]);
    expect(idsOf(await here.dequeue(queue, { max: 2 }))).toContain(first.id);
  });
});

describe('Tasks with a key in the main lane', () => {
  it('are dealt behind a long backlog of another key, without the job', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, tasksOf('a'.repeat(1_000)));
    await here.enqueueBatch(queue, tasksOf('b-'));
    await withoutJobs(spool.application, async () => {
      await asStored(queue);
      expect([await take(queue, 4), await countParked(queue)]).toEqual(['-aba', 0]);
    });
  });

  it('are parked behind a backlog without keys, and then get their turns', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(200));
    await here.enqueue(queue, { limitKey: 'a', delayMs: 200 });
    await until('the task with the key', async () => {
      await pause(50);
      return (await take(queue, 1)) === 'a';
    });
    expect((await here.queue(queue)).counts.ready).toBeGreaterThan(100);
  });

  it('keep their priority if they are parked between the two reads of a search for two types', async () => {
    const queue = await here.makeQueue();
    await withoutJobs(spool.application, async () => {
      await here.enqueueBatch(queue, tasksOf('a', { type: 'mail' }));
      await here.enqueueBatch(queue, repeat(40, { type: 'other', priority: 0 }));
      const { id } = await here.enqueue(queue, { limitKey: 'b', type: 'report' });
      await here.call('PATCH', `/v1/tasks/${id}`, { priority: 1 });
      const readRange = Reflect.get(ReadyReader.prototype, 'readRange');
      let parking: Promise<unknown> | undefined;
      const spy = jest.spyOn(ReadyReader.prototype, 'readRange').mockImplementation(async function (range) {
        if (range.lane === '' && range.type !== undefined)
          await (parking ??= spool.database.write(async (sql) => {
            await sql.change("UPDATE tasks SET lane = 'b' WHERE id = ?", [id]);
            await sql.change(
              `INSERT INTO lanes (queue_id, lane, ready_priority, ready_at, id)
               SELECT queue_id, lane, ready_priority, ready_at, id FROM tasks WHERE id = ?
               ON DUPLICATE KEY UPDATE ready_priority = 1`,
              [id],
            );
          }));
        return await readRange.call(this, range);
      });
      expect(await take(queue, 1, { types: ['mail', 'report'] }).finally(() => spy.mockRestore())).toBe('b');
      expect(parking).toBeDefined();
    });
  });

  it('keep their priority while another replica is parking them', async () => {
    const queue = await here.makeQueue();
    const startJob = await stopJobs(spool.application, ParkBacklogs);
    const { id } = await here.enqueue(queue, { limitKey: 'b' });
    await here.enqueueBatch(queue, tasksOf('aa'));
    await here.call('PATCH', `/v1/tasks/${id}`, { priority: 0 });
    // After an interrupted lock wait, which the jobs of earlier tests can cause, claims wait for nothing for 30 seconds.
    const frozen = jest.spyOn(LimitWaits.prototype, 'mayBeFrozen').mockReturnValue(false);
    const waits = countStatements(spool.database, /rate_buckets .* LOCK IN SHARE MODE/);
    let taking = Promise.resolve('');
    await spool.database.write(async (sql) => {
      await sql.change(
        "INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at) SELECT id, '', 0, NOW(3) FROM queues WHERE name = ?",
        [queue],
      );
      await sql.rows('SELECT id FROM tasks WHERE id = ? FOR UPDATE', [id]);
      taking = take(queue, 1);
      await until('a wait for the parking', () => waits() > 0);
    });
    expect(await taking).toBe('b');
    frozen.mockRestore();
    startJob();
  });
});

it('A lane that another connection has locked keeps no task from being enqueued or worked', async () => {
  const queue = await here.makeQueue();
  await here.enqueue(queue, { limitKey: 'locked' });
  const other = await holdOpen(
    spool,
    "SELECT 1 FROM lanes FORCE INDEX (PRIMARY) WHERE queue_id = ? AND lane = 'locked' FOR UPDATE",
    [spool.application.app.get(TaskTransactions).cache.queueNamed(queue).id],
  );
  try {
    await here.enqueueBatch(queue, tasksOf('--'));
    const first = await elsewhere.dequeue(queue, { max: 2 });
    expect(keysOf(first)).toBe('-locked');
    await here.complete([...first, await elsewhere.takeOne(queue)]);
    const tasks = [
      await here.enqueue(queue, { limitKey: 'locked' }),
      await here.enqueue(queue, { limitKey: 'locked' }),
    ];
    expect(idsOf(await elsewhere.dequeue(queue, { max: 9 }))).toEqual(idsOf(tasks));
  } finally {
    await other.end();
  }
  expect([await elsewhere.dequeue(queue), await countLanes(queue)]).toEqual([[], 0]);
});
