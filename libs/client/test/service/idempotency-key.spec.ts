import { describe, expect, it } from '@jest/globals';
import { idempotencyKeyOf, JsonText, SpoolClient, Worker } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool({ atEnd: expectConsistent });

describe.each([
  ['the service', () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey })],
  ['MemorySpool', () => new MemorySpool().client],
])('The idempotency key in %s', (_name, connect) => {
  const setUp = () => {
    const client = connect().child({ json: 'text' });
    const { queues, tasks, deadTasks } = client;
    const failNext = async (queue: string, retryable = false) => {
      const [task] = (await tasks.dequeue(queue, { workerId: 'w', waitMs: 20_000 })).tasks;
      if (task === undefined) throw new Error(`${queue} has no task.`);
      const { id, leaseToken } = task;
      await tasks.fail(id, { leaseToken, error: { message: 'No.' }, retryable, retryAfterMs: 0 });
      return task;
    };
    return { client, queues, tasks, deadTasks, failNext };
  };

  it('stays through a retry, restarts and a forward', async () => {
    const { queues, tasks, deadTasks, failNext } = setUp();
    const { name: parked } = await queues.put(freshName('parked'));
    const { name } = await queues.put(freshName('queue'));
    const enqueued = await tasks.enqueue(name, { payload: 1 });
    const first = await failNext(name, true);
    const retried = await failNext(name);
    await queues.patch(name, { deadLetter: { mode: 'forward', queue: parked } });
    await deadTasks.restart({ ids: [retried.id] });
    const restarted = await failNext(name);
    const forwarded = await failNext(parked);
    await deadTasks.restart({ ids: [forwarded.id] });
    const last = await failNext(parked);

    const { items: listed } = await deadTasks.list({ queue: parked });
    const seen = [enqueued, first, retried, restarted, forwarded, last, await tasks.get(last.id), ...listed];
    expect(new Set(seen.map(({ id }) => id)).size).toBe(4);
    expect(seen.map(({ idempotencyKey }) => idempotencyKey)).toEqual(
      Array(8).fill(`task_${first.id}_${Date.parse(first.enqueuedAt)}`),
    );
  });

  it.each([
    ['stays', '{"a":1,"b":{"c":2,"d":3}}', '{ "b": {"d":3,"c":2}, "a": 1 }'],
    ['stays', '[19.90,"é"]', '[19.9,"\\u00e9"]'],
    ['changes', '{"cents":500}', '{"cents":700}'],
    ['changes', '[1,2]', '[2,1]'],
    ['changes', '1', '"1"'],
    ['changes', '9007199254740993', '9007199254740992'],
    ['changes', '{"a":null}', '{}'],
    ['changes', '0', 'null'],
  ])('%s when a restart edits %s into %s', async (outcome, before, after) => {
    const { queues, tasks, deadTasks, failNext } = setUp();
    const { name } = await queues.put(freshName('queue'));
    await tasks.enqueue(name, { payload: new JsonText(before) });
    const dead = await failNext(name);
    await deadTasks.restart({ ids: [dead.id], payload: new JsonText(after) });
    const edited = await failNext(name);
    await deadTasks.restart({ ids: [edited.id] });

    const { id, enqueuedAt } = outcome === 'stays' ? dead : edited;
    const key = `task_${id}_${Date.parse(enqueuedAt)}`;
    expect([edited, await failNext(name)].map(idempotencyKeyOf)).toEqual([key, key]);
  });

  it('reaches the handlers of restarted tasks in a queue with lookahead', async () => {
    const { client, queues, tasks, deadTasks, failNext } = setUp();
    const { name } = await queues.put(freshName('queue'), { lookahead: 5 });
    await tasks.enqueueBatch(
      name,
      [1, 2, 3].map((payload) => ({ payload, threadId: name })),
    );
    const dead = [await failNext(name), await failNext(name), await failNext(name)];
    await deadTasks.restart({ ids: dead.map(({ id }) => id) });
    const keys: string[] = [];
    const worker = new Worker({ client, queue: name, handlers: (task) => keys.push(idempotencyKeyOf(task)) });
    await worker.start();
    await until('the three runs', () => keys.length === 3).finally(() => worker.stop());

    expect(keys).toEqual(dead.map(idempotencyKeyOf));
    expect(new Set(keys).size).toBe(3);
  });
});
