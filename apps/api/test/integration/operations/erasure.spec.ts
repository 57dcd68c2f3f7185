// @nightly It waits for the steps of many operations.
import { describe, expect, it } from '@jest/globals';
import { createdApiKey, forecast, routes } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import {
  makeDead,
  OperationCalls,
  type OperationInput,
  workOff,
} from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  noBackoff,
  okOf,
  parseResponse,
  repeat,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: loopbackAllowed, atEnd: expectConsistent });
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);
const { makePush, untilState } = setUpPushes(spool);

const erasureOf = (filter: OperationInput['filter']) => ({ action: 'erase', filter }) as const;
const forwardingTo = (queue: string) => ({ deadLetter: { mode: 'forward', queue } }) as const;
const leftIn = async (queue: string) => idsOf(await here.tasks({ queue }));

/** Pauses an operation after its first task, and lets it finish after `meanwhile`. */
const interrupted = async (
  request: OperationInput,
  meanwhile: () => Promise<unknown>,
  calls = operations,
) => {
  const { id } = await calls.create({ ...request, ratePerSecond: 1 });
  await calls.until(id, 'begun', ({ done }) => done > 0);
  await calls.command(id, 'pause');
  await meanwhile();
  await byHand(spool, 'UPDATE operations SET rate_per_second = NULL, paced_until_us = 0 WHERE id = ?', [id]);
  await calls.command(id, 'resume');
  await calls.untilState(id, 'completed');
  return await calls.get(id);
};

/** Tasks that an erasure takes before any other. */
const lastInLine = repeat(5, { delayMs: hourMs });

const makeJoin = async (queue: string, count: number) => {
  const finalQueue = await here.makeQueue();
  const response = await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, {
    tasks: repeat(count, { payload: 1 }),
    join: { task: { queue: finalQueue, payload: 1 }, waitForDead: true },
  });
  return { finalQueue, joinId: parseResponse(routes.enqueueBatch.responses[201], 201, response).join?.id };
};

describe('An erasure (R32)', () => {
  it.each(['tag', 'threadId', 'limitKey'])(
    'takes the tasks of a %s in every state, and no others',
    async (name) => {
      const queue = await here.makeQueue();
      const mark = freshName('ann');
      const given = { tags: [mark], threadId: mark, limitKey: mark };
      const others = await makeDead(here, queue, [{ tags: [`${mark}a`] }]);
      const [restarted] = await makeDead(here, queue, [given, given]);
      await here.restart({ ids: [restarted] });
      await workOff(here, queue);
      const [cancelled] = await here.enqueueBatch(queue, [
        given,
        given,
        { ...given, ttlMs: hourMs, dedupKey: 'once' },
      ]);
      const cancel = await operations.run({ action: 'cancel', filter: { ids: [cancelled.id] } });
      const running = await here.takeOne(queue);

      expect(await operations.preview(erasureOf({ [name]: mark }))).toMatchObject({
        eligible: 6,
        threadCount: 1,
      });
      const erasure = await operations.run(erasureOf({ [name]: mark }));

      expect(erasure).toMatchObject({ total: 6, done: 6, failed: 0 });
      expect(await here.fail([running])).toMatchObject([{ code: 'task_not_found' }]);
      expect(await operations.undo(cancel.id)).toMatchObject({ undone: 0 });
      expect((await spool.call('POST', `/v1/operations/${erasure.id}/undo`)).status).toBe(409);
      const repeated = { payload: 1, dedupKey: 'once', dedupMatch: 'key' };
      expect((await spool.call('POST', `/v1/queues/${queue}/tasks`, repeated)).body).toMatchObject({
        deduplicated: true,
      });
      expect(await leftIn(queue)).toEqual(others);
      for (const { id } of [cancel, erasure])
        expect(JSON.stringify(await operations.allTasks(id))).not.toContain(mark);
    },
  );

  it('takes what blocks a thread after the tasks behind it, whatever their times', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold', retryOrder: 'block' });
    const threads = ['held', 'pinned', 'running'].map((name) => ({ threadId: freshName(name) }));
    const [dead] = await makeDead(here, queue, threads.slice(0, 1));
    await here.enqueueBatch(queue, threads.slice(1));
    const [pinned, running] = await here.dequeue(queue, { max: 2 });
    await here.fail([pinned], { retryAfterMs: hourMs });
    const early = threads.map((thread) => ({ ...thread, scheduledAt: '2001-01-01T00:00:00Z' }));
    const behind = await here.enqueueBatch(queue, [...early, ...early]);
    const other = await here.makeQueue();
    const kept = await here.enqueueBatch(other, threads);

    const { id, sideEffects } = await operations.run(erasureOf({ queue }));

    expect(sideEffects).toEqual({ endedHolds: 1 });
    expect(idsOf(await operations.allTasks(id))).toEqual([
      ...idsOf(behind).toReversed(),
      pinned.id,
      running.id,
      dead,
    ]);
    expect(await workOff(here, other)).toEqual(idsOf(kept));
  });

  it.each([0, 1, 2])(
    'follows a forward and a restart both ways, from task %d of the chain',
    async (place) => {
      const target = await here.makeQueue();
      const queue = await here.makeQueue({ ...forwardingTo(target), onDeath: 'hold' });
      const threadId = freshName('thread');
      const [original] = await makeDead(here, queue, [{ threadId }]);
      const next = await here.enqueue(queue, { threadId });
      const copy = await here.takeOne(target);
      await here.fail([copy], { retryable: false });
      const { newId } = okOf(await here.restart({ ids: [copy.id] }));
      const erasure = erasureOf({ ids: [[original, copy.id, newId][place]] });

      expect(await operations.preview(erasure)).toMatchObject({ total: 3, sideEffects: { endedHolds: 1 } });
      await operations.run(erasure);

      expect([await leftIn(target), await leftIn(queue), await workOff(here, queue)]).toEqual([
        [],
        [next.id],
        [next.id],
      ]);
    },
  );

  it('follows tasks that are restarted, forwarded, completed, discarded or moved while it runs', async () => {
    const [queue, target] = [await here.makeQueue(), await here.makeQueue()];
    const threadId = freshName('thread');
    const dead = await makeDead(here, queue, [{}]);
    const [, , , moved] = await here.enqueueBatch(queue, [{}, {}, { threadId }, {}, ...lastInLine]);
    const next = await here.enqueue(target, { threadId });

    const erasure = await interrupted(erasureOf({ queue }), async () => {
      const [forwarded, completed, discarded] = await here.dequeue(queue, { max: 3 });
      await here.restart({ ids: dead });
      await here.complete([completed]);
      await here.putQueue(queue, forwardingTo(target));
      await here.fail([forwarded], { retryable: false });
      await here.putQueue(queue, { deadLetter: { mode: 'discard' }, onDeath: 'hold' });
      await here.fail([discarded], { retryable: false });
      await operations.run({ action: 'move', toQueue: target, filter: { ids: [moved.id] } });
    });

    expect(erasure).toMatchObject({ done: 10, failed: 0 });
    expect([await leftIn(queue), await workOff(here, target)]).toEqual([[], [next.id]]);
  });

  it('leaves nothing while workers fail and forward its tasks', async () => {
    const target = await here.makeQueue({ maxAttempts: 1 });
    const queue = await here.makeQueue({
      ...forwardingTo(target),
      onDeath: 'hold',
      maxAttempts: 2,
      backoff: noBackoff,
    });
    await here.enqueueBatch(
      queue,
      Array.from({ length: 400 }, (_, index) => ({ threadId: `${queue}-${index % 200}` })),
    );
    const ended = new AbortController();
    const work = async (name: string) => {
      while (!ended.signal.aborted) {
        const held = await here.dequeue(name, { max: 10, waitMs: 50 });
        if (held.length > 0) await here.fail(held);
      }
    };
    const [erasure] = await Promise.all([
      operations.run(erasureOf({ queue })).finally(() => ended.abort()),
      ...[queue, queue, target].map(work),
    ]);

    expect([erasure.failed, await leftIn(queue), await leftIn(target)]).toEqual([0, [], []]);
    expect(await operations.preview({ action: 'skip', filter: { queue } })).toMatchObject({ total: 0 });
  });

  it('A5: takes reserved tasks, and the others of the thread keep their order', async () => {
    const queue = await here.makeQueue({ lookahead: 10 });
    const given = ['kept', 'erased', 'kept'].map((type) => ({ type, threadId: queue }));
    const [, reserved, last] = await here.enqueueBatch(queue, given);
    const running = await here.takeOne(queue, { lookahead: 10 });
    expect(await here.task(reserved.id)).toHaveProperty('reserved');

    await operations.run(erasureOf({ queue, type: 'erased' }));

    expect(await here.complete([running])).toMatchObject([{ status: 'ok' }]);
    expect(await workOff(here, queue)).toEqual([last.id]);
  });

  it.each([
    ['restart', 'task_not_found'],
    ['retry', 'hold_changed'],
    ['skip', 'hold_changed'],
  ] as const)('takes the tasks of a paused %s, whose undo brings nothing back', async (action, code) => {
    const queue = await here.makeQueue({ onDeath: 'hold' });
    const threads = Array.from({ length: 6 }, () => ({ threadId: freshName('thread') }));
    await makeDead(here, queue, threads);

    const other = await interrupted({ action, filter: { queue } }, () =>
      operations.run(erasureOf({ queue })),
    );

    expect(other).toMatchObject({ failures: [{ code }], verified: { waiting: 0 } });
    expect(await operations.undo(other.id)).toMatchObject({ undone: 0 });
    expect(await leftIn(queue)).toEqual([]);
    await here.enqueueBatch(queue, threads);
    expect(await workOff(here, queue)).toHaveLength(6);
  });

  it('takes a task during its push, which a late failure does not bring back', async () => {
    const { queue, deliveries } = await makePush(
      ({ task, response }) => task.type === 'kept' && response.end(),
    );
    const given = ['erased', 'erased', 'kept'].map((type) => ({ type, threadId: queue }));
    const [first, , last] = await here.enqueueBatch(queue, given);
    await until('the first delivery', () => deliveries.length === 1);

    await operations.run(erasureOf({ queue, type: 'erased' }));
    deliveries[0].response.writeHead(500).end();

    await untilState(last.id, 'COMPLETED');
    expect([deliveries.map(({ task }) => task.id), await leftIn(queue)]).toEqual([
      [first.id, last.id],
      [last.id],
    ]);
  });

  it('leaves a manual hold, and the hold of another task', async () => {
    const queue = await here.makeQueue({ onDeath: 'hold' });
    const threads = [freshName('failed'), freshName('manual')];
    await makeDead(here, queue, [{ threadId: threads[0] }]);
    await here.enqueueBatch(
      queue,
      threads.flatMap((threadId) => [{ threadId, type: 'erased' }, { threadId }]),
    );
    await here.command(threads[1], 'hold', { reason: 'an audit' });

    expect(await operations.run(erasureOf({ queue, type: 'erased' }))).not.toHaveProperty('sideEffects');
    expect(await here.dequeue(queue)).toEqual([]);
  });

  it('J3: closes a join that waits only for its dead task', async () => {
    const queue = await here.makeQueue();
    const { joinId, finalQueue } = await makeJoin(queue, 2);
    await here.complete([await here.takeOne(queue)]);
    await here.fail([await here.takeOne(queue)], { retryable: false });

    const { sideEffects } = await operations.run(erasureOf({ joinId }));

    expect(sideEffects).toEqual({ leaveJoin: 1, closedJoins: { count: 1, sample: [joinId] } });
    await until('the final task', async () => (await leftIn(finalQueue)).length === 1);
  });

  it('follows no task into a queue that its creator does not cover', async () => {
    const foreign = await here.makeQueue();
    const queue = await here.makeQueue(forwardingTo(foreign));
    await makeDead(here, queue, [{}]);
    const [moved] = await here.enqueueBatch(queue, [{}, ...lastInLine]);
    const move = () => operations.run({ action: 'move', toQueue: foreign, filter: { ids: [moved.id] } });

    const erasure = await interrupted(
      { ...erasureOf({}), maxCount: 1_000 },
      move,
      new OperationCalls(await callerForQueues(spool, [queue])),
    );

    expect(erasure).toMatchObject({
      queues: [queue],
      done: 6,
      failures: [{ code: 'task_not_found', count: 1 }],
    });
    expect(await leftIn(foreign)).toHaveLength(2);
    const stranger = new OperationCalls(await callerForQueues(spool, ['no-queue']));
    expect(await stranger.run(erasureOf({ ids: [moved.id] }))).toMatchObject({ total: 0 });
  });

  it('refuses filters of one state, and shared threads to a key without them', async () => {
    for (const filter of [{ phase: 'ready' }, { errorType: 'Late' }] as const)
      expect((await spool.call('POST', '/v1/operations', erasureOf(filter))).body).toMatchObject({
        code: 'validation_failed',
      });
    const { queue } = await here.makePair();
    const request = { name: 'alone', scopes: ['operate'], queues: [queue], sharesThreads: false };
    const { key } = parseResponse(createdApiKey, 201, await spool.call('POST', '/v1/api-keys', request));
    expect((await spool.callWith(key)('POST', '/v1/operations', erasureOf({ queue }))).status).toBe(403);
  });

  it('counts the tasks of a tag that is too common for a list of ids', async () => {
    const tag = await here.makeQueue();
    await makeDead(here, tag, [{ tags: [tag] }, {}]);
    for (let batch = 0; batch < 5; batch += 1) await here.enqueueBatch(tag, repeat(1_000, { tags: [tag] }));
    expect(await operations.preview(erasureOf({ tag }))).toMatchObject({ total: 5_001 });
  });
});

describe('The filter by join', () => {
  it('selects the dead, enqueued and cancelled tasks of one join', async () => {
    const queue = await here.makeQueue();
    const [{ joinId }] = [await makeJoin(queue, 2), await makeJoin(queue, 3)];
    await here.fail(await here.dequeue(queue, { max: 4 }), { retryable: false });
    const filter = { joinId };
    const foreseen = async (request: object) =>
      (await here.post(forecast, '/v1/forecast', request)).taskIds.length;

    expect(await foreseen({ action: 'restart', filter })).toBe(2);
    expect(await operations.run({ action: 'restart', filter })).toMatchObject({ filter, done: 2 });
    expect(await foreseen({ action: 'delete', filter })).toBe(2);
    for (const action of ['cancel', 'restore'] as const)
      expect(await operations.run({ action, filter })).toMatchObject({ done: 2 });
  });
});

describe('An erasure of final tasks (R32)', () => {
  const openJoin = async (members: object[], task: object, waitForDead = false) => {
    const [queue, finalQueue] = [await here.makeQueue(), await here.makeQueue()];
    const response = await spool.call('POST', `/v1/queues/${queue}/tasks/batch`, {
      tasks: members.map((member) => ({ payload: 1, ...member })),
      join: { name: 'report', task: { queue: finalQueue, payload: 'Ann Lee', ...task }, waitForDead },
    });
    const id = parseResponse(routes.enqueueBatch.responses[201], 201, response).join?.id;
    // A preview covers only what is older than itself, and the clock of seekdb moves every 10 ms.
    const older = `SELECT id FROM joins WHERE id = ${id} AND created_at < NOW(3)`;
    await until('a later time', async () => (await readRows(spool, older)).length > 0);
    return { id, queue, finalQueue };
  };
  const rowOf = async (id) => (await readRows(spool, `SELECT * FROM joins WHERE id = ${id}`))[0];
  const untilEnded = (id) => until('the end of the join', async () => (await rowOf(id)).closed_at !== null);

  it.each(['tag', 'threadId', 'limitKey', 'type'])('takes the final task of a %s', async (name) => {
    const mark = freshName('ann');
    const given = { tags: ['other', mark], threadId: mark, limitKey: mark, type: mark };
    const join = await openJoin([given, given], given);
    const near = `${mark}A`;
    const other = await openJoin([{}], {
      tags: [mark.toUpperCase()],
      threadId: near,
      limitKey: near,
      type: near,
    });

    const preview = await operations.preview(erasureOf({ [name]: mark }));
    expect(preview).toMatchObject({ total: 3, eligible: 3, withoutThread: 0 });
    expect(preview.queues).toContainEqual({ queue: join.finalQueue, count: 1, paused: false });
    expect(preview.sideEffects).toEqual({ erasedFinalTasks: { count: 1, sample: [join.id] } });
    const erasure = await operations.run(erasureOf({ [name]: mark }));

    expect(erasure).toMatchObject({ total: 3, done: 3, failed: 0, sideEffects: preview.sideEffects });
    expect((await operations.allTasks(erasure.id)).at(-1)).toMatchObject({ id: null, outcome: 'deleted' });
    await untilEnded(join.id);
    expect(await leftIn(join.finalQueue)).toEqual([]);
    expect(await rowOf(join.id)).toMatchObject({ name: null, final_task: '{}', final_payload: '' });
    expect(await rowOf(other.id)).toMatchObject({ state: 'open' });
  });

  it('takes a final task whose members do not match, and lets them run', async () => {
    const tag = freshName('ann');
    const join = await openJoin([{}], { tags: [tag] });
    expect(await operations.preview(erasureOf({ tag }))).toMatchObject({ total: 1, withoutThread: 1 });
    expect(await operations.run(erasureOf({ tag }))).toMatchObject({ total: 1, done: 1, state: 'completed' });
    await here.complete([await here.takeOne(join.queue)]);
    await untilEnded(join.id);
    expect(await leftIn(join.finalQueue)).toEqual([]);
  });

  it('takes the final task of a join that waits for a dead task', async () => {
    const tags = [freshName('ann')];
    const join = await openJoin([{ tags, maxAttempts: 1 }], { tags }, true);
    await here.fail([await here.takeOne(join.queue)]);
    expect(await operations.run(erasureOf({ tag: tags[0] }))).toMatchObject({ total: 2, done: 2 });
    await untilEnded(join.id);
    expect(await leftIn(join.finalQueue)).toEqual([]);
  });

  it('takes the final task before workers finish the members', async () => {
    const tags = [freshName('ann')];
    const join = await openJoin(repeat(3, { tags }), { tags });
    await interrupted(erasureOf({ tag: tags[0] }), async () => {
      await workOff(here, join.queue);
      await untilEnded(join.id);
      expect(await leftIn(join.finalQueue)).toEqual([]);
    });
  });

  it('takes a final task that was enqueued after the time of the preview, but none of a later join', async () => {
    const tags = [freshName('ann')];
    const join = await openJoin([{}], { tags });
    await byHand(spool, 'UPDATE joins SET created_at = created_at - INTERVAL 1 SECOND WHERE id = ?', [
      join.id,
    ]);
    const { takenAt } = await operations.preview(erasureOf({ tag: tags[0] }));
    const [closed, open] = [await openJoin([{}], { tags }), await openJoin([{}], { tags })];
    for (const { id, queue } of [join, closed]) {
      await workOff(here, queue);
      await untilEnded(id);
    }

    expect(await operations.run(erasureOf({ tag: tags[0], to: takenAt }))).toMatchObject({ total: 1 });
    expect(await leftIn(join.finalQueue)).toEqual([]);
    expect(await leftIn(closed.finalQueue)).toHaveLength(1);
    expect(await rowOf(open.id)).toMatchObject({ state: 'open' });
  });

  it('leaves no final task of joins that close while it starts', async () => {
    const tags = [freshName('ann')];
    const joins = [];
    for (let count = 0; count < 6; count += 1) joins.push(await openJoin([{}], { tags }));
    await workOff(here, joins[0].queue);
    const [erasure] = await Promise.all([
      operations.run(erasureOf({ tag: tags[0] })),
      ...joins.map(({ queue }) => workOff(here, queue)),
    ]);
    expect(erasure).toMatchObject({ total: 6, done: 6 });
    for (const { id, finalQueue } of joins) {
      await untilEnded(id);
      expect(await leftIn(finalQueue)).toEqual([]);
    }
  });

  it('keeps a final task in a queue that its creator does not cover, and says that the join closes', async () => {
    const tags = [freshName('ann')];
    const join = await openJoin([{ tags }], { tags });
    const limited = new OperationCalls(await callerForQueues(spool, [join.queue]));
    expect(await limited.preview(erasureOf({ tag: tags[0] }))).toMatchObject({
      total: 1,
      sideEffects: { closedJoins: { sample: [join.id] } },
    });
  });

  it('names the follow-ups and the schedules that stay', async () => {
    const queue = await here.makeQueue();
    const tags = [freshName('ann')];
    await here.enqueue(queue, { tags });
    const { id, leaseToken } = await here.takeOne(queue);
    const followUps = [{ payload: 1, tags }, { payload: 2 }, { payload: 3 }];
    await spool.call('POST', `/v1/tasks/${id}/complete`, { leaseToken, followUps });
    const [gone, stays] = await leftIn(queue);
    await spool.call('DELETE', `/v1/tasks/${gone}`);
    const schedule = { queue, task: { payload: 1, tags }, specs: [{ cron: '@yearly' }] };
    await spool.call('PUT', `/v1/schedules/${tags[0]}`, schedule);

    expect((await operations.preview(erasureOf({ tag: tags[0] }))).sideEffects).toEqual({
      remainingFollowUps: { count: 1, sample: [stays] },
      remainingSchedules: { count: 1, sample: tags },
    });
    expect((await operations.preview(erasureOf({ ids: [id] }))).sideEffects).toMatchObject({
      remainingFollowUps: { count: 2 },
    });
  });
});
