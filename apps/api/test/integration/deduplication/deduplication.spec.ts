// @eachServer The servers differ in how they lock rows.
import { describe, expect, it } from '@jest/globals';
import { enqueuedTask, limits, type NewTaskInput, type Problem } from '@spool/contracts';
import { z } from 'zod';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  parseResponse,
  setUpReplicas,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';
import { deletionOfExpired } from '../../../src/store/sql/deletions.js';

const { spool, here, elsewhere } = setUpReplicas();

/** Enqueues a task that may be a repetition; returns the status and the task. */
const send = async (calls: TaskCalls, queue: string, given: Partial<NewTaskInput>) => {
  const response = await calls.call('POST', `/v1/queues/${queue}/tasks`, { payload: null, ...given });
  return { status: response.status, task: parseResponse(enqueuedTask, response.status, response) };
};

const sendBatch = async (queue: string, given: readonly Partial<NewTaskInput>[]) => {
  const tasks = given.map((one) => ({ payload: null, ...one }));
  const response = await here.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks });
  return parseResponse(z.object({ tasks: z.array(enqueuedTask) }), 201, response).tasks;
};

describe('A dedupKey', () => {
  it('returns the first task in its present state to a later request, and changes nothing', async () => {
    const queue = await here.makeQueue();
    const same = { dedupKey: 'a', payload: 1, type: 'one' };
    const first = await here.enqueue(queue, same);
    const ready = await send(elsewhere, queue, { ...same, maxAttempts: 9 });
    expect(ready).toEqual({ status: 200, task: { ...first, deduplicated: true } });
    const held = await here.takeOne(queue);
    const running = await send(here, queue, same);
    expect(running.task).toMatchObject({ id: first.id, state: 'IN_PROGRESS', deduplicated: true });
    await here.complete([held], { result: 'done' });
    const finished = await send(here, queue, same);
    expect(finished.status).toBe(200);
    expect(finished.task).toMatchObject({ id: first.id, state: 'COMPLETED', payload: 1, result: 'done' });
    expect(idsOf(await here.tasks({ queue }))).toEqual([first.id]);
  });

  it('returns the first task for repetitions within one batch, in request order', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const known = await here.enqueue(queue, { dedupKey: 'known' });
    const tasks = await sendBatch(queue, [
      { dedupKey: 'a', payload: 1, threadId },
      { payload: 2, threadId },
      { dedupKey: 'known' },
      { dedupKey: 'a', payload: 1, threadId },
      { dedupKey: 'b', payload: 5, threadId },
    ]);
    const [a, plain, , , b] = tasks;
    expect(tasks).toMatchObject([
      { payload: 1 },
      { payload: 2 },
      { id: known.id, deduplicated: true },
      { id: a?.id, payload: 1, deduplicated: true },
      { payload: 5 },
    ]);
    for (const fresh of [a, plain, b]) expect(fresh).not.toHaveProperty('deduplicated');
    expect(await here.thread(threadId)).toMatchObject({ size: 3, head: { id: a?.id } });
  });

  it.each<[string, Partial<NewTaskInput>]>([
    ['payload', { payload: { n: 2 } }],
    ['type', { type: 'other' }],
    ['thread', { threadId: 'other' }],
  ])(
    'of a task with another %s is refused, with the id of its first task, and changes nothing',
    async (_, other) => {
      const queue = await here.makeQueue();
      const first = { dedupKey: 'a', payload: { n: 1 }, type: 'one', threadId: freshName('thread') };
      const { id } = await here.enqueue(queue, first);
      const refused = await elsewhere.call<Problem>('POST', `/v1/queues/${queue}/tasks`, {
        ...first,
        ...other,
      });
      expect([refused.status, refused.body.code, refused.body.taskId]).toEqual([409, 'dedup_conflict', id]);
      const batch = { tasks: [{ payload: 1 }, { ...first, ...other }] };
      const refusedBatch = await here.call<Problem>('POST', `/v1/queues/${queue}/tasks/batch`, batch);
      expect([refusedBatch.status, refusedBatch.body.taskId]).toEqual([409, id]);
      expect(idsOf(await here.tasks({ queue }))).toEqual([id]);
      const asked = await send(here, queue, { ...first, ...other, dedupMatch: 'key' });
      expect(asked).toMatchObject({ status: 200, task: { id, payload: { n: 1 }, deduplicated: true } });
      await here.delete([id]);
      expect((await here.call('POST', `/v1/queues/${queue}/tasks`, { ...first, ...other })).status).toBe(409);
    },
  );

  it('of two tasks within one batch refuses the batch', async () => {
    const queue = await here.makeQueue();
    const tasks = [
      { payload: 1, dedupKey: 'a' },
      { payload: 2, dedupKey: 'a' },
    ];
    const refused = await here.call<Problem>('POST', `/v1/queues/${queue}/tasks/batch`, { tasks });
    expect([refused.status, refused.body.code, refused.body.taskId]).toEqual([
      409,
      'dedup_conflict',
      undefined,
    ]);
    expect(await here.tasks({ queue })).toEqual([]);
  });

  it('that an earlier release stored without a digest is compared by itself', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { dedupKey: 'a', payload: 1 });
    await byHand(spool, 'UPDATE dedup_keys SET digest = NULL WHERE task_id = ?', [id]);
    expect(await send(here, queue, { dedupKey: 'a', payload: 2 })).toMatchObject({ status: 200 });
  });

  it('refuses one of two different requests that race on two replicas', async () => {
    const queue = await here.makeQueue();
    const responses = await Promise.all(
      Array.from({ length: 20 }, (_, place) =>
        (place % 2 === 0 ? here : elsewhere).call<Problem>('POST', `/v1/queues/${queue}/tasks`, {
          payload: place % 4,
          dedupKey: 'raced',
        }),
      ),
    );
    const statuses = responses.map(({ status }) => status).toSorted((left, right) => left - right);
    expect(statuses).toEqual([...Array<number>(4).fill(200), 201, ...Array<number>(15).fill(409)]);
    expect(await here.tasks({ queue })).toHaveLength(1);
  });

  it('creates one task for twenty concurrent requests on two replicas', async () => {
    const queue = await here.makeQueue();
    for (let round = 0; round < 5; round += 1) {
      const threadId = freshName('thread');
      const dedupKey = freshName('key');
      const responses = await Promise.all(
        Array.from({ length: 20 }, (_, place) =>
          send(place % 2 === 0 ? here : elsewhere, queue, { dedupKey, threadId }),
        ),
      );
      expect(responses.filter(({ status }) => status === 201)).toHaveLength(1);
      expect(new Set(responses.map(({ task }) => task.id)).size).toBe(1);
      expect(await here.thread(threadId)).toMatchObject({ size: 1 });
    }
  });

  it('does not deadlock batches that hold the same keys in opposite orders', async () => {
    const queue = await here.makeQueue();
    const keys = Array.from({ length: 20 }, () => freshName('key'));
    const batches = Array.from({ length: 10 }, (_, place) => (place % 2 === 0 ? keys : keys.toReversed()));
    const responses = await Promise.all(
      batches.map((batch) =>
        sendBatch(
          queue,
          batch.map((dedupKey) => ({ dedupKey })),
        ),
      ),
    );
    const idsByKey = responses.map((tasks, place) => (place % 2 === 0 ? tasks : tasks.toReversed()));
    for (const tasks of idsByKey) expect(idsOf(tasks)).toEqual(idsOf(idsByKey[0] ?? []));
    expect(await here.tasks({ queue })).toHaveLength(20);
  });

  it('belongs to its queue, and is compared byte by byte', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const keys = ['Key', 'key', 'key ', 'kéy', 'ke\u0301y'];
    for (const dedupKey of keys) {
      expect((await send(here, queue, { dedupKey })).status).toBe(201);
      expect((await send(here, other, { dedupKey })).status).toBe(201);
      expect((await send(here, queue, { dedupKey })).status).toBe(200);
    }
  });

  it('is free after its window, pruned or not', async () => {
    const queue = await here.makeQueue({ dedupWindowMs: 60_000 });
    const age = (id: string, seconds: number) =>
      byHand(spool, 'UPDATE dedup_keys SET expires_at = expires_at - INTERVAL ? SECOND WHERE task_id = ?', [
        seconds,
        id,
      ]);
    const first = await here.enqueue(queue, { dedupKey: 'a' });
    await age(first.id, 45);
    expect((await send(here, queue, { dedupKey: 'a' })).task.id).toBe(first.id);
    await age(first.id, 15);
    const second = await here.enqueue(queue, { dedupKey: 'a' });
    expect((await send(here, queue, { dedupKey: 'a' })).task.id).toBe(second.id);
    await age(second.id, 60);
    await sweepOnce(spool);
    expect((await send(here, queue, { dedupKey: 'a' })).status).toBe(201);
  });

  it('is not pruned when its window was opened again after the prune had seen it expired', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { dedupKey: 'a' });
    const deleted = await spool.database.write(async (sql) => {
      const [row] = await sql.rows<{ id: number }>('SELECT id FROM queues WHERE name = ?', [queue]);
      return await sql.change(
        ...deletionOfExpired('dedup_keys', 'dedup_key')(row?.id ?? 0, [Buffer.from('a')]),
      );
    });
    expect(deleted.affectedRows).toBe(0);
    expect((await send(here, queue, { dedupKey: 'a' })).task.id).toBe(id);
  });

  it.each(['deleted', 'past its retention'])(
    'returns only the id of a first task that is %s',
    async (how) => {
      const queue = await here.makeQueue({ retention: { completedMs: 0 } });
      const { id } = await here.enqueue(queue, { dedupKey: 'a' });
      if (how === 'deleted') await here.delete([id]);
      else await here.complete([await here.takeOne(queue)]);
      expect(await send(here, queue, { dedupKey: 'a' })).toEqual({
        status: 200,
        task: { id, deduplicated: true },
      });
      expect(await here.tasks({ queue })).toEqual([]);
    },
  );

  it('is not used by a rejected batch', async () => {
    const queue = await here.makeQueue();
    const tasks = [
      { payload: 1, dedupKey: 'a' },
      { payload: 2, maxAttempts: -1 },
    ];
    expect((await here.call('POST', `/v1/queues/${queue}/tasks/batch`, { tasks })).status).toBe(400);
    expect((await send(here, queue, { dedupKey: 'a' })).status).toBe(201);
  });
});

describe('A dedupMode', () => {
  const replacing = { dedupKey: 'a', dedupMode: 'replace' } as const;
  const debouncing = { dedupKey: 'a', dedupMode: 'debounce', delayMs: hourMs } as const;

  it('replaces the payload of a waiting task in its place, and enqueues anew once that has started', async () => {
    const queue = await here.makeQueue();
    const member = { ...replacing, threadId: queue };
    const first = await here.enqueue(queue, { ...member, payload: 1 });
    const payload = { text: '"😀\\' };
    expect(await send(elsewhere, queue, { ...member, payload })).toEqual({
      status: 200,
      task: {
        ...first,
        payload,
        deduplicated: true,
        idempotencyKey: expect.not.stringMatching(first.idempotencyKey),
      },
    });
    const running = await here.takeOne(queue);
    const second = await here.enqueue(queue, { ...member, payload: 3 });
    expect((await send(here, queue, { ...member, payload: 4 })).task).toMatchObject({
      id: second.id,
      payload: 4,
    });
    expect((await here.task(running.id)).payload).toEqual(payload);
    await here.delete([first.id, second.id]);
    expect((await send(here, queue, member)).status).toBe(201);
  });

  it('debounces beyond the window, and lets the thread elect again', async () => {
    const queue = await here.makeQueue({ dedupWindowMs: 1 });
    const member = { ...debouncing, threadId: queue };
    const first = await here.enqueue(queue, member);
    const sibling = await here.enqueue(queue, { threadId: queue, delayMs: 2 * member.delayMs });
    await sweepOnce(spool);
    await sendBatch(queue, [
      { ...member, delayMs: 3 * member.delayMs },
      { threadId: freshName('new'), delayMs: member.delayMs },
    ]);
    expect((await here.thread(queue))?.head).toMatchObject({ id: sibling.id });
    await send(here, queue, { ...member, delayMs: 0, payload: 'last' });
    expect(await here.takeOne(queue)).toMatchObject({ id: first.id, payload: 'last' });
  });

  it('leaves one task of racing requests, and the last payload of a batch', async () => {
    const queue = await here.makeQueue();
    const sent = await Promise.all(
      [here, elsewhere, here, elsewhere].map((calls, payload) =>
        send(calls, queue, { ...debouncing, payload }),
      ),
    );
    expect(sent.map(({ task }) => task)).toMatchObject([0, 1, 2, 3].map((payload) => ({ payload })));
    const batch = await sendBatch(
      queue,
      [4, 5].map((payload) => ({ ...debouncing, payload })),
    );
    expect(batch).toMatchObject([{ payload: 5 }, { payload: 5 }]);
    expect(await here.tasks({ queue })).toHaveLength(1);
  });

  it.each([
    ['another thread', { ...replacing, threadId: 'other' }, {}, 'dedup_conflict'],
    ['another type', { ...replacing, type: 'other' }, {}, 'dedup_conflict'],
    ['no key', { dedupMode: 'replace' }, {}, 'validation_failed'],
    ['a debounce without a delay', { ...debouncing, delayMs: undefined }, {}, 'validation_failed'],
    ['a queue without a window', replacing, { dedupWindowMs: 0 }, 'conflict'],
  ])('is refused with %s', async (_, given, configuration, code) => {
    const queue = await here.makeQueue(configuration);
    await here.enqueue(queue, { dedupKey: 'a' });
    expect(
      (await here.call('POST', `/v1/queues/${queue}/tasks`, { payload: 1, ...given })).body,
    ).toMatchObject({ code });
  });
});

describe('An Idempotency-Key', () => {
  const post = (queue: string, { call = here.call, payload = 1, key = queue } = {}) =>
    call('POST', `/v1/queues/${queue}/tasks`, { payload }, { 'idempotency-key': key });

  it('enqueues once for racing requests, also without a window, and belongs to one request of one caller', async () => {
    const queue = await here.makeQueue({ dedupWindowMs: 0 });
    const responses = await Promise.all(
      [here, elsewhere, here, elsewhere].map(({ call }) => post(queue, { call })),
    );
    const [task, ...others] = await here.tasks({ queue });
    expect(others).toEqual([]);
    for (const response of responses)
      expect(response).toMatchObject({ status: 201, body: { id: task?.id, payload: 1 } });
    expect(await post(queue, { payload: 2 })).toMatchObject({
      status: 422,
      body: { code: 'idempotency_key_reused' },
    });
    expect((await post(queue, { payload: 2, call: await callerForQueues(spool, ['*']) })).status).toBe(201);
  });

  it('is free after a refusal and after its expiry, and has a limit of length', async () => {
    const queue = freshName('later');
    const key = 'k'.repeat(limits.idempotencyKeyCharacters);
    expect((await post(queue, { key })).status).toBe(404);
    await here.putQueue(queue);
    expect((await post(queue, { key })).status).toBe(201);
    await byHand(spool, `UPDATE idempotency_keys SET expires_at = '2020-01-01'`);
    await sweepOnce(spool);
    expect((await post(queue, { key, payload: 2 })).status).toBe(201);
    expect((await post(queue, { key: `${key}k` })).status).toBe(400);
  });
});
