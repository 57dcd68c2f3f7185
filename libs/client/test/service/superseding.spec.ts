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
  const begin = async () => {
    const connected = connect();
    const { queues, tasks } = connected.client;
    const { name } = await queues.put(freshName('queue'));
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
