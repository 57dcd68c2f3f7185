import { describe, expect, it } from '@jest/globals';
import { formatFilter, limitKeyPage, limitKeySort } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { countStatements, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { countByKey } from '../../../src/store/queues/key-counts.js';

const { spool, here } = setUpReplica();
const slowRetries = { backoff: { type: 'fixed', initialMs: hourMs } } as const;

const pathOf = (query: object) => `/v1/limit-keys?${new URLSearchParams({ ...query }).toString()}`;
const list = (query: object) => here.read(limitKeyPage, pathOf(query));
const keysOf = async (query: object) => (await list(query)).items.map(({ limitKey }) => limitKey);
const override = (queue: string, action: string, body: object) =>
  spool.call('POST', `/v1/queues/${queue}/overrides/${action}`, body);

const countFound = async (queue: string, key: string, state: string) => {
  const q = formatFilter(
    Object.entries({ queue, key, state }).map(([name, value]) => ({ key: name, value })),
  );
  return (await spool.call('GET', `/v1/search?${new URLSearchParams({ q }).toString()}`)).body.items.length;
};

/** Gives a key tasks in every state. A type keeps each step from taking the tasks of another. */
const fillEveryState = async (queue: string, limitKey: string) => {
  const take = async (type: string, more = {}) => {
    await here.enqueue(queue, { limitKey, type, ...more });
    return await here.takeOne(queue, { types: [type] });
  };
  const [threadId, passed] = [freshName('thread'), freshName('thread')];
  await take('runs', { threadId });
  await here.enqueueBatch(queue, repeat(3, { limitKey, threadId }));
  await here.fail([await take('dies', { maxAttempts: 1 })]);
  await here.fail([await take('retries')]);
  await here.fail([await take('is-passed', { threadId: passed })]);
  await take('passes', { threadId: passed });
  await here.fail([await take('runs-again', { backoff: { type: 'fixed', initialMs: 0 } })]);
  await here.takeOne(queue, { types: ['runs-again'] });
  await here.release([await take('released')]);
  await here.complete([await take('completes')]);
  await here.enqueueBatch(queue, [...repeat(4, { limitKey }), ...repeat(2, { limitKey, delayMs: hourMs })]);
};

describe('The list of limit keys', () => {
  it.each([
    ['a running queue', false, { ready: 5, waiting: 4, scheduled: 2, backoff: 1, paused: 0 }],
    ['a paused queue', true, { ready: 0, waiting: 0, scheduled: 0, backoff: 0, paused: 12 }],
  ])('has the counts that the search finds, in %s', async (_, isPaused, enqueued) => {
    const [queue, limitKey] = [await here.makeQueue(slowRetries), 'Müller & "Söhne": *'];
    await fillEveryState(queue, limitKey);
    await here.enqueueBatch(queue, [{}, { limitKey: 'müller' }]);
    if (isPaused) await here.pause(queue);
    const { items, ...page } = await list({ queue });
    expect(page).toMatchObject({ total: 2, nextCursor: null, incompleteQueues: [] });
    expect(items[0]).toMatchObject({ queue, limitKey, pause: null, limits: null, maxInProgress: null });
    expect(items[0].counts).toEqual({ ...enqueued, running: 3, failing: 3, dead: 1 });
    expect(items[0].oldestReadyAt === null).toBe(isPaused);
    for (const [state, count] of Object.entries(items[0].counts))
      expect([state, await countFound(queue, limitKey, state)]).toEqual([state, count]);
  });

  it('counts reserved tasks as waiting, and the tasks that a limit keeps as ready', async () => {
    const ahead = await here.makeQueue({ lookahead: 5 });
    const limited = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    const limitKey = freshName('key');
    await here.enqueueBatch(ahead, repeat(4, { limitKey, threadId: ahead }));
    await here.enqueueBatch(limited, repeat(3, { limitKey }));
    for (const queue of [ahead, limited]) await here.dequeue(queue, { max: 5, lookahead: 5 });
    expect((await list({ limitKey })).items).toMatchObject([
      { queue: ahead, counts: { ready: 0, waiting: 3, running: 1, failing: 0 } },
      { queue: limited, counts: { ready: 2, waiting: 0, running: 1, failing: 0 } },
    ]);
    expect(await countFound(ahead, limitKey, 'waiting')).toBe(3);
  });

  it('counts the wait of a task with a time in the past from its enqueue', async () => {
    const queue = await here.makeQueue();
    const { enqueuedAt } = await here.enqueue(queue, { limitKey: 'a', scheduledAt: '2020-01-01T00:00:00Z' });
    await here.enqueue(queue, { limitKey: 'later', delayMs: hourMs });
    expect((await list({ queue, sort: 'wait' })).items).toMatchObject([
      { limitKey: 'a', oldestReadyAt: enqueuedAt },
      { limitKey: 'later', oldestReadyAt: null },
    ]);
  });

  it('puts the worst first, and pages through every order without a gap', async () => {
    const [queue, other, prefix] = [await here.makeQueue(), await here.makeQueue(), freshName('key')];
    for (const name of [queue, other])
      await here.enqueueBatch(
        name,
        repeat(60).map((_, index) => ({
          limitKey: `${prefix}${(index * index) % 23}`,
          delayMs: index % 4 ? 0 : hourMs,
        })),
      );
    await here.enqueueBatch(other, repeat(30, { limitKey: `${prefix}later`, delayMs: hourMs }));
    await here.enqueueBatch(queue, repeat(20, { limitKey: `${prefix}flood` }));
    expect(await keysOf({ prefix, limit: 1 })).toEqual([`${prefix}flood`]);
    expect(await keysOf({ prefix, limit: 1, sort: 'scheduled' })).toEqual([`${prefix}later`]);
    for (const sort of limitKeySort.options) {
      const { items } = await list({ prefix, sort });
      expect(items).toHaveLength(26);
      expect((await here.pages(limitKeyPage, pathOf({ prefix, sort, limit: 5 }))).flat()).toEqual(items);
    }
    expect((await list({ limitKey: `${prefix}1` })).items.map((item) => item.queue).sort()).toEqual(
      [queue, other].sort(),
    );
  });

  it('shows an override at once, also of a key without tasks, and until it ends', async () => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 2 } } });
    await here.enqueueBatch(queue, [{ limitKey: 'a' }, { limitKey: 'b' }]);
    expect(await keysOf({ queue })).toEqual(['a', 'b']);
    await override(queue, 'set-limits', { limitKey: 'b', maxInProgress: 5 });
    await override(queue, 'pause', { limitKey: 'idle', reason: 'An outage', forMs: 1_500 });
    expect((await list({ queue })).items).toMatchObject([
      { limitKey: 'a', maxInProgress: 2, limits: null },
      { limitKey: 'b', maxInProgress: 5, limits: { maxInProgress: 5 } },
      { limitKey: 'idle', pause: { reason: 'An outage', setBy: expect.stringMatching(/^key:/) } },
    ]);
    expect(await keysOf({ queue, overridden: false })).toEqual(['a']);
    await until(
      'the end of the pause',
      async () => (await keysOf({ queue, overridden: true })).join() === 'b',
    );
  });

  it('finds a key that came into a queue by a forward, a move or a schedule, or that expired at once', async () => {
    const [limitKey, threadId] = [freshName('key'), freshName('thread')];
    const [forwarded, moved, scheduled, expired] = await Promise.all(repeat(4).map(() => here.makeQueue()));
    const source = await here.makeQueue({ deadLetter: { mode: 'forward', queue: forwarded } });
    await here.enqueue(source, { limitKey, maxAttempts: 1 });
    await here.fail([await here.takeOne(source)]);
    await here.enqueue(source, { threadId });
    const { id } = await here.enqueue(source, { limitKey, threadId });
    await new OperationCalls(spool.call).run({ action: 'move', filter: { ids: [id] }, toQueue: moved });
    const schedule = {
      queue: scheduled,
      task: { payload: 1, limitKey, threadId },
      specs: [{ cron: '0 0 1 1 *' }],
    };
    await spool.call('PUT', '/v1/schedules/keyed', schedule);
    await spool.call('POST', '/v1/schedules/keyed/trigger');
    await here.enqueue(expired, { limitKey, expiresAt: '2020-01-01T00:00:00Z' });
    const { items } = await list({ limitKey });
    expect(new Set(items.map(({ queue }) => queue))).toEqual(new Set([forwarded, moved, scheduled, expired]));
  });

  it('shows a caller only the keys of its queues', async () => {
    const [own, foreign, limitKey] = [await here.makeQueue(), await here.makeQueue(), freshName('key')];
    for (const queue of [own, foreign]) await here.enqueue(queue, { limitKey });
    expect((await list({ limitKey })).total).toBe(2);
    const call = await callerForQueues(spool, [own], ['read']);
    expect((await call('GET', '/v1/limit-keys')).body).toMatchObject({ total: 1, items: [{ queue: own }] });
    expect((await call('GET', pathOf({ queue: foreign }))).status).toBe(404);
  });

  it('counts once for concurrent callers, and never in a queue without keys', async () => {
    const [keyed, plain] = [await here.makeQueue(), await here.makeQueue()];
    await here.enqueue(keyed, { limitKey: 'a' });
    await here.enqueue(plain);
    const counts = countStatements(spool.database, /dead_tasks_by_key/);
    await Promise.all([plain, keyed, keyed, keyed].map((queue) => list({ queue })));
    expect(counts()).toBe(1);
  });

  it('does not keep a new key from the suggestions', async () => {
    const [queue, limitKey] = [await here.makeQueue(), freshName('key')];
    await here.enqueue(queue, { limitKey: 'a' });
    await list({ queue });
    await here.enqueue(queue, { limitKey });
    const { body } = await spool.call('GET', `/v1/search/suggestions?limitKeys=true&text=${limitKey}`);
    expect(body.limitKeyQueues).toEqual([queue]);
  });

  it('gives lower bounds for more tasks than it counts', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(6, { limitKey: 'a' }));
    const [{ id }] = await readRows(spool, 'SELECT id FROM queues WHERE name = ?', [queue]);
    const count = (most: number) => spool.database.readSnapshot((sql) => countByKey(sql, id, most));
    expect(await count(6)).toMatchObject({ enqueued: 6, isComplete: true });
    expect(await count(4)).toMatchObject({ enqueued: 5, isComplete: false });
  });
});

it('The sort `trouble` puts failing and dead keys before a backlog', async () => {
  const queue = await here.makeQueue(slowRetries);
  for (const [limitKey, maxAttempts] of [
    ['failing', 2],
    ['dead', 1],
  ]) {
    await here.enqueue(queue, { limitKey, maxAttempts });
    await here.fail([await here.takeOne(queue)]);
  }
  await here.enqueueBatch(queue, [...repeat(3, { limitKey: 'busy' }), ...repeat(2, { limitKey: 'a' })]);

  expect(await keysOf({ queue })).toEqual(['busy', 'a', 'dead', 'failing']);
  expect(await keysOf({ queue, sort: 'trouble' })).toEqual(['dead', 'failing', 'busy', 'a']);
});
