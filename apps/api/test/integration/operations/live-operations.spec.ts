// @nightly It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { createdApiKey, heldThreadPage, operation, type Problem } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import {
  makeDead,
  OperationCalls,
  type OperationInput,
  setUpOperations,
  workOff,
} from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, parseResponse, repeat } from '@spool/test-bed/support/task-calls.js';

const { spool, here, operations, elsewhere } = setUpOperations();

const refusalOf = async (order: object, call = spool.call) => {
  const { body } = await call<Problem>('POST', '/v1/operations', { filter: {}, ...order });
  return [body.code, ...(body.errors ?? []).map(({ path }) => path)].join(' ');
};

/** Creates an operation, pauses it within its first minutes, and lets it finish at full speed after `meanwhile`. */
const interrupted = async (order: OperationInput, meanwhile: () => Promise<unknown>) => {
  const { id } = await operations.create({ ...order, ratePerSecond: 1 });
  await operations.until(id, 'begun', ({ done }) => done > 0);
  await elsewhere.command(id, 'pause');
  await meanwhile();
  await byHand(spool, 'UPDATE operations SET rate_per_second = NULL, paced_until_us = 0 WHERE id = ?', [id]);
  await operations.command(id, 'resume');
  await operations.untilState(id, 'completed');
  return await operations.get(id);
};

describe('A purge (R25)', () => {
  it('deletes the enqueued tasks of its queue; running, dead and later ones stay', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const threadId = freshName('thread');
    await makeDead(here, queue, [{}]);
    await here.enqueueBatch(queue, [{}, { delayMs: hourMs }, ...repeat(150, { threadId })]);
    const behind = await here.enqueue(other, { threadId });
    const running = await here.takeOne(queue);

    const begun = parseResponse(
      operation,
      202,
      await spool.call('POST', `/v1/queues/${queue}/purge`, { reason: 'a load test' }),
    );
    const later = await here.enqueue(queue, { scheduledAt: '2001-01-01T00:00:00Z' });

    expect(begun).toMatchObject({ action: 'purge', filter: { queue }, total: 151, reason: 'a load test' });
    expect(await operations.untilState(begun.id, 'completed')).toMatchObject({ done: 151, failed: 0 });
    expect((await here.tasks({ queue })).map(({ state }) => state)).toEqual([
      'ENQUEUED',
      'IN_PROGRESS',
      'DEAD',
    ]);
    expect(await here.complete([running])).toMatchObject([{ status: 'ok' }]);
    expect([await workOff(here, queue), await workOff(here, other)]).toEqual([[later.id], [behind.id]]);
    expect((await spool.call('POST', `/v1/operations/${begun.id}/undo`)).status).toBe(409);
  });
});

describe('An operation on live tasks (R25)', () => {
  it.each([
    { action: 'purge' },
    { action: 'cancel' },
    { action: 'reschedule', scheduledAt: '2100-01-01T00:00:00Z' },
  ] as const)(
    'lets no member pass another during a $action, and leaves a task that has started',
    async (change) => {
      const queue = await here.makeQueue();
      const [first] = idsOf(await here.enqueueBatch(queue, repeat(120, { threadId: freshName('thread') })));
      const ended = await interrupted({ ...change, filter: { queue } }, async () => {
        expect((await here.takeOne(queue)).id).toBe(first);
      });
      expect(ended).toMatchObject({ done: 119, failures: [{ code: 'task_not_enqueued', count: 1 }] });
    },
  );

  it('selects by each filter, and changes nothing in a preview', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const given = [{ type: 'mail' }, { threadId }, { priority: 1 }, { limitKey: 'a' }];
    const ids = idsOf(
      await here.enqueueBatch(queue, [...given, { delayMs: hourMs }, { tags: ['order:1'] }, {}]),
    );
    const filters: OperationInput['filter'][] = [
      ...given,
      { phase: 'scheduled' },
      { tag: 'order:1' },
      { ids: ids.slice(-1) },
    ];
    await until(
      'a later millisecond',
      async () => (await operations.preview({ action: 'purge', filter: { queue } })).total === ids.length,
    );
    for (const [index, filter] of filters.entries()) {
      const preview = await operations.preview({ action: 'purge', filter: { queue, ...filter } });
      expect(preview).toMatchObject({ eligible: 1, sample: [{ id: ids[index], queue }] });
    }
    for (const none of [{ tag: 'unused' }, { from: '2100-01-01T00:00:00Z' }, { to: '2001-01-01T00:00:00Z' }])
      expect(await operations.create({ action: 'purge', filter: { queue, ...none } })).toMatchObject({
        total: 0,
      });
    expect(await here.tasks({ queue })).toHaveLength(ids.length);
  });

  it.each([
    [{ action: 'hold' }, 'validation_failed /reason'],
    [{ action: 'hold', reason: 'late', until: '2001-01-01T00:00:00Z' }, 'validation_failed /until'],
    [{ action: 'move' }, 'validation_failed /toQueue'],
    [{ action: 'move', toQueue: 'unknown' }, 'queue_not_found'],
    [{ action: 'cancel', priority: 1 }, 'validation_failed /priority'],
    [{ action: 'cancel', canary: 1 }, 'validation_failed /canary'],
    [{ action: 'purge', filter: { errorType: 'Late' } }, 'validation_failed /filter/errorType'],
    [{ action: 'delete', filter: { phase: 'ready' } }, 'validation_failed /filter/phase'],
  ])('refuses %j', async (order, refusal) => {
    expect(await refusalOf(order)).toBe(refusal);
  });

  it.each([
    ['prioritize', { priority: 0 }, { priority: 9 }],
    ['reschedule', { scheduledAt: '2001-01-01T00:00:00.000Z' }, { scheduledAt: '2002-01-01T00:00:00.000Z' }],
  ] as const)('undoes a %s, except where the value has changed since', async (action, value, later) => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    const [kept, changed] = [await here.enqueue(queue, { priority: 3 }), await here.enqueue(queue)];
    const ended = await operations.run({ action, filter: { ids: [kept.id, changed.id] }, ...value });
    expect(ended).toMatchObject({ done: 2, ...value });
    const taken = await here.takeOne(queue);
    expect(taken).toMatchObject({ id: kept.id, ...value });
    await here.release([taken]);
    await spool.call('PATCH', `/v1/tasks/${changed.id}`, later);

    expect(await operations.undo(ended.id)).toMatchObject({ done: 1, undone: 1 });
    expect([await here.task(kept.id), await here.task(changed.id)]).toMatchObject([kept, later]);
  });
});

describe('A cancelled task (R26)', () => {
  it('stays readable, and returns with its id, place and history', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const { id } = await here.enqueue(queue, {
      threadId,
      payload: { order: 1 },
      priority: 2,
      tags: ['order:2'],
    });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: 0 });
    const next = await here.enqueue(queue, { threadId });
    const before = await here.task(id);

    await operations.run({ action: 'cancel', filter: { ids: [id] } });
    expect(await here.task(id)).toMatchObject({
      state: 'CANCELLED',
      payload: { order: 1 },
      history: before.history,
    });
    expect(idsOf(await here.tasks({ queue, state: 'CANCELLED' }))).toEqual([id]);
    expect((await here.task(next.id)).phase).toBe('ready');

    const restored = await operations.run({ action: 'restore', filter: { ids: [id, next.id] } });
    expect(await here.task(id)).toEqual(before);
    expect(await operations.undo(restored.id)).toMatchObject({ total: 1, undone: 1 });
    await operations.run({ action: 'restore', filter: { tag: 'order:2' } });
    expect(await workOff(here, queue)).toEqual([id, next.id]);
  });

  it('leaves last and returns in front where it blocks its thread (R24)', async () => {
    const queue = await here.makeQueue({ retryOrder: 'block' });
    const threadId = freshName('thread');
    const [first, second] = idsOf(await here.enqueueBatch(queue, repeat(2, { threadId })));
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    const cancelled = await operations.run({ action: 'cancel', filter: { queue } });
    const restored = await operations.run({ action: 'restore', filter: { queue } });
    expect(await operations.allTasks(cancelled.id)).toMatchObject([{ id: second }, { id: first }]);
    expect(await operations.allTasks(restored.id)).toMatchObject([{ id: first }, { id: second }]);
    expect(await here.thread(threadId)).toMatchObject({ head: { id: first, phase: 'backoff' } });
  });

  it.each([
    { where: 'without a thread', hasThread: false, loserWaitsAt: 'INSERT INTO tasks' },
    { where: 'into a thread that has ended', hasThread: true, loserWaitsAt: 'INSERT INTO threads' },
  ])('returns once when an undo and a restore race, $where', async ({ hasThread, loserWaitsAt }) => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const ids = idsOf(await here.enqueueBatch(queue, repeat(150, hasThread ? { threadId } : {})));
    const { id } = await operations.run({ action: 'cancel', filter: { queue } });
    expect(await here.thread(threadId)).toBeNull();

    // A step locks the cancelled rows last. While the restore waits there, the undo also reads the tasks as cancelled.
    const outside = await holdOpen(spool, 'SELECT id FROM finished_tasks WHERE id = ? FOR UPDATE', [ids[75]]);
    const restore = await elsewhere.create({ action: 'restore', filter: { queue } });
    try {
      await outside.untilBlocked('SELECT %f.id, f.queue_id, f.thread_id, f.state, f.settled_token');
      await operations.command(id, 'undo');
      await outside.untilBlocked(loserWaitsAt);
    } finally {
      await outside.end();
    }

    const { done } = await operations.until(restore.id, 'ended', ({ finishedAt }) => finishedAt !== null);
    const { undone } = await operations.until(id, 'undone', ({ undo }) => undo === 'completed');
    expect(done + undone).toBe(150);
    const thread = expect.objectContaining({ size: 150, head: expect.objectContaining({ id: ids[0] }) });
    expect(await here.thread(threadId)).toEqual(hasThread ? thread : null);
  });

  it('ends the verification of its restart, and has its own retention', async () => {
    const queue = await here.makeQueue();
    const [dead = ''] = await makeDead(here, queue, [{}]);
    const restart = await operations.run({ action: 'restart', filter: { queue } });
    await operations.undo((await operations.run({ action: 'cancel', filter: { queue } })).id);
    expect((await operations.get(restart.id)).verified).toMatchObject({ deleted: 1, waiting: 0 });

    await here.putQueue(queue, { retention: { cancelledMs: 1 } });
    const { id } = await here.enqueue(queue);
    await operations.run({ action: 'cancel', filter: { ids: [id] } });
    await until('the end of the retention', async () => {
      await sweepOnce(spool);
      return (await here.statusOf(id)) === 404;
    });
    expect(await here.statusOf(dead)).toBe(200);
  });
});

describe('A move (R27)', () => {
  it('keeps ids and the order of a thread, behind its running member', async () => {
    const [queue, toQueue] = [await here.makeQueue(), await here.makeQueue()];
    const ids = idsOf(await here.enqueueBatch(queue, repeat(4, { threadId: freshName('thread') })));
    const running = await here.takeOne(queue);
    const moved = await operations.run({ action: 'move', filter: { queue }, toQueue });
    expect(moved).toMatchObject({ done: 3, toQueue, queues: [queue, toQueue].toSorted() });
    expect(await here.dequeue(toQueue)).toEqual([]);
    await here.complete([running]);
    expect(await workOff(here, toQueue)).toEqual(ids.slice(1));
  });

  it('takes parked and released tasks along, and returns them on an undo', async () => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 20 } } });
    const toQueue = await here.makeQueue();
    const ids = idsOf(await here.enqueueBatch(queue, repeat(40, { limitKey: 'a' })));
    await here.release(await here.dequeue(queue, { max: 20 }));
    const { id } = await operations.run({ action: 'move', filter: { queue }, toQueue });
    expect(await here.dequeue(queue)).toEqual([]);
    await here.complete([await here.takeOne(toQueue)]);
    expect(await operations.undo(id)).toMatchObject({ done: 1, undone: 39 });
    expect(await workOff(here, queue)).toEqual(ids.slice(1));
  });

  it('refuses to split a thread, and a queue that the caller does not cover', async () => {
    const [queue, toQueue] = [await here.makeQueue(), await here.makeQueue({ threadScope: 'queue' })];
    await here.enqueueBatch(queue, [{ threadId: freshName('thread') }, { type: 'free' }]);
    const order = { action: 'move', filter: { queue, type: 'free' }, toQueue } as const;
    const narrow = await callerForQueues(spool, [queue]);
    expect(await refusalOf({ ...order, filter: { queue } })).toBe('conflict');
    expect(await refusalOf(order, narrow)).toBe('queue_not_found');
    const { id, done } = await operations.run(order);
    expect([done, (await narrow('POST', `/v1/operations/${id}/undo`)).status]).toEqual([1, 404]);
    expect(await new OperationCalls(narrow).run({ action: 'cancel', filter: {} })).toMatchObject({
      total: 1,
    });
  });
});

const holdsOf = async (queue: string) => await here.read(heldThreadPage, `/v1/thread-holds?queue=${queue}`);

const threadsOf = (queue: string, count: number, from = 0) =>
  Array.from({ length: count }, (_, index) => ({ threadId: `${queue}-${from + index}` }));

/** Makes threads that a death holds, each with one member behind it, and one more with another error. */
const failedThreads = async (count: number) => {
  const queue = await here.makeQueue({ onDeath: 'hold' });
  await makeDead(here, queue, threadsOf(queue, 1, count), { error: { message: 'another error' } });
  const dead = await makeDead(here, queue, threadsOf(queue, count));
  const behind = idsOf(await here.enqueueBatch(queue, threadsOf(queue, count)));
  const [latest] = await here.deadTasks({ queue });
  return { queue, dead, behind, filter: { group: latest?.group } };
};

describe('A task that operations have changed', () => {
  it('is out of the reach of its old queue after a move', async () => {
    const [queue, toQueue] = [await here.makeQueue(), await here.makeQueue()];
    const sent = { payload: 1, dedupKey: 'once' };
    const { id } = await here.enqueue(queue, sent);
    const filter = { ids: [id] };
    const first = await operations.run({ action: 'cancel', filter });
    await operations.run({ action: 'restore', filter });
    await operations.run({ action: 'move', filter, toQueue });
    expect((await spool.call('POST', `/v1/queues/${queue}/tasks`, sent)).body).toEqual({
      id,
      deduplicated: true,
    });
    await here.enqueue(queue, { ...sent, payload: 2, dedupMode: 'replace' });
    await operations.run({ action: 'cancel', filter });
    await operations.undo(first.id);
    expect(await here.task(id)).toMatchObject({ state: 'CANCELLED', payload: 1 });
  });

  it('can be awaited again after a restore', async () => {
    const queue = await here.makeQueue({ retention: { completedMs: 0 } });
    const { id } = await here.enqueue(queue, { awaited: true });
    for (const action of ['cancel', 'restore'] as const) await operations.run({ action, filter: { queue } });
    const wait = async () => (await spool.call('GET', `/v1/tasks/${id}?waitMs=1`)).body['state'];
    expect([await wait(), await workOff(here, queue), await wait()]).toEqual(['ENQUEUED', [id], 'COMPLETED']);
  });
});

describe('An operation on threads (R28)', () => {
  it('releases 300 held threads at a pace, and holds the released part again on an undo', async () => {
    const queue = await here.makeQueue({ threadScope: 'queue' });
    await here.enqueueBatch(queue, threadsOf(queue, 300));
    const terms = { reason: 'an audit', until: '2100-01-01T00:00:00.000Z' };
    expect(await operations.run({ action: 'hold', filter: { queue }, ...terms })).toMatchObject({
      done: 300,
      ...terms,
    });
    const held = await holdsOf(queue);
    expect([held.total, held.items[0], await here.dequeue(queue)]).toMatchObject([
      300,
      { queue, ...terms },
      [],
    ]);

    const { id } = await operations.create({ action: 'release', filter: { queue }, ratePerSecond: 20 });
    await operations.until(id, 'begun', ({ done }) => done > 10);
    const { done } = await elsewhere.command(id, 'pause');
    expect((await holdsOf(queue)).total).toBe(300 - done);
    await here.release([await here.takeOne(queue)]);
    expect(await operations.undo(id)).toMatchObject({ state: 'cancelled', done: 0, undone: done });
    expect(await holdsOf(queue)).toMatchObject({ total: 300, items: held.items });
    expect(await here.dequeue(queue)).toEqual([]);
  });

  it('ends only its own holds on an undo', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [...threadsOf(queue, 3), ...threadsOf(queue, 3), {}]);
    await spool.call('POST', `/v1/threads/${queue}-0/hold`, { reason: 'before' });
    const { id, total } = await operations.run({ action: 'hold', filter: { queue }, reason: 'all' });
    await spool.call('POST', `/v1/threads/${queue}-1/hold`, { reason: 'after' });
    expect([total, (await operations.undo(id)).undone]).toEqual([2, 1]);
    expect((await holdsOf(queue)).items.map(({ reason }) => reason).toSorted()).toEqual(['after', 'before']);
  });

  it('retries an error group in front after its canary, and holds the rest again on an undo', async () => {
    const { queue, dead, behind, filter } = await failedThreads(4);
    const { id, total } = await operations.create({ action: 'retry', filter, canary: 1 });
    await operations.untilState(id, 'canary');
    const [canary = '', ...others] = idsOf(await here.complete(await here.dequeue(queue, { max: 10 })));
    expect([total, (await here.task(canary)).restartedFrom, others]).toEqual([4, dead[0], []]);
    await operations.untilState(id, 'completed');
    expect((await holdsOf(queue)).total).toBe(1);

    expect(await operations.undo(id)).toMatchObject({ undone: 3, verified: { passed: 1, waiting: 0 } });
    expect([(await holdsOf(queue)).total, await workOff(here, queue)]).toEqual([4, behind.slice(0, 1)]);
  });

  it('skips or drops deaths, which a release leaves alone', async () => {
    const { queue, dead, behind, filter } = await failedThreads(2);
    expect(await operations.preview({ action: 'release', filter: { queue } })).toMatchObject({
      eligible: 0,
      notEligible: [{ code: 'held_by_death' }],
      sample: [],
    });
    const { id } = await operations.run({ action: 'skip', filter });
    expect([
      (await holdsOf(queue)).total,
      ...(await Promise.all(dead.map((one) => here.statusOf(one)))),
    ]).toEqual([1, 200, 200]);
    await operations.undo(id);
    await operations.run({ action: 'drop', filter: { ids: dead } });
    expect([await workOff(here, queue), await Promise.all(dead.map((one) => here.statusOf(one)))]).toEqual([
      behind,
      [404, 404],
    ]);
  });

  it.each(['retry', 'skip', 'drop'] as const)(
    'leaves a hold that began after the creation of a %s',
    async (action) => {
      const { queue, dead, filter } = await failedThreads(120);
      const ended = await interrupted({ action, filter }, async () => {
        await spool.call('POST', `/v1/threads/${queue}-119/resolve`, { action: 'skip' });
        await spool.call('POST', `/v1/threads/${queue}-119/hold`, { reason: 'new' });
      });
      expect(ended).toMatchObject({ done: 119, failures: [{ code: 'hold_changed', count: 1 }] });
      expect([(await holdsOf(queue)).total, (await here.task(dead[119] ?? '')).state]).toEqual([2, 'DEAD']);
    },
  );

  it('keeps a hold without a queue, and threads that span queues, from callers without the right', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('thread')];
    await spool.call('POST', `/v1/threads/${threadId}/hold`, { reason: 'no member yet' });
    const narrow = await callerForQueues(spool, ['no-such-queue']);
    expect(await new OperationCalls(narrow).create({ action: 'release', filter: {} })).toMatchObject({
      total: 0,
    });
    const { id } = await operations.run({ action: 'release', filter: { threadId } });
    expect(await operations.allTasks(id)).toMatchObject([
      { id: null, queue: null, threadId, outcome: 'done' },
    ]);
    expect((await narrow('GET', `/v1/operations/${id}`)).status).toBe(404);

    await here.enqueue(queue, { threadId });
    const request = { name: 'alone', scopes: ['operate'], queues: [queue], sharesThreads: false };
    const { key } = parseResponse(createdApiKey, 201, await spool.call('POST', '/v1/api-keys', request));
    expect(await refusalOf({ action: 'hold', reason: 'mine' }, spool.callWith(key))).toBe('forbidden');
    const held = await operations.run({ action: 'hold', filter: { queue }, reason: 'of another' });
    expect((await spool.callWith(key)('POST', `/v1/operations/${held.id}/undo`)).status).toBe(403);
  });
});

it('The undo of a cancellation keeps a later cancellation of the same task', async () => {
  const queue = await here.makeQueue();
  const [kept, other] = await here.enqueueBatch(queue, [{}, {}]);
  const first = await operations.run({ action: 'cancel', filter: { queue } });
  for (const action of ['restore', 'cancel'] as const)
    await operations.run({ action, filter: { ids: [kept.id] } });
  expect(await operations.undo(first.id)).toMatchObject({ undone: 1 });
  expect([(await here.task(kept.id)).state, (await here.task(other.id)).state]).toEqual([
    'CANCELLED',
    'ENQUEUED',
  ]);
});
