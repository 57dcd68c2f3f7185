// @slow It has many cases on a real database.
import { createHash } from 'node:crypto';
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { exchangeRequest, newTask } from '@spool/contracts';
import { byHand, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { expireLeases, lapseAtOnce, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  leasesOf,
  noBackoff,
  repeat,
  setUpReplicas,
  untilWaiting,
} from '@spool/test-bed/support/task-calls.js';
import { productionTimes, setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { Poller, pollEveryMs } from '../../../src/core/long-poll/poller.js';
import { QueueBookmark } from '../../../src/store/bookmarks/bookmarks.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { UrgentDatabase } from '../../../src/database/database.js';
import { PipelinedSession } from '../../../src/database/pipelined-session.js';
import { ExpireLeases } from '../../../src/features/leases/expire-leases.job.js';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';
import { ExpireHolds } from '../../../src/features/threads/expire-holds.job.js';
import { ExchangeService } from '../../../src/features/leases/exchange.service.js';
import { SettleService } from '../../../src/features/leases/settle.service.js';
import { EnqueueService } from '../../../src/features/tasks/enqueue.service.js';
import { maxSharedPayloadBytes } from '../../../src/store/claim/ready-index.js';
import { threadKeyOf } from '../../../src/store/threads/threads.js';
import { testAuditContext, testCaller } from '../../support/test-caller.js';

const { spool, here, elsewhere } = setUpReplicas();
const timers = setUpTimers(steadyTransactions);
beforeAll(() => Promise.all(spool.applications().map((application) => stopJobs(application))));
afterEach(() => void jest.restoreAllMocks());

const audit = testAuditContext();
const claimant = { audit, disconnected: new AbortController().signal, isStillKnown: async () => true };
const transactions = () => spool.application.app.get(TaskTransactions);
const codeOf = ({ code }) => code;

/** The services are called in one turn, since requests over HTTP need not arrive together. */
const enqueue = (queue, given = {}, { key = null, context = audit } = {}) => {
  const secret = createHash('sha256').update(`${queue} ${key}`).digest();
  const idempotency = key === null ? undefined : { digest: secret.toString('hex', 0, 16), secret };
  return spool.application.app
    .get(EnqueueService)
    .enqueue(queue, [newTask.parse({ payload: queue, ...given })], { ...context, idempotency })
    .then(([task]) => task, codeOf);
};

const exchange = (queue, { dequeue = {}, ...reports } = {}, caller = {}) =>
  spool.application.app
    .get(ExchangeService)
    .exchange(
      queue,
      exchangeRequest.parse({ dequeue: { workerId: 'worker', max: 10, ...dequeue }, ...reports }),
      { ...claimant, ...caller },
    )
    .then(({ tasks }) => idsOf(tasks), codeOf);

/** Runs calls at once. Returns their results, and the number of callers of each transaction. */
const together = async (makeCalls) => {
  const run = jest.spyOn(transactions(), 'run');
  const results = await Promise.all(makeCalls());
  const callers = run.mock.calls.map(([purpose]) => purpose.callers);
  run.mockRestore();
  return { results, callers };
};

/** Queues that this replica has read. Their leases last, so that the job of a later test finds none lapsed. */
const makeQueues = async (...settings) => {
  const queues = await Promise.all(
    settings.map((one) => here.makeQueue({ backoff: noBackoff, keepaliveTimeoutMs: hourMs, ...one })),
  );
  for (const queue of queues) await here.delete([(await here.enqueue(queue)).id]);
  return queues;
};

describe('Enqueues into several queues', () => {
  it.each([
    ['nothing more', () => [{}]],
    ['tags', () => [{ tags: ['tag'] }]],
    ['the same dedup key', () => [{ dedupKey: 'key' }]],
    ['idempotency keys', () => [{}, { key: 'key' }]],
  ])('share a transaction with %s, and follow the settings of their own queues', async (_, more) => {
    const queues = await makeQueues(
      { maxAttempts: 2 },
      { maxAttempts: 3, limits: { maxLive: 9 } },
      { maxAttempts: 4 },
    );
    await here.pause(queues[2]);
    const order = [2, 0, 1];
    const { results, callers } = await together(() =>
      order.map((index) => enqueue(queues[index], ...more())),
    );
    expect(callers).toEqual([3]);
    const expected = order.map((index) => ({ queue: queues[index], maxAttempts: index + 2 }));
    expect(results).toMatchObject(expected);
    expect(results.map(({ phase }) => phase)).toEqual(['paused', 'ready', 'ready']);
    const stored = await Promise.all(results.map(({ id }) => here.task(id)));
    expect(stored).toMatchObject(expected.map((task) => ({ ...task, payload: task.queue })));
  });

  it('return to each repetition the first task of its own queue', async () => {
    const queues = await makeQueues({}, {});
    const send = () =>
      queues.flatMap((queue) => [enqueue(queue, { dedupKey: 'key' }), enqueue(queue, {}, { key: 'key' })]);
    const firsts = (await together(send)).results;
    const { results, callers } = await together(send);
    // The first transaction assumes that the keys are new, and is rolled back.
    expect([idsOf(results), callers]).toEqual([idsOf(firsts), [4, 4]]);
    expect(results.map(({ queue }) => queue)).toEqual([queues[0], queues[0], queues[1], queues[1]]);
  });

  it('R1: promote one head of a thread that they share', async () => {
    const queues = await makeQueues({}, {}, {});
    const threadId = freshName('thread');
    await together(() => queues.map((queue) => enqueue(queue, { threadId })));
    expect((await together(() => queues.map((queue) => exchange(queue)))).results.flat()).toHaveLength(1);
  });

  it.each([
    ['queue_full', { limits: { maxLive: 1 } }, {}, audit],
    ['dedup_conflict', {}, { dedupKey: 'key', payload: 'another' }, audit],
    [
      'forbidden',
      {},
      { threadId: 'shared' },
      testAuditContext({ ...testCaller(['enqueue']), sharesThreads: false }),
    ],
  ])('run again together, once, beside a flood of %s', async (code, settings, given, context) => {
    const [flooded, ...others] = await makeQueues(settings, {}, {}, {});
    await enqueue(flooded, { dedupKey: 'key' });
    const send = () => [
      ...others.map((queue) => enqueue(queue)),
      ...repeat(5).map((_, index) => enqueue(flooded, given, { context, key: `${index}` })),
    ];
    const { results, callers } = await together(send);
    expect(results).toMatchObject([...others.map((queue) => ({ queue })), ...Array(5).fill(code)]);
    expect(callers).toEqual([8, 3]);
    expect((await together(send)).callers).toEqual([3, 5]);
    expect(await here.tasks({ queue: flooded })).toHaveLength(1);
  });

  it('run again together beside two calls that conflict with each other', async () => {
    const [conflicting, ...others] = await makeQueues({}, {}, {});
    const { results, callers } = await together(() => [
      ...others.map((queue) => enqueue(queue)),
      ...[1, 2].map((payload) => enqueue(conflicting, { dedupKey: 'key', payload })),
    ]);
    expect(results.filter((result) => result === 'dedup_conflict')).toHaveLength(1);
    expect(callers).toEqual([4, 2, 2, 1, 1]);
  });

  it('do not run again for a flood of missing queues', async () => {
    const queues = await makeQueues({}, {});
    const { results, callers } = await together(() =>
      [...queues, 'missing-1', 'missing-2', 'missing-3'].map((queue) => enqueue(queue)),
    );
    expect(results).toMatchObject([{}, {}, 'queue_not_found', 'queue_not_found', 'queue_not_found']);
    expect(callers).toEqual([2, 3]);
  });

  it('follow what another replica has made of each queue', async () => {
    const queues = await makeQueues({}, {}, {}, {});
    const [, changed, deleted, renewed] = queues;
    await elsewhere.putQueue(changed, { maxAttempts: 7 });
    for (const queue of [deleted, renewed]) await elsewhere.call('DELETE', `/v1/queues/${queue}`);
    await elsewhere.putQueue(renewed, { maxAttempts: 8 });
    const { results } = await together(() => queues.map((queue) => enqueue(queue)));
    expect(results).toMatchObject([
      { queue: queues[0] },
      { maxAttempts: 7 },
      'queue_not_found',
      { maxAttempts: 8 },
    ]);
    expect(idsOf(await elsewhere.dequeue(renewed))).toEqual([results[3].id]);
  });
});

describe('Claims of several queues', () => {
  const fill = (queues, tasks) =>
    Promise.all(queues.map(async (queue) => idsOf(await here.enqueueBatch(queue, tasks))));

  it.each([
    ['every type', {}, [1, 0]],
    ['all of their types', { types: ['a', 'b'] }, [1, 0]],
    ['some of their types', { types: ['b'] }, [1, 3]],
    ['a rare type', { types: ['c'] }, [44]],
  ])('share a transaction for %s, and each gets the first tasks of its queue', async (_, request, places) => {
    const queues = await makeQueues({}, {}, {});
    const tasks = [
      { type: 'a' },
      { type: 'b', priority: 1 },
      { type: 'a' },
      ...repeat(41, { type: 'b' }),
      { type: 'c' },
    ];
    const ids = await fill(queues, tasks);
    const { results, callers } = await together(() =>
      queues.map((queue) => exchange(queue, { dequeue: { max: 2, ...request } })),
    );
    expect(results).toEqual(ids.map((ofQueue) => places.map((place) => ofQueue[place])));
    expect(callers).toEqual([3]);
  });

  it.each([
    ['free tasks', null],
    ['threads', 'thread'],
  ])('share the transaction that completes %s', async (_, threadId) => {
    const queues = await makeQueues({ threadScope: 'queue' }, { threadScope: 'queue' });
    const ids = await fill(queues, repeat(2, { threadId }));
    const held = await Promise.all(queues.map((queue) => here.dequeue(queue, { max: 1 })));
    const { results, callers } = await together(() =>
      queues.map((queue, index) => exchange(queue, { complete: leasesOf(held[index]) })),
    );
    expect([results, callers]).toEqual([ids.map(([, next]) => [next]), [2]]);
  });

  it('give a worker beside waiting callers the successors of its tasks, and read no other queue', async () => {
    const queues = await makeQueues({ threadScope: 'queue' }, { threadScope: 'queue' });
    const [[, successor]] = [
      ...(await fill([queues[0]], repeat(2, { threadId: 'a' }))),
      await fill([queues[1]], [{ threadId: 'a' }]),
    ];
    const held = await Promise.all(queues.map((queue) => here.dequeue(queue)));
    const polls = queues.map((queue) => here.dequeue(queue, { waitMs: 20_000 }));
    for (const queue of queues) await untilWaiting(spool, queue);
    const rows = jest.spyOn(PipelinedSession.prototype, 'rows');
    const { results } = await together(() =>
      queues.map((queue, index) =>
        exchange(queue, { complete: leasesOf(held[index]) }, { dequeueDigest: '00'.repeat(8) }),
      ),
    );
    expect(results).toEqual([[successor], []]);
    const claims = rows.mock.calls.map(([text]) => text).filter((text) => text.includes('SKIP LOCKED'));
    expect(claims).toEqual([expect.not.stringContaining('UNION')]);
    const later = await fill(queues, [{}]);
    expect((await Promise.all(polls)).map(idsOf)).toEqual(later);
  });

  it('give the successor of a task that dies in one queue to a caller of another', async () => {
    const [first, second] = await makeQueues({ maxAttempts: 1 }, {});
    const threadId = freshName('thread');
    await enqueue(first, { threadId });
    const next = await enqueue(second, { threadId });
    const fail = leasesOf(await here.dequeue(first)).map((lease) => ({
      ...lease,
      error: { message: 'broken' },
    }));
    const { results } = await together(() => [exchange(first, { fail }), exchange(second)]);
    expect(results).toEqual([[], [next.id]]);
  });

  it('give a task to one caller only, where the types of the callers overlap', async () => {
    const [queue] = await makeQueues({});
    const [ids] = await fill([queue], repeat(4, { type: 'a' }));
    const { results, callers } = await together(() =>
      [['a'], undefined, ['a', 'b'], ['b']].map((types) => exchange(queue, { dequeue: { max: 1, types } })),
    );
    expect([results, callers]).toEqual([[[ids[0]], [ids[1]], [ids[2]], []], [4]]);
  });

  it('skip the tasks that another transaction has locked, and those that have expired', async () => {
    const queues = await makeQueues({}, {});
    const ids = await fill(queues, repeat(3, { ttlMs: 60_000 }));
    await byHand(spool, 'UPDATE tasks SET expiry = enqueued_at WHERE id = ?', [ids[1][0]]);
    const other = await holdOpen(spool, 'SELECT id FROM tasks WHERE id = ? FOR UPDATE', [ids[0][0]]);
    const { results } = await together(() => queues.map((queue) => exchange(queue, { dequeue: { max: 2 } })));
    await other.end();
    expect(results).toEqual(ids.map((ofQueue) => ofQueue.slice(1)));
    await here.delete([ids[1][0]]);
  });

  it('follow what another replica has made of each queue', async () => {
    const queues = await makeQueues({}, {}, {}, {}, {});
    const [, paused, limited, reserving, deleted] = queues;
    const ids = await fill(queues.slice(0, -1), repeat(2));
    await elsewhere.pause(paused);
    await elsewhere.putQueue(limited, { limits: { maxInProgress: 1 } });
    await elsewhere.putQueue(reserving, { lookahead: 5 });
    await elsewhere.call('DELETE', `/v1/queues/${deleted}`);
    const { results } = await together(() => [
      ...queues.map((queue) => exchange(queue)),
      exchange(limited, { dequeue: { types: [null] } }),
    ]);
    expect([results[0], results[1], results[3], results[4]]).toEqual([ids[0], [], ids[3], 'queue_not_found']);
    expect([...results[2], ...results[5]]).toEqual([ids[2][0]]);
  });

  it('share a transaction behind a backlog of another type', async () => {
    const [long, ...others] = await makeQueues({}, {}, {});
    await fill([long], repeat(1_000));
    const ids = await fill([long, ...others], [{ type: 'rare' }]);
    const { results, callers } = await together(() =>
      [long, ...others].map((queue) => exchange(queue, { dequeue: { types: ['rare'] } })),
    );
    expect([results, callers]).toEqual([ids, [3]]);
  });

  it.each([{}, { limits: { maxInProgress: 1_000 } }])(
    'share a transaction despite a large max, as long as they find few tasks: %j',
    async (settings) => {
      const queues = await makeQueues(settings, settings, settings);
      const callersWith = async (tasksInFirst) => {
        const [first, ...others] = queues;
        const ids = [...(await fill([first], repeat(tasksInFirst))), ...(await fill(others, [{}]))];
        const { results, callers } = await together(() =>
          queues.map((queue) => exchange(queue, { dequeue: { max: 128 } })),
        );
        expect(results).toEqual(ids);
        return callers.toSorted((left, right) => left - right);
      };
      expect(await callersWith(25)).toEqual([1, 1, 1]);
      expect(await callersWith(128)).toEqual([3]);
      expect(await callersWith(26)).toEqual([1, 2]);
      expect(await callersWith(1)).toEqual([1, 2]);
      expect(await callersWith(1)).toEqual([3]);
    },
  );

  it('leave large payloads to a transaction of their own', async () => {
    const [large, ...others] = await makeQueues({}, {}, {});
    const payload = 'x'.repeat(maxSharedPayloadBytes);
    const ids = [...(await fill([large], repeat(2, { payload }))), ...(await fill(others, [{}]))];
    const { results, callers } = await together(() => [large, ...others].map((queue) => exchange(queue)));
    expect([results, callers]).toEqual([ids, [3, 2, 1]]);
  });

  it.each([{}, { types: [null] }])('share a transaction where some have a bookmark: %j', async (dequeue) => {
    const queues = await makeQueues({}, {}, {});
    const ids = await fill(queues, repeat(2));
    const { bookmarks, cache } = transactions();
    for (const queue of [queues[0], queues[2]])
      bookmarks.byQueue.set(cache.queueNamed(queue).id, new QueueBookmark());
    const shared = await together(() => queues.map((queue) => exchange(queue, { dequeue })));
    bookmarks.byQueue.clear();
    expect(shared).toEqual({ results: ids, callers: [3] });
  });

  it('repair only the queue in which the database refuses a lease', async () => {
    const queues = await makeQueues({}, {});
    const ids = await fill(queues, repeat(2));
    const [held] = await here.dequeue(queues[0], { max: 1 });
    await byHand(spool, 'UPDATE tasks SET ready_at = scheduled_at WHERE id = ?', [held.id]);
    // Without its own replica, the repair would count as a fault of this file's replicas.
    const sibling = await spool.startSibling();
    const service = sibling.application.app.get(ExchangeService);
    const request = exchangeRequest.parse({ dequeue: { workerId: 'worker', max: 10 } });
    const results = await Promise.all(
      queues.map((queue) => service.exchange(queue, request, claimant)),
    ).finally(() => sibling.close());
    expect(results.map(({ tasks }) => idsOf(tasks))).toEqual([[ids[0][1]], ids[1]]);
  });

  it('R33: give a worker one isolated suspect in all', async () => {
    const queues = await makeQueues({ maxAttempts: 3 }, { maxAttempts: 3 });
    const suspects = (await fill(queues, [{}])).flat();
    for (const _ of ['first', 'second'])
      for (const queue of queues) await expireLeases(spool, idsOf(await elsewhere.dequeue(queue)));
    const others = await fill(queues, [{}]);
    const { results, callers } = await together(() => queues.map((queue) => exchange(queue)));
    expect([results, callers]).toEqual([[[suspects[0], ...others[0]], others[1]], [2]]);
  });
});

describe('An enqueue for which a caller waits', () => {
  const waitIn = async (queue, request = {}) => {
    const poll = here.dequeue(queue, { waitMs: 20_000, ...request });
    await untilWaiting(spool, queue, 1, request.types);
    return { poll };
  };

  it.each([
    ['nothing more', [{}]],
    ['a dedup key', [{ dedupKey: 'key' }]],
    ['an idempotency key', [{}, { key: 'key' }]],
  ])('claims in its own transaction, with %s', async (_, more) => {
    const queues = await makeQueues({}, {});
    const polls = [await waitIn(queues[0]), await waitIn(queues[1], { types: [null] })];
    const run = jest.spyOn(transactions(), 'run');
    const tasks = await Promise.all(
      queues.map((queue) => enqueue(queue, { threadId: freshName('thread'), ...more[0] }, more[1])),
    );
    const taken = await Promise.all(polls.map(({ poll }) => poll));
    expect(taken).toMatchObject(tasks.map(({ id, queue }) => [{ id, payload: queue, attempt: 1 }]));
    expect(run.mock.calls.map(([{ kind }]) => kind)).toEqual(['enqueue']);
    expect(await here.complete(taken.flat())).toMatchObject([{ status: 'ok' }, { status: 'ok' }]);
  });

  /** Without polls, no search of this replica finds a task of another replica before the enqueue does. */
  const withoutPolls = () => jest.spyOn(Poller.prototype, 'poll').mockResolvedValue(pollEveryMs);

  it('R2: gives the caller an earlier task of another replica first', async () => {
    withoutPolls();
    const [queue] = await makeQueues({});
    const { poll } = await waitIn(queue, { max: 1 });
    const earlier = await elsewhere.enqueue(queue, { priority: 0 });
    const own = await enqueue(queue);
    expect([idsOf(await poll), idsOf(await here.dequeue(queue))]).toEqual([[earlier.id], [own.id]]);
  });

  it('succeeds although its claim cannot share the transaction', async () => {
    withoutPolls();
    const queues = await makeQueues({}, {});
    const polls = [await waitIn(queues[0]), await waitIn(queues[1])];
    const large = await elsewhere.enqueue(queues[0], {
      payload: 'x'.repeat(maxSharedPayloadBytes),
      priority: 0,
    });
    const tasks = await Promise.all(queues.map((queue) => enqueue(queue)));
    const taken = await Promise.all(polls.map(({ poll }) => poll));
    expect(taken.map(([{ id }]) => id)).toEqual([large.id, tasks[1].id]);
    expect(idsOf(await here.tasks({ queue: queues[0] }))).toEqual(expect.arrayContaining([tasks[0].id]));
  });

  it('leaves the caller waiting when it is refused, or its task is not ready', async () => {
    const [queue] = await makeQueues({ limits: { maxLive: 1 } });
    const { poll } = await waitIn(queue);
    const delayed = await enqueue(queue, { delayMs: 60_000 });
    expect(await enqueue(queue)).toBe('queue_full');
    await here.delete([delayed.id]);
    const { id } = await enqueue(queue);
    expect(idsOf(await poll)).toEqual([id]);
  });
});

it('A dequeue in a queue that is known to be empty gets the task of another replica at once', async () => {
  const [queue] = await makeQueues({});
  expect(await exchange(queue)).toEqual([]);
  const { id } = await elsewhere.enqueue(queue);
  expect(await exchange(queue)).toEqual([id]);
});

describe('Claims under limits', () => {
  const perKey = { limits: { perKey: { maxInProgress: 1 } } };
  const allowingThree = [
    ['maxInProgress', { limits: { maxInProgress: 3 } }],
    ['a rate', { limits: { rate: { tasks: 1, perMs: 3_600_000, burst: 3 } } }],
    ['the slots of a key', { limits: { perKey: { maxInProgress: 3 } } }],
    ['the rate of a key', { limits: { perKey: { rate: { tasks: 1, perMs: 3_600_000, burst: 3 } } } }],
  ];
  const keyed = { type: 'a', limitKey: 'key' };
  const countStatementsOf = async (act) => {
    const spies = ['send', 'defer'].map((name) => jest.spyOn(PipelinedSession.prototype, name));
    await act();
    const texts = spies.flatMap((spy) => spy.mock.calls.map(([text]) => text));
    for (const spy of spies) spy.mockRestore();
    return texts;
  };

  it.each(allowingThree)(
    'L1, L2: keep %s among overlapping types in one transaction',
    async (_, settings) => {
      const [queue, plain] = await makeQueues(settings, {});
      const ids = [];
      for (const task of repeat(9, keyed)) ids.push((await enqueue(queue, task)).id);
      const { results, callers } = await together(() => [
        ...[['a'], undefined, ['a', 'b']].map((types) => exchange(queue, { dequeue: { max: 2, types } })),
        exchange(plain),
      ]);
      expect([results, callers]).toEqual([[ids.slice(0, 2), [ids[2]], [], []], [4]]);
    },
  );

  it.each([...allowingThree, ['a breaker', { breaker: {} }], ['lookahead', { lookahead: 10 }]])(
    'take as many statements for eight queues with %s as for two',
    async (_, settings) => {
      timers.hold('nextPoll');
      const statementsFor = async (count) => {
        const queues = await makeQueues(...repeat(count, settings));
        for (const queue of queues) await here.enqueueBatch(queue, repeat(2, keyed));
        const held = await Promise.all(queues.map((queue) => here.dequeue(queue, { max: 1 })));
        const texts = await countStatementsOf(async () => {
          const { results, callers } = await together(() =>
            queues.map((queue, place) => exchange(queue, { complete: leasesOf(held[place]) })),
          );
          expect([results.flat().length, callers]).toEqual([count, [count]]);
        });
        return texts.length;
      };
      expect(await statementsFor(8)).toBe(await statementsFor(2));
    },
  );

  it('B2: hand out one probe among overlapping types', async () => {
    const [queue] = await makeQueues({ breaker: { probeEveryMs: 60_000 } });
    await here.enqueueBatch(queue, repeat(4, keyed));
    await here.call('POST', `/v1/queues/${queue}/breaker/open`, {});
    await byHand(spool, "UPDATE /* scan: a test */ breakers SET state = JSON_SET(state, '$.probedAtMs', 0)");
    const { results } = await together(() =>
      [['a'], undefined, ['a', 'b']].map((types) => exchange(queue, { dequeue: { types } })),
    );
    expect(results.map(({ length }) => length)).toEqual([1, 0, 0]);
  });

  it('share a transaction with a call that only settles, and get the slot that it frees', async () => {
    const [queue] = await makeQueues({ limits: { maxInProgress: 1 }, breaker: {} });
    const ids = idsOf(await here.enqueueBatch(queue, repeat(2)));
    const held = leasesOf(await here.dequeue(queue));
    const complete = () => spool.application.app.get(SettleService).complete(held, audit);
    expect(await together(() => [complete(), exchange(queue)])).toMatchObject({
      results: [[{ status: 'ok' }], [ids[1]]],
      callers: [2],
    });
  });

  it('L3: leave the search behind a long backlog in the main lane to a transaction of its own', async () => {
    const [long, plain] = await makeQueues({}, {});
    const [first] = await here.enqueueBatch(long, repeat(1_000, keyed));
    const last = await enqueue(long, { limitKey: 'other' });
    await here.putQueue(long, perKey);
    await byHand(spool, "UPDATE /* scan: a test */ tasks SET lane = '' WHERE id BETWEEN ? AND ?", [
      first.id,
      last.id,
    ]);
    await enqueue(long, { delayMs: 60_000 });
    const { results, callers } = await together(() => [long, plain].map((queue) => exchange(queue)));
    expect([results, callers]).toEqual([
      [[first.id, last.id], []],
      [2, 1, 1],
    ]);
  });

  it('L3: leave large parked payloads to a transaction of their own', async () => {
    const [large, plain] = await makeQueues(perKey, {});
    const payload = 'x'.repeat(maxSharedPayloadBytes);
    const [first, parked] = await here.enqueueBatch(large, [keyed, { ...keyed, payload }]);
    await here.delete([first.id]);
    const { results, callers } = await together(() => [large, plain].map((queue) => exchange(queue)));
    expect([results, callers]).toEqual([
      [[parked.id], []],
      [2, 1, 1],
    ]);
  });

  it('lock no limit after the limits are removed, and still find the parked tasks', async () => {
    timers.hold('nextPoll');
    const [queue] = await makeQueues(perKey);
    const ids = idsOf(await here.enqueueBatch(queue, repeat(3, keyed)));
    await here.putQueue(queue, {});
    await enqueue(queue, { delayMs: 60_000 });
    const texts = await countStatementsOf(async () => expect(await exchange(queue)).toEqual(ids));
    expect(texts.filter((text) => /rate_buckets|FROM leases/.test(text))).toEqual([]);
  });

  it('L1: run inside an enqueue for which callers wait', async () => {
    const [queue] = await makeQueues({ limits: { maxInProgress: 1 } });
    const poll = here.dequeue(queue, { waitMs: 20_000, max: 5 });
    await untilWaiting(spool, queue);
    const run = jest.spyOn(transactions(), 'run');
    const [first] = await here.enqueueBatch(queue, repeat(3));
    expect([idsOf(await poll), run.mock.calls.map(([{ kind }]) => kind)]).toEqual([[first.id], ['enqueue']]);
  });

  it('wait for a locked limit without holding up another queue, and then get their tasks', async () => {
    const queues = await makeQueues({ limits: { maxInProgress: 5 } }, {});
    await exchange(queues[0]);
    const ids = idsOf(await Promise.all(queues.map((queue) => enqueue(queue))));
    const other = await holdOpen(
      spool,
      "SELECT 1 FROM rate_buckets WHERE queue_id = ? AND limit_key = '' FOR UPDATE",
      [transactions().cache.queueNamed(queues[0]).id],
    );
    timers.set(productionTimes);
    const [blocked, beside] = queues.map((queue) => exchange(queue));
    expect([await beside.finally(() => other.end()), await blocked]).toEqual([[ids[1]], [ids[0]]]);
  });
});

it('A claim that finds nothing writes no commit marker', async () => {
  const [queue] = await makeQueues({});
  const markers = () => readRows(spool, 'SELECT COUNT(*) AS count FROM transaction_marks');
  const before = await markers();
  expect(await together(() => [exchange(queue)])).toEqual({ results: [[]], callers: [1] });
  expect(await markers()).toEqual(before);
});

describe('While another connection locks a row, the calls of other queues get their responses', () => {
  const lockThread = ({ threadId }) =>
    holdOpen(spool, 'SELECT 1 FROM threads WHERE thread_key = UNHEX(?) FOR UPDATE', [
      threadKeyOf(0, threadId),
    ]);
  const lockQueue = ({ queue }) => holdOpen(spool, 'SELECT * FROM queues WHERE name = ? FOR UPDATE', [queue]);
  const enqueueBehind = ({ queue, threadId }) => enqueue(queue, { threadId });
  const exchangeTask = (task) => exchange(task.queue, { complete: leasesOf([task]) });
  const complete = (task) =>
    spool.application.app
      .get(SettleService)
      .complete(leasesOf([task]), audit)
      .then(([result]) => result);

  it.each([
    ['an enqueue waits for a thread', lockThread, enqueueBehind, { phase: 'waiting' }],
    ['an enqueue waits for a queue', lockQueue, enqueueBehind, { phase: 'waiting' }],
    ['an exchange waits for a thread', lockThread, exchangeTask, []],
    ['a completion waits for a thread', lockThread, complete, { status: 'ok' }],
  ])('as %s', async (_, lock, call, result) => {
    const tasks = [];
    for (const queue of await makeQueues({}, {}, {})) {
      await enqueue(queue, { threadId: freshName('thread') });
      tasks.push(await here.takeOne(queue));
    }
    const other = await lock(tasks[1]);
    const run = jest.spyOn(transactions(), 'run');
    timers.set(productionTimes);
    const [before, blocked, behind] = tasks.map(call);
    // A dequeue skips locked rows, so it goes on even in the blocked queue.
    const beside = Promise.all([before, behind]).then(async (results) => [
      ...results,
      await exchange(tasks[1].queue),
    ]);
    expect(await beside.finally(() => other.end())).toMatchObject([result, result, []]);
    expect(await blocked).toMatchObject(result);
    // A lock timeout of the server would have taken seconds.
    await expect(run.mock.results[0].value).rejects.toMatchObject({ name: 'TransactionStalled' });
  });

  it('after one lock timeout, where the waiting statement cannot be interrupted', async () => {
    const queues = await makeQueues({}, {});
    const threadId = freshName('thread');
    await enqueue(queues[0], { threadId });
    const other = await lockThread({ threadId });
    jest
      .spyOn(spool.application.app.get(UrgentDatabase), 'read')
      .mockRejectedValue(new Error('Unknown thread id'));
    timers.set(productionTimes);
    const [blocked, beside] = [enqueue(queues[0], { threadId }), enqueue(queues[1])];
    expect(await beside.finally(() => other.end())).toMatchObject({ queue: queues[1] });
    expect(await blocked).toMatchObject({ phase: 'waiting' });
  });
});

describe('While another connection locks one thread, a job goes on with the others, and later with that one:', () => {
  const stateOf = async ({ id }) => (await here.task(id)).state;

  it.each([
    {
      job: ExpireLeases,
      makeDue: async ({ queue }) => lapseAtOnce(spool, idsOf(await here.dequeue(queue))),
      isDone: async (task) => (await stateOf(task)) === 'ENQUEUED',
    },
    {
      job: ExpireTasks,
      makeDue: async ({ id }) => {
        await byHand(spool, 'UPDATE tasks SET expiry = enqueued_at WHERE id = ?', [id]);
        await byHand(spool, 'UPDATE expiry_checks SET check_at = NOW(3) WHERE task_id = ?', [id]);
      },
      isDone: async (task) => (await stateOf(task)) === 'DEAD',
    },
    {
      job: ExpireHolds,
      makeDue: async ({ threadId }) => {
        await here.command(threadId, 'hold', { reason: 'a test' });
        await byHand(spool, 'UPDATE thread_holds SET expires_at = held_at WHERE thread_id = ?', [threadId]);
      },
      isDone: async ({ id }) => (await here.task(id)).phase === 'ready',
    },
  ])('$job.name', async ({ job, makeDue, isDone }) => {
    const tasks = [];
    for (const queue of await makeQueues({}, {}))
      tasks.push(await enqueue(queue, { threadId: freshName('thread'), ttlMs: 600_000 }));
    for (const task of tasks) await makeDue(task);
    const other = await holdOpen(spool, 'SELECT 1 FROM threads WHERE thread_key = UNHEX(?) FOR UPDATE', [
      threadKeyOf(0, tasks[0].threadId),
    ]);
    const run = jest.spyOn(transactions(), 'run');
    timers.set(productionTimes);
    await spool.application.app.get(job).run();
    const meanwhile = await Promise.all(tasks.map(isDone)).finally(() => other.end());
    expect(meanwhile).toEqual([false, true]);
    await expect(run.mock.results[0].value).rejects.toMatchObject({ name: 'TransactionStalled' });
    await until('the locked thread', () => isDone(tasks[0]));
  });
});
