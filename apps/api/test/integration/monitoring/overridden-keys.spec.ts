// @slow It tests a detail of monitoring.
import { beforeEach, describe, expect, it } from '@jest/globals';
import { byHand, countStatements, holdOpen, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { Database } from '../../../src/database/database.js';
import { readInstallationNumbers } from '../../../src/store/monitoring/installation-numbers.js';
import { RoomWatch, steadyMs } from '../../../src/store/monitoring/overrides/room-watch.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, here } = setUpReplica();
const timers = setUpTimers({ promptFactsMs: neverMs });
/** Can date its reads back, so that a test need not wait until room has been unused for a while. */
const watch = new (class extends RoomWatch {
  agoMs = 0;

  override record(queueId, readings) {
    const dated = [...readings].map(([key, { usage, frontId }]) => {
      const bucket = usage.bucket && { ...usage.bucket, atMs: usage.bucket.atMs - this.agoMs };
      return [key, { frontId, usage: { ...usage, bucket, nowMs: usage.nowMs - this.agoMs } }];
    });
    return super.record(queueId, new Map(dated));
  }
})();
const { alertsOf, problemsOf } = problemReadsOf(spool, watch);
const database = () => spool.application.app.get(Database);
const ofQueue = 'queue_id = (SELECT id FROM queues WHERE name = ?)';
const ago = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();

const change = async (queue: string, action: string, body = {}) => {
  const request = { limitKey: 'a', reason: 'flood', ...body };
  expect((await spool.call('POST', `/v1/queues/${queue}/overrides/${action}`, request)).status).toBe(200);
};
const enqueueOld = async (queue: string, count: number, task: object, minutes = 20) => {
  for (let left = count; left > 0; left -= 500)
    await here.enqueueBatch(
      queue,
      Array.from({ length: Math.min(left, 500) }, () => ({ scheduledAt: ago(minutes), ...task })),
    );
  await backdateEnqueues(spool, queue);
};
const kindsOf = async (queue: string, laterMs = 0) =>
  (await problemsOf(queue, laterMs)).map(({ kind, severity }) => `${kind} ${severity}`);
const numbersOf = async (queue: string) =>
  (await database().read((sql) => readInstallationNumbers(sql, watch))).queues.find(
    ({ name }) => name === queue,
  );
/** Reads the numbers, and calls `interrupt` after the queue's first statement that includes `text`. */
const numbersInterrupted = async (queue: string, text: string, interrupt) => {
  const [{ id }] = await readRows(spool, 'SELECT id FROM queues WHERE name = ?', [queue]);
  let interruption;
  const { queues } = await database().read((sql) => {
    const rows = sql.rows.bind(sql);
    sql.rows = async (statement, values) => {
      const found = await rows(statement, values);
      if (statement.includes(text) && [values[0]].flat().includes(id)) await (interruption ??= interrupt());
      return found;
    };
    return readInstallationNumbers(sql, watch);
  });
  expect(interruption).toBeDefined();
  return queues.find(({ name }) => name === queue);
};
const setLane = (queue: string, key: string, lane: string) =>
  byHand(spool, `UPDATE tasks SET lane = ? WHERE ${ofQueue} AND limit_key = ?`, [lane, queue, key]);
const moveToMainLane = (queue: string, key: string) => setLane(queue, key, '');
const park = (queue: string, key: string) => setLane(queue, key, key);
const numbersAgo = async (queue: string, agoMs = steadyMs) => {
  // This call stores the workers that the replica has seen.
  await spool.call('GET', '/v1/workers');
  watch.agoMs = agoMs;
  return await numbersOf(queue).finally(() => (watch.agoMs = 0));
};
const minutesWaited = async (queue: string) => Math.floor((await numbersOf(queue)).oldestReadyAgeMs / 60_000);

// Each read of problems covers all queues. Two earlier queues stay, so that a read can still confuse their keys.
beforeEach(async () => {
  const queues = await readRows(spool, 'SELECT id, name FROM queues ORDER BY id');
  for (const { id, name } of queues.slice(0, -2)) {
    const ids = idsOf(await readRows(spool, 'SELECT id FROM tasks WHERE queue_id = ?', [id]));
    while (ids.length > 0) await here.delete(ids.splice(0, 1_000));
    await spool.call('DELETE', `/v1/queues/${name}`);
  }
});

describe('A queue without overrides', () => {
  it('costs no read of overrides and no look at a lock', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 2, { limitKey: 'a' });
    const count = countStatements(
      database(),
      /AS is_pause|expires_at > NOW\(3\)\s+ORDER BY queue_id, limit_key|AS turns/,
    );
    expect([await kindsOf(queue), count()]).toEqual([['no-workers critical'], 0]);
  });
});

describe('A paused key', () => {
  it('has the front of its lane read for problems, but not for metrics', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 2, { limitKey: 'a' });
    await change(queue, 'pause');
    await here.dequeue(queue);
    const count = countStatements(database(), /the first tasks of a lane/);
    await numbersOf(queue);
    expect(count()).toBe(0);
    await problemsOf(queue);
    expect(count()).toBeGreaterThan(0);
  });

  it.each([3, 5_100])('holds back %i tasks that are parked during the read', async (count) => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, count, { limitKey: 'a' });
    await change(queue, 'pause');
    await moveToMainLane(queue, 'a');
    expect(await numbersInterrupted(queue, 'AS is_pause', () => park(queue, 'a'))).toMatchObject({
      oldestReadyAgeMs: 0,
      overridden: { count },
    });
  });

  it.each([
    ['other tasks arrive', 'AS is_pause', (queue) => enqueueOld(queue, 20, { limitKey: 'c' }, 0)],
    ['a burst arrives', 'AS is_pause', (queue) => enqueueOld(queue, 1_500, { limitKey: 'c' }, 0)],
    ['the other tasks leave', 'AS is_pause', (_queue, others) => here.delete(others)],
    ['the other tasks are parked', 'few ready tasks', (queue) => park(queue, 'b')],
    ['they are parked after the main lane was read', 'few ready tasks', (queue) => park(queue, 'a')],
  ])('has the right number of tasks and adds no wait if %s', async (_event, statement, interrupt) => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 3, { limitKey: 'a' });
    await change(queue, 'pause');
    await here.enqueueBatch(queue, repeat(10, { limitKey: 'b' }));
    const others = await readRows(spool, `SELECT id FROM tasks WHERE ${ofQueue} AND limit_key = 'b'`, [
      queue,
    ]);
    for (const key of ['a', 'b']) await moveToMainLane(queue, key);
    const numbers = await numbersInterrupted(queue, statement, () => interrupt(queue, idsOf(others)));
    expect([numbers.overridden.count, Math.floor(numbers.oldestReadyAgeMs / 60_000)]).toEqual([3, 0]);
  });

  it('adds no wait if delayed tasks arrive after the counters were read', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 30, { limitKey: 'a' });
    await change(queue, 'pause');
    const delay = () => here.enqueueBatch(queue, repeat(40, { limitKey: 'b', delayMs: hourMs }));
    expect(await numbersInterrupted(queue, 'SUM(completed)', delay)).toMatchObject({
      oldestReadyAgeMs: 0,
      tasks: { ready: 30 },
      overridden: { count: 30 },
    });
  });

  it('leaves no other ready task if some of its tasks leave during the read', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 5, { limitKey: 'a' });
    await change(queue, 'pause');
    const leaving = await readRows(spool, `SELECT id FROM tasks WHERE ${ofQueue} LIMIT 2`, [queue]);
    expect(await numbersInterrupted(queue, 'AS is_pause', () => here.delete(idsOf(leaving)))).toMatchObject({
      oldestReadyAgeMs: 0,
      tasks: { ready: 3 },
      overridden: { count: 3 },
    });
  });

  it('is only a note without workers, and hides no task behind its backlog', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 1_200, { limitKey: 'a' });
    await change(queue, 'pause');
    expect(await problemsOf(queue)).toMatchObject([
      {
        kind: 'paused-queue',
        severity: 'info',
        message: expect.stringMatching(
          /^Tasks of key a have waited for up to 20 min \(flood\)\. The key is paused in \S+ by \S+ 1,200 ready/,
        ),
      },
    ]);
    expect(await kindsOf(queue, 2 * hourMs)).toEqual(['paused-queue warning']);
    expect(await numbersOf(queue)).toMatchObject({ oldestReadyAgeMs: 0, overridden: { count: 1_200 } });

    await enqueueOld(queue, 1, { limitKey: 'b' }, 10);
    const [outage] = await problemsOf(queue);
    expect(outage).toMatchObject({ kind: 'no-workers', numbers: { ready: 1 } });
    expect(Math.round((outage?.numbers['oldestReadyAgeMs'] ?? 0) / 60_000)).toBe(10);
  });

  it('raises no alert once it is parked, and hides no long wait of another parked key', async () => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    await enqueueOld(queue, 300, { limitKey: 'a', type: 'export' });
    await change(queue, 'pause', { forMs: 5 * hourMs });
    await byHand(spool, `UPDATE tasks SET type = 'mail' WHERE ${ofQueue} ORDER BY id LIMIT 150`, [queue]);
    expect(await here.dequeue(queue, { types: ['mail'] })).toEqual([]);
    expect([await kindsOf(queue, 2 * hourMs), (await numbersOf(queue))?.unhandledTasks]).toEqual([
      ['paused-queue info'],
      0,
    ]);

    await enqueueOld(queue, 1_200, { limitKey: 'b', type: 'mail' }, 10);
    await here.dequeue(queue, { types: ['mail'], max: 5 });
    await here.dequeue(queue, { types: ['mail'], max: 5 });
    expect(await alertsOf(queue)).toMatchObject([
      { kind: 'long-wait', problems: [{ numbers: { backlog: 1_199 } }] },
    ]);
  });

  it('is a warning if a handler pauses it when its tasks are an hour late', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 1, { limitKey: 'early' }, 5);
    await change(queue, 'pause', { limitKey: 'early' });
    await enqueueOld(queue, 3, { limitKey: 'a' }, 61);
    const { id, leaseToken } = await here.takeOne(queue);
    const pause = { leaseToken, forMs: 600_000, reason: 'HTTP 429' };
    expect((await spool.call('POST', `/v1/tasks/${id}/pause-limit-key`, pause)).status).toBe(200);
    expect((await spool.call('POST', `/v1/tasks/${id}/release`, { leaseToken })).status).toBe(200);
    expect(await here.dequeue(queue)).toEqual([]);
    const message = expect.stringMatching(
      /^Tasks of key a have waited for up to 61 min \(HTTP 429\)\..* 1 more key .* 4 ready tasks wait/,
    );
    expect(await alertsOf(queue)).toMatchObject([
      { kind: 'paused-queue', severity: 'warning', problems: [{ message }] },
    ]);
  });

  it('stays a note for a planned hour if its tasks were less than an hour late', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 2, { limitKey: 'a' }, 55);
    await change(queue, 'pause', { forMs: hourMs });
    expect(await kindsOf(queue, hourMs - 60_000)).toEqual(['paused-queue info']);
    const [{ since }] = await problemsOf(queue);
    expect(Date.parse(since)).toBeGreaterThan(Date.parse(ago(30)));
  });

  it('counts neither the wait of a deleted task nor a time before the enqueue', async () => {
    const queue = await here.makeQueue();
    const tasks = await here.enqueueBatch(queue, [{ limitKey: 'a', scheduledAt: ago(300) }]);
    await backdateEnqueues(spool, queue);
    await here.enqueue(queue, { limitKey: 'a', scheduledAt: ago(200) });
    await change(queue, 'pause', { forMs: hourMs });
    expect(await here.dequeue(queue)).toEqual([]);
    const parked = `SELECT id FROM tasks WHERE ${ofQueue} AND lane = 'a'`;
    await until('the parking', async () => (await readRows(spool, parked, [queue])).length === 2);
    expect(await kindsOf(queue)).toEqual(['paused-queue warning']);
    await here.delete(idsOf(tasks));
    expect(await kindsOf(queue)).toEqual(['paused-queue info']);
  });

  it('does not lend its types to the problem of a type without a worker', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 2, { type: 'refund' }, 2);
    await here.dequeue(queue, { types: ['mail'] });
    const message = `No worker of ${queue} requests the type refund: 2 ready tasks wait.`;
    expect(await problemsOf(queue)).toMatchObject([{ message }]);
    await enqueueOld(queue, 1, { limitKey: 'a', type: 'export' }, 2);
    await change(queue, 'pause');
    expect(await problemsOf(queue)).toMatchObject([{ message }, { kind: 'paused-queue' }]);
  });

  it('is named by the strip of its thread, and by the queue that waits behind it', async () => {
    const [first, second, threadId] = [await here.makeQueue(), await here.makeQueue(), freshName('thread')];
    await enqueueOld(first, 1, { limitKey: 'a', threadId });
    await enqueueOld(second, 1, { threadId }, 10);
    await change(first, 'pause');
    const { body } = await spool.call('GET', `/v1/thread-strip?threadId=${threadId}`);
    expect(body).toMatchObject({ stuck: null, obstacle: 'paused', override: { reason: 'flood' } });
    expect(await problemsOf(second)).toMatchObject([
      {
        kind: 'blocked-thread',
        severity: 'info',
        message: expect.stringMatching(/whose key a was paused \(flood\) by \S+/),
      },
    ]);
  });
});

describe('A key with its own limits', () => {
  it.each([
    [1, ['paused-queue info']],
    [3, ['long-wait warning']],
  ])('of %i slots, where perKey has 2, leads to %j', async (maxInProgress, expected) => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 2 } } });
    await enqueueOld(queue, 8, { limitKey: 'a' });
    await change(queue, 'set-limits', { maxInProgress });
    expect(await kindsOf(queue)).toEqual(['no-workers critical']);
    await here.dequeue(queue, { max: 9 });
    expect(await kindsOf(queue)).toEqual(expected);
  });
});

const perHour = (tasks: number, burst: number) => ({ rate: { tasks, perMs: hourMs, burst } });

describe.each(['in the main lane', 'parked'])('A limited key whose tasks are %s @nightly', (place) => {
  const prepare = async (queue: string, own: object) => {
    await change(queue, 'set-limits', own);
    // Delayed tasks are in the main lane when they become due.
    if (place !== 'parked') await byHand(spool, `UPDATE tasks SET lane = '' WHERE ${ofQueue}`, [queue]);
  };

  it.each([
    ['its slots', {}, { maxInProgress: 200 }, 950, 760],
    ['its tokens', {}, perHour(1, 40), 50, 20],
    ['its tokens, if it has more slots', {}, { maxInProgress: 200, ...perHour(1, 45) }, 50, 15],
    ['the slots of perKey', { maxInProgress: 30 }, perHour(1, 100), 50, 30],
    ['the tokens of perKey', perHour(1, 35), { maxInProgress: 200 }, 50, 25],
    ['a limit that all fit into', {}, { maxInProgress: 5_000 }, 50, 0],
  ])('holds back only the tasks beyond %s', async (...[, perKey, own, ready, count]) => {
    const queue = await here.makeQueue({ limits: { perKey } });
    await enqueueOld(queue, ready + 10, { limitKey: 'a' });
    await prepare(queue, own);
    expect(await here.dequeue(queue, { max: 10 })).toHaveLength(10);
    expect(await numbersAgo(queue)).toMatchObject({
      tasks: { ready },
      overridden: { count },
      oldestReadyAgeMs: 0,
    });
    expect(await minutesWaited(queue)).toBe(20);
    expect(await alertsOf(queue)).toMatchObject([{ problems: [{ numbers: { backlog: ready - count } }] }]);
    expect((await kindsOf(queue)).includes('paused-queue info')).toBe(count > 0);
  });

  it('shows at once that its type has no worker', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 10, { limitKey: 'a', type: 'mail' }, 21);
    await enqueueOld(queue, 1_500, { limitKey: 'a', type: 'export' });
    await prepare(queue, { maxInProgress: 1_210 });
    await byHand(spool, `UPDATE workers SET types = '["mail"]' WHERE ${ofQueue}`, [queue]);
    expect(await here.dequeue(queue, { max: 10, types: ['mail'] })).toHaveLength(10);
    expect(await kindsOf(queue)).toContain('no-workers warning');
    const { overridden, unhandledTasks } = await numbersOf(queue);
    expect([overridden.count, unhandledTasks >= 1_000]).toEqual([300, true]);
  });

  it.each([1, 4])('raises nothing between the tasks that fill its %i slots', async (maxInProgress) => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 40, { limitKey: 'a' });
    await prepare(queue, { maxInProgress });
    for (const agoMs of [3 * steadyMs, 2 * steadyMs, steadyMs]) {
      await here.complete(await here.dequeue(queue, { max: 9 }));
      const { tasks, overridden, oldestReadyAgeMs } = await numbersAgo(queue, agoMs);
      expect([tasks.ready - overridden.count, oldestReadyAgeMs]).toEqual([maxInProgress, 0]);
    }
    await here.dequeue(queue, { max: 9 });
    expect(await kindsOf(queue)).toEqual(['paused-queue info']);
  });

  it('counts a wait only from when the key was last at its limit', async () => {
    const queue = await here.makeQueue();
    await enqueueOld(queue, 20, { limitKey: 'a' });
    await prepare(queue, { maxInProgress: 4 });
    const held = await here.dequeue(queue, { max: 9 });
    await numbersAgo(queue, 3 * 60_000);
    await here.complete(held.slice(1));
    await numbersAgo(queue);
    expect([await minutesWaited(queue), await kindsOf(queue)]).toEqual([3, ['paused-queue info']]);
  });
});

describe('A key whose room stays unused', () => {
  it('does not excuse the thread that waits behind its task in another queue', async () => {
    const [first, second, threadId] = [await here.makeQueue(), await here.makeQueue(), freshName('thread')];
    await enqueueOld(first, 1, { limitKey: 'a' }, 21);
    await enqueueOld(first, 1, { limitKey: 'a', threadId });
    await enqueueOld(second, 1, { threadId }, 10);
    await change(first, 'set-limits', { maxInProgress: 200 });
    await here.takeOne(first);
    await numbersAgo(first);
    expect(await problemsOf(second)).toMatchObject([
      { kind: 'blocked-thread', message: expect.stringContaining('waits for a worker or a limit') },
    ]);
  });
});

describe('The limits of a queue', () => {
  it('are reported while one transaction keeps them locked, and not while they are busy', async () => {
    const queue = await here.makeQueue({ limits: { maxInProgress: 1 } });
    await enqueueOld(queue, 3, {}, 0.5);
    await here.takeOne(queue);
    const [busy] = await Promise.all([kindsOf(queue), ...repeat(20).map(() => here.dequeue(queue))]);
    expect(busy).toEqual([]);

    timers.set({ stuckLimitsMs: 200 });
    const frozen = await holdOpen(spool, `UPDATE rate_buckets SET claims = claims + 1 WHERE ${ofQueue}`, [
      queue,
    ]);
    const problems = await problemsOf(queue).finally(() => frozen.end());
    expect(problems).toMatchObject([
      { kind: 'long-wait', message: expect.stringContaining('limits locked') },
    ]);
    await until('the end of the problem', async () => (await kindsOf(queue)).length === 0);
  });
});

describe('The suggestions for a limit key', () => {
  it('name the queues of its tasks and overrides, also of one task among many @nightly', async () => {
    const [large, empty, limitKey] = [await here.makeQueue(), await here.makeQueue(), freshName('customer')];
    await enqueueOld(large, 5_000, { limitKey: 'other' });
    await here.enqueue(large, { limitKey });
    await enqueueOld(large, 5_000, { limitKey: 'other' });
    await change(empty, 'pause', { limitKey });
    const suggest = async (text: string) =>
      (await spool.call('GET', `/v1/search/suggestions?limitKeys=true&text=${text}`)).body;
    expect(await suggest(limitKey)).toMatchObject({ limitKeyQueues: expect.arrayContaining([large, empty]) });
    expect(await suggest(`${limitKey}0`)).not.toHaveProperty('limitKeyQueues');
  });
});
