// @nightly It waits for real timeouts.
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { eventually, makeSignal, until } from '@spool/test-bed/support/eventually.js';
import { type FaultyReplica, startFaultyReplica } from '@spool/test-bed/support/replicas.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { Database } from '../../src/database/database.js';
import { declaredMetrics } from '../../src/telemetry/declared-metrics.js';
import { type Scrape, scrapeWith } from '../support/prometheus.js';
import { timeInTicks } from '../support/timing.js';

const hourMs = 3_600_000;

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);

/** Numbers of the database are cached for five seconds: a later scrape shows a change. */
const untilSeen = (name: string, labels: object, atLeast: number, { call } = spool): Promise<Scrape> =>
  eventually(`${name} ${JSON.stringify(labels)} at ${atLeast}`, async () => {
    const scrape = await scrapeWith(call);
    return (scrape.value(name, labels) ?? -1) >= atLeast ? scrape : null;
  });

describe('Metrics', () => {
  it('have the queues of the database, and the transitions of this replica', async () => {
    const queue = freshName('queue');
    await calls.putQueue(queue, { maxAttempts: 2, backoff: { type: 'fixed', initialMs: hourMs } });
    await calls.enqueueBatch(queue, [{}, {}, { maxAttempts: 1 }, { delayMs: hourMs }]);
    const [completed, retried, dead] = await calls.dequeue(queue, { max: 4 });
    if (completed === undefined || retried === undefined || dead === undefined)
      throw new Error('Three tasks were ready.');
    await calls.complete([completed]);
    await calls.fail([retried, dead]);
    await calls.enqueue(queue);
    const { id } = await calls.takeOne(queue, { keepaliveTimeoutMs: 1_000 });
    await until('the lapse', async () => (await calls.task(id)).phase === 'backoff');
    const waiting = calls.dequeue(queue, { waitMs: 30_000 });

    const scrape = await untilSeen('spool_queue_tasks', { queue, phase: 'backoff' }, 2);
    await untilSeen('spool_dequeue_callers', {}, 1);
    await calls.enqueue(queue);
    await waiting;
    expect(scrape.value('spool_queue_tasks', { queue, phase: 'scheduled' })).toBe(1);
    expect(scrape.value('spool_queue_workers', { queue })).toBe(1);
    expect(scrape.value('spool_queue_oldest_ready_age_seconds', { queue })).toBe(0);
    const counted = ['enqueued', 'dequeued', 'completed', 'retried', 'died'].map((happening) =>
      scrape.value(`spool_tasks_${happening}_total`, { queue }),
    );
    expect(counted).toEqual([5, 4, 1, 2, 1]);
    expect(scrape.value('spool_lease_lapses_total', { queue })).toBe(1);
    expect(scrape.value('spool_task_wait_seconds_count', { queue })).toBe(4);
    expect(scrape.value('spool_task_run_seconds_bucket', { queue, le: '+Inf' })).toBe(4);
    expect(scrape.value('spool_task_run_seconds_sum', { queue })).toBeGreaterThan(1);
  });

  it('have transactions, connections and jobs', async () => {
    const scrape = await scrapeWith(spool.call);
    expect(scrape.value('spool_transaction_callers_count', { kind: 'settle' })).toBeGreaterThanOrEqual(2);
    expect(scrape.value('spool_transaction_duration_seconds_sum', { kind: 'enqueue' })).toBeGreaterThan(0);
    expect(scrape.value('spool_job_duration_seconds_count', { name: 'reserve-shards' })).toBeGreaterThan(0);
    expect(scrape.value('spool_job_failures_total', { name: 'expire-leases' })).toBe(0);
    expect(scrape.value('spool_reconciliation_repairs_total', { kind: 'wrong_head' })).toBe(0);
    const main = { pool: 'main' };
    expect(scrape.value('spool_database_connections_limit', main)).toBe(spool.config.databasePoolSize);
    const open = ['in_use', 'idle'].map((state) =>
      scrape.value('spool_database_connections', { ...main, state }),
    );
    expect((open[0] ?? NaN) + (open[1] ?? NaN)).toBeGreaterThan(0);
  });

  it('have the waiting transactions while all connections are in use', async () => {
    const { databasePoolSize } = spool.config;
    let end: () => void = () => undefined;
    const ended = new Promise<void>((resolve) => (end = resolve));
    const holding = Array.from({ length: databasePoolSize + 2 }, () => spool.database.write(() => ended));
    await untilSeen('spool_database_connections_waited_for', { pool: 'main' }, 2);
    const scrape = await untilSeen(
      'spool_database_connections',
      { pool: 'main', state: 'in_use' },
      databasePoolSize,
    );
    expect(scrape.value('spool_database_connections_waited_for', { pool: 'urgent' })).toBe(0);
    end();
    await Promise.all(holding);
  });

  it('are exactly those that are declared', async () => {
    const declared = Object.entries(declaredMetrics).map(([name, { type }]) => [name, type]);
    const types = (await scrapeWith(spool.call)).types();
    expect(Object.fromEntries(declared)).toEqual(
      Object.fromEntries([...types].filter(([name]) => name.startsWith('spool_'))),
    );
  });
});

describe('Queues above the limit of metrics', () => {
  const small = setUpSpool({ environment: { SPOOL_METRICS_QUEUES: '3' } });
  const here = new TaskCalls(small.call);

  it('are folded into one series', async () => {
    for (const queue of ['own-1', 'own-2', 'own-3']) await here.putQueue(queue);
    const [one, two] = [freshName('folded'), freshName('folded')];
    for (const queue of [one, two]) {
      await here.putQueue(queue);
      await here.enqueue(queue);
    }
    const scrape = await untilSeen('spool_queue_tasks', { queue: '(other)', phase: 'ready' }, 2, small);
    expect(scrape.value('spool_queues_folded')).toBe(2);
    expect(scrape.value('spool_tasks_enqueued_total', { queue: '(other)' })).toBe(2);
    expect(scrape.queues()).not.toContain(one);
    expect(scrape.queues()).toHaveLength(4);

    const call = await callerForQueues(small, [two], ['read']);
    const ofOne = await scrapeWith(call);
    expect(ofOne.queues()).toEqual([two]);
    expect(ofOne.value('spool_queues_folded')).toBe(0);
    expect(ofOne.value('spool_queue_tasks', { queue: two, phase: 'ready' })).toBe(1);
    expect((await (await callerForQueues(small, ['*'], ['work']))('GET', '/metrics')).status).toBe(403);
  });
});

describe('When reading the numbers is slow', () => {
  const slow = setUpSpool();
  const here = new TaskCalls(slow.call);

  /** Keeps the reads of the main pool back, and lets the caches grow old. */
  const holdReads = (aheadMs: number, released: Promise<unknown>): void => {
    const database = slow.application.app.get(Database);
    const [read, now] = [database.read.bind(database), performance.now.bind(performance)];
    jest.spyOn(database, 'read').mockImplementation((work) => released.then(() => read(work)));
    jest.spyOn(performance, 'now').mockImplementation(() => now() + aheadMs);
  };

  afterEach(() => void jest.restoreAllMocks());

  const paused = { kind: 'paused-queue', severity: 'info' };

  it('a scrape waits for them, and for the problems', async () => {
    const [queue, deleted] = [await here.makeQueue(), await here.makeQueue()];
    await scrapeWith(slow.call);
    await here.enqueue(queue);
    await here.pause(queue);
    await slow.call('DELETE', `/v1/queues/${deleted}`);
    holdReads(6_000, pause(900));
    const scrape = await scrapeWith(slow.call);
    expect(scrape.value('spool_queue_tasks', { queue, phase: 'ready' })).toBe(1);
    expect(scrape.value('spool_problems', paused)).toBe(1);
    expect(scrape.queues()).not.toContain(deleted);
  });

  it.each([
    ['the last ones', 20_000, true],
    ['none that are older than a minute', 120_000, false],
  ])('a scrape that runs out of time has %s', async (_title, aheadMs, hasThem) => {
    await scrapeWith(slow.call);
    const release = makeSignal();
    holdReads(aheadMs, release.received);
    const headers = { 'x-prometheus-scrape-timeout-seconds': '0.5' };
    const scrape = await scrapeWith((method, path) => slow.call(method, path, undefined, headers));
    release.send();
    // Waits for the released read, which must not end during another test.
    await scrapeWith(slow.call);
    const values = [scrape.value('spool_schema_version'), scrape.value('spool_problems', paused)];
    expect(values.map((value) => typeof value === 'number')).toEqual([hasThem, hasThem]);
  });
});

describe('Without a database', () => {
  let replica: FaultyReplica;

  beforeAll(async () => {
    replica = await startFaultyReplica(spool);
  });

  afterAll(async () => {
    await replica.proxy.heal();
    await replica.close();
  });

  const scrapeWithinASecond = async (): Promise<Scrape> => {
    const { result: scrape, tookMs } = await timeInTicks(() => scrapeWith(replica.call));
    expect(tookMs).toBeLessThan(1_000);
    return scrape;
  };

  it.each(['refuses connections', 'is silent'])(
    'a scrape has the numbers of the process: it %s',
    async (how) => {
      await replica.proxy.heal();
      await until(
        'numbers of the database',
        async () => (await scrapeWith(replica.call)).value('spool_database_reachable') === 1,
      );
      if (how === 'is silent') replica.proxy.delay(60_000);
      else replica.proxy.refuse();
      const first = await scrapeWithinASecond();
      expect(first.value('spool_request_duration_seconds_count', { route: '/metrics' })).toBeGreaterThan(0);
      if (how === 'is silent') return;
      await until(
        'the unreachable database',
        async () => (await scrapeWithinASecond()).value('spool_database_reachable') === 0,
      );
    },
  );
});
