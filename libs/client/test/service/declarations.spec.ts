import { once } from 'node:events';
import { createServer } from 'node:http';
import { describe, expect, it } from '@jest/globals';
import { JsonText, SpoolClient, SpoolTimeoutError, type Declarations } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.1' } });
const endpoint = forAllTests(
  async () => {
    const server = createServer((_request, response) => response.end()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    return { server, url: `http://127.0.0.1:${server.address().port}/tasks` };
  },
  async ({ server }) => void server.close(),
);
const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const specs = [{ cron: '30 2 1 1 *', timeZone: 'Europe/Berlin' }];

describe.each([
  ['the service', makeClient],
  ['MemorySpool', () => new MemorySpool().client],
])('Declarations on %s', (_name, connect) => {
  const setUp = () => {
    const name = freshName('shop');
    const declared = (queue = {}, schedule = {}): Declarations => ({
      queues: { [name]: { maxAttempts: 3, ...queue } },
      schedules: { [name]: { queue: name, task: { payload: { a: 1, b: 2 } }, specs, ...schedule } },
    });
    return { client: connect(), name, declared };
  };

  it('end the keeping of dead tasks and the late catching up, even if they name the default times', async () => {
    const { client, name, declared } = setUp();
    await client.declare(declared());
    const named = declared({ retention: { deadMs: 30 * 86_400_000 } }, { catchUpWindowMs: 3_600_000 });
    await client.declare(named);
    await client.declare(named);
    await client.declare(declared({ retention: { keepDead: false } }, { catchUpBeyondWindow: false }));
    const [queue, schedule] = [await client.queues.get(name), await client.schedules.get(name)];
    expect([queue.retention.keepDead, schedule.catchUpBeyondWindow]).toEqual([undefined, undefined]);
    expect([queue.version, schedule.version]).toEqual([2, 2]);
  });

  it('change what they name, and keep what an operator has set', async () => {
    const { client, name, declared } = setUp();
    await client.declare(declared());
    await client.queues.patch(name, { limits: { rate: { tasks: 5, perMs: 1_000 } } });
    await client.queues.pause(name);
    await client.schedules.patch(name, { jitterMs: 7 });
    await client.schedules.pause(name, { note: 'Audit' });
    await client.declare(declared({ maxAttempts: 4, limits: { rate: { burst: 2 } } }, { overlap: 'queue' }));
    expect(await client.queues.get(name)).toMatchObject({
      maxAttempts: 4,
      paused: true,
      limits: { rate: { tasks: 5, burst: 2 } },
    });
    expect(await client.schedules.get(name)).toMatchObject({ overlap: 'queue', jitterMs: 7, note: 'Audit' });
  });

  it.each([undefined, {}, { maxAttempts: undefined }])(
    'survive a put with the settings %j',
    async (settings) => {
      const { client, name, declared } = setUp();
      expect(await client.queues.put(name, settings)).toMatchObject({ name, maxAttempts: 5 });
      await client.declare(declared({ retryOrder: 'block' }));
      const { version } = await client.queues.get(name);
      expect(await client.queues.put(name, settings)).toMatchObject({
        maxAttempts: 3,
        retryOrder: 'block',
        version,
      });
      expect(await client.queues.put(name, { lookahead: 1 })).toMatchObject({
        maxAttempts: 5,
        retryOrder: 'compete',
      });
    },
  );

  it('write once for three replicas that start at once, and not again at a restart', async () => {
    const { client, name, declared } = setUp();
    const all = declared(
      {
        deadLetter: { mode: 'forward', queue: `${name}-dead` },
        retention: { deadMs: Infinity },
        ttlMs: null,
      },
      {
        specs: [{ cron: '@yearly' }, { everyMs: 86_400_000, anchor: new Date(0) }],
        startAt: '2100-01-01T01:00:00+01:00',
        task: { payload: new JsonText('{"total":19.90}'), tags: [] },
      },
    );
    const declare = () => client.declare({ ...all, queues: { ...all.queues, [`${name}-dead`]: {} } });
    await Promise.all([declare(), declare(), declare()]);
    await declare();
    expect([await client.queues.get(name), await client.schedules.get(name)]).toMatchObject([
      { version: 1 },
      { version: 1 },
    ]);
  });

  it('notice a member that has left the payload, and a time zone that has left a spec', async () => {
    const { client, name, declared } = setUp();
    await client.declare(declared());
    await client.declare(declared({}, { task: { payload: { a: 1 } } }));
    expect((await client.schedules.get(name)).task.payload).toEqual({ a: 1 });
    await client.declare(declared({}, { task: { payload: { a: 1 } }, specs: [{ cron: specs[0].cron }] }));
    expect((await client.schedules.get(name)).specs).toMatchObject([{ timeZone: 'UTC' }]);
  });

  it('name what is wrong, also for a queue that exists', async () => {
    const { client, name, declared } = setUp();
    await expect(client.declare(declared({}, { specs: [{ cron: '61 * * * *' }] }))).rejects.toThrow(
      `Cannot declare the schedule "${name}".`,
    );
    await expect(client.declare(declared({ maxAtempts: 1 }))).rejects.toMatchObject({
      code: 'validation_failed',
    });
    await expect(client.declare({ queue: {} })).rejects.toThrow('but no "queue"');
    await expect(client.declare({ queues: [name] })).rejects.toThrow('by name');
  });
});

describe('Declarations', () => {
  it('leave a secret header alone until it changes', async () => {
    const [client, name] = [makeClient(), freshName('pushed')];
    const versionWith = async (token: string) => {
      await client.declare({
        queues: { [name]: { push: { url: endpoint().url, headers: { 'X-Token': token } } } },
      });
      return (await client.queues.get(name)).version;
    };
    expect([await versionWith('a'), await versionWith('a'), await versionWith('b')]).toEqual([1, 1, 2]);
  });

  it('name the scopes that the key lacks', async () => {
    const { key } = await makeClient().apiKeys.create({ name: freshName('reader'), scopes: ['read'] });
    await expect(
      makeClient()
        .child({ apiKey: key })
        .declare({ queues: { any: {} } }),
    ).rejects.toThrow('scopes admin and read');
  });

  it('wait for an outage to end, but only until the timeout', async () => {
    const memory = new MemorySpool();
    let failures = Infinity;
    const client = memory.client.child({
      fetch: async (...request) => {
        const response = await memory.fetch(...request);
        return request[1]?.method === 'PUT' && (failures -= 1) >= 0
          ? new Response('', { status: 503 })
          : response;
      },
    });
    await expect(client.declare({ queues: { a: {} } }, { timeoutMs: 50 })).rejects.toThrow(SpoolTimeoutError);
    failures = 2;
    await client.declare({ queues: { b: {} } });
    expect(await client.queues.get('b')).toMatchObject({ version: 1 });
  });
});

it('A put without settings needs only the scope admin', async () => {
  const name = freshName('shop');
  await makeClient().queues.put(name, { maxAttempts: 3 });
  const { key } = await makeClient().apiKeys.create({ name, scopes: ['admin'] });
  expect(await makeClient().child({ apiKey: key }).queues.put(name)).toMatchObject({ maxAttempts: 3 });
});
