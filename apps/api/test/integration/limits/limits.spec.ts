// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import type { Problem } from '@spool/contracts';
import { setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import * as fc from 'fast-check';
import { countRows, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { expireLeases, lapseAtOnce, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { withoutJobs } from '@spool/test-bed/support/jobs.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  invalidAt,
  refusedEnqueues,
  repeat,
  setUpReplicas,
  untilWaiting,
} from '@spool/test-bed/support/task-calls.js';
import { findInconsistencies } from '../../../src/core/change/find-inconsistencies.js';
import { repair } from '../../../src/core/change/repair.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { checkConsistency } from '../../../src/store/consistency/consistency-check.js';
import { countQueues } from '../../../src/store/queues/counters.js';
import { walkEligible } from '../../../src/store/monitoring/installation-numbers.js';
import { findQueue } from '../../../src/store/queues/queues.js';
import { searchTasks } from '../../../src/store/search/task-search.js';
import { untilNotes } from '../../support/turn-notes.js';

const { spool, here, elsewhere } = setUpReplicas();
const timers = setUpTimers();

const oneEach = { perKey: { maxInProgress: 1 } };

/** Enqueues tasks of a key with one slot. A batch parks all but the first, which this deletes again. */
const enqueueParked = async (queue, tasks) => {
  const [first, ...parked] = await here.enqueueBatch(queue, [{ limitKey: tasks[0].limitKey }, ...tasks]);
  await here.delete([first.id]);
  expect(await countRows(spool, "tasks WHERE id IN (?) AND lane <> ''", [idsOf(parked)])).toBe(tasks.length);
  return parked;
};

/** Leases outlast the file, so that none lapses in a later test. */
const makeQueue = (configuration: Parameters<typeof here.makeQueue>[0] = {}) =>
  here.makeQueue({ keepaliveTimeoutMs: hourMs, ...configuration });

const take = async (queue: string, max = 100) =>
  (await here.dequeue(queue, { max })).map(({ payload }) => payload);

const patchLimits = async (queue: string, limits: unknown) =>
  (await elsewhere.call('PATCH', `/v1/queues/${queue}`, { limits })).body['limits'];

describe('L3: the limits of keys', () => {
  it('pass a saturated key, whose tasks keep their places (L4)', async () => {
    const queue = await makeQueue({ limits: { perKey: { maxInProgress: 2 } } });
    const keys = ['a', 'a', 'a', 'a', 'A', null, 'a ', null];
    await here.enqueueBatch(
      queue,
      keys.map((limitKey, payload) => ({ limitKey, payload })),
    );
    const held = await here.dequeue(queue, { max: 5 });
    expect(held.map(({ payload, limitKey }) => [payload, limitKey])).toEqual([
      [5, undefined],
      [0, 'a'],
      [7, undefined],
      [4, 'A'],
      [6, 'a '],
    ]);
    expect(await take(queue)).toEqual([1]);
    await here.complete(held.slice(1, 2));
    expect(await take(queue)).toEqual([2]);
    const { counts, oldestReadyAt } = await here.queue(queue);
    expect([counts.ready, oldestReadyAt]).toEqual([1, held[0]?.scheduledAt]);
    expect(await here.tasks({ queue, phase: 'ready', limitKey: 'a' })).toHaveLength(1);
  });

  it('hand out the most urgent tasks that have room, in order within each key', async () => {
    const task = fc.record({
      limitKey: fc.oneof(fc.constantFrom(null, 'a', 'b'), fc.nat(150).map(String)),
      priority: fc.constantFrom(0, 5, 9),
      type: fc.constantFrom('mail', 'bill'),
    });
    const given = await fc.sample(task, { numRuns: 400 });
    const queue = await makeQueue();
    const before = await here.enqueueBatch(queue, given.slice(0, 200));
    await patchLimits(queue, { perKey: { maxInProgress: 6 } });
    let waiting = [...before, ...(await here.enqueueBatch(queue, given.slice(200)))].sort(
      (left, right) => left.priority - right.priority,
    );
    const held: Awaited<ReturnType<typeof here.dequeue>> = [];
    for (let round = 0; waiting.length > 0; round += 1) {
      const request = {
        max: [1, 3, 70, 9, 30][round % 5] ?? 1,
        ...(round % 3 === 0 ? { types: ['mail'] } : {}),
      };
      const expected: typeof waiting = [];
      for (const one of waiting.filter(({ type }) => request.types === undefined || type === 'mail')) {
        const used = [...held, ...expected].filter(({ limitKey }) => limitKey === one.limitKey).length;
        if (expected.length < request.max && (one.limitKey === undefined || used < 6)) expected.push(one);
      }
      const taken = await here.dequeue(queue, request);
      expect(taken.map(({ priority }) => priority)).toEqual(expected.map(({ priority }) => priority));
      for (const [index, { id, limitKey }] of taken.entries()) {
        const used = [...held, ...taken.slice(0, index)].filter((one) => one.limitKey === limitKey).length;
        const next = waiting.find(
          (one) => one.limitKey === limitKey && (request.types?.includes(one.type) ?? true),
        );
        expect([id, limitKey === undefined || used < 6]).toEqual([next?.id, true]);
        waiting = waiting.filter((one) => one !== next);
      }
      held.push(...taken);
      if (held.length > 0) await here.complete(held.splice(0, Math.ceil(held.length / 2)));
    }
  });

  it('reach a key behind more saturated keys than one page has', async () => {
    const queue = await makeQueue({ limits: { perKey: { rate: { tasks: 1, perMs: hourMs } } } });
    const keyed = Array.from({ length: 60 }, (_, key) => ({ limitKey: String(key) }));
    await here.enqueueBatch(queue, [...keyed, ...keyed]);
    await here.complete(await here.dequeue(queue, { max: 200 }));
    await here.enqueue(queue, { limitKey: 'new', payload: 'new' });
    await sweepOnce(spool);
    expect(await take(queue, 2)).toEqual(['new']);
  });

  it('follow parked tasks that are deleted, displaced or made urgent', async () => {
    const queue = await makeQueue({ limits: oneEach });
    const threadId = freshName('thread');
    const [deleted] = await enqueueParked(queue, [{ limitKey: 'a' }]);
    const [, , urgent] = await enqueueParked(queue, [
      { limitKey: 'b', threadId, payload: 'displaced' },
      { limitKey: 'b', payload: 'usual' },
      { limitKey: 'b', payload: 'urgent' },
    ]);
    await here.putQueue(queue, { limits: { perKey: { maxInProgress: 9 } } });
    await here.delete([deleted?.id ?? '']);
    await here.enqueue(queue, { threadId, scheduledAt: '2001-01-01T00:00:00Z', payload: 'head' });
    await here.call('PATCH', `/v1/tasks/${urgent?.id}`, { priority: 0 });
    expect(await take(queue)).toEqual(['urgent', 'head', 'usual']);
  });

  it.each([oneEach, {}])(
    'pass a task that another transaction has locked, parked or not: %j',
    async (limits) => {
      const queue = await makeQueue({ limits });
      const tasks = [{ limitKey: 'a' }, { limitKey: 'a', payload: 'next' }];
      const [{ id }] = await (limits === oneEach
        ? enqueueParked(queue, tasks)
        : here.enqueueBatch(queue, tasks));
      await spool.database.write(async (sql) => {
        await sql.rows('SELECT id FROM tasks WHERE id = ? FOR UPDATE', [id]);
        expect(await take(queue, 1)).toEqual(['next']);
      });
    },
  );

  it('L5: lose no task with the row of its lane', async () => {
    const queue = await makeQueue({ limits: oneEach });
    const [{ id }] = await enqueueParked(queue, [{ limitKey: 'lost' }]);
    // The reconciler of the replicas never sees the corruption: it is made and repaired in one transaction.
    const kinds = await spool.application.app
      .get(TaskTransactions)
      .run({ kind: 'repair' }, async (transaction) => {
        await transaction.sql.change('DELETE /* scan: a test */ FROM lanes WHERE lane = ?', ['lost']);
        const { inconsistencies } = await findInconsistencies(
          transaction.sql,
          { walk: 'tasks', after: String(Number(id) - 1) },
          10,
        );
        return await Promise.all(inconsistencies.map((one) => repair(transaction, one)));
      });
    expect([kinds, await checkConsistency(spool.database)]).toEqual([[['wrong_lane']], []]);
    expect((await here.takeOne(queue)).id).toBe(id);
  });
});

describe('L1: the slots of a queue', () => {
  it('are shared by all replicas', async () => {
    const queue = await makeQueue({ limits: { maxInProgress: 3 } });
    await here.enqueueBatch(queue, repeat(30));
    for (let round = 0; round < 10; round += 1) {
      const held = (
        await Promise.all([here, elsewhere].map((calls) => calls.dequeue(queue, { max: 2 })))
      ).flat();
      expect(held).toHaveLength(3);
      await here.complete(held);
    }
  });

  it('are not kept by exchanges from a waiting worker of another type', async () => {
    const queue = await makeQueue({ limits: { maxInProgress: 1 } });
    await here.enqueueBatch(queue, [{ type: 'mail' }, { type: 'bill' }, { type: 'mail' }]);
    const { id, leaseToken } = await here.takeOne(queue, { types: ['mail'] });
    const waiting = here.takeOne(queue, { waitMs: 30_000 });
    await untilNotes(spool, queue);
    const { tasks } = await here.exchange(queue, {
      complete: [{ id, leaseToken }],
      dequeue: { workerId: 'w', types: ['mail'] },
    });
    expect([tasks, (await waiting).type]).toEqual([[], 'bill']);
  });

  it('are freed however a lease ends, and taken again by an exchange', async () => {
    const queue = await makeQueue({ limits: { maxInProgress: 1 } });
    await here.enqueueBatch(queue, repeat(9));
    await here.fail([await here.takeOne(queue)]);
    await here.release([await here.takeOne(queue)]);
    await here.delete([(await here.takeOne(queue)).id]);
    await here.takeBack([(await here.takeOne(queue)).id]);
    await lapseAtOnce(spool, [(await here.takeOne(queue)).id]);
    const { id, leaseToken } = await here.takeOne(queue, { waitMs: 30_000 });
    const { tasks } = await here.exchange(queue, {
      complete: [{ id, leaseToken }],
      dequeue: { workerId: 'w', max: 5 },
    });
    expect([tasks.length, await take(queue)]).toEqual([1, []]);
  });
});

describe('L2: a rate', () => {
  it('is shared by all replicas, and a completion gives nothing back', async () => {
    const queue = await makeQueue({ limits: { rate: { tasks: 1, perMs: hourMs, burst: 3 } } });
    await here.enqueueBatch(queue, repeat(9));
    await here.complete(await elsewhere.dequeue(queue, { max: 2 }));
    expect([await take(queue), await take(queue)]).toEqual([[null], []]);
  });

  const rate = { tasks: 1, perMs: 150 };
  it.each([{ rate }, { perKey: { rate } }])('paces a worker that waits: %j', async (limits) => {
    const queue = await makeQueue({ limits });
    await here.enqueueBatch(queue, repeat(2, { limitKey: 'a' }));
    const first = await here.takeOne(queue);
    const second = await here.takeOne(queue, { waitMs: 30_000 });
    expect(Date.parse(second.leaseExpiresAt) - Date.parse(first.leaseExpiresAt)).toBeGreaterThanOrEqual(150);
  });
});

describe('L6: limits', () => {
  it('change live, member by member, and null removes one', async () => {
    const queue = await makeQueue();
    await here.enqueueBatch(queue, repeat(9, { limitKey: 'a' }));
    expect(await take(queue, 2)).toHaveLength(2);
    await patchLimits(queue, oneEach);
    expect(await take(queue)).toHaveLength(0);
    expect(await patchLimits(queue, { maxInProgress: 5 })).toEqual({ maxInProgress: 5, ...oneEach });
    expect(await patchLimits(queue, { perKey: null })).toEqual({ maxInProgress: 5 });
    expect(await take(queue)).toHaveLength(3);
    expect(await patchLimits(queue, null)).toEqual({});
    expect(await take(queue)).toHaveLength(4);
  });

  it.each([{ maxInProgress: 1 }, oneEach])(
    'cost a waiting worker no claim until a slot is free: %j',
    async (limits) => {
      const queue = await makeQueue({ limits });
      const [, second] = await here.enqueueBatch(queue, repeat(2, { limitKey: 'a' }));
      const held = await here.takeOne(queue);
      const waiting = here.takeOne(queue, { waitMs: 30_000 });
      await untilWaiting(spool, queue, 1);
      const claims = countStatements(spool.database, /claims = claims/);
      const looks = countStatements(spool.database, /AS wait_ms/);
      await until('three looks for tasks', () => looks() > 3);
      expect(claims()).toBe(0);
      await elsewhere.complete([held]);
      expect((await waiting).id).toBe(second?.id);
    },
  );
});

it('L7: explain and the queue name the limits, the holders and the next time', async () => {
  const queue = await makeQueue({
    limits: { rate: { tasks: 1, perMs: hourMs }, maxInProgress: 1, ...oneEach },
  });
  await here.enqueue(queue, { limitKey: 'a' });
  const { id } = await here.enqueue(queue, { limitKey: 'a' });
  const held = await here.takeOne(queue);
  const common = { taskId: id, queue, until: held.leaseExpiresAt };
  const slots = {
    ...common,
    code: 'in_progress_limit',
    limit: 1,
    holders: [{ taskId: held.id, workerId: 'worker-1' }],
  };
  const { causes, next } = await here.explain(id);
  expect(causes).toEqual([{ ...slots, limitKey: 'a' }, slots, { ...common, code: 'rate_limit' }]);
  expect(next).toEqual({ code: 'after_slot', taskId: id });
  expect((await here.queue(queue)).limitUsage).toEqual({
    inProgress: 1,
    rateFreeAt: common.until,
    busiestKeys: [{ limitKey: 'a', inProgress: 1 }],
  });
  await here.complete([held]);
  expect((await here.explain(id)).next).toEqual({ code: 'at_time', taskId: id, at: common.until });
});

describe('R20: a priority', () => {
  it.each([{ max: 4 }, { max: 100 }, { max: 4, types: [null] }])(
    'orders the tasks that are due: %j',
    async (request) => {
      const queue = await makeQueue();
      const oldest = await here.enqueue(queue, {
        priority: 9,
        payload: 4,
        scheduledAt: '2001-01-01T00:00:00Z',
      });
      await here.enqueueBatch(queue, [
        { payload: 2 },
        { priority: 0, delayMs: hourMs },
        { priority: 5, payload: 3 },
        { priority: 1, payload: 1 },
      ]);
      expect(await here.queue(queue)).toMatchObject({
        counts: { ready: 4, scheduled: 1 },
        oldestReadyAt: oldest.enqueuedAt,
      });
      expect(idsOf(await here.tasks({ queue, priority: '9' }))).toEqual([oldest.id]);
      expect((await here.dequeue(queue, request)).map(({ payload }) => payload)).toEqual([1, 2, 3, 4]);
    },
  );

  it('never changes the head of a thread, and explain says so', async () => {
    const queue = await makeQueue();
    const threadId = freshName('thread');
    const [head, urgent] = await here.enqueueBatch(queue, [
      { threadId, priority: 7, payload: 'head' },
      { threadId, priority: 0 },
      { payload: 'free' },
    ]);
    expect((await here.explain(urgent?.id ?? '')).causes).toContainEqual({
      code: 'less_urgent_head',
      taskId: head?.id,
      queue,
      priority: 7,
    });
    expect(await take(queue)).toEqual(['free', 'head']);
  });

  it('R21: is inherited by each head, for as long as its member is urgent', async () => {
    const queue = await makeQueue({ inheritPriority: true });
    const threadId = freshName('thread');
    await here.enqueueBatch(queue, [
      ...repeat(2, { payload: 'free' }),
      ...repeat(3, { threadId, payload: 'head' }),
    ]);
    const { id } = await here.enqueue(queue, { threadId, priority: 0 });
    const seen: unknown[] = [];
    const work = async () => {
      const held = await here.takeOne(queue);
      seen.push(held.payload);
      await here.complete([held]);
    };
    await work();
    await here.call('PATCH', `/v1/tasks/${id}`, { priority: 9 });
    await work();
    await here.call('PATCH', `/v1/tasks/${id}`, { priority: 4 });
    await work();
    await here.delete([id]);
    await work();
    expect(seen).toEqual(['head', 'free', 'head', 'free']);
  });

  it('stays with the key from a schedule through retry, forwarding, restart and completion', async () => {
    const target = await makeQueue();
    const queue = await makeQueue({ deadLetter: { mode: 'forward', queue: target } });
    const kept = { priority: 2, limitKey: 'é'.repeat(127) + 'x' };
    await here.call('PUT', `/v1/schedules/${queue}`, {
      queue,
      task: { payload: null, ...kept },
      specs: [{ cron: '@yearly' }],
      paused: true,
    });
    await here.call('POST', `/v1/schedules/${queue}/trigger`);
    await here.fail([await here.takeOne(queue)], { retryAfterMs: 0 });
    await here.fail([await here.takeOne(queue)], { retryable: false });
    await here.restart({ ids: idsOf(await here.fail([await here.takeOne(target)], { retryable: false })) });
    const held = await here.takeOne(target);
    await here.complete([held]);
    for (const [filter, count] of [
      ['priority:2', 2],
      ['priority:3', 0],
      ['key:other', 0],
    ] as const)
      expect((await here.call('GET', `/v1/search?q=queue:${target}+${filter}`)).body['items']).toHaveLength(
        count,
      );
    expect([held, await here.task(held.id)]).toMatchObject([kept, kept]);
  });
});

it('refuses priorities, keys and limits out of their bounds, by their paths', async () => {
  const queue = await makeQueue();
  const { refusalOf } = refusedEnqueues(here);
  for (const wrong of [
    { priority: -1 },
    { priority: 10 },
    { priority: 0.5 },
    { limitKey: '' },
    { limitKey: 'é'.repeat(128) },
  ])
    expect(await refusalOf(queue, { payload: null, ...wrong })).toEqual(
      invalidAt(`/${Object.keys(wrong).join()}`),
    );
  const limits = {
    maxInProgress: 0,
    rate: { tasks: 1_000_001, perMs: 86_400_001, burst: -1 },
    perKey: { maxInProgress: 100_001 },
  };
  const { body } = await here.call<Problem>('PATCH', `/v1/queues/${queue}`, { limits });
  expect(body.errors?.map(({ path }) => path.replace('/limits/', ''))).toEqual([
    'maxInProgress',
    'rate/tasks',
    'rate/perMs',
    'rate/burst',
    'perKey/maxInProgress',
  ]);
});

it('a queue without limits finds fewer tasks than are wanted with one packet, and reads no limit', async () => {
  timers.set(steadyTransactions);
  timers.hold('nextPoll');
  const queue = await makeQueue();
  await withoutJobs(spool.application, async () => {
    const packets = countStatements(spool.database, /FOR UPDATE\), t\.payload\)|leases_by_queue|INTO lanes/);
    await here.enqueue(queue);
    await here.complete(await here.dequeue(queue, { max: 10 }));
    expect(packets()).toBe(1);
  });
});

it('L3: a dequeue passes a thousand locked tasks of a lane in a few rounds', async () => {
  timers.set(steadyTransactions);
  const queue = await makeQueue({ limits: oneEach });
  const ids = idsOf(await enqueueParked(queue, repeat(999, { limitKey: 'a' })));
  const lockAllButLast = `SELECT 1 FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (${ids.slice(0, -1).join()}) FOR UPDATE`;
  const other = await holdOpen(spool, lockAllButLast, []);
  const reads = countStatements(spool.database, /payload_bytes, type, limit_key\s+FROM tasks/);
  expect(idsOf(await here.dequeue(queue, { max: 1 }).finally(() => other.end()))).toEqual(ids.slice(-1));
  expect(reads()).toBeGreaterThan(1);
  expect(reads()).toBeLessThan(40);
});

describe('L6: callers that wait', () => {
  it('get all tasks under a rate that is empty again and again', async () => {
    const queue = await makeQueue({ limits: { rate: { tasks: 2, perMs: 100, burst: 1 } } });
    const takeFour = async (calls) => {
      const tasks = [];
      while (tasks.length < 4) tasks.push(await calls.takeOne(queue, { waitMs: 20_000 }));
      return idsOf(tasks);
    };
    const taking = Promise.all([here, here, elsewhere].map((calls) => takeFour(calls)));
    const ids = idsOf(await here.enqueueBatch(queue, repeat(12)));
    expect(new Set((await taking).flat())).toEqual(new Set(ids));
  });

  it('get the slot of a key whose lease has lapsed, which its old worker cannot free again', async () => {
    const queue = await makeQueue({ limits: oneEach });
    const [, second] = await here.enqueueBatch(queue, repeat(3, { limitKey: 'a', maxAttempts: 1 }));
    const lapsing = await here.takeOne(queue);
    const waiting = elsewhere.takeOne(queue, { waitMs: 20_000 });
    await expireLeases(spool, [lapsing.id]);
    expect([(await waiting).id, (await here.task(lapsing.id)).state]).toEqual([second.id, 'DEAD']);
    expect([await here.complete([lapsing]), await here.dequeue(queue)]).toMatchObject([
      [{ code: 'lease_lost' }],
      [],
    ]);
  });
});

it('R15: a parked task is counted and listed as scheduled after the clock steps back', async () => {
  const queue = await makeQueue({ limits: oneEach });
  const [{ id }] = await enqueueParked(queue, [{ limitKey: 'a' }]);
  const queueId = (await spool.database.read((sql) => findQueue(sql, queue)))?.id ?? 0;
  await spool.database.read(async (sql) => {
    await sql.change('SET timestamp = UNIX_TIMESTAMP() - 3600');
    try {
      expect((await countQueues(sql, [queueId])).get(queueId)?.counts).toMatchObject({
        ready: 0,
        scheduled: 1,
      });
      expect((await walkEligible(sql, [queueId], 10)).get(queueId)).toMatchObject({ ready: 0, future: 1 });
      const selection = { queueIds: [queueId], threadKeys: null, belowId: null, rows: 10 };
      const { rows } = await searchTasks(sql, { ...selection, phase: 'scheduled' });
      expect(idsOf(rows)).toEqual([id]);
    } finally {
      await sql.change('SET timestamp = DEFAULT');
    }
  });
});

it('L3: a dequeue reaches another key behind more tasks than one claim parks, and a job parks the rest', async () => {
  timers.set(steadyTransactions);
  const queue = await makeQueue();
  for (let batch = 0; batch < 2; batch += 1)
    await here.enqueueBatch(queue, repeat(1_000, { limitKey: 'a', payload: 'a' }));
  await here.enqueue(queue, { limitKey: 'b', payload: 'b' });
  await patchLimits(queue, oneEach);
  expect([await take(queue), await take(queue)]).toEqual([['a', 'b'], []]);
  const unparked =
    "tasks WHERE queue_id = (SELECT id FROM queues WHERE name = ?) AND lane = '' AND ready_at IS NOT NULL";
  await until('a parked backlog', async () => (await countRows(spool, unparked, [queue])) === 0);
});
