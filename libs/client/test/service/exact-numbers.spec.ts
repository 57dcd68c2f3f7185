// @nightly It tests an optional feature.
import { beforeEach, describe, expect, it } from '@jest/globals';
import { defineJobs, JsonBody, JsonText, SpoolClient, Worker, type WorkerBehaviour } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import * as fc from 'fast-check';
import { z } from 'zod';

const spool = setUpSpool();

const id = '1541815603606036481';
const order = new JsonText(`{"id":${id},"price":19.90}`);
const parsedOrder = { id, price: 19.9 };
const spelling = fc.stringMatching(/^-?(0|[1-9]\d{0,20})(\.\d{1,20}0{0,2})?([eE][+-]?\d{1,3})?$/);
let queues = 0;

describe.each([
  ['MemorySpool', () => new MemorySpool().client],
  ['the service', () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey })],
])('Exact numbers in %s', (_name, connect) => {
  let client: SpoolClient;
  let texts: SpoolClient;
  let queue: string;

  beforeEach(async () => {
    client = connect();
    texts = client.child({ json: 'text' });
    queue = `numbers-${(queues += 1)}`;
    await client.queues.put(queue, { lookahead: 20, retention: { completedMs: 3_600_000 } });
  });

  const work = async (by: SpoolClient, handlers: WorkerBehaviour['handlers'], count: number) => {
    const worker = new Worker({ client: by, queue, handlers });
    const events: string[] = [];
    let settled = 0;
    worker.on('settled', () => (settled += 1));
    for (const name of ['error', 'failed', 'resultDropped'] as const)
      worker.on(name, () => events.push(name));
    await worker.start();
    await until('the settlements', () => settled >= count).finally(() => worker.stop());
    return events;
  };

  it('keep any spelling, and are strings only where Spool refuses them without the header', async () => {
    const edges = ['-0', '-0.0', '1.0', '1E2', '1e400', '1e-400', '9007199254740993', '9'.repeat(1_000)];
    const check = async (number: string) => {
      const payload = new JsonText(number);
      const task = await texts.tasks.enqueue(queue, { payload });
      const isRefused = await client.tasks.enqueue(queue, new JsonBody(`{"payload":${number}}`)).then(
        () => false,
        () => true,
      );
      const isZero = /^-?[0.]+(e|$)/i.test(number);
      expect((await texts.tasks.get(task.id)).payload).toStrictEqual(payload);
      expect((await client.tasks.get(task.id)).payload).toBe(isRefused && !isZero ? number : Number(number));
    };
    await fc.assert(fc.property(spelling, check), {
      numRuns: 50,
      examples: edges.map((edge): [string] => [edge]),
    });
  });

  it('pass through a worker with lookahead, into results and follow-ups', async () => {
    const next = `${queue}-next`;
    await client.queues.put(next);
    const payloads = (await fc.sample(spelling, { numRuns: 20 })).map(
      (number) => new JsonText(`[${number}]`),
    );
    const { tasks } = await client.tasks.enqueueBatch(
      queue,
      payloads.map((payload) => ({ payload, threadId: queue })),
    );
    const events = await work(
      texts,
      (task) => {
        if (task.id === tasks.at(-1)?.id) task.followUp({ queue: next, payload: order });
        return task.payload;
      },
      tasks.length,
    );
    const ended = await Promise.all(tasks.map((task) => texts.tasks.waitFor(task.id)));
    expect([ended.map(({ result }) => result), events]).toEqual([payloads, []]);
    expect((await texts.tasks.dequeue(next, { workerId: 'w' })).tasks[0]?.payload).toEqual(order);
  });

  it('reach an ordinary handler without rounding, and stay in its progress', async () => {
    const task = await client.tasks.enqueue(queue, { payload: order });
    const progress = async () => (await texts.tasks.get(task.id)).lease?.progress;
    await work(
      client,
      async (held) => {
        held.progress(order);
        await until('the progress', async () => (await progress()) !== undefined);
        return [held.payload, await progress()];
      },
      1,
    );
    expect((await texts.tasks.get(task.id)).result).toEqual(JsonText.from([parsedOrder, order]));
  });

  it('let no result change the meaning of another', async () => {
    const results = [
      order,
      2 ** 60,
      [order, 2 ** 60],
      7,
      new JsonText('{"a":1, "a":1.0}'),
      new JsonText('1'.repeat(1_001)),
    ];
    const { tasks } = await client.tasks.enqueueBatch(
      queue,
      results.map((_result, payload) => ({ payload })),
    );
    const events = await work(client, ({ payload }) => results[Number(payload)], tasks.length);
    const stored = await Promise.all(
      tasks.map(async (task) => (await texts.tasks.get(task.id)).result ?? null),
    );
    expect(JsonText.from(stored).text).toBe(`[${order.text},null,null,7,{"a":1.0},null]`);
    expect(events).toEqual(['resultDropped', 'resultDropped', 'resultDropped']);
  });

  it.each([0, 1])(
    'let no merged enqueue change the meaning of another, with %i middleware',
    async (length) => {
      const merging = texts.child({
        mergeEnqueues: true,
        middleware: length === 0 ? [] : [(_call, next) => next()],
      });
      const payloads: unknown[] = [1, order, order, 2 ** 60, 2, [order, 2 ** 60], order];
      const outcomes = await Promise.allSettled(
        payloads.map((payload) => merging.tasks.enqueue(queue, { payload, threadId: queue })),
      );
      const tasks = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? outcome.value : []));
      const stored = await Promise.all(tasks.map(async (task) => (await texts.tasks.get(task.id)).payload));
      expect(stored.map(String)).toEqual(['1', order.text, order.text, '2', order.text]);
      const ids = tasks.map((task) => Number(task.id));
      expect(ids).toEqual(ids.toSorted((left, right) => left - right));
    },
  );

  it('are validated by typed jobs as their handlers get them', async () => {
    const schema = z.object({ id: z.string(), price: z.number() });
    const jobs = defineJobs({ charge: { payload: schema, result: schema } });
    const task = await client.tasks.enqueue(queue, { type: 'charge', payload: order });
    await work(texts, jobs.handlers({ charge: ({ payload }) => payload }), 1);
    expect(await jobs.queue(texts, queue).waitFor('charge', task.id)).toEqual(parsedOrder);
  });

  it('survive a restart, and reach the final task of a join', async () => {
    await client.tasks.enqueueJoin(queue, [{ payload: order, maxAttempts: 1 }], {
      task: { payload: order },
      waitForDead: true,
    });
    const take = async () => {
      const [task] = (await texts.tasks.dequeue(queue, { workerId: 'w', waitMs: 20_000 })).tasks;
      expect(task?.payload).toEqual(order);
      return { id: task?.id ?? '', leaseToken: task?.leaseToken ?? '' };
    };
    const first = await take();
    await client.tasks.failBatch([{ ...first, error: { message: 'No' } }]);
    await client.deadTasks.restart({ ids: [first.id] });
    await client.tasks.completeBatch([await take()]);
    await take();
  });

  it.each([
    ['dedup_conflict', { dedupKey: 'k' }, {}],
    ['idempotency_key_reused', {}, { headers: { 'idempotency-key': 'k' } }],
  ])('give %s for another last digit, but not for another spelling', async (code, fields, options) => {
    const enqueue = (text: string) =>
      client.tasks.enqueue(queue, { ...fields, payload: new JsonText(text) }, options);
    const first = await enqueue(order.text);
    expect((await enqueue(order.text.replace('19.90', '19.9'))).id).toBe(first.id);
    await expect(enqueue(order.text.replace('481', '482'))).rejects.toMatchObject({ code });
  });

  it('leave strings, white space and the other refusals as they are', async () => {
    const enqueue = (text: string) => client.tasks.enqueue(queue, { payload: new JsonText(text) });
    const task = await enqueue('{ "a": "\\u0041\ud800", "b": 1.0 }');
    expect(String((await texts.tasks.get(task.id)).payload)).toBe('{"a":"A\\ud800","b":1.0}');
    const nested = (levels: number) => `${'['.repeat(levels)}1.0${']'.repeat(levels)}`;
    await enqueue(nested(100));
    for (const text of ['{"a":1.0,"a":2}', '1'.repeat(1_001), nested(101)])
      await expect(enqueue(text)).rejects.toMatchObject({ code: 'validation_failed' });
    await expect(client.tasks.enqueue(queue, { payload: [1, 2 ** 60] })).rejects.toMatchObject({
      errors: [{ path: '/payload/1', message: expect.stringContaining('Spool-Numbers: exact') }],
    });
  });
});
