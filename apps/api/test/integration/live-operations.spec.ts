import { describe, expect, it } from '@jest/globals';
import { createdApiKey, heldThreadPage, operation, type Problem } from '@spool/contracts';
import { callerForQueues } from '../support/callers.js';
import { until } from '../support/eventually.js';
import { OperationCalls, type OperationInput, setUpOperations, workOff } from '../support/operation-calls.js';
import { freshName } from '../support/spool.js';
import { idsOf, parseResponse, repeat } from '../support/task-calls.js';

const stage = setUpOperations();
const { tasks, operations, elsewhere, spool } = stage;

const statusOf = async (id: string): Promise<number> => (await spool.call('GET', `/v1/tasks/${id}`)).status;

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
  await spool.database.write((sql) =>
    sql.change('UPDATE operations SET rate_per_second = NULL WHERE id = ?', [id]),
  );
  await operations.command(id, 'resume');
  await operations.untilState(id, 'completed');
  return await operations.get(id);
};

describe('A purge (R25)', () => {
  it('deletes the enqueued tasks of its queue; running, dead and later ones stay', async () => {
    const [queue, other] = [await stage.makeQueue(), await stage.makeQueue()];
    const threadId = freshName('thread');
    await stage.dead(queue, [{}]);
    await tasks.enqueueBatch(queue, [{}, { delayMs: 3_600_000 }, ...repeat(150, { threadId })]);
    const behind = await tasks.enqueue(other, { threadId });
    const running = await tasks.takeOne(queue);

    const begun = parseResponse(
      operation,
      202,
      await spool.call('POST', `/v1/queues/${queue}/purge`, { reason: 'a load test' }),
    );
    const later = await tasks.enqueue(queue, { scheduledAt: '2001-01-01T00:00:00Z' });

    expect(begun).toMatchObject({ action: 'purge', filter: { queue }, total: 151, reason: 'a load test' });
    expect(await operations.untilState(begun.id, 'completed')).toMatchObject({ done: 151, failed: 0 });
    expect((await tasks.tasks({ queue })).map(({ state }) => state)).toEqual([
      'ENQUEUED',
      'IN_PROGRESS',
      'DEAD',
    ]);
    expect(await tasks.complete([running])).toMatchObject([{ status: 'ok' }]);
    expect([await workOff(tasks, queue), await workOff(tasks, other)]).toEqual([[later.id], [behind.id]]);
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
      const queue = await stage.makeQueue();
      const [first] = idsOf(await tasks.enqueueBatch(queue, repeat(120, { threadId: freshName('thread') })));
      const ended = await interrupted({ ...change, filter: { queue } }, async () => {
        expect((await tasks.takeOne(queue)).id).toBe(first);
      });
      expect(ended).toMatchObject({ done: 119, failures: [{ code: 'task_not_enqueued', count: 1 }] });
    },
  );

  it('selects by each filter, and changes nothing in a preview', async () => {
    const queue = await stage.makeQueue();
    const threadId = freshName('thread');
    const given = [{ type: 'mail' }, { threadId }, { priority: 1 }, { limitKey: 'a' }];
    const ids = idsOf(
      await tasks.enqueueBatch(queue, [...given, { delayMs: 3_600_000 }, { tags: ['order:1'] }, {}]),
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
    expect(await tasks.tasks({ queue })).toHaveLength(ids.length);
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
  ] as const)('undoes a %s, except where the value has changed since', async (action, value, byHand) => {
    const queue = await stage.makeQueue();
    await tasks.enqueue(queue);
    const [kept, changed] = [await tasks.enqueue(queue, { priority: 3 }), await tasks.enqueue(queue)];
    const ended = await operations.run({ action, filter: { ids: [kept.id, changed.id] }, ...value });
    expect(ended).toMatchObject({ done: 2, ...value });
    const taken = await tasks.takeOne(queue);
    expect(taken).toMatchObject({ id: kept.id, ...value });
    await tasks.release([taken]);
    await spool.call('PATCH', `/v1/tasks/${changed.id}`, byHand);

    expect(await operations.undo(ended.id)).toMatchObject({ done: 1, undone: 1 });
    expect([await tasks.task(kept.id), await tasks.task(changed.id)]).toMatchObject([kept, byHand]);
  });
});

describe('A cancelled task (R26)', () => {
  it('stays readable, and returns with its id, place and history', async () => {
    const queue = await stage.makeQueue();
    const threadId = freshName('thread');
    const { id } = await tasks.enqueue(queue, {
      threadId,
      payload: { order: 1 },
      priority: 2,
      tags: ['order:2'],
    });
    await tasks.fail([await tasks.takeOne(queue)], { retryAfterMs: 0 });
    const next = await tasks.enqueue(queue, { threadId });
    const before = await tasks.task(id);

    await operations.run({ action: 'cancel', filter: { ids: [id] } });
    expect(await tasks.task(id)).toMatchObject({
      state: 'CANCELLED',
      payload: { order: 1 },
      history: before.history,
    });
    expect(idsOf(await tasks.tasks({ queue, state: 'CANCELLED' }))).toEqual([id]);
    expect((await tasks.task(next.id)).phase).toBe('ready');

    const restored = await operations.run({ action: 'restore', filter: { ids: [id, next.id] } });
    expect(await tasks.task(id)).toEqual(before);
    expect(await operations.undo(restored.id)).toMatchObject({ total: 1, undone: 1 });
    await operations.run({ action: 'restore', filter: { tag: 'order:2' } });
    expect(await workOff(tasks, queue)).toEqual([id, next.id]);
  });

  it('leaves last and returns in front where it blocks its thread (R24)', async () => {
    const queue = await tasks.makeQueue({ retryOrder: 'block' });
    const threadId = freshName('thread');
    const [first, second] = idsOf(await tasks.enqueueBatch(queue, repeat(2, { threadId })));
    await tasks.fail([await tasks.takeOne(queue)], { retryAfterMs: 3_600_000 });
    const cancelled = await operations.run({ action: 'cancel', filter: { queue } });
    const restored = await operations.run({ action: 'restore', filter: { queue } });
    expect(await operations.allTasks(cancelled.id)).toMatchObject([{ id: second }, { id: first }]);
    expect(await operations.allTasks(restored.id)).toMatchObject([{ id: first }, { id: second }]);
    expect(await tasks.thread(threadId)).toMatchObject({ head: { id: first, phase: 'backoff' } });
  });

  it('returns once when an undo and a restore race, also into a thread that has ended', async () => {
    const queue = await stage.makeQueue();
    const threadId = freshName('thread');
    const ids = idsOf(await tasks.enqueueBatch(queue, [...repeat(150), ...repeat(150, { threadId })]));
    const { id } = await operations.run({ action: 'cancel', filter: { queue } });
    expect(await tasks.thread(threadId)).toBeNull();
    const [begun, { undone }] = await Promise.all([
      elsewhere.create({ action: 'restore', filter: { queue } }),
      operations.undo(id),
    ]);
    const { done } = await operations.until(begun.id, 'ended', ({ finishedAt }) => finishedAt !== null);
    expect(done + undone).toBe(300);
    expect(await tasks.thread(threadId)).toMatchObject({ size: 150, head: { id: ids[150] } });
  });

  it('ends the verification of its restart, and has its own retention', async () => {
    const queue = await stage.makeQueue();
    const [dead = ''] = await stage.dead(queue, [{}]);
    const restart = await operations.run({ action: 'restart', filter: { queue } });
    await operations.undo((await operations.run({ action: 'cancel', filter: { queue } })).id);
    expect((await operations.get(restart.id)).verified).toMatchObject({ deleted: 1, waiting: 0 });

    await tasks.putQueue(queue, { retention: { cancelledMs: 1 } });
    const { id } = await tasks.enqueue(queue);
    await operations.run({ action: 'cancel', filter: { ids: [id] } });
    await until('the end of the retention', async () => (await statusOf(id)) === 404);
    expect(await statusOf(dead)).toBe(200);
  });
});

describe('A move (R27)', () => {
  it('keeps ids and the order of a thread, behind its running member', async () => {
    const [queue, toQueue] = [await stage.makeQueue(), await stage.makeQueue()];
    const ids = idsOf(await tasks.enqueueBatch(queue, repeat(4, { threadId: freshName('thread') })));
    const running = await tasks.takeOne(queue);
    const moved = await operations.run({ action: 'move', filter: { queue }, toQueue });
    expect(moved).toMatchObject({ done: 3, toQueue, queues: [queue, toQueue].toSorted() });
    expect(await tasks.dequeue(toQueue)).toEqual([]);
    await tasks.complete([running]);
    expect(await workOff(tasks, toQueue)).toEqual(ids.slice(1));
  });

  it('takes parked and released tasks along, and returns them on an undo', async () => {
    const queue = await tasks.makeQueue({ limits: { perKey: { maxInProgress: 20 } } });
    const toQueue = await stage.makeQueue();
    const ids = idsOf(await tasks.enqueueBatch(queue, repeat(40, { limitKey: 'a' })));
    await tasks.release(await tasks.dequeue(queue, { max: 20 }));
    const { id } = await operations.run({ action: 'move', filter: { queue }, toQueue });
    expect(await tasks.dequeue(queue)).toEqual([]);
    await tasks.complete([await tasks.takeOne(toQueue)]);
    expect(await operations.undo(id)).toMatchObject({ done: 1, undone: 39 });
    expect(await workOff(tasks, queue)).toEqual(ids.slice(1));
  });

  it('refuses to split a thread, and a queue that the caller does not cover', async () => {
    const [queue, toQueue] = [await stage.makeQueue(), await tasks.makeQueue({ threadScope: 'queue' })];
    await tasks.enqueueBatch(queue, [{ threadId: freshName('thread') }, { type: 'free' }]);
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

const holdsOf = async (queue: string) =>
  parseResponse(heldThreadPage, 200, await spool.call('GET', `/v1/thread-holds?queue=${queue}`));

const threadsOf = (queue: string, count: number, from = 0) =>
  Array.from({ length: count }, (_, index) => ({ threadId: `${queue}-${from + index}` }));

/** Makes threads that a death holds, each with one member behind it, and one more with another error. */
const failedThreads = async (count: number) => {
  const queue = await tasks.makeQueue({ onDeath: 'hold' });
  await stage.dead(queue, threadsOf(queue, 1, count), { error: { message: 'another error' } });
  const dead = await stage.dead(queue, threadsOf(queue, count));
  const behind = idsOf(await tasks.enqueueBatch(queue, threadsOf(queue, count)));
  const [latest] = await tasks.deadTasks({ queue });
  return { queue, dead, behind, filter: { group: latest?.group } };
};

describe('An operation on threads (R28)', () => {
  it('releases 2,000 held threads at a pace, and holds the released part again on an undo', async () => {
    const queue = await tasks.makeQueue({ threadScope: 'queue' });
    for (const from of [0, 1_000]) await tasks.enqueueBatch(queue, threadsOf(queue, 1_000, from));
    const terms = { reason: 'an audit', until: '2100-01-01T00:00:00.000Z' };
    expect(await operations.run({ action: 'hold', filter: { queue }, ...terms })).toMatchObject({
      done: 2_000,
      ...terms,
    });
    const held = await holdsOf(queue);
    expect([held.total, held.items[0], await tasks.dequeue(queue)]).toMatchObject([
      2_000,
      { queue, ...terms },
      [],
    ]);

    const { id } = await operations.create({ action: 'release', filter: { queue }, ratePerSecond: 20 });
    await operations.until(id, 'begun', ({ done }) => done > 10);
    const { done } = await elsewhere.command(id, 'pause');
    expect((await holdsOf(queue)).total).toBe(2_000 - done);
    await tasks.release([await tasks.takeOne(queue)]);
    expect(await operations.undo(id)).toMatchObject({ state: 'cancelled', done: 0, undone: done });
    expect(await holdsOf(queue)).toMatchObject({ total: 2_000, items: held.items });
    expect(await tasks.dequeue(queue)).toEqual([]);
  });

  it('ends only its own holds on an undo', async () => {
    const queue = await stage.makeQueue();
    await tasks.enqueueBatch(queue, [...threadsOf(queue, 3), ...threadsOf(queue, 3), {}]);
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
    const [canary = '', ...others] = idsOf(await tasks.complete(await tasks.dequeue(queue, { max: 10 })));
    expect([total, (await tasks.task(canary)).restartedFrom, others]).toEqual([4, dead[0], []]);
    await operations.untilState(id, 'completed');
    expect((await holdsOf(queue)).total).toBe(1);

    expect(await operations.undo(id)).toMatchObject({ undone: 3, verified: { passed: 1, waiting: 0 } });
    expect([(await holdsOf(queue)).total, await workOff(tasks, queue)]).toEqual([4, behind.slice(0, 1)]);
  });

  it('skips or drops deaths, which a release leaves alone', async () => {
    const { queue, dead, behind, filter } = await failedThreads(2);
    expect(await operations.preview({ action: 'release', filter: { queue } })).toMatchObject({
      eligible: 0,
      notEligible: [{ code: 'held_by_death' }],
      sample: [],
    });
    const { id } = await operations.run({ action: 'skip', filter });
    expect([(await holdsOf(queue)).total, ...(await Promise.all(dead.map(statusOf)))]).toEqual([1, 200, 200]);
    await operations.undo(id);
    await operations.run({ action: 'drop', filter: { ids: dead } });
    expect([await workOff(tasks, queue), await Promise.all(dead.map(statusOf))]).toEqual([
      behind,
      [404, 404],
    ]);
  });

  it.each(['retry', 'skip', 'drop'] as const)(
    'leaves a hold that began after the creation of a %s',
    async (action) => {
      const { queue, dead, filter } = await failedThreads(120);
      const ended = await interrupted({ action, filter }, async () => {
        await spool.call('POST', `/v1/threads/${queue}-119/release`);
        await spool.call('POST', `/v1/threads/${queue}-119/hold`, { reason: 'new' });
      });
      expect(ended).toMatchObject({ done: 119, failures: [{ code: 'hold_changed', count: 1 }] });
      expect([(await holdsOf(queue)).total, (await tasks.task(dead[119] ?? '')).state]).toEqual([2, 'DEAD']);
    },
  );

  it('keeps a hold without a queue, and threads that span queues, from callers without the right', async () => {
    const [queue, threadId] = [await stage.makeQueue(), freshName('thread')];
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

    await tasks.enqueue(queue, { threadId });
    const request = { name: 'alone', scopes: ['operate'], queues: [queue], sharesThreads: false };
    const { key } = parseResponse(createdApiKey, 201, await spool.call('POST', '/v1/api-keys', request));
    expect(await refusalOf({ action: 'hold', reason: 'mine' }, spool.callWith(key))).toBe('forbidden');
    const held = await operations.run({ action: 'hold', filter: { queue }, reason: 'of another' });
    expect((await spool.callWith(key)('POST', `/v1/operations/${held.id}/undo`)).status).toBe(403);
  });
});

describe('A task that operations have changed', () => {
  const carryOut = async (order: OperationInput) =>
    operations.untilState((await operations.create(order)).id, 'completed');

  it('is out of the reach of its old queue after a move', async () => {
    const [queue, toQueue] = [await stage.makeQueue(), await stage.makeQueue()];
    const sent = { payload: 1, dedupKey: 'once' };
    const { id } = await tasks.enqueue(queue, sent);
    const filter = { ids: [id] };
    const first = await carryOut({ action: 'cancel', filter });
    await carryOut({ action: 'restore', filter });
    await carryOut({ action: 'move', filter, toQueue });
    expect((await spool.call('POST', `/v1/queues/${queue}/tasks`, sent)).body).toEqual({
      id,
      deduplicated: true,
    });
    await tasks.enqueue(queue, { ...sent, payload: 2, dedupMode: 'replace' });
    await carryOut({ action: 'cancel', filter });
    await operations.command(first.id, 'undo');
    await operations.until(first.id, 'undone', ({ undo }) => undo === 'completed');
    expect(await tasks.task(id)).toMatchObject({ state: 'CANCELLED', payload: 1 });
  });

  it('can be awaited again after a restore', async () => {
    const queue = await tasks.makeQueue({ retention: { completedMs: 0 } });
    const { id } = await tasks.enqueue(queue, { awaited: true });
    for (const action of ['cancel', 'restore'] as const) await carryOut({ action, filter: { queue } });
    const wait = async () => (await spool.call('GET', `/v1/tasks/${id}?waitMs=1`)).body['state'];
    expect([await wait(), await workOff(tasks, queue), await wait()]).toEqual([
      'ENQUEUED',
      [id],
      'COMPLETED',
    ]);
  });
});
