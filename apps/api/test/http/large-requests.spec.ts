// @nightly It sends the largest bodies.
import type { Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Problem } from '@spool/contracts';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { ReplicaGroup } from '@spool/test-bed/support/replicas.js';
import { createTestDatabase, freshName, type TestDatabase } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { openRaw, rawPost, sendRaw } from '../support/fuzz-requests.js';

/** The values of the largest batch need more than this, if they are all built. */
const heapMebibytes = 256;
const keepaliveIntervalMs = 100;

let testDatabase: TestDatabase;
let group: ReplicaGroup;
let tasks: TaskCalls;
let url: string;
let apiKey: string;

beforeAll(async () => {
  testDatabase = await createTestDatabase();
  const environment = { NODE_OPTIONS: `--max-old-space-size=${heapMebibytes}` };
  group = await ReplicaGroup.make({ nodeOptions: [], databaseUrl: testDatabase.url, environment });
  const [replica] = await group.start(1);
  if (replica === undefined) throw new Error('There is no replica.');
  url = replica.url;
  apiKey = group.apiKey;
  tasks = new TaskCalls(replica.call);
});

afterAll(async () => {
  await group.close();
  await testDatabase.drop();
});

/** Extends a lease again and again while work runs; throws when the lease is lost. */
const whileLeaseIsKept = async (keepaliveTimeoutMs: number, work: () => Promise<void>): Promise<void> => {
  const queue = freshName('queue');
  await tasks.putQueue(queue, { keepaliveTimeoutMs });
  await tasks.enqueue(queue);
  const held = await tasks.dequeue(queue);
  const state = { isWorking: true };
  const working = work().finally(() => {
    state.isWorking = false;
  });
  while (state.isWorking) {
    expect(await tasks.keepalive(held)).toEqual([expect.objectContaining({ status: 'ok' })]);
    await pause(keepaliveIntervalMs);
  }
  await working;
};

const emptyObjects = (count: number): string => `[${Array.from({ length: count }, () => '{}').join(',')}]`;

describe('A client that sends its whole request before it reads', () => {
  it.each([
    ['far over its limit', 413, (): string => apiKey],
    ['without a valid key', 401, (): string => 'unknown'],
  ])('gets the refusal of a body %s, and no broken pipe', async (_, status, key) => {
    const body = JSON.stringify({ payload: 'x'.repeat(20_000_000) });
    const request = rawPost(key(), '/v1/queues/any/tasks', body).replace(
      'host:',
      'connection: close\r\nhost:',
    );
    expect(await sendRaw(url, request)).toMatch(`HTTP/1.1 ${status} `);
  });
});

describe('A replica with a small heap', () => {
  it('refuses a task of millions of values before it builds them', async () => {
    const queue = await tasks.makeQueue();
    const path = `/v1/queues/${queue}/tasks`;
    const large = await tasks.call<Problem>('POST', path, `{"payload":${emptyObjects(5_000_000)}}`);
    expect([large.status, large.body.detail]).toEqual([
      413,
      'The body of this request may have at most 2 MiB.',
    ]);
    const many = await tasks.call<Problem>('POST', path, `{"payload":${emptyObjects(300_000)}}`);
    expect([many.status, many.body.errors?.[0]?.path]).toEqual([413, '/payload']);
    const batch = `{"tasks":[{"payload":${emptyObjects(300_000)}}]}`;
    const inBatch = await tasks.call<Problem>('POST', `${path}/batch`, batch);
    expect([inBatch.status, inBatch.body.errors?.[0]?.path]).toEqual([413, '/tasks/0/payload']);
  });

  it('takes the largest batch of the most values beside another, and its workers keep their leases', async () => {
    const queue = await tasks.makeQueue();
    const item = `{"payload":${emptyObjects(87_000)}}`;
    const batchOf = (length: number) => `{"tasks":[${Array.from({ length }, () => item).join(',')}]}`;
    // The collector of a small heap full of values takes the process several times a second.
    await whileLeaseIsKept(30_000, async () => {
      const sent = [60, 4].map((length) =>
        tasks.call('POST', `/v1/queues/${queue}/tasks/batch`, batchOf(length)),
      );
      expect((await Promise.all(sent)).map(({ status }) => status)).toEqual([201, 201]);
    });
  });

  it('completes tasks with results that are escaped twice, and its workers keep their leases', async () => {
    const queue = await tasks.makeQueue({ keepaliveTimeoutMs: 600_000 });
    await tasks.enqueueBatch(queue, repeat(200));
    const held = await tasks.dequeue(queue, { max: 200 });
    const result = '"'.repeat(32_000);
    await whileLeaseIsKept(5_000, async () => {
      const { status, body } = await tasks.call<{ results: { status: string }[] }>(
        'POST',
        '/v1/tasks/complete',
        { items: held.map(({ id, leaseToken }) => ({ id, leaseToken, result })) },
      );
      expect([status, new Set(body.results.map((one) => one.status))]).toEqual([200, new Set(['ok'])]);
    });
    const [first] = held;
    expect((await tasks.call<{ result: string }>('GET', `/v1/tasks/${first?.id}`)).body.result).toBe(result);
  });

  it('leaves others their share while one caller holds all the bytes it may', async () => {
    const queue = await tasks.makeQueue();
    const created = await tasks.call<{ key: string }>('POST', '/v1/api-keys', {
      name: 'a hoarder',
      scopes: ['enqueue'],
    });
    const bytes = 16 * 1024 * 1024;
    const body = '{"tasks":"'.padEnd(bytes - 1, 'x');
    const request = rawPost(created.body.key, `/v1/queues/${queue}/tasks/batch`, body, bytes);
    const received: string[] = [];
    const sockets: Socket[] = Array.from({ length: 10 }, () => openRaw(url, request));
    for (const socket of sockets) socket.on('data', (chunk) => received.push(chunk.toString('utf8')));
    await eventually('a refusal of the hoarder', () =>
      received.some((text) => text.startsWith('HTTP/1.1 429')) ? true : null,
    );
    const payload = 'x'.repeat(200_000);
    expect((await tasks.call('POST', `/v1/queues/${queue}/tasks`, { payload })).status).toBe(201);
    expect((await tasks.call('POST', `/v1/queues/${queue}/dequeue`, { workerId: 'w' })).status).toBe(200);
    const signIn = await tasks.call<Problem>(
      'POST',
      '/v1/session',
      { username: 'nobody', password: 'x' },
      { authorization: null },
    );
    expect(signIn.status).toBe(401);
    for (const socket of sockets) socket.destroy();
  });
});
