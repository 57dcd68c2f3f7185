import { afterEach, describe, expect, it } from '@jest/globals';
import { keyOverride, limits } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, countRows, countStatements, readRows } from '@spool/test-bed/support/database-faults.js';
import { expireLeases, until } from '@spool/test-bed/support/eventually.js';
import { withoutJobs } from '@spool/test-bed/support/jobs.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  leasesOf,
  parseResponse,
  repeat,
  setUpReplicas,
  untilWaiting,
} from '@spool/test-bed/support/task-calls.js';
import { setUpTimers } from '@spool/test-bed/support/timers.js';
import { pruneOverrides, summarizeEndedOverrides } from '../../../src/store/queues/overrides.js';

const { spool, here, elsewhere } = setUpReplicas();
const timers = setUpTimers();

afterEach(() => expectConsistent(spool));

const makeQueue = (configuration = {}) => here.makeQueue({ keepaliveTimeoutMs: hourMs, ...configuration });
const send = (queue, action, body = {}, call = elsewhere.call) =>
  call('POST', `/v1/queues/${queue}/overrides/${action}`, { limitKey: 'a', ...body });
/** Changes an override at another replica than the one that hands out the tasks. */
const change = async (queue, action, body = {}) =>
  parseResponse(keyOverride, 200, await send(queue, action, body));
const list = async (query, call = here.call) =>
  (await call('GET', `/v1/overrides?${new URLSearchParams(query).toString()}`)).body;
const enqueueKeys = (queue, keys) =>
  here.enqueueBatch(
    queue,
    keys.map((limitKey) => ({ limitKey })),
  );
const takeKeys = async (queue) => (await here.dequeue(queue, { max: 100 })).map(({ limitKey }) => limitKey);
const ofQueue = 'queue_id = (SELECT id FROM queues WHERE name = ?)';
const perHour = { tasks: 1, perMs: hourMs };

describe('L10: a paused key', () => {
  it.each([{}, { maxInProgress: 50 }, { perKey: { maxInProgress: 9 } }])(
    'keeps back its old and new tasks, in their order, with the limits %j',
    async (queueLimits) => {
      const queue = await makeQueue({ limits: queueLimits });
      const [running, old] = await enqueueKeys(queue, ['a', 'a', 'b', 'A', 'a ']);
      const held = await here.takeOne(queue);
      await here.enqueue(queue);
      const { version } = await here.queue(queue);

      await change(queue, 'pause');
      const [fresh] = await enqueueKeys(queue, ['a', 'c']);

      expect(await takeKeys(queue)).toEqual([undefined, 'b', 'A', 'a ', 'c']);
      expect(await here.complete([held])).toMatchObject([{ id: running.id, status: 'ok' }]);
      expect([await takeKeys(queue), (await here.queue(queue)).version]).toEqual([[], version]);
      await change(queue, 'resume');
      expect(idsOf(await here.dequeue(queue, { max: 9 }))).toEqual([old.id, fresh.id]);
    },
  );

  it('L4: keeps back the later tasks of its threads', async () => {
    const [queue, threadId] = [await makeQueue(), freshName('thread')];
    const [head, next] = await here.enqueueBatch(queue, [
      { threadId, limitKey: 'a' },
      { threadId, limitKey: 'b' },
    ]);
    const { pause } = await change(queue, 'pause', { reason: '<b>=1+1</b>' });
    expect(await takeKeys(queue)).toEqual([]);
    const cause = { code: 'queue_paused', taskId: head.id, limitKey: 'a', override: pause };
    expect((await here.explain(next.id)).causes).toContainEqual(expect.objectContaining(cause));
    expect(await here.explain(head.id)).toMatchObject({ phase: 'ready', next: { code: 'after_resume' } });
    expect((await here.thread(threadId)).next).toEqual({ code: 'after_resume', taskId: head.id });
    expect((await here.call('GET', `/v1/queues/${queue}/next`)).body).toMatchObject({
      items: [],
      later: expect.arrayContaining([expect.objectContaining({ id: head.id, override: pause })]),
    });
  });

  it.each([undefined, ['mail']])(
    'wakes a worker for the types %j that waits at another replica',
    async (types) => {
      const queue = await makeQueue();
      const waiting = here.takeOne(queue, { waitMs: 30_000, types });
      await untilWaiting(spool, queue, 1, types);
      await change(queue, 'pause');
      const { id } = await elsewhere.enqueue(queue, { limitKey: 'a', type: 'mail' });
      expect(await elsewhere.dequeue(queue)).toEqual([]);
      await change(queue, 'resume');
      expect((await waiting).id).toBe(id);
    },
  );

  it.each([300, 2_500])('goes on by itself after %i ms, without a job', async (forMs) => {
    const queue = await makeQueue();
    await enqueueKeys(queue, ['a']);
    await withoutJobs(spool.application, async () => {
      const { pause } = await change(queue, 'pause', { forMs });
      const { leaseExpiresAt } = await here.takeOne(queue, { waitMs: 30_000 });
      expect(Date.parse(leaseExpiresAt) - hourMs).toBeGreaterThanOrEqual(Date.parse(pause.until));
      expect((await list({ queue })).items).toEqual([]);
    });
  });

  it('is not shortened by another pause, unless that is asked for', async () => {
    const queue = await makeQueue();
    await enqueueKeys(queue, ['a']);
    const endless = await change(queue, 'pause', { reason: 'fraud' });
    expect(await change(queue, 'pause', { forMs: 0, reason: 'Retry-After' })).toEqual(endless);
    expect(await takeKeys(queue)).toEqual([]);
    expect((await change(queue, 'pause', { forMs: 50, shorten: true })).pause.reason).toBe('fraud');
    expect((await here.takeOne(queue, { waitMs: 30_000 })).limitKey).toBe('a');
  });

  it('A5: ends a reservation', async () => {
    const [queue, threadId] = [await makeQueue({ lookahead: 5 }), freshName('thread')];
    const tasks = await here.enqueueBatch(queue, repeat(3, { threadId, limitKey: 'a' }));
    const held = await here.takeOne(queue, { lookahead: 5 });
    await change(queue, 'pause');
    const { running } = await here.exchange(queue, { running: leasesOf([held]) });
    expect([idsOf(held.reservation), running]).toMatchObject([idsOf(tasks.slice(1)), [{ reservedIds: [] }]]);
  });

  it('B2: gives no probe', async () => {
    const queue = await makeQueue({ breaker: { probeEveryMs: 1 } });
    await here.enqueueBatch(queue, [{ limitKey: 'b' }, { limitKey: 'a' }, { limitKey: 'a', priority: 9 }]);
    await change(queue, 'pause');
    await here.call('POST', `/v1/queues/${queue}/breaker/open`, {});
    for (const _ of [1, 2, 3]) {
      const probe = await here.takeOne(queue, { waitMs: 30_000 });
      expect(probe.limitKey).toBe('b');
      await here.release([probe]);
    }
  });

  it('makes no claim of its queue take a lock of limits', async () => {
    timers.hold('nextPoll');
    const queue = await makeQueue();
    await change(queue, 'pause');
    await enqueueKeys(queue, ['a', 'b']);
    const locks = countStatements(spool.database, /claims = claims|leases_by_queue\) WHERE queue_id IN/);
    await withoutJobs(spool.application, async () => {
      expect([await takeKeys(queue), locks()]).toEqual([['b'], 0]);
    });
  });
});

describe('L11: the own limits of a key', () => {
  it('replace perKey upwards and downwards, within the limit of the queue', async () => {
    const queue = await makeQueue({ limits: { maxInProgress: 7, perKey: { maxInProgress: 2 } } });
    await enqueueKeys(queue, [...'aaaaabbbbbccccc'.split(''), 'd']);
    await change(queue, 'set-limits', { maxInProgress: 4 });
    await change(queue, 'set-limits', { limitKey: 'b', maxInProgress: 1 });
    expect((await takeKeys(queue)).join('')).toBe('abcdaca');
  });

  it('work in a queue without limits, on all replicas, and stay through a pause and a PUT', async () => {
    const queue = await makeQueue();
    const tasks = await enqueueKeys(queue, 'aaaaab'.split(''));
    const { limits: own } = await change(queue, 'set-limits', { maxInProgress: 2, reason: 'slow partner' });
    await change(queue, 'pause');
    await here.putQueue(queue, { keepaliveTimeoutMs: hourMs });
    expect(await change(queue, 'resume')).toMatchObject({ pause: null, limits: own });
    const taken = await Promise.all([here, elsewhere].map((calls) => calls.dequeue(queue, { max: 9 })));
    expect(taken.flat().filter(({ limitKey }) => limitKey === 'a')).toHaveLength(2);
    const waiting = tasks.find(({ id }) => !idsOf(taken.flat()).includes(id));
    expect((await here.explain(waiting.id)).causes).toMatchObject([
      { code: 'in_progress_limit', limit: 2, limitKey: 'a', override: { reason: 'slow partner' } },
    ]);
    await change(queue, 'remove-limits');
    expect(await takeKeys(queue)).toEqual(['a', 'a', 'a']);
  });

  it('keep the limit of perKey that they leave out, and end the wait for a slower rate at once', async () => {
    const queue = await makeQueue({ limits: { perKey: { maxInProgress: 3, rate: perHour } } });
    await enqueueKeys(queue, 'aaaaaa'.split(''));
    expect([await takeKeys(queue), await takeKeys(queue)]).toEqual([['a'], []]);
    await change(queue, 'set-limits', { rate: { ...perHour, burst: 100 } });
    expect(await takeKeys(queue)).toEqual(['a', 'a']);
  });

  it('give way to perKey when they end, also for a key that waits for its own rate', async () => {
    const queue = await makeQueue();
    await enqueueKeys(queue, ['a', 'a']);
    await change(queue, 'set-limits', { rate: perHour, forMs: 3_000 });
    expect([await takeKeys(queue), await takeKeys(queue)]).toEqual([['a'], []]);
    expect((await here.takeOne(queue, { waitMs: 30_000 })).limitKey).toBe('a');
  });

  it('hold for restarted tasks, free the slot of a crashed worker, and are not slowed by a delayed task', async () => {
    const queue = await makeQueue();
    await here.enqueueBatch(queue, [...repeat(2, { limitKey: 'a' }), { limitKey: 'a', delayMs: hourMs }]);
    const dead = await here.dequeue(queue, { max: 2 });
    await here.fail(dead, { retryable: false });
    await change(queue, 'set-limits', { maxInProgress: 1, rate: { tasks: 1, perMs: 100 } });
    await here.restart({ ids: idsOf(dead) });
    const crashed = await here.takeOne(queue);
    expect(await here.dequeue(queue, { waitMs: 300 })).toEqual([]);
    await expireLeases(spool, [crashed.id]);
    expect((await elsewhere.takeOne(queue, { waitMs: 30_000 })).limitKey).toBe('a');
  });

  it.each([
    [{ maxInProgress: 5 }, 200],
    [{ maxInProgress: 6 }, 403],
    [{ rate: { tasks: 600, perMs: 60_000 } }, 200],
    [{ rate: { tasks: 601, perMs: 60_000 } }, 403],
    [{ rate: { tasks: 1, perMs: 1_000, burst: 9 } }, 200],
    [{ rate: { tasks: 1, perMs: 1_000, burst: 10 } }, 403],
  ])('%j get the status %i without the permission admin', async (own, status) => {
    const queue = await makeQueue({
      limits: { perKey: { maxInProgress: 5, rate: { tasks: 10, perMs: 1_000 } } },
    });
    const operator = await callerForQueues(spool, [queue], ['operate']);
    expect((await send(queue, 'set-limits', own, operator)).status).toBe(status);
    expect((await list({ queue })).items).toHaveLength(status === 200 ? 1 : 0);
  });
});

describe('Overrides', () => {
  it.each([
    ['pause', { limitKey: '' }, '/limitKey'],
    ['pause', { limitKey: 'é'.repeat(128) }, '/limitKey'],
    ['pause', { until: '2020-01-01T00:00:00Z' }, '/until'],
    ['pause', { until: '2100-01-01T00:00:00Z', forMs: 1 }, '/forMs'],
    ['pause', { forMs: -1 }, '/forMs'],
    ['pause', { reason: 'x'.repeat(limits.reasonCharacters + 1) }, '/reason'],
    ['set-limits', {}, '/maxInProgress'],
    ['set-limits', { maxInProgress: 0 }, '/maxInProgress'],
    ['set-limits', { rate: { tasks: 1 } }, '/rate/perMs'],
  ])('refuse %s with %j, and change nothing', async (action, body, path) => {
    const queue = await makeQueue();
    expect(await send(queue, action, body)).toMatchObject({ status: 400, body: { errors: [{ path }] } });
    expect(await countRows(spool, 'queues WHERE name = ? AND had_limits = 0', [queue])).toBe(1);
  });

  it('are listed by page and by key, only for covered queues, and go with their queue', async () => {
    const [queue, hidden] = [await makeQueue(), await makeQueue()];
    const keys = ['..', "a'; --", 'a/b?c', freshName('é😀')];
    for (const limitKey of keys)
      for (const name of [queue, hidden]) await change(name, 'pause', { limitKey });
    const first = await list({ queue, limit: 3 });
    const rest = await list({ queue, limit: 3, cursor: first.nextCursor });
    expect([...first.items, ...rest.items].map(({ limitKey }) => limitKey)).toEqual(keys);
    expect((await list({ limitKey: keys[3] })).items).toMatchObject([{ queue }, { queue: hidden }]);
    expect((await list({ limitKey: keys[3] }, await callerForQueues(spool, [queue]))).items).toMatchObject([
      { queue },
    ]);
    for (const name of [queue, hidden]) await here.call('DELETE', `/v1/queues/${name}`);
    expect(await countRows(spool, 'overrides WHERE limit_key = ?', [keys[3]])).toBe(0);
  });

  it('are in the audit log', async () => {
    const queue = await makeQueue();
    const paused = await change(queue, 'pause', { reason: 'floods' });
    const { setByName: _setByName, ...stored } = paused.pause;
    expect((await here.call('GET', `/v1/activity?queue=${queue}`)).body.items[0]).toMatchObject({
      action: 'limit-key.pause',
      reason: 'floods',
      after: { ...paused, pause: stored },
    });
  });

  it(`are limited to ${limits.overrides} in a queue`, async () => {
    const queue = await makeQueue();
    await change(queue, 'pause');
    const [{ id }] = await readRows(spool, 'SELECT id FROM queues WHERE name = ?', [queue]);
    const end = new Date('2100-01-01');
    await byHand(
      spool,
      'INSERT INTO overrides (queue_id, limit_key, paused_at, paused_until, expires_at) VALUES ?',
      [Array.from({ length: limits.overrides - 1 }, (_, key) => [id, String(key), new Date(), end, end])],
    );
    expect(await send(queue, 'pause', { limitKey: 'b' })).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining(String(limits.overrides)) },
    });
    await change(queue, 'set-limits', { maxInProgress: 1 });
    await change(queue, 'resume', { limitKey: '7' });
    await change(queue, 'pause', { limitKey: 'b' });
  });

  it('cost a claim nothing once they have ended and are pruned, and leave no task parked', async () => {
    const queue = await makeQueue();
    await enqueueKeys(queue, ['a', 'a']);
    await change(queue, 'set-limits', { maxInProgress: 1, forMs: 500 });
    await here.takeOne(queue);
    await until('the overrides are pruned', async () => {
      await spool.database.write((sql) => pruneOverrides(sql, 10));
      await spool.database.write(summarizeEndedOverrides);
      const left = await countRows(spool, `overrides WHERE ${ofQueue}`, [queue]);
      return left + (await countRows(spool, 'queues WHERE name = ? AND overridden > 0', [queue])) === 0;
    });
    expect(await takeKeys(queue)).toEqual(['a']);
    await enqueueKeys(queue, ['a']);
    await withoutJobs(spool.application, async () => {
      const reads = countStatements(spool.database, /FROM overrides|claims = claims/);
      expect([await takeKeys(queue), reads()]).toEqual([['a'], 0]);
    });
  });
});
