// @slow It kills and restarts replicas under traffic.
import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type LeasedTask, limits, type Problem } from '@spool/contracts';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { expectConsistent, watchSingleFlight } from '@spool/test-bed/support/consistency.js';
import { countRows, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls, workOff } from '@spool/test-bed/support/operation-calls.js';
import { ReplicaGroup } from '@spool/test-bed/support/replicas.js';
import { forAllTests } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, noBackoff, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { ScheduleCalls } from '../../support/schedule-calls.js';

/** Replicas in processes of their own over a server of their own, of which one runs at the start. */
const setUpInstallation = () =>
  forAllTests(
    async () => {
      const server = await DatabaseServer.start();
      const group = await ReplicaGroup.make({ databaseUrl: server.url });
      await group.start(1);
      await group.first.putQueue('orders', { backoff: noBackoff });
      return { server, group };
    },
    async ({ server, group }) => {
      await group.close();
      await server.close();
    },
  );

const deserted = setUpInstallation();
const crashing = setUpInstallation();

/** The outage begins before the first test and ends in the last, so that the others run during its wait. */
const outage = forAllTests(
  async () => {
    const { server, group } = deserted();
    const calls = group.first;
    await calls.putQueue('empty');
    const tasks = await calls.enqueueBatch(
      'orders',
      ['long', 'short', 'long', 'short'].map((threadId) => ({ threadId })),
    );
    const long = await calls.takeOne('orders', { keepaliveTimeoutMs: hourMs });
    const short = await calls.takeOne('orders', { keepaliveTimeoutMs: 5_000 });
    const waiting = calls.call('POST', '/v1/queues/empty/dequeue', { workerId: 'worker-1', waitMs: 2_000 });
    await server.kill();
    return {
      calls,
      long,
      short,
      successors: idsOf(tasks.slice(2)),
      waiting,
      endsAtMs: performance.now() + 30_000,
    };
  },
  () => Promise.resolve(),
);

const readiness = async (): Promise<number> => (await outage().calls.call('GET', '/health/ready')).status;

describe('While the database is down', () => {
  it('a replica is live, is not ready, and returns 503', async () => {
    const { calls, long, waiting } = outage();
    await until('the end of readiness', async () => (await readiness()) === 503);
    expect((await calls.call('GET', '/health/live')).status).toBe(200);
    for (const [path, request] of [
      [`/v1/tasks/${long.id}/complete`, { leaseToken: long.leaseToken }],
      ['/v1/queues/orders/tasks', { payload: 1 }],
      ['/v1/queues/orders/dequeue', { workerId: 'worker-1' }],
    ] as const) {
      const { status, body, headers } = await calls.call<Problem>('POST', path, request);
      expect([status, body.code, headers.has('retry-after')]).toEqual([503, 'unavailable', true]);
    }
    expect([200, 503]).toContain((await waiting).status);
  });
});

const scheduleNames = ['a', 'b', 'c', 'd'];

// These schedules run through every kill in this file.
beforeAll(async () => {
  const calls = crashing().group.first;
  await calls.putQueue('reports');
  for (const [index, name] of scheduleNames.entries()) {
    const specs = [{ everyMs: 1_000, anchor: new Date(index * 250).toISOString() }];
    await new ScheduleCalls(calls.call).put(name, { queue: 'reports', overlap: 'allow', specs });
  }
});

const connect = async () => ({ database: await crashing().group.connect() });

/** A client of the queue `orders`, with the results that it received. */
class RecordingClient {
  readonly acceptedIds = new Set<string>();
  readonly completedIds = new Set<string>();
  readonly lastTokens = new Map<string | null, bigint>();

  constructor(private readonly calls: TaskCalls) {}

  /** Enqueues a member into each thread, and claims tasks. */
  async enqueueAndTake(threads: readonly string[], max: number) {
    const added = await this.calls.enqueueBatch(
      'orders',
      threads.map((threadId) => ({ threadId })),
    );
    for (const { id } of added) this.acceptedIds.add(id);
    const taken = await this.calls.dequeue('orders', { max, keepaliveTimeoutMs: 4_000 });
    for (const { threadId, leaseToken } of taken) this.lastTokens.set(threadId, BigInt(leaseToken));
    return taken;
  }

  /** Enqueues and works until a call fails. */
  async work(): Promise<never> {
    const threads = Array.from({ length: 20 }, (_, index) => `thread-${index}`);
    for (;;)
      for (const { id, status } of await this.calls.complete(await this.enqueueAndTake(threads, 5)))
        if (status === 'ok') this.completedIds.add(id);
  }
}

describe('When replicas and database are killed under load', () => {
  it('three replicas that restart with waiting dequeues run a thread’s tasks one at a time, and lose no reported result', async () => {
    const { server, group } = crashing();
    const client = new RecordingClient(group.first);
    const abandoned = await client.enqueueAndTake(['x', 'y', 'z', 'x', 'y', 'z'], 3);
    const working = Promise.allSettled([client.work(), client.work(), client.work(), client.work()]);
    await until('completed tasks', () => client.completedIds.size >= 100);
    await Promise.all([server.kill(), group.kill(), working]);

    await server.restart();
    const installation = await connect();
    const stopWatching = watchSingleFlight(installation.database);
    await group.start(3);
    const waiting = [...group.calls, ...group.calls, ...group.calls].map((calls) =>
      calls.dequeue('orders', { max: 5, waitMs: 1_000 }),
    );
    const taken = (await Promise.all(waiting)).flat();
    expect(new Set(taken.map(({ threadId }) => threadId)).size).toBe(taken.length);
    for (const { threadId, leaseToken } of taken)
      expect(BigInt(leaseToken)).toBeGreaterThan(client.lastTokens.get(threadId) ?? 0n);

    const calls = group.first;
    await calls.complete(taken);
    for (const { id } of abandoned)
      await until(
        `the lapse of task ${id}`,
        async () => (await calls.task(id)).history[0]?.outcome === 'lapsed',
      );
    const { violations, mostInProgress } = await stopWatching();
    expect(violations).toEqual([]);
    expect(mostInProgress).toBeGreaterThan(0);
    const { acceptedIds, completedIds } = client;
    await expectConsistent(installation, { acceptedIds });
    expect(
      await countRows(installation, 'finished_tasks WHERE state = 1 AND id IN (?)', [[...completedIds]]),
    ).toBe(completedIds.size);
    await until('the end of all threads', async () => {
      await workOff(calls, 'orders');
      return (await countRows(installation, 'threads')) === 0;
    });
    await expectConsistent(installation, { acceptedIds });
  });
});

describe('When the service is killed during an operation', () => {
  const total = 5_000;
  /** Every second task has no thread, the others are in 250 threads. */
  const threadOf = (index: number): string | null => (index % 2 === 0 ? null : `thread-${index % 500}`);

  const readDone = async (): Promise<number> =>
    (await readRows<{ done: number }>(await connect(), 'SELECT done FROM operations'))[0]?.done ?? 0;

  /** The live restarts in their running order. */
  const readRestarts = async () =>
    await readRows<{ id: string; source: string; thread: string | null }>(
      await connect(),
      `SELECT id, restarted_from AS source, CAST(thread_id AS CHAR) AS thread FROM tasks
       WHERE restarted_from IS NOT NULL ORDER BY scheduled_at, id`,
    );

  /** Kills every replica at a progress of the operation, checks the rows, and starts others; returns the progress. */
  const crashAt = async (
    isMoment: (done: number) => boolean,
    acceptedIds: string[],
    replicas: number,
  ): Promise<number> => {
    const { group } = crashing();
    await until('the progress of the operation', async () => isMoment(await readDone()));
    await group.kill();
    const done = await readDone();
    await expectConsistent(await connect(), { acceptedIds });
    await group.start(replicas);
    return done;
  };

  it('each of 5,000 tasks is restarted once over two kills, and an undo is completed after a third @nightly', async () => {
    const { group } = crashing();
    const operations = (): OperationCalls => new OperationCalls(group.first.call);
    const queue = await group.first.makeQueue();
    const given = Array.from({ length: total }, (_, index) => ({ threadId: threadOf(index) }));
    const ids = await makeDead(group.first, queue, given);
    const { id } = await operations().create({ action: 'restart', filter: { queue }, ratePerSecond: 2_000 });
    expect(await crashAt((done) => done >= 500, ids, 1)).toBeLessThan(total);
    expect(await crashAt((done) => done >= 2_500, ids, 1)).toBeLessThan(total);

    expect(await operations().untilState(id, 'completed')).toMatchObject({ total, done: total, failed: 0 });
    const restarts = await readRestarts();
    expect(restarts.map(({ source }) => source).toSorted()).toEqual(ids.toSorted());
    for (const threadId of new Set(restarts.flatMap(({ thread }) => thread ?? []))) {
      const sources = restarts.filter(({ thread }) => thread === threadId).map(({ source }) => source);
      expect(sources).toEqual(ids.filter((_, index) => threadOf(index) === threadId));
    }
    await expectConsistent(await connect(), { acceptedIds: [...ids, ...idsOf(restarts)] });

    const started = await group.first.dequeue(queue, { max: 100, keepaliveTimeoutMs: hourMs });
    await operations().command(id, 'undo');
    expect(await crashAt((done) => done < total - 400, ids, 2)).toBeGreaterThan(started.length);
    const undone = await operations().until(id, 'undone', ({ undo }) => undo === 'completed');
    expect(undone).toMatchObject({ done: started.length, undone: total - started.length });
    expect(idsOf(await readRestarts()).toSorted()).toEqual(idsOf(started).toSorted());
    await expectConsistent(await connect());
  }, 180_000);
});

describe('When replicas are killed around the times of schedules', () => {
  it('each time is run once and never early, and none is lost', async () => {
    const { group } = crashing();
    const installation = await connect();
    if (group.replicas.length < 2) await group.start(1);
    await group.replicas[1]?.kill();
    const goal = (await countRows(installation, 'tasks')) + 2 * scheduleNames.length;
    await until('runs after the kill', async () => (await countRows(installation, 'tasks')) >= goal);
    const schedules = new ScheduleCalls(group.first.call);
    for (const name of scheduleNames) await schedules.command(name, 'pause');
    const taken: LeasedTask[] = [];
    for (let more; (more = await group.first.dequeue('reports', { max: 500 })).length > 0;)
      taken.push(...more);

    for (const name of scheduleNames) {
      const times = taken
        .flatMap(({ schedule }) => (schedule?.name === name ? Date.parse(schedule.dueAt) : []))
        .sort((left, right) => right - left);
      expect(new Set(times.slice(1).map((time, index) => (times[index] ?? 0) - time))).toEqual(
        new Set([1_000]),
      );
      expect((await schedules.runs(name)).map(({ dueAt }) => Date.parse(dueAt))).toEqual(
        times.slice(0, limits.scheduleRuns),
      );
    }
    expect(taken.filter(({ schedule, enqueuedAt }) => enqueuedAt < (schedule?.dueAt ?? ''))).toEqual([]);
    await expectConsistent(installation);
  });
});

describe('When the database returns after 30 seconds @nightly', () => {
  it('the replica recovers, keeps a long lease and rejects a lapsed one', async () => {
    const { server, group } = deserted();
    const { calls, long, short, successors, endsAtMs } = outage();
    await pause(Math.max(0, endsAtMs - performance.now()));
    expect(await readiness()).toBe(503);

    await server.restart();
    await until('readiness', async () => (await readiness()) === 200);
    await until('the lapse', async () => (await calls.task(short.id)).state === 'ENQUEUED');
    expect((await calls.task(short.id)).history).toMatchObject([{ attempt: 1, outcome: 'lapsed' }]);
    expect(await calls.codesOfEveryCall(short)).toEqual(['lease_lost']);
    expect(await calls.complete([long])).toEqual([{ id: long.id, status: 'ok', promoted: successors[0] }]);
    expect(await workOff(calls, 'orders')).toEqual([...successors, short.id]);
    await expectConsistent({ database: await group.connect() });
  });
});
