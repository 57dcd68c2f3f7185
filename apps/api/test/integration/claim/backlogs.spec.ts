// @slow It enqueues tens of thousands of tasks.
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import * as fc from 'fast-check';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countStatements, readRows } from '@spool/test-bed/support/database-faults.js';
import { expireLeases, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { isOceanBase } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  noBackoff,
  repeat,
  setUpReplicas,
  untilWaiting,
} from '@spool/test-bed/support/task-calls.js';
import { TypeFilter } from '../../../src/core/claim/type-filter.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { Database } from '../../../src/database/database.js';
import { maxParkedBytes, ParkBacklogs } from '../../../src/features/leases/park-backlogs.job.js';
import { parkTasks } from '../../../src/store/claim/parking.js';
import { firstPosition } from '../../../src/store/claim/ready-index.js';
import { selectRange } from '../../../src/store/claim/ready-ranges.js';
import { ReadyReader } from '../../../src/store/claim/ready-reader.js';
import { findQueue } from '../../../src/store/queues/queues.js';
import { countReads, explain } from '../../support/query-plan.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();

beforeAll(() => stopJobs(spool.application, ParkBacklogs));
afterEach(() => expectConsistent(spool));

const at = (msAgo) => new Date(Date.now() - msAgo).toISOString();
const typesOf = (count) => Array.from({ length: count }, (_, index) => `type-${index}`);
const idOf = async (queue) => (await spool.database.read((sql) => findQueue(sql, queue))).id;
const pause = (queue, limitKey) => here.call('POST', `/v1/queues/${queue}/overrides/pause`, { limitKey });

const fill = async (queue, count, taskOf) => {
  for (let first = 0; first < count; first += 1_000) {
    const length = Math.min(1_000, count - first);
    await here.enqueueBatch(
      queue,
      Array.from({ length }, (_, index) => taskOf(first + index)),
    );
  }
};

const countParked = async (queue) => {
  const select = "SELECT /* scan: a test */ COUNT(*) AS tasks FROM tasks WHERE queue_id = ? AND lane > ''";
  return Number((await readRows(spool, select, [await idOf(queue)]))[0].tasks);
};

/** Leaves a queue's tasks as they are after a delay: due, and in the main lane. */
const unpark = async (queue) => {
  const id = await idOf(queue);
  await byHand(spool, "UPDATE /* scan: a test */ tasks SET lane = '' WHERE queue_id = ?", [id]);
  await byHand(spool, 'DELETE /* scan: a test */ FROM lanes WHERE queue_id = ?', [id]);
  // The job's runs in these tests then serve only this queue.
  spool.application.app.get(TaskTransactions).cache.backlogIds.clear();
};

const parkBatch = () => spool.application.app.get(ParkBacklogs).run();

const searchOf = async (queue, entries, filter) => ({
  queueId: await idOf(queue),
  lane: '',
  after: firstPosition,
  entries,
  filter,
});

/** Runs a search, and counts the entries and rows that the server hands to the statement. */
const search = (request) =>
  spool.database.read(async (sql) => {
    const before = await countReads(sql);
    const found = await new ReadyReader(sql).search(request);
    return { ids: idsOf(found), reads: (await countReads(sql)) - before };
  });

/** OceanBase draws a plan as text. It also does not count the rows that a session reads. */
const planOf = async (text, parameters) => {
  if (!isOceanBase()) return await spool.database.read((sql) => explain(sql, { text, parameters }));
  const plan = JSON.stringify(await readRows(spool, `EXPLAIN ${text}`, parameters));
  const scans = [...plan.matchAll(/TABLE (RANGE|FULL) SCAN *\|(\w+)(?:\((\w+)\))?/g)];
  const steps = scans.map(([, kind, table, index]) => ({ table, isFullScan: kind === 'FULL', index }));
  return { sorts: plan.includes('SORT'), steps };
};

describe('A search for ready tasks', () => {
  it.each([1, 3, 200])(
    'of %i types reads no more behind 5,000 other tasks than behind 1,000',
    async (count) => {
      const queue = await here.makeQueue();
      const { id } = await here.enqueue(queue, { type: 'type-0' });
      const request = await searchOf(queue, 10, { types: new TypeFilter(typesOf(count)) });
      const inFront = (index) =>
        index % 5 > 0
          ? { type: 'report', scheduledAt: at(hourMs) }
          : { type: `type-${(index / 5) % count}`, scheduledAt: at(-hourMs) };
      await fill(queue, 1_000, inFront);
      const short = await search(request);
      await fill(queue, 4_000, inFront);
      const long = await search(request);
      expect([short.ids, long.ids]).toEqual([[id], [id]]);
      expect(long.reads).toBeLessThanOrEqual(1.1 * short.reads);
    },
  );

  it('reads each kind of range from its index in order, and skips a refused key there', async () => {
    const queue = await here.makeQueue();
    await fill(queue, 2_000, () => ({ type: 'mail', limitKey: 'paused' }));
    const { id } = await here.enqueue(queue, { type: 'mail', limitKey: 'other' });
    await unpark(queue);
    const request = await searchOf(queue, 1, {
      refusedKeys: ['paused'],
      skipsExpired: true,
      skipsSuspects: true,
    });
    for (const type of [undefined, 'mail']) {
      const [text, parameters] = selectRange({ ...request, type, after: { rank: 1, id: '1' } }, 0);
      const plan = await planOf(text, parameters);
      const index = type === undefined ? 'tasks_ready' : 'tasks_by_type';
      expect(plan).toEqual({ sorts: false, steps: [{ table: 't', isFullScan: false, index }] });
      const { ids, reads } = await search({ ...request, type });
      expect([ids, reads < 100]).toEqual([[id], true]);
    }
  });

  it('finds the first tasks of any set of types in queue order', async () => {
    const types = [null, ...typesOf(30)];
    const seed = Number(process.env.SPOOL_TEST_SEED ?? 1);
    const task = fc.record({
      type: fc.constantFrom(...types),
      priority: fc.constantFrom(3, 5),
      age: fc.nat(20),
    });
    const given = await fc.sample(task, { seed, numRuns: 400 });
    const queue = await here.makeQueue();
    const dayAgoMs = Date.now() - 24 * hourMs;
    const tasks = await here.enqueueBatch(queue, [
      ...repeat(300, { type: 'report', priority: 0 }),
      // One type has all of the first places.
      ...repeat(60, { type: 'type-0', priority: 1 }),
      ...given.map(({ type, priority, age }) => ({
        ...(type !== null && { type }),
        priority,
        scheduledAt: new Date(dayAgoMs - age).toISOString(),
      })),
    ]);
    const inOrder = tasks.toSorted(
      (left, right) =>
        left.priority - right.priority ||
        left.scheduledAt.localeCompare(right.scheduledAt) ||
        left.id - right.id,
    );
    const requests = fc.tuple(fc.subarray(types, { minLength: 1 }), fc.integer({ min: 1, max: 150 }));
    for (const [wanted, entries] of await fc.sample(requests, { seed, numRuns: 40 })) {
      const { ids } = await search(await searchOf(queue, entries, { types: new TypeFilter(wanted) }));
      expect(ids).toEqual(idsOf(inOrder.filter(({ type }) => wanted.includes(type)).slice(0, entries)));
    }
  });
});

describe('A backlog of another type', () => {
  it.each([1, 3, 200])('hides no old task of another replica from a worker for %i types', async (count) => {
    const [queue, types] = [await here.makeQueue(), typesOf(count)];
    await fill(queue, 2_000, () => ({ type: 'report', scheduledAt: at(2 * hourMs) }));
    await here.enqueue(queue, { type: 'report' });
    const waiting = elsewhere.dequeue(queue, { types, waitMs: 20_000 });
    await untilWaiting(sibling, queue, 1, types);
    const { id } = await here.enqueue(queue, { type: types.at(-1), scheduledAt: at(hourMs) });
    expect(idsOf(await waiting)).toEqual([id]);
  });

  it('in 1,500 lanes costs a claim only the first of these lanes', async () => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    await fill(queue, 3_000, (index) => ({ type: 'report', limitKey: `key-${Math.floor(index / 2)}` }));
    await fill(queue, 2_000, (index) => ({ type: 'mail', limitKey: index < 1_000 ? 'a' : 'b' }));
    await here.complete(await here.dequeue(queue, { types: ['mail'], max: 2 }));
    const reads = countStatements(
      spool.application.app.get(Database),
      /AS part, .*limit_key\s+FROM tasks t/s,
    );
    const tasks = await here.dequeue(queue, { types: ['mail'], max: 3 });
    expect(tasks.map(({ limitKey }) => limitKey)).toEqual(['a', 'b']);
    expect(reads()).toBeLessThan(15);
  });

  it.each([
    [6, ['mail']],
    [20, ['mail', 'unused']],
    [6, [null]],
  ])('in 300 lanes is not read beside %i long lanes of the types %j', async (count, types) => {
    const queue = await here.makeQueue({
      keepaliveTimeoutMs: hourMs,
      limits: { perKey: { maxInProgress: 1 } },
    });
    const [type] = types;
    await fill(queue, 600, (index) => ({ type: 'report', limitKey: `key-${index % 300}` }));
    await fill(queue, 600 * count, (index) => ({
      ...(type && { type }),
      limitKey: `key-${index % count}-own`,
    }));
    const spy = jest.spyOn(ReadyReader.prototype, 'readRange');
    const tasks = await here.dequeue(queue, { types, max: count + 1 });
    const lanes = new Set(spy.mock.calls.map(([{ lane }]) => lane));
    spy.mockRestore();
    expect(tasks.map(({ limitKey }) => limitKey)).toEqual(
      Array.from({ length: count }, (_, key) => `key-${key}-own`),
    );
    expect(lanes.size).toBeLessThanOrEqual(1 + 50 + count);
  });

  it.each([1, 4])('in 40 lanes hides no task of %i types, and costs few reads', async (count) => {
    const [queue, types] = [
      await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } }),
      typesOf(count),
    ];
    await fill(queue, 800, (index) => ({ type: 'report', limitKey: `key-${index % 40}` }));
    const mails = await here.enqueueBatch(
      queue,
      ['key-20', 'key-39', 'free'].map((limitKey) => ({ type: types.at(-1), limitKey })),
    );
    expect(await countParked(queue)).toBeGreaterThan(700);
    const lanes = new Set<string>();
    const readRange = Reflect.get(ReadyReader.prototype, 'readRange');
    const spy = jest.spyOn(ReadyReader.prototype, 'readRange').mockImplementation(function (range) {
      lanes.add(range.lane);
      return readRange.call(this, range);
    });
    for (const { id } of mails) expect(idsOf(await here.dequeue(queue, { types, max: 1 }))).toEqual([id]);
    spy.mockRestore();
    // Each of the three claims begins at another lane, and reads at most four.
    expect(lanes.size).toBeLessThanOrEqual(1 + 3 * 4);
  });
});

describe('A backlog of refused tasks in the main lane', () => {
  it.each([
    [{}, undefined],
    [{ maxInProgress: 10 }, ['mail']],
  ])('under %j is skipped by claims for %j, and parked by the job', async (limits, types) => {
    const queue = await here.makeQueue({ limits });
    await fill(queue, 3_000, () => ({ type: 'mail', limitKey: 'paused' }));
    const others = idsOf(await here.enqueueBatch(queue, repeat(4, { type: 'mail', limitKey: 'other' })));
    await pause(queue, 'paused');
    await unpark(queue);

    expect(idsOf(await here.dequeue(queue, { types, max: 2 }))).toEqual(others.slice(0, 2));
    expect(idsOf(await here.dequeue(queue, { types, max: 1 }))).toEqual(others.slice(2, 3));
    expect(await countParked(queue)).toBe(0);

    await until('a parked backlog', async () => {
      await parkBatch();
      return (await countParked(queue)) === 3_001;
    });
    expect(idsOf(await here.dequeue(queue, { types, max: 5 }))).toEqual(others.slice(3));
  });

  it('with large payloads is parked in small transactions', async () => {
    const [queue, payload] = [await here.makeQueue(), 'x'.repeat(160_000)];
    for (let batch = 0; batch < 4; batch += 1)
      await here.enqueueBatch(queue, repeat(50, { limitKey: 'paused', payload }));
    const { id } = await here.enqueue(queue, { limitKey: 'other' });
    await pause(queue, 'paused');
    await unpark(queue);
    const perTransaction = Math.floor(maxParkedBytes / payload.length);

    expect(idsOf(await here.dequeue(queue, { max: 1 }))).toEqual([id]);
    const counts = [];
    for (let batch = 0; batch < 4; batch += 1) {
      await parkBatch();
      counts.push(await countParked(queue));
    }
    expect(counts).toEqual([perTransaction, 2 * perTransaction, 3 * perTransaction, 200]);
  });

  it.each([1, 1_000])(
    'of %i tasks goes first at every replica as soon as its key is resumed',
    async (count) => {
      const queue = await here.makeQueue();
      const ids = idsOf(await here.enqueueBatch(queue, repeat(count, { limitKey: 'resumed', priority: 1 })));
      const others = idsOf(await here.enqueueBatch(queue, repeat(3, { limitKey: 'other' })));
      for (const limitKey of ['resumed', 'still paused']) await pause(queue, limitKey);
      await unpark(queue);
      for (const id of others.slice(0, 2))
        expect(idsOf(await elsewhere.dequeue(queue, { max: 1 }))).toEqual([id]);

      await here.call('POST', `/v1/queues/${queue}/overrides/resume`, { limitKey: 'resumed' });

      expect(idsOf(await elsewhere.dequeue(queue, { max: 1 }))).toEqual(ids.slice(0, 1));
    },
  );

  it('starts in its order when its key is resumed before it is parked', async () => {
    const queue = await here.makeQueue();
    const ids = idsOf(await here.enqueueBatch(queue, repeat(1_000, { limitKey: 'paused' })));
    await pause(queue, 'paused');
    await unpark(queue);
    expect(await here.dequeue(queue)).toEqual([]);
    await parkBatch();
    await here.call('POST', `/v1/queues/${queue}/overrides/resume`, { limitKey: 'paused' });
    const tasks = [
      ...(await here.dequeue(queue, { max: 300 })),
      ...(await here.dequeue(queue, { max: 300 })),
    ];
    expect(idsOf(tasks)).toEqual(ids.slice(0, 600));
  });

  it('hides no suspect that a worker may take (R33)', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const suspects = idsOf(await here.enqueueBatch(queue, repeat(2, { limitKey: 'other' })));
    for (let crash = 0; crash < 4; crash += 1)
      await expireLeases(spool, idsOf(await here.dequeue(queue, { workerId: `crash-${crash}`, max: 2 })));
    await here.enqueueBatch(queue, repeat(1_000, { limitKey: 'paused', priority: 0 }));
    const { id } = await here.enqueue(queue, { limitKey: 'other', priority: 1 });
    await pause(queue, 'paused');
    await unpark(queue);
    expect(idsOf(await here.dequeue(queue, { max: 1 }))).toEqual([id]);
    expect(idsOf(await here.dequeue(queue, { workerId: 'healthy', max: 5 }))).toEqual(suspects.slice(0, 1));
  });

  it('of 20,000 full keys is passed without the job @nightly', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs });
    await fill(queue, 40_000, (index) => ({ limitKey: `key-${index % 20_000}` }));
    for (let left = 20_000; left > 0;) left -= (await here.dequeue(queue, { max: 500 })).length;
    await here.putQueue(queue, { limits: { perKey: { maxInProgress: 1 } } });
    const { id } = await here.enqueue(queue, { limitKey: 'free' });
    await unpark(queue);
    expect(idsOf(await here.dequeue(queue))).toEqual([id]);
  }, 180_000);
});

describe('A search in the lane of a key', () => {
  // The large backlog above can leave a bookmark on a slow machine. An enqueue then parks no task.
  beforeAll(() => spool.application.app.get(TaskTransactions).cache.bookmarks.byQueue.clear());

  it.each([2, 10])('skips a few tasks of other types with one statement, for %i types', async (count) => {
    const queue = await here.makeQueue();
    const tasks = [...repeat(5, { type: 'other', limitKey: 'a' }), { type: 'type-1', limitKey: 'a' }];
    const { id } = (await here.enqueueBatch(queue, tasks)).at(-1);
    await pause(queue, 'a');
    await here.dequeue(queue);
    const request = await searchOf(queue, 1, { types: new TypeFilter(typesOf(count)) });
    const statements = countStatements(spool.database, /tasks_by_type/);
    expect([(await search({ ...request, lane: 'a' })).ids, statements()]).toEqual([[id], 0]);
  });
});

it('R20: the job locks no task that another replica has parked, because claims would skip it', async () => {
  const queue = await here.makeQueue();
  const first = await here.enqueue(queue, { limitKey: 'a' });
  expect(await countParked(queue)).toBe(1);
  const queueId = await idOf(queue);
  await spool.application.app.get(TaskTransactions).run({ kind: 'other' }, async ({ sql }) => {
    await parkTasks(sql, queueId, [first.id]);
    expect(idsOf(await elsewhere.dequeue(queue))).toEqual([first.id]);
  });
});

it('R20: a typed dequeue reads the lanes of its keys once, although each has a more urgent task', async () => {
  const queue = await here.makeQueue();
  await fill(queue, 100, (index) => ({ limitKey: `first-${index}`, type: 'report', priority: 0 }));
  await fill(queue, 900, (index) => ({ limitKey: `key-${index}`, type: 'report', priority: 0 }));
  await fill(queue, 900, (index) => ({ limitKey: `key-${index}`, type: 'mail' }));
  const reads = countStatements(spool.database, /FROM lanes FORCE INDEX \(PRIMARY\) WHERE lane IN/);
  const tasks = await here.dequeue(queue, { max: 50, types: ['mail'] });
  expect(tasks.map(({ limitKey }) => limitKey)).toEqual(repeat(50).map((_, index) => `key-${index}`));
  expect(reads()).toBe(1);
});
