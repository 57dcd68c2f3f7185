import { describe, expect, it, jest } from '@jest/globals';
import { newTask, queueBacklog } from '@spool/contracts';
import { until } from '@spool/test-bed/support/eventually.js';
import { isOceanBase } from '@spool/test-bed/support/spool.js';
import { noBackoff, okOf, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { PipelinedSession } from '../../../src/database/pipelined-session.js';
import { EnqueueService } from '../../../src/features/tasks/enqueue.service.js';
import { findQueue } from '../../../src/store/queues/queues.js';
import { testAuditContext } from '../../support/test-caller.js';

const { spool, here, elsewhere } = setUpReplicas();
setUpTimers(steadyTransactions);

const full = { status: 409, body: { code: 'queue_full' } };
const send = (queue: string, task = {}, headers = {}) =>
  elsewhere.call('POST', `/v1/queues/${queue}/tasks`, { payload: null, ...task }, headers);
const sendBatch = (queue: string, body: object) => here.call('POST', `/v1/queues/${queue}/tasks/batch`, body);
const limit = (queue: string, maxLive: unknown) =>
  here.call('PATCH', `/v1/queues/${queue}`, { limits: { maxLive } });
const many = (length: number, task = {}) => Array.from({ length }, () => task);

describe('A queue with maxLive (L8)', () => {
  it('takes a whole batch below its limit, and counts running, waiting and scheduled tasks', async () => {
    const queue = await here.makeQueue({ limits: { maxLive: 3 } });
    await here.enqueueBatch(queue, [...many(3, { threadId: queue }), { delayMs: 3_600_000 }]);
    const running = await here.takeOne(queue);
    expect((await send(queue)).body).toMatchObject({ detail: expect.stringMatching(/has 4 .* is 3\./) });
    await here.complete([running]);
    const dying = await here.takeOne(queue);
    expect(
      await sendBatch(queue, { tasks: [{ payload: 1, threadId: 'new' }], join: { task: { payload: 2 } } }),
    ).toMatchObject(full);
    expect((await here.call('GET', `/v1/joins?queue=${queue}`)).body).toMatchObject({ items: [] });
    await here.fail([dying], { retryable: false });
    expect([await send(queue), await send(queue)]).toMatchObject([{ status: 201 }, full]);
  });

  it('follows a change of the limit at once on another replica', async () => {
    const queue = await here.makeQueue();
    const statuses = [];
    for (const maxLive of [null, 1, 2, 2, null]) {
      await limit(queue, maxLive);
      statuses.push((await send(queue)).status);
    }
    expect(statuses).toEqual([201, 409, 201, 409, 201]);
    for (const wrong of [0, 1.5, '3', 1_000_000_001]) expect((await limit(queue, wrong)).status).toBe(400);
  });

  it('costs nothing to claims or to other queues', async () => {
    const [queue, other] = [await here.makeQueue({ limits: { maxLive: 1 } }), await here.makeQueue()];
    expect(await spool.database.read((sql) => findQueue(sql, queue))).toMatchObject({ mayHaveLanes: false });
    const rows = jest.spyOn(PipelinedSession.prototype, 'rows');
    for (const name of [queue, other]) await send(name);
    expect(rows.mock.calls.filter(([text]) => text.includes('SUM(live) AS live FROM'))).toHaveLength(1);
    rows.mockRestore();
  });

  it('answers repetitions, and remembers no key of a refused request', async () => {
    const queue = await here.makeQueue({ limits: { maxLive: 1 } });
    const keyed = (key: string) => send(queue, { dedupKey: key }, { 'idempotency-key': key });
    const { body } = await keyed('first');
    expect(await keyed('first')).toMatchObject({ status: 201, body });
    expect(await keyed('second')).toMatchObject(full);
    const replacing = { dedupKey: 'first', dedupMode: 'replace', payload: 'replaced' };
    expect((await send(queue, replacing)).status).toBe(200);
    expect(
      await sendBatch(queue, { tasks: [{ ...replacing, payload: 'refused' }, { payload: 1 }] }),
    ).toMatchObject(full);
    const running = await here.takeOne(queue);
    expect(running.payload).toBe('replaced');
    expect(await send(queue, replacing)).toMatchObject(full);
    await here.complete([running]);
    expect((await keyed('second')).status).toBe(201);
  });

  it.each([
    ['conflicts', 'another', 'dedup_conflict'],
    ['is a duplicate', 'same', 'duplicate'],
  ])('accepts a call if the call that was to fill the queue %s after all', async (_, payload, outcome) => {
    const queue = await here.makeQueue({ limits: { maxLive: 1 } });
    const { app } = spool.application;
    const transactions = app.get(TaskTransactions);
    const original = transactions.run.bind(transactions);
    // Between the rollback and the repetition, another replica uses the key for a task that completes at once.
    const run = jest.spyOn(transactions, 'run').mockImplementation((purpose, work) =>
      original(purpose, work).catch(async (error) => {
        run.mockRestore();
        await elsewhere.enqueue(queue, { dedupKey: 'key', payload });
        await elsewhere.complete([await elsewhere.takeOne(queue)]);
        throw error;
      }),
    );
    const outcomes = ['key', undefined, undefined].map((dedupKey) =>
      app
        .get(EnqueueService)
        .enqueue(queue, [newTask.parse({ payload: 'same', dedupKey })], testAuditContext())
        .then(
          ([task]) => (task.deduplicated ? 'duplicate' : 'new'),
          ({ code }) => code,
        ),
    );
    // OceanBase has no shared transaction, so a conflict makes each call run again by itself, and the calls race.
    const isRace = isOceanBase() && outcome === 'dedup_conflict';
    const eitherWinner = expect.arrayContaining(['new']);
    const [first, ...others] = await Promise.all(outcomes);
    expect([first, others]).toEqual([outcome, isRace ? eitherWinner : ['new', 'queue_full']]);
  });

  it('gives each merged call its own outcome, in two transactions', async () => {
    const queue = await here.makeQueue({ limits: { maxLive: 3 } });
    await here.enqueue(queue, { dedupKey: 'o' });
    const { app } = spool.application;
    const run = jest.spyOn(app.get(TaskTransactions), 'run');
    const audit = { ...testAuditContext(), isAudited: false };
    const outcomes = await Promise.all(
      ['a', 'b', 'c', 'o', 'c', 'b', undefined].map((dedupKey, index) =>
        app
          .get(EnqueueService)
          .enqueue(queue, [newTask.parse({ payload: null, dedupKey })], {
            ...audit,
            idempotency: { digest: String(index).repeat(32), secret: Buffer.alloc(32) },
          })
          .then(
            ([task]) => (task.deduplicated ? 'duplicate' : 'new'),
            ({ code }) => code,
          ),
      ),
    );
    expect(outcomes).toEqual([
      'new',
      'new',
      'queue_full',
      'duplicate',
      'queue_full',
      'duplicate',
      'queue_full',
    ]);
    expect(run.mock.calls.filter(([{ kind }]) => kind === 'enqueue')).toHaveLength(2);
    run.mockRestore();
  });

  it('takes retries, restarts, follow-ups, forwarded and final tasks, and runs of schedules', async () => {
    const queue = await here.makeQueue({ limits: { maxLive: 1 }, backoff: noBackoff });
    await here.enqueueBatch(queue, [{}, { delayMs: 3_600_000 }]);
    okOf(await here.fail([await here.takeOne(queue)]));
    const { id } = okOf(await here.fail([await here.takeOne(queue)], { retryable: false }));
    okOf(await here.restart({ ids: [id] }));
    const source = await here.makeQueue({ deadLetter: { mode: 'forward', queue } });
    await here.enqueueBatch(source, many(2));
    await sendBatch(source, { tasks: [{ payload: 1 }], join: { task: { queue, payload: 2 } } });
    okOf(await here.fail([await here.takeOne(source)], { retryable: false }));
    okOf(await here.complete([await here.takeOne(source)], { followUps: [{ queue, payload: 3 }] }));
    okOf(await here.complete([await here.takeOne(source)]));
    await here.call('PUT', '/v1/schedules/yearly', {
      queue,
      task: { payload: 4 },
      specs: [{ cron: '@yearly' }],
    });
    await here.call('POST', '/v1/schedules/yearly/trigger');
    await until('five ready tasks', async () => (await here.queue(queue)).counts.ready === 5);
    expect(await send(queue)).toMatchObject(full);
  });
});

describe('The backlog of a queue', () => {
  const backlogOf = (queue: string) => here.read(queueBacklog, `/v1/queues/${queue}/backlog`);

  it('counts the parked, waiting and scheduled tasks of each key, but no running one', async () => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    expect(await backlogOf(queue)).toEqual({ keys: [], enqueued: 0, estimated: false });
    await here.enqueueBatch(queue, [{ limitKey: 'busy' }, ...many(3, { limitKey: 'Ä', threadId: queue })]);
    await here.dequeue(queue, { max: 2 });
    await here.enqueueBatch(queue, [{}, ...many(2, { limitKey: 'ä' }), { limitKey: 'ä', delayMs: 60_000 }]);
    expect(await backlogOf(queue)).toEqual({
      keys: [
        { limitKey: 'ä', enqueued: 3 },
        { limitKey: 'Ä', enqueued: 2 },
      ],
      enqueued: 6,
      estimated: false,
    });
  });

  it('finds a flood at the end of a large queue', async () => {
    const queue = await here.makeQueue();
    for (const _ of many(6))
      await here.enqueueBatch(
        queue,
        many(1_000).map((_task, index) => ({ limitKey: `tenant-${index}` })),
      );
    await here.enqueueBatch(queue, many(1_000, { limitKey: 'flood' }));
    const { keys, ...totals } = await backlogOf(queue);
    expect(totals).toEqual({ enqueued: 7_000, estimated: false });
    expect(keys.map(({ enqueued }) => enqueued)).toEqual([1_000, ...many(9).map(() => 6)]);
    expect(keys[0].limitKey).toBe('flood');
  });

  it('counts the tasks of a queue that never had a key', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, many(3));
    await here.dequeue(queue);
    expect(await backlogOf(queue)).toEqual({ keys: [], enqueued: 2, estimated: false });
  });
});
