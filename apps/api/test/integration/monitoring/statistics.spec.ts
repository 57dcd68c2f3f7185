// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import {
  pageOf,
  type Problem,
  queueActivity,
  statistics,
  type Statistics,
  type StatisticsPoint,
} from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { writeStatistics } from '@spool/test-bed/support/jobs.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, parseResponse, repeat, setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { migrations } from '../../../src/database/migrations/index.js';
import { readInstallationNumbers } from '../../../src/store/monitoring/installation-numbers.js';
import { addStatistics, emptyHistogram, QueueStats } from '../../../src/store/monitoring/queue-stats.js';
import { findQueue } from '../../../src/store/queues/queues.js';
import { readClock } from '../../../src/store/sql/clock.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();

/** Writes the statistics of both replicas. */
const record = async (): Promise<void> => {
  for (const replica of [spool, sibling]) await writeStatistics(replica);
};

const read = async (query: string, call: Call = spool.call): Promise<Statistics> => {
  const { status, body } = await call('GET', `/v1/statistics?${query}`);
  expect(status).toBe(200);
  return statistics.parse(body);
};

const totalOf = (points: readonly StatisticsPoint[], name: 'enqueued' | 'completed' | 'failed' | 'died') =>
  points.reduce((sum, point) => sum + point[name], 0);

const totalsOf = ({ points }: Statistics) => ({
  enqueued: totalOf(points, 'enqueued'),
  completed: totalOf(points, 'completed'),
  failed: totalOf(points, 'failed'),
  died: totalOf(points, 'died'),
});

const makeTraffic = async (prefix: string): Promise<string> => {
  const queue = freshName(prefix);
  await here.putQueue(queue, { maxAttempts: 2, retention: { completedMs: 0 } });
  await here.enqueueBatch(queue, [{}, {}, {}, {}]);
  await elsewhere.enqueue(queue, { delayMs: 600_000 });
  const [a, b, c] = await elsewhere.dequeue(queue, { max: 3 });
  if (a === undefined || b === undefined || c === undefined) throw new Error('Nothing is ready.');
  await here.complete([a]);
  await elsewhere.fail([b], { retryAfterMs: 600_000 });
  await here.fail([c], { retryable: false });
  return queue;
};

describe('Statistics', () => {
  it('have the counts, durations and depths of all replicas', async () => {
    const queue = await makeTraffic('queue');
    await record();
    const result = await read(`queue=${queue}&step=10s`);
    expect(totalsOf(result)).toEqual({ enqueued: 5, completed: 1, failed: 2, died: 1 });
    expect(result.points.at(-1)).toMatchObject({ depth: 3, inProgress: 0, dead: 1 });
    const [busy] = result.points.filter(({ run }) => run !== null);
    expect(busy?.run?.p50Ms).toBeGreaterThanOrEqual(0);
    expect(busy?.run?.p95Ms).toBeGreaterThanOrEqual(busy?.run?.p50Ms ?? 0);
    expect(result.points.some(({ wait }) => wait !== null)).toBe(true);
  });

  it('have percentiles that were observed, whichever replica saw them', async () => {
    const queue = await here.makeQueue();
    const queueId = (await spool.database.read((sql) => findQueue(sql, queue)))?.id ?? 0;
    for (const { application } of [spool, sibling]) {
      const stats = new QueueStats();
      for (let run = 0; run < 20; run += 1) stats.addDuration(queueId, 'run', 1_123);
      for (const minutes of [5.5, 7.5]) stats.addDuration(queueId, 'wait', minutes * 60_000);
      application.app.get(QueueStatsRecorder).record(stats);
    }
    await writeStatistics(spool, sibling);

    for (const step of ['10s', '1h']) {
      const busy = (await read(`queue=${queue}&step=${step}`)).points.filter(({ run }) => run !== null);
      expect(busy.at(-1)).toMatchObject({
        run: { p50Ms: 1_123, p95Ms: 1_123 },
        wait: { p50Ms: 330_000, p95Ms: 450_000 },
      });
    }
  });

  it('estimate the percentiles of rows without a sketch', async () => {
    const queue = await makeTraffic('queue');
    await record();
    await byHand(spool, 'UPDATE statistics SET wait_sketch = NULL, run_sketch = NULL');
    const { points } = await read(`queue=${queue}`);
    expect(points.findLast(({ run }) => run !== null)?.run?.p95Ms).toBeGreaterThan(0);
  });

  it('count a task as soon as its call has returned', async () => {
    const queue = await here.makeQueue();
    for (const count of [1, 2, 3]) {
      await here.enqueue(queue, {});
      expect(totalsOf(await read(`queue=${queue}`)).enqueued).toBe(count);
    }
  });

  it('are the same in steps of an hour, over a day', async () => {
    const queue = await makeTraffic('queue');
    await record();
    const from = new Date(Date.now() - 86_400_000).toISOString();
    const result = await read(`queue=${queue}&from=${from}&step=1h`);
    expect(result.stepMs).toBe(hourMs);
    expect(totalsOf(result)).toEqual({ enqueued: 5, completed: 1, failed: 2, died: 1 });
  });

  it('cover every queue that the caller sees', async () => {
    const shop = await makeTraffic('shop');
    await makeTraffic('mail');
    await record();
    const all = totalsOf(await read(''));
    expect(all.enqueued).toBeGreaterThanOrEqual(10);
    const call = await callerForQueues(spool, ['shop-*', 'shop*'], ['read']);
    expect(totalsOf(await read('', call))).toEqual({ enqueued: 5, completed: 1, failed: 2, died: 1 });
    expect(totalsOf(await read(`queue=${shop}`, call)).enqueued).toBe(5);
    const hidden = await call<Problem>('GET', '/v1/statistics?queue=mail');
    expect(hidden).toMatchObject({ status: 404, body: { code: 'queue_not_found' } });
  });

  it('count only committed transactions', async () => {
    const queue = await here.makeQueue();

    const refused = await here.call('POST', `/v1/queues/${queue}/tasks/batch`, {
      tasks: [{ payload: 1 }, {}],
    });
    expect(refused.status).toBe(400);
    await record();
    expect(totalsOf(await read(`queue=${queue}`)).enqueued).toBe(0);
  });

  it.each([
    ['step=0', '/step'],
    ['step=1w', '/step'],
    ['step=-5', '/step'],
    ['from=2026-01-01T00:00:00Z&to=2026-01-01T00:00:00Z', '/from'],
    ['from=2999-01-01T00:00:00Z', '/from'],
    ['from=1970-01-01T00:00:00Z&step=1h', '/step'],
    ['window=1h', '/window'],
  ])('with %s are rejected, naming %j', async (query, path) => {
    const { status, body } = await here.call<Problem>('GET', `/v1/statistics?${query}`);
    expect(status).toBe(400);
    expect(body.errors?.map((one) => one.path)).toContain(path);
  });
});

describe('The activity of queues', () => {
  const activityOf = async (queues: string, query = '') => {
    const call = await callerForQueues(spool, [queues], ['read']);
    return parseResponse(pageOf(queueActivity), 200, await call('GET', `/v1/statistics/queues?${query}`));
  };

  it('has the rates of the last minute and the depths of the last hour', async () => {
    const queue = freshName('active');
    await here.putQueue(queue);
    const before = {
      counts: { enqueued: 60, completed: 15, failed: 9, died: 3, expired: 0, refused: 0 },
      depth: 7,
    };
    await spool.database.write(async (sql) => {
      const queueId = (await findQueue(sql, queue))?.id ?? 0;
      const nowMs = await readClock(sql);
      for (const [agoMs, counts] of [
        [30_000, before.counts],
        [20 * 60_000, { enqueued: 900, completed: 900, failed: 0, died: 0, expired: 0, refused: 0 }],
      ] as const) {
        const row = { queueId, counts, wait: emptyHistogram(), run: emptyHistogram() };
        await addStatistics(sql, [{ ...row, depth: before.depth, inProgress: 0, dead: 0 }], nowMs - agoMs);
      }
    });

    const { items } = await activityOf(queue);

    expect(items).toEqual([
      { queue, enqueuedPerSecond: 1, finishedPerSecond: 0.3, depths: expect.any(Array) },
    ]);
    expect(items[0]?.depths).toHaveLength(12);
    expect(items[0]?.depths.filter((depth) => depth === before.depth)).toHaveLength(2);
  });

  it('has pages of the queues that the caller covers', async () => {
    const prefix = freshName('paged');
    for (const part of ['a', 'b', 'c']) await here.putQueue(`${prefix}-${part}`);

    const first = await activityOf(`${prefix}-*`, 'limit=2');
    const second = await activityOf(`${prefix}-*`, `limit=2&cursor=${first.nextCursor ?? ''}`);

    expect([...first.items, ...second.items].map(({ queue }) => queue)).toEqual(
      ['a', 'b', 'c'].map((part) => `${prefix}-${part}`),
    );
    expect(second.nextCursor).toBeNull();
  });
});

const numbersOf = async (queue: string) => {
  const { queues } = await spool.database.read(readInstallationNumbers);
  return queues.find(({ name }) => name === queue);
};

describe('The numbers of the database for metrics', () => {
  it('are a queue’s tasks by phase, its oldest ready task, a blocked thread and its workers', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: hourMs } });
    const threadId = freshName('thread');
    await here.enqueueBatch(queue, [{}, {}, { maxAttempts: 1 }, { threadId }, { threadId }, { threadId }]);
    const [completed, retried, dead] = await here.dequeue(queue, { max: 4 });
    if (completed === undefined || retried === undefined || dead === undefined)
      throw new Error('Four tasks were ready.');
    await here.complete([completed]);
    await here.fail([retried, dead]);
    const late = { scheduledAt: '2001-01-01T00:00:00Z' };
    await here.enqueueBatch(queue, [{ delayMs: hourMs }, { delayMs: hourMs }, late]);
    await backdateEnqueues(spool, queue);
    // The list of workers writes the buffered calls.
    await spool.call('GET', '/v1/workers');

    const numbers = await numbersOf(queue);
    expect(numbers).toMatchObject({
      isPaused: false,
      workers: 1,
      tasks: { ready: 1, scheduled: 2, backoff: 1, waiting: 2, in_progress: 1, dead: 1, completed: 1 },
    });
    expect(numbers?.oldestReadyAgeMs).toBeGreaterThan(20 * 365 * 24 * hourMs);
    expect(numbers?.blockingRunMs).toBeGreaterThan(0);
  });

  it('ignore a thread without waiting members', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [{ threadId: freshName('thread') }, {}]);
    await here.dequeue(queue, { max: 2 });
    expect(await numbersOf(queue)).toMatchObject({ blockingRunMs: 0, oldestReadyAgeMs: 0 });
  });

  it('are paused queues, and the last migration', async () => {
    const queue = await here.makeQueue();

    await here.pause(queue);
    expect((await numbersOf(queue))?.isPaused).toBe(true);
    const { schemaVersion } = await spool.database.read(readInstallationNumbers);
    const times = migrations.map((migration) => Number(/\d{13}$/.exec(new migration().name)?.[0]));
    expect(schemaVersion).toBe(Math.max(...times));
  });
});

describe('Health', () => {
  it('is public', async () => {
    expect((await spool.callAnonymously('GET', '/health/live')).body).toEqual({ status: 'ok' });
    const ready = await spool.callAnonymously('GET', '/health/ready');
    expect([ready.status, ready.body]).toEqual([
      200,
      { status: 'ok', checks: { database: 'ok', migrations: 'ok' } },
    ]);
  });

  it('names the missing migrations', async () => {
    const name = 'CreateAccessTables1764460800001';
    const rename = (from: string, to: string) =>
      byHand(spool, 'UPDATE migrations SET name = ? WHERE name = ?', [to, from]);
    await rename(name, 'Other1');
    const { status, body, headers } = await spool.callAnonymously('GET', '/health/ready');
    await rename('Other1', name);
    expect([status, headers.get('retry-after')]).toEqual([503, '1']);
    expect(body).toEqual({
      status: 'unavailable',
      checks: { database: 'ok', migrations: `missing: ${name}` },
    });
  });
});

describe('Metrics', () => {
  it('count responses by route and status, and measure the process', async () => {
    await spool.call('GET', '/v1/api-keys');
    const { body, headers } = await spool.call<string>('GET', '/metrics');
    expect(headers.get('content-type')).toContain('text/plain');
    expect(body).toMatch(
      /spool_request_duration_seconds_count\{method="GET",route="\/v1\/api-keys",status="200"\} [1-9]/,
    );
    expect(body).toContain('process_resident_memory_bytes');
  });
});

describe('A pause', () => {
  it('is in the statistics of its queue and time for every reader, until the queue is deleted', async () => {
    const queue = await here.makeQueue();
    const reader = await callerForQueues(spool, [queue], ['read']);
    await spool.call('POST', `/v1/queues/${queue}/pause`, { reason: 'repairs' });
    await here.resume(queue);
    await here.pause(queue);
    expect((await read(`queue=${queue}`, reader)).pauses).toMatchObject([
      { to: expect.any(String), reason: 'repairs' },
      { to: null, reason: null },
    ]);
    const earlier = new Date(Date.now() - hourMs).toISOString();
    expect((await read(`queue=${queue}&to=${earlier}`)).pauses).toEqual([]);
    await spool.call('DELETE', `/v1/queues/${queue}`);
    await here.putQueue(queue);
    expect((await read(`queue=${queue}`)).pauses).toEqual([]);
  });
});

describe('A deploy', () => {
  const note = (body: object, call: Call = spool.call) => call('POST', '/v1/deploys', body);
  const notesOf = async (query: string, call?: Call) =>
    (await read(query, call)).deploys.map((one) => one.note);

  it('is in the statistics of its queue and time, for callers that cover the queue', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const stranger = await callerForQueues(spool, [other]);
    await note({ note: 'all' });
    expect((await note({ note: 'one', queue })).body).toMatchObject({ note: 'one', queue });
    expect((await note({ note: 'x' }, stranger)).status).toBe(403);
    expect((await note({ note: 'x'.repeat(101) })).status).toBe(400);
    expect(await notesOf('')).toEqual(['one', 'all']);
    expect(await notesOf(`queue=${queue}`)).toEqual(['one', 'all']);
    expect(await notesOf('', stranger)).toEqual(['all']);
    expect(await notesOf(`to=${new Date(Date.now() - hourMs).toISOString()}`)).toEqual([]);
  });

  it('is listed among the latest hundred, and deletes those older than eight days', async () => {
    const rows = [...Array.from({ length: 100 }, () => 0.01), 7, 9, 10].map((days) => [
      new Date(Date.now() - days * 86_400_000),
      `${days} days`,
    ]);
    await byHand(spool, 'INSERT INTO deploys (at, note) VALUES ?', [rows]);
    await note({ note: 'latest' });
    const notes = await notesOf('');
    expect([notes[0], notes.length]).toEqual(['latest', 100]);
    const old = await readRows(spool, 'SELECT note FROM deploys WHERE at < NOW() - INTERVAL 1 DAY');
    expect(old).toEqual([{ note: '7 days' }]);
  });
});

it('the numbers of a queue are exact beyond the first page of a walk', async () => {
  const queue = await here.makeQueue();
  for (const given of [{}, {}, {}, ...repeat(3, { delayMs: hourMs })])
    await here.enqueueBatch(queue, repeat(700, given));
  expect((await numbersOf(queue))?.tasks).toMatchObject({ ready: 2_100, scheduled: 2_100, backoff: 0 });
});
