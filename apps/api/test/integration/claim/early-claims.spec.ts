// @eachServer A lease refers to an id that the server generates in the same packet.
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { startFaultyReplica } from '@spool/test-bed/support/replicas.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, leasesOf, TaskCalls, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { EarlyClaim } from '../../../src/core/claim/early-claim.js';
import { DirectClaims } from '../../../src/core/long-poll/direct-claims.js';

const spool = setUpSpool();
const faulty = forAllTests(
  () => startFaultyReplica(spool),
  (replica) => replica.close(),
);
const timers = setUpTimers({ ...steadyTransactions, readyTasksMs: neverMs, maxIdleMs: neverMs });
const here = new TaskCalls((...request) => faulty().call(...request));
const dequeueId = crypto.randomUUID();
/** A dequeue with an id begins to wait in an empty queue without a claim. */
const named = new TaskCalls((method, path, body) =>
  faulty().call(method, path, body, { 'spool-dequeue-id': dequeueId }),
);
const elsewhere = new TaskCalls(spool.call);
beforeAll(() => stopJobs(spool.application));
afterEach(async () => {
  jest.restoreAllMocks();
  await expectConsistent(spool);
});

const longAgo = '2001-01-01T00:00:00.000Z';

/** No poll runs, so only the call under test can give a task to a waiting worker. */
const makeQueue = (configuration = {}) => {
  timers.hold('nextPoll');
  return here.makeQueue({ threadScope: 'queue', ...configuration });
};

const wait = async (queue, request = {}, callers = 1, calls = here) => {
  const tasks = calls.dequeue(queue, { max: 10, waitMs: 20_000, ...request });
  await untilWaiting(faulty(), queue, callers, request.types);
  return { tasks };
};

/** Returns the call's result, and the packets from the start of its transaction to its first commit. */
const watched = async (act, cut = {}) => {
  const armed = faulty().proxy.arm({ atStatement: Infinity, side: 'after', keepsRefusing: false, ...cut });
  const result = await act();
  await faulty().proxy.heal();
  const sent = armed.statements.slice(armed.statements.findIndex((text) => text.startsWith('START')));
  const packets = sent.slice(0, sent.findIndex((text) => text.endsWith('COMMIT')) + 1);
  return { result, packets, wasCut: armed.happened };
};

const before = (prototype, method, happen) => {
  const original = prototype[method];
  jest.spyOn(prototype, method).mockImplementationOnce(async function (...given) {
    await happen();
    return await original.apply(this, given);
  });
};

/** Lets something happen between the two packets of the next enqueue. */
const afterRead = (happen) => {
  const read = Reflect.get(DirectClaims.prototype, 'read');
  jest.spyOn(DirectClaims.prototype, 'read').mockImplementationOnce(async function (...given) {
    await read.apply(this, given);
    await happen();
  });
};

const expectLeased = async (tasks) => {
  const leases = await readRows(spool, 'SELECT task_id, token FROM leases WHERE task_id IN (?)', [
    idsOf(tasks),
  ]);
  expect(new Map(leases.map((row) => [row.task_id, row.token]))).toEqual(
    new Map(tasks.map(({ id, leaseToken }) => [id, leaseToken])),
  );
  for (const { id, payload } of tasks)
    expect(await elsewhere.task(id)).toMatchObject({ state: 'IN_PROGRESS', attempt: 1, payload });
};

describe('An enqueue for a waiting worker', () => {
  const batch = [
    { threadId: 'a' },
    { threadId: 'a' },
    {},
    { delayMs: 600_000 },
    { threadId: 'b', priority: 1 },
    {},
  ].map((task, payload) => ({ ...task, payload }));

  it.each([
    { task: { threadId: 'a' }, count: 2 },
    {
      task: { priority: 2, limitKey: 'k', traceparent: `00-${'1'.repeat(32)}-${'2'.repeat(16)}-01` },
      count: 2,
    },
    { task: { tags: ['x'] }, count: 3 },
    { task: { threadId: 'a', ttlMs: 600_000 }, count: 3 },
    { task: { dedupKey: 'once' }, count: 4 },
  ])('inserts $task as claimed, in $count packets', async ({ task, count }) => {
    const queue = await makeQueue();
    const waiting = await wait(queue);
    const { result, packets } = await watched(() => here.enqueue(queue, { ...task, payload: { é: '\\😀' } }));
    const [taken] = await waiting.tasks;
    expect(result).toMatchObject({ id: taken.id, state: 'ENQUEUED', phase: 'ready', attempt: 0 });
    expect(packets).toHaveLength(count);
    expect(packets.join()).not.toContain('t.attempt + 1');
    await expectLeased([taken]);

    await here.release([taken]);
    const again = await here.takeOne(queue);
    const { leaseToken, leaseExpiresAt, leaseMs } = again;
    expect({ ...taken, leaseToken, leaseExpiresAt, leaseMs }).toEqual(again);
  });

  it.each([{}, { dedupMatch: 'key' }, { dedupMode: 'replace' }, { dedupMode: 'debounce', delayMs: 0 }])(
    'gives a task one state if the batch repeats its key with %j, also in a replay',
    async (mode) => {
      const queue = await makeQueue();
      const waiting = await wait(queue);
      const task = { dedupKey: 'once', payload: 1, ...mode };
      const send = () =>
        faulty().call(
          'POST',
          `/v1/queues/${queue}/tasks/batch`,
          { tasks: [task, task] },
          { 'idempotency-key': queue },
        );
      const { body } = await send();
      const [{ id }] = await waiting.tasks;
      expect(body.tasks[0]).toMatchObject({ id, state: 'ENQUEUED', attempt: 0 });
      expect(body.tasks[1]).toEqual({ ...body.tasks[0], deduplicated: true });
      expect((await send()).body).toEqual(body);
    },
  );

  it.each([{}, { atStatement: 'COMMIT', side: 'after' }, { atStatement: 'COMMIT', side: 'before' }])(
    'gives the right ids and tokens for the ready tasks of a batch, with the cut %j',
    async (cut) => {
      const queue = await makeQueue();
      const waiting = await wait(queue);
      const { result, wasCut } = await watched(() => here.enqueueBatch(queue, batch), cut);
      const taken = await waiting.tasks;
      expect(wasCut).toBe('side' in cut);
      expect(idsOf(taken)).toEqual([4, 0, 2, 5].map((place) => result[place].id));
      await expectLeased(taken);
    },
  );

  it('leaves other types, expired tasks and tasks beyond max', async () => {
    const queue = await makeQueue();
    const waiting = await wait(queue, { max: 1, types: ['a'] });
    const [other, , first, second] = await here.enqueueBatch(queue, [
      { type: 'b' },
      { type: 'a', expiresAt: longAgo },
      { type: 'a' },
      { type: 'a' },
    ]);
    expect(idsOf(await waiting.tasks)).toEqual([first.id]);
    expect(idsOf(await here.dequeue(queue, { max: 10 }))).toEqual([other.id, second.id]);
  });

  it('gives the worker a more urgent task of another replica first', async () => {
    const queue = await makeQueue();
    const waiting = await wait(queue, { max: 1 });
    const urgent = await elsewhere.enqueue(queue, { priority: 0 });
    await here.enqueue(queue);
    expect(idsOf(await waiting.tasks)).toEqual([urgent.id]);
  });

  it('reads again for a worker that arrives between its packets', async () => {
    const queue = await makeQueue();
    const waiting = [await wait(queue, { max: 1 })];
    const urgent = [];
    afterRead(async () => {
      urgent.push(...(await elsewhere.enqueueBatch(queue, [{ priority: 0 }, { priority: 0 }])));
      waiting.push(await wait(queue, { max: 1 }, 2, named));
    });
    await here.enqueueBatch(queue, [{}, {}]);
    expect(idsOf((await Promise.all(waiting.map(({ tasks }) => tasks))).flat())).toEqual(idsOf(urgent));
  });

  it('leaves the task ready if the worker leaves between its packets', async () => {
    const queue = await makeQueue();
    const waiting = await wait(queue, {}, 1, named);
    afterRead(async () => {
      await faulty().call('POST', `/v1/queues/${queue}/cancel-dequeues`, { dequeueIds: [dequeueId] });
      expect(await waiting.tasks).toEqual([]);
    });
    const { id } = await here.enqueue(queue);
    expect(await here.task(id)).toMatchObject({ phase: 'ready', attempt: 0 });
  });

  it('obeys a rate that another replica has just set', async () => {
    const queue = await makeQueue();
    const waiting = await wait(queue);
    await elsewhere.putQueue(queue, { threadScope: 'queue', limits: { rate: { tasks: 1, perMs: 600_000 } } });
    await here.enqueueBatch(queue, [{}, {}]);
    expect(await waiting.tasks).toHaveLength(1);
  });

  it('displaces a head that is not due', async () => {
    const queue = await makeQueue();
    await here.enqueue(queue, { threadId: 'a', delayMs: 600_000 });
    const waiting = await wait(queue);
    const { id } = await here.enqueue(queue, { threadId: 'a', scheduledAt: longAgo });
    expect(idsOf(await waiting.tasks)).toEqual([id]);
  });
});

describe("An exchange for a thread's next task", () => {
  const begin = async (second = {}) => {
    const queue = await makeQueue();
    const [, next] = await here.enqueueBatch(queue, [{ threadId: 'a' }, { threadId: 'a', ...second }]);
    const held = await here.takeOne(queue);
    const exchange = async (request = {}, complete = [held]) =>
      (
        await here.exchange(queue, {
          complete: leasesOf(complete),
          dequeue: { workerId: 'w', max: 1, ...request },
        })
      ).tasks;
    return { queue, next, held, exchange };
  };

  it.each([
    { bytes: 32 * 1_024, count: 2 },
    { bytes: 32 * 1_024 + 1, count: 3 },
  ])('takes $count packets for a payload of $bytes bytes', async ({ bytes, count }) => {
    const { next, exchange } = await begin({ payload: 'x'.repeat(bytes - 2), tags: ['t'] });
    const { result, packets } = await watched(exchange);
    expect(result).toMatchObject([{ id: next.id, attempt: 1, tags: ['t'] }]);
    expect(packets).toHaveLength(count);
    await expectLeased(result);
  });

  it.each(['before', 'after'])('gives the right token after a cut %s the commit', async (side) => {
    const { next, exchange } = await begin();
    const { result, wasCut } = await watched(exchange, { atStatement: 'COMMIT', side });
    expect([wasCut, idsOf(result)]).toEqual([true, [next.id]]);
    await expectLeased(result);
  });

  it.each([{ type: 'other' }, { delayMs: 600_000 }, { expiresAt: longAgo }])(
    'leaves the task %j',
    async (task) => {
      const { exchange } = await begin(task);
      expect(await exchange({ types: [null] })).toEqual([]);
    },
  );

  it('takes more urgent tasks first, and looks for an empty queue only once meanwhile', async () => {
    const { queue, exchange } = await begin();
    const urgent = await elsewhere.enqueueBatch(queue, [{ priority: 0 }, { priority: 0 }]);
    const read = jest.spyOn(EarlyClaim.prototype, 'read');
    const first = await exchange();
    expect(idsOf([...first, ...(await exchange({}, first))])).toEqual(idsOf(urgent));
    expect(read).toHaveBeenCalledTimes(1);
  });

  it('leaves a next task that belongs to another queue', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    await here.enqueue(queue, { threadId: queue });
    const next = await here.enqueue(other, { threadId: queue });
    const complete = leasesOf([await here.takeOne(queue)]);
    expect((await here.exchange(queue, { complete, dequeue: { workerId: 'w' } })).tasks).toEqual([]);
    expect(await here.takeOne(other)).toMatchObject({ id: next.id, attempt: 1 });
  });

  it('obeys a pause of another replica', async () => {
    const { queue, exchange } = await begin();
    await elsewhere.pause(queue);
    expect(await exchange()).toEqual([]);
  });

  it('obeys a pause during a further round trip', async () => {
    const { queue, held, next, exchange } = await begin();
    before(EarlyClaim.prototype, 'choose', () => elsewhere.pause(queue));
    const unknown = { id: `${next.id}000`, leaseToken: held.leaseToken };
    expect(await exchange({}, [held, unknown])).toEqual([]);
  });

  it('obeys a limit that another replica has just set', async () => {
    const { queue, exchange } = await begin();
    await elsewhere.enqueue(queue);
    await elsewhere.takeOne(queue);
    await elsewhere.putQueue(queue, { threadScope: 'queue', limits: { maxInProgress: 1 } });
    expect(await exchange()).toEqual([]);
  });

  it('takes a suspect, and records its holder', async () => {
    const { next, exchange } = await begin();
    await byHand(spool, 'UPDATE tasks SET lapses = 2 WHERE id = ?', [next.id]);
    expect(idsOf(await exchange())).toEqual([next.id]);
    expect(await readRows(spool, 'SELECT 1 FROM suspect_holders WHERE task_id = ?', [next.id])).toHaveLength(
      1,
    );
  });
});

it('R20: an exchange finds the first task with a key, which another replica has enqueued', async () => {
  const queue = await makeQueue();
  await here.enqueueBatch(queue, [{ threadId: 'a' }, { threadId: 'a' }]);
  const held = await here.dequeue(queue, { max: 10 });
  const urgent = await elsewhere.enqueue(queue, { limitKey: 'k', priority: 0 });
  const { tasks } = await here.exchange(queue, {
    complete: leasesOf(held),
    dequeue: { workerId: 'w', max: 1 },
  });
  expect(idsOf(tasks)).toEqual([urgent.id]);
});
