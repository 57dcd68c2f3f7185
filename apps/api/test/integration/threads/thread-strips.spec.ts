import { describe, expect, it, jest } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { heldThreadPage, limits, oneStrip, threadStripPage } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, countStatements, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { withoutJobs } from '@spool/test-bed/support/jobs.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, repeat, setUpReplica, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { neverMs, productionTimes, setUpTimers } from '@spool/test-bed/support/timers.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { ActiveThreads } from '../../../src/features/threads/active-threads.js';

const { spool, here } = setUpReplica();
const timers = setUpTimers({ promptFactsMs: neverMs, maxSharedReadMs: 0 });

const list = (query, calls = here) =>
  calls.read(threadStripPage, `/v1/thread-strips?${new URLSearchParams(query).toString()}`);
const strip = (query, calls = here) =>
  calls.read(oneStrip, `/v1/thread-strip?${new URLSearchParams(query).toString()}`);
/** The sample behind a list is a moment old. */
const listWhen = (query, holds, calls = here) =>
  eventually('the list', async () => {
    const page = await list(query, calls);
    return holds(page) ? page : null;
  });
const typesOf = (tasks) => tasks.map((task) => task.type ?? 'hidden');
const ago = (ms) => new Date(Date.now() - ms).toISOString();
const enqueue = (queue, threadId, types, more = {}) =>
  here.enqueueBatch(
    queue,
    types.map((type) => ({ threadId, type, ...more })),
  );
const makeThread = async (configuration = {}) => ({
  queue: await here.makeQueue(configuration),
  threadId: `${freshName('thread')}.`,
});
const failWith = async (task, error, more = {}) => {
  const items = [{ id: task.id, leaseToken: task.leaseToken, error, ...more }];
  expect((await spool.call('POST', '/v1/tasks/fail', { items })).body.results).toMatchObject([
    { status: 'ok' },
  ]);
};
const wrapped = {
  type: 'Error',
  message: 'Could not charge',
  stack:
    'Error: Could not charge\n    at charge (/app/pay.js:9:1)\nCaused by: RangeError: No XOF\n    at convert (/app/pricing.js:41:3)',
};

describe('The strip of a thread', () => {
  it('has what ended, what runs and what waits, in running order', async () => {
    const { queue, threadId } = await makeThread();
    await enqueue(queue, threadId, ['create', 'points', 'charge', 'ship']);
    await here.complete([await here.takeOne(queue)]);
    await failWith(await here.takeOne(queue), { message: 'no' }, { retryable: false });
    await here.takeOne(queue);
    await enqueue(queue, threadId, ['urgent'], { scheduledAt: ago(hourMs) });

    const found = await strip({ threadId });
    expect(found).toMatchObject({
      ended: [
        { type: 'create', state: 'COMPLETED' },
        { type: 'points', state: 'DEAD' },
      ],
      front: { type: 'charge', state: 'IN_PROGRESS', lease: { workerId: 'worker-1' } },
      hasMoreEnded: false,
      moreWaiting: 0,
      stuck: null,
    });
    expect(typesOf(found.waiting)).toEqual(['urgent', 'ship']);
  });

  it('begins with the dead task that holds it, and names the root cause', async () => {
    const { queue, threadId } = await makeThread({ onDeath: 'hold' });
    await enqueue(queue, threadId, ['charge', 'ship']);
    const dead = await here.takeOne(queue);
    await failWith(dead, wrapped, { retryable: false });

    expect(await strip({ threadId })).toMatchObject({
      ended: [],
      front: { id: dead.id, state: 'DEAD', error: { message: 'Could not charge' } },
      rootCause: { type: 'RangeError', message: 'No XOF', function: 'convert' },
      waiting: [{ type: 'ship' }],
      moreWaiting: 0,
      stuck: { reason: 'held' },
    });
    await here.deleteDead([dead.id]);
    expect(await strip({ threadId })).toMatchObject({
      front: { type: 'ship' },
      waiting: [],
      hold: { deadTaskGone: true },
    });
  });

  it('has the expiry of a waiting task, and names a pause before the thread is stuck', async () => {
    const { queue, threadId } = await makeThread();
    const expiresAt = ago(-hourMs);
    await enqueue(queue, threadId, ['first', 'otp'], { expiresAt });
    await spool.call('POST', `/v1/queues/${queue}/pause`, {});
    expect(await strip({ threadId })).toMatchObject({
      waiting: [{ expiresAt }],
      stuck: null,
      obstacle: 'paused',
    });
  });

  it('outlives its thread, and is missing for an unknown thread', async () => {
    const { queue, threadId } = await makeThread({ threadScope: 'queue' });
    await enqueue(queue, threadId, ['only']);
    await here.complete([await here.takeOne(queue)]);
    expect(await strip({ threadId, queue })).toMatchObject({ queue, ended: [{ type: 'only' }], front: null });
    const unknown = await spool.call('GET', `/v1/thread-strip?threadId=${threadId}`);
    expect([unknown.status, unknown.body.code]).toEqual([404, 'thread_not_found']);
  });

  it('is cut on both sides, and places a task beyond its end', async () => {
    const { queue, threadId } = await makeThread();
    await here.enqueueBatch(queue, repeat(150, { threadId }));
    const last = await here.enqueue(queue, { threadId });
    for (let run = 0; run < 22; run += 1) await here.complete([await here.takeOne(queue)]);

    const [listed] = (await list({ prefix: threadId })).items;
    expect([listed.ended.length, listed.hasMoreEnded, listed.waiting.length, listed.moreWaiting]).toEqual([
      20,
      true,
      20,
      108,
    ]);
    const whole = await strip({ threadId, taskId: last.id });
    expect([whole.ended.length, whole.waiting.length, whole.moreWaiting]).toEqual([
      22,
      limits.oneStripTasks,
      28,
    ]);
    expect(whole.outside).toMatchObject({ task: { id: last.id }, ahead: 127 });
    expect(await strip({ threadId, taskId: whole.waiting[0].id })).not.toHaveProperty('outside');
  });

  it('looks back for two hours in a list', async () => {
    const { queue, threadId } = await makeThread();
    await enqueue(queue, threadId, ['old', 'next']);
    const old = await here.takeOne(queue);
    await here.complete([old]);
    await byHand(
      spool,
      'UPDATE finished_tasks SET finished_at = finished_at - INTERVAL 2 HOUR, finished_hour = finished_hour - 2 WHERE id = ?',
      [old.id],
    );
    expect((await list({ prefix: threadId })).items).toMatchObject([{ ended: [] }]);
    expect(typesOf((await strip({ threadId })).ended)).toEqual(['old']);
  });
});

describe('A list of strips', () => {
  it('R8: leaves out a deleted thread that the sample still has', async () => {
    const { queue, threadId } = await makeThread();
    const [{ id }] = await enqueue(queue, threadId, ['charge']);
    await here.takeOne(queue);
    const active = spool.application.app.get(ActiveThreads);
    const sample = await eventually('the sample', async () => {
      const read = await active.read();
      return read.threads.some((thread) => thread.threadId === threadId) ? read : null;
    });
    const kept = jest.spyOn(active, 'read').mockResolvedValue(sample);
    try {
      expect((await list({ queue })).items).toMatchObject([{ threadId }]);
      await here.delete([id]);
      expect((await list({ queue })).items).toEqual([]);
    } finally {
      kept.mockRestore();
    }
  });

  it('counts and lists a stuck thread that runs among the running threads too', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs });
    for (const name of ['hung', 'held']) await enqueue(queue, `${queue}-${name}`, ['ship', 'bill']);
    const hung = await here.takeOne(queue);
    await byHand(
      spool,
      `UPDATE leases SET started_at = started_at - INTERVAL 1 HOUR, heard_at = NOW(3) WHERE task_id = ${hung.id}`,
    );
    await here.takeOne(queue);
    await here.command(`${queue}-held`, 'hold', { reason: 'audit' });
    const prefix = `${queue}-`;

    const page = await listWhen({ prefix, show: 'running' }, ({ stuck }) => stuck.count === 2);

    expect(page.running.count).toBe(2);
    expect(page.items.map(({ stuck }) => stuck.reason).toSorted()).toEqual(['held', 'long-run']);
    expect((await list({ prefix })).items).toHaveLength(2);
  });

  it('has the held, the other stuck, the running and the ready threads, and no idle one', async () => {
    const queue = await here.makeQueue({ retryOrder: 'block' });
    const id = (name) => `${queue}-${name}`;
    const take = (type) => here.takeOne(queue, { types: [type] });
    await enqueue(queue, id('idle'), ['remind'], { scheduledAt: ago(-hourMs) });
    await enqueue(queue, id('unhandled'), ['export'], { scheduledAt: ago(hourMs / 2) });
    await enqueue(queue, id('retry'), ['sync', 'sync'], { scheduledAt: ago(hourMs) });
    await enqueue(queue, id('running'), ['ship']);
    await enqueue(queue, id('ready'), ['ship']);
    await backdateEnqueues(spool, queue);
    await failWith(await take('sync'), wrapped, { retryAfterMs: hourMs });
    await take('ship');
    await here.command(id('held'), 'hold', { reason: 'audit' });

    const expected = [
      [id('retry'), 'retry'],
      [id('unhandled'), 'no-worker-for-type'],
      [id('running'), undefined],
      [id('ready'), undefined],
    ];
    const reasons = ({ items }) => items.map(({ threadId, stuck }) => [threadId, stuck?.reason]);
    const page = await listWhen(
      { queue },
      (one) => JSON.stringify(reasons(one)) === JSON.stringify(expected),
    );
    expect(page).toMatchObject({ stuck: { count: 2, isAtLeast: false }, running: { count: 1 } });
    expect(page.items[0].rootCause).toMatchObject({ message: 'No XOF' });

    const pages = await here.pages(threadStripPage, `/v1/thread-strips?prefix=${queue}-&limit=2`);
    expect(pages.map((items) => items.length)).toEqual([2, 2, 1]);
    expect(reasons({ items: pages.flat() })).toEqual(expected.toSpliced(2, 0, [id('held'), 'held']));
    expect(reasons(await list({ queue, show: 'running' }))).toEqual([expected[2]]);
    expect(reasons(await list({ queue, show: 'stuck' }))).toEqual(expected.slice(0, 2));
    expect(
      (await here.pages(threadStripPage, `/v1/thread-strips?queue=${queue}&show=all&limit=3`)).flat(),
    ).toHaveLength(5);
  });

  it('has deaths first, and pauses and deliberate holds last among the stuck, on pages of any size', async () => {
    const prefix = freshName('order');
    const [queue, unserved, paused] = [
      await here.makeQueue({ onDeath: 'hold' }),
      await here.makeQueue(),
      await here.makeQueue(),
    ];
    for (const name of ['held-1', 'held-2', 'held-3'])
      await here.command(`${prefix}-${name}`, 'hold', { reason: 'audit' });
    await enqueue(paused, `${prefix}-paused`, ['a'], { scheduledAt: ago(3 * hourMs) });
    await here.pause(paused);
    await enqueue(unserved, `${prefix}-unserved`, ['a'], { scheduledAt: ago(hourMs) });
    await backdateEnqueues(spool, paused, unserved);
    for (const name of ['dead-1', 'dead-2', 'running']) {
      await enqueue(queue, `${prefix}-${name}`, ['a']);
      const task = await here.takeOne(queue);
      if (name !== 'running') await failWith(task, wrapped, { retryable: false });
    }

    for (const limit of [1, 3, 20]) {
      const strips = (
        await here.pages(threadStripPage, `/v1/thread-strips?prefix=${prefix}&limit=${limit}`)
      ).flat();
      expect(new Set(strips.map(({ threadId }) => threadId)).size).toBe(8);
      expect(
        strips.map(({ threadId }) => threadId.split('-').findLast((word) => word.length > 1)).join(' '),
      ).toBe('dead dead unserved paused held held held running');
    }
    expect((await list({ prefix, show: 'stuck' })).stuck.count).toBe(7);
  });

  it('counts a held thread in every queue whose tasks wait in it', async () => {
    const { queue: shipping, threadId } = await makeThread({ onDeath: 'hold' });
    const [emails, invoices] = [await here.makeQueue(), await here.makeQueue()];
    for (const queue of [shipping, emails, invoices]) await enqueue(queue, threadId, ['a', 'b']);
    await failWith(await here.takeOne(shipping), wrapped, { retryable: false });

    for (const queue of [shipping, emails, invoices])
      expect(await listWhen({ queue, show: 'stuck' }, ({ items }) => items.length > 0)).toMatchObject({
        items: [{ threadId, stuck: { reason: 'held' }, front: { queue: shipping } }],
        stuck: { count: 1, isAtLeast: false },
      });
  });

  it.each([
    [3, { count: 3, isAtLeast: false }],
    [520, { isAtLeast: true }],
  ])('counts %d threads of a paused key whose tasks a claim has parked', async (length, expected) => {
    const queue = await here.makeQueue();
    const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    await client.overrides.pause(queue, 'acme', {});
    const task = { limitKey: 'acme', scheduledAt: ago(2 * hourMs) };
    await here.enqueueBatch(
      queue,
      Array.from({ length }, (_, place) => ({ ...task, threadId: `${queue}-${place}` })),
    );
    await backdateEnqueues(spool, queue);
    await here.enqueue(queue, {});
    await eventually('the task behind them', async () => (await here.dequeue(queue))[0] ?? null);

    const page = await listWhen(
      { queue },
      ({ stuck }) => stuck.count > 0 && stuck.isAtLeast === expected.isAtLeast,
    );
    expect(page.stuck).toMatchObject(expected);
    expect(page.items[0]).toMatchObject({ stuck: { reason: 'paused' }, override: { until: null } });
  });

  it('finds a stuck thread of one key beside the backlog of another, in a queue without limits', async () => {
    const { queue, threadId } = await makeThread();
    await here.enqueueBatch(queue, repeat(600, { limitKey: 'acme' }));
    await enqueue(queue, threadId, ['a'], { limitKey: 'zenith', scheduledAt: ago(hourMs) });
    await backdateEnqueues(spool, queue);
    const { items } = await listWhen({ queue }, ({ stuck }) => stuck.count > 0);
    expect(items).toMatchObject([{ threadId, stuck: { reason: 'no-workers' } }]);
  });

  it('does not call a thread stuck while it works off an old backlog', async () => {
    const { queue, threadId } = await makeThread();
    await enqueue(queue, threadId, ['a', 'b'], { scheduledAt: ago(hourMs) });
    await backdateEnqueues(spool, queue);
    await listWhen({ queue }, ({ items }) => items[0]?.stuck?.reason === 'no-workers');
    await here.complete([await here.takeOne(queue)]);
    expect(await list({ prefix: threadId })).toMatchObject({ items: [{ stuck: null }], stuck: { count: 0 } });
  });

  it('says that it counts a sample, and still finds any thread by its id', async () => {
    const queue = await here.makeQueue();
    const tasks = Array.from({ length: 520 }, (_, place) => ({
      threadId: `${queue}%${place}_`,
      scheduledAt: ago(hourMs),
    }));
    await here.enqueueBatch(queue, tasks);
    await backdateEnqueues(spool, queue);
    const page = await listWhen({ queue }, ({ stuck }) => stuck.isAtLeast && stuck.count > 0);
    expect(page.items).toHaveLength(limits.defaultStrips);
    expect(await list({ prefix: `${queue}%519_` })).toMatchObject({ stuck: { count: 1, isAtLeast: false } });
    await here.pause(queue);
  });

  it('takes as many statements for thirty threads as for one', async () => {
    const queue = await here.makeQueue();
    const prefix = freshName('many');
    await here.enqueueBatch(
      queue,
      Array.from({ length: 30 }, (_, place) => ({ threadId: `${prefix}-${place}` })),
    );
    await withoutJobs(spool.application, async () => {
      const count = countStatements(
        spool.database,
        /finished_tasks t FORCE|tasks t FORCE INDEX \(tasks_line/,
      );
      await list({ prefix, limit: '1' });
      const ofOne = count();
      expect((await list({ prefix, limit: '30' })).items).toHaveLength(30);
      expect(count()).toBe(2 * ofOne);
    });
  });

  it('refuses more strips than a page may have', async () => {
    const { status, body } = await spool.call('GET', `/v1/thread-strips?limit=${limits.strips + 1}`);
    expect([status, body.errors[0].path]).toEqual([400, '/limit']);
  });
});

it('the list of holds has the deaths first on request, on pages of any size', async () => {
  const queue = await here.makeQueue({ onDeath: 'hold' });
  for (const place of [1, 2, 3, 4, 5]) {
    const threadId = `${queue}-${place}`;
    await enqueue(queue, threadId, ['a']);
    if (place % 2 === 1) await here.command(threadId, 'hold', { reason: 'audit' });
    else await failWith(await here.takeOne(queue), wrapped, { retryable: false });
  }
  const places = async (query) =>
    (await here.pages(heldThreadPage, `/v1/thread-holds?queue=${queue}&${query}`))
      .flat()
      .map(({ threadId }) => threadId.at(-1))
      .join('');

  expect(await places('limit=2')).toBe('12345');
  for (const limit of [1, 3]) expect(await places(`sort=deaths-first&limit=${limit}`)).toBe('24135');
});

it('a limited key sees only the tasks of its queues, and no thread in which it has none', async () => {
  const [own, other] = [await here.makeQueue(), await here.makeQueue({ onDeath: 'hold' })];
  const [shared, foreign, past] = ['shared', 'foreign', 'past'].map(freshName);
  await enqueue(own, past, ['mine']);
  await here.complete([await here.takeOne(own)]);
  await enqueue(other, shared, ['secret', 'secret', 'secret']);
  await enqueue(own, shared, ['mine']);
  await here.complete([await here.takeOne(other)]);
  await failWith(await here.takeOne(other), wrapped, { retryable: false });
  for (const threadId of [foreign, past]) await enqueue(other, threadId, ['secret']);
  const limited = new TaskCalls(await callerForQueues(spool, [own]));

  const seen = await strip({ threadId: shared }, limited);
  expect(seen).toMatchObject({ ended: [], front: { hidden: true }, hold: { reason: '(hidden)' } });
  expect(typesOf(seen.waiting)).toEqual(['hidden', 'mine']);
  expect(JSON.stringify(seen)).not.toMatch(new RegExp(`secret|XOF|${other}`));
  for (const path of [`/v1/tasks/${seen.waiting[1].id}/explain`, `/v1/threads/${shared}/history`]) {
    const { status, body } = await limited.call('GET', path);
    expect([status, JSON.stringify(body).includes('XOF')]).toEqual([200, false]);
  }
  expect(await strip({ threadId: past }, limited)).toMatchObject({
    ended: [{ type: 'mine' }],
    front: null,
    waiting: [],
  });
  expect((await limited.call('GET', `/v1/thread-strip?threadId=${foreign}`)).status).toBe(404);
  expect((await list({ show: 'all' }, limited)).items).toMatchObject([{ threadId: shared }]);
  expect(await list({ prefix: foreign }, limited)).toMatchObject({ items: [], stuck: { count: 0 } });
  expect((await limited.call('GET', `/v1/thread-strips?queue=${other}`)).status).toBe(404);
});

describe('While the facts of the problems are slow', () => {
  it('a replica that has never read them lists the running threads, and says that it may miss stuck ones', async () => {
    timers.set(productionTimes);
    const { queue, threadId } = await makeThread();
    await enqueue(queue, threadId, ['charge']);
    await here.takeOne(queue);
    const lock = await holdOpen(spool, 'LOCK TABLES slow_queues WRITE', []);
    try {
      const sibling = await spool.startSibling();
      expect(await list({ queue }, new TaskCalls(sibling.call))).toMatchObject({
        items: [{ threadId, front: { type: 'charge' } }],
        stuck: { count: 0, isAtLeast: true },
      });
    } finally {
      await lock.end();
    }
  });
});
