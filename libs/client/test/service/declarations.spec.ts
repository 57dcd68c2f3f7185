import { once } from 'node:events';
import { createServer } from 'node:http';
import { describe, expect, it } from '@jest/globals';
import { JsonText, SpoolClient, SpoolTimeoutError, type Declarations } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { forAllTests, freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.1', SPOOL_REDACTED_PATHS: '/card' } });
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

  it('take one idempotency key for all their requests', async () => {
    const { client, name, declared } = setUp();
    await client.declare(declared(), { headers: { 'Idempotency-Key': name } });
    expect(await client.schedules.get(name)).toMatchObject({ queue: name });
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

  it('return their changes, which a dry run does not make', async () => {
    const { client, name, declared } = setUp();
    const first = { backoff: { initialMs: 7_200_000 }, limits: { maxLive: null } };
    expect(await client.queues.declare(name, first, { dryRun: true })).toEqual({
      outcome: 'created',
      changes: [
        { path: '/backoff/initialMs', before: 1_000, after: 7_200_000 },
        { path: '/backoff/maxMs', before: 3_600_000, after: 7_200_000 },
      ],
    });
    await expect(client.queues.get(name)).rejects.toMatchObject({ code: 'queue_not_found' });
    await client.declare(declared({}, { jitterMs: 5 }));
    const settings = { queue: name, task: { payload: { b: 2, a: 3 } }, specs };
    const payload = { path: '/task/payload', before: '(hidden)', after: '(given)' };
    expect((await client.schedules.declare(name, settings, { dryRun: true })).changes).toEqual([payload]);
    expect(await client.schedules.declare(name, settings, { replace: true })).toEqual({
      outcome: 'changed',
      changes: [{ path: '/jitterMs', before: 5, after: 0 }, payload],
    });
    expect(await client.schedules.get(name)).toMatchObject({ version: 2, jitterMs: 0 });
  });

  it('compare the characters of exact numbers, but not the order of keys', async () => {
    const { client, name, declared } = setUp();
    const versions = [];
    for (const text of [
      '{"a":19.90,"b":1}',
      '{"b":1,"a":19.90}',
      '{"a":19.9,"b":1}',
      '{"a":19.9,"b":1,"c":null}',
    ]) {
      await client.declare(declared({}, { task: { payload: new JsonText(text) } }));
      versions.push((await client.schedules.get(name)).version);
    }
    expect(versions).toEqual([1, 1, 2, 3]);
  });

  it("keep the parts of a task's backoff that they do not name", async () => {
    const { client, name, declared } = setUp();
    const all = declared({}, { task: { payload: 1, backoff: { initialMs: 5 } } });
    await client.declare(all);
    await client.schedules.patch(name, { task: { backoff: { initialMs: 5, factor: 9 } } });
    await client.declare(all);
    expect(await client.schedules.get(name)).toMatchObject({ version: 2, task: { backoff: { factor: 9 } } });
  });

  it('name what is wrong, also for a queue that exists', async () => {
    const { client, name, declared } = setUp();
    await expect(client.declare(declared({}, { specs: [{ cron: '61 * * * *' }] }))).rejects.toThrow(
      `Cannot declare the schedule "${name}".`,
    );
    await expect(client.declare(declared({ maxAtempts: 1 }))).rejects.toMatchObject({
      code: 'validation_failed',
    });
    await expect(client.declare(declared({ limits: { maxLife: null } }))).rejects.toThrow('maxLife');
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

  it('audit only what they change, also with a redacted value', async () => {
    const [client, name] = [makeClient(), freshName('audited')];
    for (const [maxAttempts, card] of [
      [1, 'a'],
      [1, 'a'],
      [1, '[redacted]'],
      [2, 'b'],
      [2, 'b'],
    ])
      await client.declare({
        queues: { [name]: { maxAttempts } },
        schedules: { [name]: { queue: name, task: { payload: { card } }, specs } },
      });
    const { items } = await client.audit.list({ target: `queue:${name}` });
    expect(items.map(({ action }) => action)).toEqual([
      'schedule.patch',
      'queue.patch',
      'schedule.put',
      'queue.put',
    ]);
  });

  it('need no right to change a push or a shared thread that stays as it is', async () => {
    const [client, name] = [makeClient(), freshName('team')];
    const all = {
      queues: { [name]: { push: { url: endpoint().url } } },
      schedules: { [name]: { queue: name, task: { payload: 1, threadId: 't' }, specs } },
    };
    await client.declare(all);
    const request = { name, scopes: ['admin', 'read'], queues: [name], sharesThreads: false };
    const team = client.child({ apiKey: (await client.apiKeys.create(request)).key });
    await team.declare(all);
    expect([await team.queues.get(name), await team.schedules.get(name)]).toMatchObject([
      { version: 1 },
      { version: 1 },
    ]);
    await expect(team.schedules.declare(name, { jitterMs: 1 })).rejects.toMatchObject({ code: 'forbidden' });
  });

  it('ask for an upgrade if the server lacks their route', async () => {
    const client = makeClient().child({
      fetch: (url, request) => fetch(new Request(url).url.replace('/declaration', '/missing'), request),
    });
    await expect(client.declare({ queues: { any: {} } })).rejects.toThrow(
      'Upgrade every replica of the server first',
    );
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
