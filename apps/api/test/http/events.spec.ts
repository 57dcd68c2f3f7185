// @nightly It waits for the real intervals of the stream.
import { afterEach, describe, expect, it } from '@jest/globals';
import { createdApiKey, limits, type Problem } from '@spool/contracts';
import { signInAdmin, signInNew } from '@spool/test-bed/support/callers.js';
import { freshName, setUpSibling, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { EventListener } from '../support/event-stream.js';

const spool = setUpSpool();
const sibling = setUpSibling(spool);
const here = new TaskCalls(spool.call);
const listeners: EventListener[] = [];

afterEach(async () => {
  await Promise.all(listeners.splice(0).map((listener) => listener.close()));
});

const bearer = (apiKey: string) => ({ authorization: `Bearer ${apiKey}` });

const listen = async (url: string, headers: Readonly<Record<string, string>>): Promise<EventListener> => {
  const listener = await EventListener.open(url, { headers });
  listeners.push(listener);
  return listener;
};

const listenThere = (headers = {}) => listen(sibling.url, { ...bearer(spool.apiKey), ...headers });

const makeQueue = (prefix?: string): Promise<string> => here.makeQueue({ maxAttempts: 1 }, prefix);

const makeKey = async (queues: readonly string[]): Promise<{ id: string; key: string }> => {
  const { body } = await spool.call('POST', '/v1/api-keys', { name: 'listener', scopes: ['read'], queues });
  return createdApiKey.parse(body);
};

describe('A listener', () => {
  it('receives changes of another replica: queues, tasks, dead tasks, in at most one event a second', async () => {
    const startedAt = performance.now();
    const listener = await listenThere();
    const queue = await makeQueue();
    await listener.untilCreated(queue);
    const expectChange = (kind, act) => listener.expectChange(here, kind, queue, act);
    let later, first;
    await expectChange('tasks', () => here.enqueueBatch(queue, [{}, { threadId: freshName('thread') }]));
    await expectChange('tasks', async () => (later = await here.enqueue(queue, { delayMs: 86_400_000 })));
    const inAnHour = { scheduledAt: new Date(Date.now() + 3_600_000).toISOString() };
    await expectChange('tasks', () => here.call('PATCH', `/v1/tasks/${later.id}`, inAnHour));
    await expectChange('tasks', async () => (first = await here.takeOne(queue)));
    await expectChange('dead-tasks', () => here.fail([first]));
    const [{ group }] = await here.deadGroups(queue);
    await expectChange('dead-tasks', () =>
      here.call('PATCH', `/v1/dead-tasks/groups/${group}`, { status: 'resolved' }),
    );
    await expectChange('queues', () => here.pause(queue));
    // Each of the seven changes has waited for two events.
    expect(performance.now() - startedAt).toBeGreaterThan(13_800);
  });

  it('receives no change of a queue that it does not cover', async () => {
    const { key } = await makeKey(['shop-*']);
    const listener = await listen(sibling.url, bearer(key));
    const everyone = await listenThere();
    const hidden = await makeQueue('hidden');
    await everyone.expectChange(here, 'tasks', hidden, () => here.enqueue(hidden));
    const seen = await makeQueue('shop');
    const changes = await listener.untilCreated(seen);
    expect(changes.flatMap(({ queues }) => queues)).toEqual(changes.map(() => seen));
  });

  it('that reconnects receives the changes that it missed', async () => {
    const [listener, witness] = [await listenThere(), await listenThere()];
    await makeQueue();
    const { id } = await listener.next('change');
    await listener.close();
    const missed = await makeQueue();
    await witness.untilCreated(missed);
    const again = await listenThere({ 'last-event-id': id ?? '' });
    expect(await again.untilCreated(missed)).toContainEqual({ kind: 'queues', queues: [missed] });
  });

  it.each(['0123456789abcdef-1', 'nonsense', '-', 'x'.repeat(1_000)])(
    'that reconnects with the unknown id %j is reset',
    async (id) => {
      const listener = await listenThere({ 'last-event-id': id });
      await listener.next('reset');
    },
  );

  it('gets headers that prevent buffering and compression, and no body for HEAD', async () => {
    const { response } = await listenThere({ 'accept-encoding': 'gzip' });
    expect(Object.fromEntries(response.headers)).toMatchObject({
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store, no-transform',
      'x-accel-buffering': 'no',
    });
    expect(response.headers.get('content-encoding')).toBeNull();
    const head = await fetch(`${spool.url}/v1/events`, { method: 'HEAD', headers: bearer(spool.apiKey) });
    expect([head.status, await head.text()]).toEqual([200, '']);
  });
});

describe('A stream of events', () => {
  it('ends before any later change when its key is revoked or expires, its session ends, or its operator loses queues', async () => {
    const [revoked, expiring] = [await makeKey(['*']), await makeKey(['*'])];
    const [leaving, restricted] = [await signInAdmin(spool), await signInNew(spool)];
    const credentials = [
      bearer(revoked.key),
      bearer(expiring.key),
      { cookie: leaving.cookie },
      { cookie: restricted.cookie },
    ];
    const shutOut = await Promise.all(credentials.map((headers) => listen(sibling.url, headers)));
    const everyone = await listenThere();
    const before = await makeQueue();
    await Promise.all([...shutOut, everyone].map((listener) => listener.untilCreated(before)));

    await Promise.all([
      spool.call('DELETE', `/v1/api-keys/${revoked.id}`),
      spool.database.write((sql) =>
        sql.change('UPDATE api_keys SET expires_at = NOW(3) WHERE id = ?', [expiring.id]),
      ),
      leaving.call('DELETE', '/v1/session'),
      spool.call('PATCH', `/v1/operators/${restricted.operator.id}`, { queues: ['shop-*'] }),
    ]);

    const after = await makeQueue();
    await everyone.untilCreated(after);
    for (const listener of shutOut) {
      expect((await listener.next('end')).data).toEqual({ reason: 'unauthenticated' });
      await listener.ended;
      expect(JSON.stringify(listener.rest)).not.toContain(after);
    }
  });

  it('is rejected with a cached key that another replica has revoked', async () => {
    const { id, key } = await makeKey(['*']);
    expect((await sibling.callWith(key)('GET', '/v1/queues')).status).toBe(200);
    await spool.call('DELETE', `/v1/api-keys/${id}`);
    expect((await sibling.callWith(key)('GET', '/v1/events')).status).toBe(401);
  });

  it('ends when its replica stops', async () => {
    const leaving = await spool.startSibling();
    const listener = await listen(leaving.url, bearer(spool.apiKey));
    const startedAt = performance.now();
    await leaving.close();
    expect(performance.now() - startedAt).toBeLessThan(5_000);
    expect((await listener.next('end')).data).toEqual({ reason: 'stopping' });
    await listener.ended;
  });

  it('is rejected for a caller with fifty of them, and opened after one is closed', async () => {
    const { key } = await makeKey(['*']);
    const open = () => listen(sibling.url, bearer(key));
    const opened = await Promise.all(Array.from({ length: limits.eventStreamsPerCaller }, open));
    const refused = await sibling.callWith(key)<Problem>('GET', '/v1/events');
    expect(refused).toMatchObject({ status: 429, body: { code: 'rate_limited' } });
    expect(refused.body.detail).toContain('50 event streams');
    expect(Number(refused.headers.get('retry-after'))).toBeGreaterThan(0);
    await opened[0]?.close();
    for (;;) {
      const { status } = await sibling.callWith(key)('GET', '/v1/events');
      if (status === 200) break;
      expect(status).toBe(429);
    }
  });
});
