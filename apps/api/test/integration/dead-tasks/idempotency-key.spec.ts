import { describe, expect, it } from '@jest/globals';
import { makeDead, setUpOperations } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { noBackoff, okOf } from '@spool/test-bed/support/task-calls.js';

const { here, operations } = setUpOperations();

const keyOf = async (id: string) => (await here.task(id)).idempotencyKey;
const restart = async (id: string) => okOf(await here.restart({ ids: [id] })).newId;

describe("R9: A task's idempotency key", () => {
  it('is made of its id and the time of its enqueue, also for a reserved task', async () => {
    const [queue, threadId] = [await here.makeQueue({ lookahead: 1 }), freshName('thread')];
    const tasks = await here.enqueueBatch(queue, [{ threadId }, { threadId }]);
    const { idempotencyKey, reservation } = await here.takeOne(queue, { lookahead: 1 });
    const stored = await Promise.all(tasks.map(({ id }) => here.task(id)));
    expect([idempotencyKey, reservation?.[0]?.idempotencyKey]).toEqual(
      stored.map(({ id, enqueuedAt }) => `task_${id}_${Date.parse(enqueuedAt)}`),
    );
  });

  it('survives retries, restarts, an undo, a move, a forward and the deletion of all old records', async () => {
    const last = await here.makeQueue({ maxAttempts: 1 });
    const forwarding = await here.makeQueue({ deadLetter: { mode: 'forward', queue: last } });
    const queue = await here.makeQueue({ maxAttempts: 2, backoff: noBackoff });
    const { id, idempotencyKey } = await here.enqueue(queue);
    const attempted = new Set<string>();
    const failTwice = async (from: string) => {
      for (const _ of [1, 2]) await failOnce(from);
    };
    const failOnce = async (from: string) => {
      const task = await here.takeOne(from);
      expect(task.idempotencyKey).toBe(idempotencyKey);
      await here.fail([task], { retryAfterMs: 0 });
      attempted.add(task.id);
      return task.id;
    };
    await failTwice(queue);
    await restart(id);
    await failTwice(queue);
    await operations.undo((await operations.run({ action: 'restart', filter: { queue } })).id);
    await operations.run({ action: 'restart', filter: { queue } });
    await operations.run({ action: 'move', filter: { queue }, toQueue: forwarding });
    await failTwice(forwarding);
    const forwarded = await failOnce(last);
    await here.delete([...attempted].filter((earlier) => earlier !== forwarded));
    await restart(forwarded);
    const completed = await here.takeOne(last);
    await here.complete([completed], { followUps: [{ payload: 1 }] });
    expect(await keyOf(completed.id)).toBe(idempotencyKey);
    expect((await here.takeOne(last)).idempotencyKey).not.toBe(idempotencyKey);
  });

  it.each([
    ['survives a replacement with the same payload', 1, true],
    ['changes with a replaced payload', 2, false],
  ])('%s', async (_, payload, isKept) => {
    const queue = await here.makeQueue();
    const replacing = { dedupKey: 'order', dedupMode: 'replace' } as const;
    const { idempotencyKey } = await here.enqueue(queue, { payload: 1, ...replacing });
    await here.call('POST', `/v1/queues/${queue}/tasks`, { payload, ...replacing });
    const task = await here.takeOne(queue);
    expect([task.payload, task.idempotencyKey === idempotencyKey]).toEqual([payload, isKept]);
  });

  it.each([
    ['the same text', '{"name":"ü","cents":[1990,0.5]}', true],
    ['other white space, escapes and order', '{ "cents": [1990.0, 5e-1], "name": "\\u00fc" }', true],
    ['another amount', '{"name":"ü","cents":[1991,0.5]}', false],
    ['a string for a number', '{"name":"ü","cents":["1990",0.5]}', false],
    ['null', 'null', false],
  ])('after an edit to %s', async (_, payload, isKept) => {
    const queue = await here.makeQueue();
    const [id = ''] = await makeDead(here, queue, [{ payload: { name: 'ü', cents: [1990, 0.5] } }]);
    await here.call('POST', '/v1/dead-tasks/restart', `{"ids":["${id}"],"payload":${payload}}`);
    const edited = await here.takeOne(queue);
    expect(edited.idempotencyKey === (await keyOf(id))).toBe(isKept);
    await here.fail([edited], { retryable: false });
    expect(await keyOf(await restart(edited.id))).toBe(edited.idempotencyKey);
  });

  it('changes with the last digit of a number that a double cannot hold', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const exact = { 'spool-numbers': 'exact' };
    const { body } = await here.call(
      'POST',
      `/v1/queues/${queue}/tasks`,
      '{"payload":9007199254740993}',
      exact,
    );
    await here.fail([await here.takeOne(queue)]);
    await here.call(
      'POST',
      '/v1/dead-tasks/restart',
      `{"ids":["${String(body.id)}"],"payload":9007199254740992}`,
      exact,
    );
    expect((await here.takeOne(queue)).idempotencyKey).not.toBe(body.idempotencyKey);
  });
});
