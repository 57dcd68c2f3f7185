// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { expireLeases } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  idsOf,
  leasesOf,
  noBackoff,
  repeat,
  setUpReplicas,
  untilWaiting,
} from '@spool/test-bed/support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();

const makeQueue = (settings = {}) => here.makeQueue({ backoff: noBackoff, ...settings });
const newWorker = (max = 10) => ({ workerId: freshName('worker'), max });

/** The leases lapse a minute after their start, and so not before a shorter `maxRunMs`. */
const lapseLate = async (ids) => {
  await byHand(
    spool,
    `UPDATE leases SET started_at = started_at - INTERVAL 1 MINUTE WHERE task_id IN (${ids.join()})`,
  );
  await expireLeases(spool, ids);
};

/** A worker takes all ready tasks and crashes. */
const crash = async (queue, request = {}) => {
  const held = await here.dequeue(queue, { ...newWorker(500), ...request });
  await expireLeases(spool, idsOf(held));
  return held;
};

/** Makes isolated suspects, unless there are fewer crashes. Until the last crash, nothing holds a task back. */
const makeSuspects = async (queue, tasks, crashes = 4) => {
  const ids = idsOf(await here.enqueueBatch(queue, tasks));
  for (let count = 0; count < crashes; count += 1) expect(idsOf(await crash(queue))).toEqual(ids);
  return ids;
};

describe('R33: a task that keeps killing its worker', () => {
  it.each([
    ['a plain queue', {}, {}],
    ['a maxRunMs of the keepalive timeout', { maxRunMs: 30_000 }, {}],
    ['a maxRunMs below it', { maxRunMs: 10_000, maxAttempts: 3 }, {}],
    ['three attempts', { maxAttempts: 3 }, {}],
    ['retries that block', { maxAttempts: 3, retryOrder: 'block' }, {}],
    ['fair ordering', { maxAttempts: 3, ordering: 'fair' }, {}],
    ['limits', { maxAttempts: 3, limits: { maxInProgress: 7, perKey: { maxInProgress: 2 } } }, {}],
    ['types', { maxAttempts: 3 }, { types: [null] }],
    ['lookahead', { maxAttempts: 3, lookahead: 5 }, { lookahead: 5 }],
  ])('is the only one that dies, with %s', async (_, settings, request) => {
    const queue = await makeQueue(settings);
    const tasks = Array.from({ length: 20 }, (__, index) => ({
      threadId: `${queue}-${index % 16}`,
      limitKey: `key-${index % 3}`,
      payload: index === 2,
    }));
    const ids = idsOf(await here.enqueueBatch(queue, tasks));
    const next = () => here.dequeue(queue, { ...newWorker(8), ...request });
    for (let held = await next(); held.length > 0; held = await next())
      await (held.some(({ payload }) => payload) ? lapseLate(idsOf(held)) : here.complete(held));
    expect(idsOf(await here.tasks({ queue, state: 'DEAD' }))).toEqual([ids[2]]);
    expect(await here.tasks({ queue, state: 'COMPLETED' })).toHaveLength(19);
  });

  it.each([
    [
      'fewer attempts',
      [{ maxAttempts: 3 }, { maxAttempts: 4 }, { payload: true, maxAttempts: 7 }, { maxAttempts: 3 }],
    ],
    ['more attempts', [{ maxAttempts: 7 }, { payload: true, maxAttempts: 3 }, { maxAttempts: 4 }]],
  ])('takes the last attempt of no neighbour with %s, in any queue', async (_, tasks) => {
    const queues = [await makeQueue(), await makeQueue()];
    const ids = [];
    for (const [index, task] of tasks.entries()) ids.push((await here.enqueue(queues[index % 2], task)).id);
    const next = async (worker) => [
      ...(await here.dequeue(queues[0], worker)),
      ...(await elsewhere.dequeue(queues[1], worker)),
    ];
    for (let held = await next(newWorker()); held.length > 0; held = await next(newWorker()))
      await (held.some(({ payload }) => payload === true)
        ? expireLeases(spool, idsOf(held))
        : here.complete(held));
    const states = await Promise.all(ids.map(async (id) => (await here.task(id)).state));
    expect(states).toEqual(tasks.map(({ payload }) => (payload ? 'DEAD' : 'COMPLETED')));
  });
});

describe('R33: healthy tasks', () => {
  it.each([2, 3])('run together after %i crashes, in all queues of a worker', async (crashes) => {
    const [exports, payments] = [await makeQueue(), await makeQueue()];
    const ids = [
      await makeSuspects(exports, repeat(40), crashes),
      await makeSuspects(payments, repeat(1), crashes),
    ];
    const worker = newWorker(50);
    expect([
      idsOf(await here.dequeue(exports, worker)),
      idsOf(await elsewhere.dequeue(payments, worker)),
    ]).toEqual(ids);
  });
});

describe('R33: a worker', () => {
  it.each([
    ['a plain queue', {}, {}],
    ['a queue with limits', { limits: { maxInProgress: 100 } }, {}],
    ['a queue by type', {}, { types: [null] }],
  ])('gets one suspect of %s, and the tasks behind the other suspects', async (_, settings, request) => {
    const queue = await makeQueue(settings);
    const suspects = await makeSuspects(queue, repeat(30));
    const fresh = idsOf(await here.enqueueBatch(queue, repeat(5)));
    const worker = { ...newWorker(3), ...request };
    const held = await here.dequeue(queue, worker);
    expect(idsOf(held)).toEqual([suspects[0], fresh[0], fresh[1]]);
    expect(idsOf(await elsewhere.dequeue(queue, worker))).toEqual(fresh.slice(2));
    expect(await here.dequeue(queue, worker)).toEqual([]);
    expect(idsOf(await here.dequeue(queue, newWorker()))).toEqual([suspects[1]]);
    const { tasks } = await here.exchange(queue, { complete: leasesOf(held), dequeue: worker });
    expect(idsOf(tasks)).toEqual([suspects[2]]);
  });

  it('gets an isolated suspect only when all its other suspects have ended, and none behind it until then', async () => {
    const queue = await makeQueue();
    const ids = await makeSuspects(queue, [{}, {}, { maxAttempts: 3 }, {}], 2);
    const worker = newWorker();
    const [first, second, ...rest] = await here.dequeue(queue, worker);
    expect(idsOf([first, second, ...rest])).toEqual(ids.slice(0, 2));
    await here.complete([second]);
    expect(await elsewhere.dequeue(queue, worker)).toEqual([]);
    await here.complete([first]);
    const isolated = await here.dequeue(queue, worker);
    expect([idsOf(isolated), await here.dequeue(queue, worker)]).toEqual([[ids[2]], []]);
    await here.complete(isolated);
    expect(idsOf(await here.dequeue(queue, worker))).toEqual([ids[3]]);
  });

  it('finds a task behind thousands of suspects', async () => {
    const queue = await makeQueue();
    const ids = [];
    for (const _ of [1, 2, 3]) ids.push(...idsOf(await here.enqueueBatch(queue, repeat(800))));
    await byHand(spool, `UPDATE tasks SET lapses = 4 WHERE id IN (${ids.join()})`);
    const worker = newWorker();
    expect(idsOf(await here.dequeue(queue, worker))).toEqual([ids[0]]);
    const { id } = await here.enqueue(queue);
    expect(idsOf(await here.dequeue(queue, worker))).toEqual([id]);
  });

  it('passes suspects that are parked behind their limit key', async () => {
    const queue = await makeQueue();
    const suspects = await makeSuspects(queue, repeat(4, { limitKey: 'a' }));
    const fresh = await here.enqueue(queue, { limitKey: 'a' });
    await here.putQueue(queue, { limits: { perKey: { maxInProgress: 2 } } });
    const worker = newWorker(4);
    const held = await here.dequeue(queue, worker);
    expect(idsOf(held)).toEqual([suspects[0], fresh.id]);
    await here.complete(held.slice(1));
    const later = await here.enqueue(queue, { limitKey: 'a' });
    expect(idsOf(await here.dequeue(queue, worker))).toEqual([later.id]);
  });

  it('gets one suspect from concurrent calls to two replicas and two queues', async () => {
    const queues = [await makeQueue(), await makeQueue({ limits: { maxInProgress: 100 } })];
    for (const queue of queues) await makeSuspects(queue, repeat(30));
    for (let round = 0; round < 8; round += 1) {
      const worker = newWorker(2);
      const calls = [here, elsewhere, here].flatMap((replica) =>
        queues.map((queue) => replica.dequeue(queue, worker)),
      );
      expect((await Promise.all(calls)).flat()).toHaveLength(1);
    }
  });

  it('does not get the suspect that its completion promotes, which stays the head', async () => {
    const queue = await makeQueue();
    const threadId = freshName('thread');
    const [free, member] = await makeSuspects(queue, [{}, { threadId }]);
    await here.enqueueBatch(queue, [{ threadId, scheduledAt: '2001-01-01T00:00:00Z' }, { threadId }]);
    const worker = newWorker();
    const [ahead, suspect] = await here.dequeue(queue, worker);
    expect(suspect.id).toBe(free);
    expect((await here.exchange(queue, { complete: leasesOf([ahead]), dequeue: worker })).tasks).toEqual([]);
    const { tasks } = await here.exchange(queue, { complete: leasesOf([suspect]), dequeue: worker });
    expect(idsOf(tasks)).toEqual([member]);
  });

  it('that waits gets the next suspect when its own has ended', async () => {
    const queue = await makeQueue();
    const suspects = await makeSuspects(queue, repeat(2));
    const worker = newWorker();
    const held = await here.dequeue(queue, worker);
    const waiting = here.dequeue(queue, { ...worker, waitMs: 20_000 });
    await untilWaiting(spool, queue);
    await elsewhere.complete(held);
    expect(idsOf(await waiting)).toEqual([suspects[1]]);
  });

  it('gets a suspect although callers that hold one wait in front of it and fill a claim', async () => {
    const queue = await makeQueue();
    const suspects = await makeSuspects(queue, repeat(2));
    const holder = newWorker(500);
    await here.dequeue(queue, holder);
    const waiting = here.dequeue(queue, { ...holder, waitMs: 20_000 });
    await untilWaiting(spool, queue);
    expect(idsOf(await here.dequeue(queue, newWorker()))).toEqual([suspects[1]]);
    const { id } = await here.enqueue(queue);
    expect(idsOf(await waiting)).toEqual([id]);
  });
});

describe('R33: a suspect', () => {
  it.each([
    ['a release', (held) => here.release(held), 1],
    ['a take-back that does not count', (held) => here.takeBack(idsOf(held), { countsAttempt: false }), 1],
    ['another lapse', (held) => expireLeases(spool, idsOf(held)), 1],
    ['a reported failure', (held) => here.fail(held), 2],
    [
      'a failure that a worker calls CONNECTION_LOST',
      (held) => here.fail(held, { error: { type: 'CONNECTION_LOST', message: 'Lost.' } }),
      2,
    ],
    ['a take-back that counts', (held) => here.takeBack(idsOf(held), { countsAttempt: true }), 2],
  ])('after %s shares a worker with as many tasks as the rule says', async (_, end, together) => {
    const queue = await makeQueue({ maxAttempts: 9 });
    await makeSuspects(queue, repeat(2));
    await end(await here.dequeue(queue, newWorker()));
    expect(await here.dequeue(queue, newWorker())).toHaveLength(together);
  });

  it('explains its wait, without naming a task of another queue', async () => {
    const [queue, other] = [await makeQueue(), await makeQueue()];
    const [first, second] = await makeSuspects(queue, repeat(2));
    const [third] = await makeSuspects(other, repeat(1));
    expect((await here.explain(second)).causes).toEqual([]);
    const worker = newWorker();
    await here.dequeue(queue, worker);
    await here.dequeue(other, worker);
    await spool.call('GET', '/v1/workers');
    const cause = { code: 'in_progress_limit', suspect: true, limit: 1 };
    expect(await here.explain(second)).toMatchObject({
      causes: [{ ...cause, taskId: second, holders: [{ taskId: first, workerId: worker.workerId }] }],
      next: { code: 'after_slot', taskId: second },
    });
    expect((await here.explain(third)).causes).toEqual([
      { ...cause, taskId: third, queue: other, holders: [] },
    ]);
  });

  it('that a dequeue would skip is not among the next tasks', async () => {
    const queue = await makeQueue();
    const suspects = await makeSuspects(queue, repeat(150));
    const { id: fresh } = await here.enqueue(queue);
    const next = async () => (await spool.call('GET', `/v1/queues/${queue}/next?limit=5`)).body;
    expect(idsOf((await next()).items)).toEqual([suspects[0], fresh]);
    await here.dequeue(queue, newWorker(1));
    const { items, later } = await next();
    expect(idsOf(items)).toEqual([fresh]);
    expect(later[0]).toMatchObject({ id: suspects[1], reason: 'in_progress_limit', suspect: true, at: null });
  });

  it('explains its wait behind an isolated suspect, and has none in front of it', async () => {
    const queue = await makeQueue();
    const ids = await makeSuspects(queue, [{}, {}, { maxAttempts: 3 }, {}], 2);
    await here.dequeue(queue, newWorker(1));
    const explained = await Promise.all(ids.slice(1).map((id) => here.explain(id)));
    expect(explained.map(({ causes }) => causes.some(({ suspect }) => suspect))).toEqual([false, true, true]);
  });

  it('whose lease ended at maxRunMs has an error that names both causes', async () => {
    const queue = await makeQueue({ maxRunMs: 20_000 });
    const { id } = await here.enqueue(queue);
    await lapseLate(idsOf(await here.dequeue(queue, newWorker())));
    expect((await here.task(id)).history[0].error).toEqual({
      type: 'KEEPALIVE_LAPSED',
      message: 'The worker crashed, or the attempt took longer than the maxRunMs of its queue, 20000 ms.',
    });
  });

  it('leaves no row of its worker behind once it has ended and an hour has passed', async () => {
    const queue = await makeQueue();
    await makeSuspects(queue, repeat(2));
    const [done, busy] = [newWorker(), newWorker()];
    await here.dequeue(queue, busy);
    await here.complete(await here.dequeue(queue, done));
    await byHand(spool, 'UPDATE suspect_holders SET locked_at = locked_at - INTERVAL 61 MINUTE');
    await here.enqueue(queue);
    await crash(queue);
    const rows = await readRows(spool, 'SELECT worker_id FROM suspect_holders');
    const kept = rows.map((row) => String(row.worker_id));
    expect([kept.includes(busy.workerId), kept.includes(done.workerId)]).toEqual([true, false]);
  });
});
