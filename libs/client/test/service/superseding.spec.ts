import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();
const hourMs = 3_600_000;
const error = { message: 'Down.' };

const service = () => ({ client: new SpoolClient({ url: spool.url, apiKey: spool.apiKey }), advance: pause });

describe.each([
  ['the service', service],
  ['MemorySpool', () => new MemorySpool()],
])('The newest version in %s', (_name, connect) => {
  const begin = async (configuration = {}) => {
    const connected = connect();
    const { queues, tasks } = connected.client;
    const { name } = await queues.put(freshName('queue'), configuration);
    const write = (payload, more = {}) =>
      tasks.enqueue(name, { payload, threadId: name, dedupKey: 'record', dedupMode: 'replace', ...more });
    const take = async () => (await tasks.dequeue(name, { workerId: 'w' })).tasks[0];
    return { tasks, write, take, advance: (ms) => connected.advance(ms) };
  };

  it('cancels a task that waits for its retry, also after the window', async () => {
    const { tasks, write, take, advance } = await begin();
    await write(1, { dedupWindowMs: 1 });
    const { id, leaseToken } = await take();
    await tasks.fail(id, { leaseToken, error, retryAfterMs: hourMs });
    await advance(20);
    const newer = await write(2);
    expect(await tasks.get(id)).toMatchObject({ state: 'CANCELLED', supersededBy: newer.id });
    expect(await take()).toMatchObject({ id: newer.id, payload: 2 });
  });

  it.each([
    ['fail', { error, retryable: false }],
    ['release', {}],
  ])('cancels a running task at its %s', async (call, body) => {
    const { tasks, write, take } = await begin();
    await write(1);
    const { id, leaseToken } = await take();
    const newer = await write(2);
    expect(await tasks.get(id)).toMatchObject({ state: 'IN_PROGRESS', supersededBy: newer.id });
    expect(await tasks[call](id, { leaseToken, ...body })).toMatchObject({ outcome: 'cancelled' });
    expect(await tasks.get(id)).toMatchObject({ state: 'CANCELLED', supersededBy: newer.id, attempt: 1 });
    expect(await take()).toMatchObject({ id: newer.id });
  });

  it('gives a released task a new idempotency key with its new payload', async () => {
    const { tasks, write, take } = await begin();
    await write(1);
    const { id, leaseToken, idempotencyKey } = await take();
    await tasks.release(id, { leaseToken });
    expect(await write(1)).toMatchObject({ id, idempotencyKey });
    expect(await write(2)).toMatchObject({ id, payload: 2 });
    expect((await take()).idempotencyKey).not.toBe(idempotencyKey);
  });

  it.each([
    [0, 2],
    [hourMs, 'other'],
  ])('with strict order and a delay of %d ms lets %j run next', async (delayMs, next) => {
    const { tasks, write, take } = await begin({ retryOrder: 'block' });
    await write(1);
    const { id, leaseToken } = await take();
    await write('other', { dedupKey: 'other' });
    await write(2, { delayMs });
    await tasks.fail(id, { leaseToken, error });
    expect(await take()).toMatchObject({ payload: next });
  });

  it('lets a running task complete', async () => {
    const { tasks, write, take } = await begin();
    await write(1);
    const { id, leaseToken } = await take();
    await write(2);
    await tasks.complete(id, { leaseToken });
    const { state, supersededBy } = await tasks.get(id);
    expect([state, supersededBy]).toEqual(['COMPLETED', undefined]);
  });

  it('leaves a task of another type', async () => {
    const { tasks, write, take } = await begin();
    await write(1);
    const { id, leaseToken } = await take();
    await write(2, { type: 'other' });
    expect(await tasks.fail(id, { leaseToken, error })).toMatchObject({ outcome: 'retrying' });
  });

  it('is due at most maxDelayMs after the first enqueue', async () => {
    const { write, advance } = await begin();
    const debounce = { dedupMode: 'debounce', delayMs: 2 * hourMs, maxDelayMs: hourMs };
    const first = await write(1, debounce);
    expect(Date.parse(first.scheduledAt) - Date.parse(first.enqueuedAt)).toBe(hourMs);
    await advance(20);
    expect(await write(2, debounce)).toMatchObject({ id: first.id, scheduledAt: first.scheduledAt });
  });

  it('is not replaced by a row that is sent again within its window', async () => {
    const { tasks, write, advance } = await begin();
    const { id } = await write(1, { outboxKey: 'a' });
    await write(2, { outboxKey: 'record', outboxWindowMs: 1 });
    await write(3, { outboxKey: 'c' });
    expect(await write(1, { outboxKey: 'a' })).toMatchObject({ id, deduplicated: true });
    await expect(write(4, { outboxKey: 'a' })).rejects.toMatchObject({ code: 'dedup_conflict' });
    expect(await tasks.get(id)).toMatchObject({ payload: 3 });
    await advance(20);
    expect(await write(5, { outboxKey: 'record' })).toMatchObject({ id, payload: 5 });
  });
});

it('A lapse cancels a superseded task in MemorySpool', async () => {
  const memory = new MemorySpool({ queues: { crm: {} } });
  const write = (payload) =>
    memory.client.tasks.enqueue('crm', { payload, dedupKey: 'a', dedupMode: 'replace' });
  await write(1);
  await memory.client.tasks.dequeue('crm', { workerId: 'w' });
  const { id } = await write(2);
  memory.advance(hourMs);
  expect(memory.tasks('crm')).toMatchObject([
    { state: 'CANCELLED', supersededBy: id },
    { state: 'ENQUEUED' },
  ]);
});

describe.each([
  ['the service', service],
  ['MemorySpool', () => new MemorySpool()],
])('The order of a thread with versions in %s (D2)', (_name, connect) => {
  const strict = { retryOrder: 'block', onDeath: 'hold' };

  /** A thread with these payloads, all of one millisecond. A payload that begins with "charge" has the dedup key. */
  const begin = async (settings, payloads, mode = { dedupMode: 'replace' }) => {
    const { queues, tasks, deadTasks } = connect().client;
    const { name } = await queues.put(freshName('queue'), { lookahead: 9, ...settings });
    const taskOf = (payload) => ({
      payload,
      threadId: name,
      ...(payload.startsWith('charge') && { dedupKey: 'charge', ...mode }),
    });
    const { tasks: enqueued } = await tasks.enqueueBatch(name, payloads.map(taskOf));
    const take = async (more = {}) => (await tasks.dequeue(name, { workerId: 'w', ...more })).tasks[0];
    const drain = async () => {
      const task = await take();
      if (task === undefined) return [];
      await tasks.complete(task.id, { leaseToken: task.leaseToken });
      return [task.payload, ...(await drain())];
    };
    return {
      name,
      tasks,
      deadTasks,
      enqueued,
      take,
      drain,
      write: (payload) => tasks.enqueue(name, taskOf(payload)),
    };
  };

  it.each([
    ['replace with strict order', strict, undefined, ['charge 2', 'ship']],
    ['debounce with strict order', strict, { dedupMode: 'debounce', delayMs: 0 }, ['ship', 'charge 2']],
    ['replace without strict order', {}, undefined, ['ship', 'charge 2']],
  ])(
    'after %s is the same whether the older task fails before or after it',
    async (_, settings, mode, order) => {
      for (const failsFirst of [true, false]) {
        const { tasks, take, write, drain } = await begin(settings, ['charge 1', 'ship'], mode);
        const { id, leaseToken } = await take();
        const fail = () => tasks.fail(id, { leaseToken, error, retryAfterMs: hourMs });
        for (const step of failsFirst ? [fail, () => write('charge 2')] : [() => write('charge 2'), fail])
          await step();
        expect(await drain()).toEqual(order);
      }
    },
  );

  it('names the task that takes the front, and leaves that task in its place if the older one completes', async () => {
    const [failing, completing] = [
      await begin(strict, ['charge 1', 'ship']),
      await begin(strict, ['charge 1', 'ship']),
    ];
    const [first, second] = [await failing.take(), await completing.take()];
    const [newer] = [await failing.write('charge 2'), await completing.write('charge 2')];
    expect(await failing.tasks.fail(first.id, { leaseToken: first.leaseToken, error })).toMatchObject({
      promoted: newer.id,
    });
    await completing.tasks.complete(second.id, { leaseToken: second.leaseToken });
    expect(await completing.drain()).toEqual(['ship', 'charge 2']);
  });

  describe.each([
    ['with strict order', strict, ['pack', 'charge 2', 'ship']],
    ['without it', {}, ['pack', 'ship', 'charge 2']],
  ])('%s loses a reserved task that is handed back', (_, settings, order) => {
    it.each([
      ['by a completion', ({ tasks }, { id, leaseToken }) => tasks.complete(id, { leaseToken })],
      [
        'while the lease goes on',
        async ({ tasks, name, enqueued }, { id, leaseToken }) => {
          await tasks.exchange(name, { running: [{ id, leaseToken, handBack: true }] });
          expect(await tasks.get(enqueued[2].id)).toMatchObject({ state: 'CANCELLED' });
          await tasks.complete(id, { leaseToken });
        },
      ],
      ['by a deletion', ({ tasks }, { id }) => tasks.delete(id)],
    ])('%s', async (_how, handBack) => {
      const thread = await begin(settings, ['order', 'pack', 'charge 1', 'ship']);
      const running = await thread.take({ lookahead: 9 });
      await thread.write('charge 2');
      await handBack(thread, running);
      expect(await thread.drain()).toEqual(order);
    });
  });

  it('marks a dead task, and cancels a restart', async () => {
    const { tasks, deadTasks, take, write, drain } = await begin({}, ['charge 1']);
    const die = async () => {
      const { id, leaseToken } = await take();
      await tasks.fail(id, { leaseToken, error, retryable: false });
      return id;
    };
    const deadId = await die();
    const second = await write('charge 2');
    expect(await tasks.get(deadId)).toMatchObject({ state: 'DEAD', supersededBy: second.id });
    await deadTasks.restart({ ids: [await die()] });
    await write('charge 3');
    expect(await drain()).toEqual(['charge 3']);
  });

  it('has one task for a key that a batch repeats, and another idempotency key for each payload', async () => {
    const { enqueued, write, drain } = await begin({}, ['charge 1', 'charge 2']);
    expect(enqueued[1]).toMatchObject({ id: enqueued[0].id, deduplicated: true });
    const keys = [enqueued[1].idempotencyKey];
    for (const payload of ['charge 3', 'charge 3', 'charge 4'])
      keys.push((await write(payload)).idempotencyKey);
    expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 1, 1, 3]);
    expect(await drain()).toEqual(['charge 4']);
  });
});
