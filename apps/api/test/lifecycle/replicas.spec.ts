// @slow It kills and restarts replicas under traffic.
import type { Socket } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { callerOf } from '@spool/test-bed/caller.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { ReplicaGroup, type ReplicaProxy, startHaproxyBefore } from '@spool/test-bed/support/replicas.js';
import { createTestDatabase, freshName, type TestDatabase } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { errorKindOf } from '../../src/database/database-error.js';
import type { Database } from '../../src/database/database.js';
import { leaseKeyOf } from '../../src/store/leases/leases.js';
import { threadKeyOf } from '../../src/store/threads/threads.js';
import { EventListener } from '../support/event-stream.js';
import { openRaw, rawPost } from '../support/fuzz-requests.js';
import { SteadyLoad } from '../support/traffic.js';

/** The value in docker/haproxy.cfg. */
const drainDelayMs = 4_000;

let testDatabase: TestDatabase;
let group: ReplicaGroup;
let proxy: ReplicaProxy;
let database: Database;
let calls: TaskCalls;

beforeAll(async () => {
  testDatabase = await createTestDatabase();
  const environment = { SPOOL_DRAIN_DELAY_MS: String(drainDelayMs), SPOOL_TRUSTED_PROXIES: '127.0.0.1' };
  group = await ReplicaGroup.make({ databaseUrl: testDatabase.url, environment });
  const replicas = await group.start(3);
  database = await group.connect();
  proxy = await startHaproxyBefore(replicas.map(({ port }) => port));
  calls = new TaskCalls(callerOf(proxy.url, group.apiKey));
});

afterEach(() => expectConsistent({ database }));

afterAll(async () => {
  await proxy.close();
  await group.close();
  await testDatabase.drop();
});

const insertLease = `
  INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
  SELECT UNHEX(?), id, queue_id, 'by hand', NOW(3), NOW(3) + INTERVAL 1 HOUR FROM tasks WHERE id = ?`;

describe('The database', () => {
  it('rejects a second lease for a thread, and the service continues', async () => {
    const queue = freshName('queue');
    const threadId = freshName('thread');
    await calls.putQueue(queue);
    const [, second] = await calls.enqueueBatch(queue, [{ threadId }, { threadId }]);
    const held = await calls.takeOne(queue);
    const slot = leaseKeyOf(second?.id ?? '', threadKeyOf(0, threadId));
    const inserting = database.write((sql) => sql.change(insertLease, [slot, second?.id]));
    expect(errorKindOf(await inserting.catch((error: unknown) => error))).toBe('duplicate-key');

    expect(await calls.dequeue(queue)).toEqual([]);
    expect(await calls.complete([held])).toEqual([{ id: held.id, status: 'ok', promoted: second?.id }]);
    const next = await calls.takeOne(queue);
    expect(next.id).toBe(second?.id);
    await calls.complete([next]);
  });

  it('rejects a second lease when a changed row makes a waiting member eligible', async () => {
    const queue = freshName('queue');
    const threadId = freshName('thread');
    await calls.putQueue(queue);
    const [, second] = await calls.enqueueBatch(queue, [{ threadId }, { threadId }]);
    const held = await calls.takeOne(queue);
    const free = await calls.enqueue(queue);
    await database.write((sql) =>
      sql.change('UPDATE tasks SET ready_at = enqueued_at - INTERVAL 1 HOUR WHERE id = ?', [second?.id]),
    );
    const answers = await Promise.all(
      [...group.calls, ...group.calls].map((one) => one.dequeue(queue, { max: 5 })),
    );
    expect(answers.flat().map(({ id }) => id)).toEqual([free.id]);
    await expectConsistent({ database });

    await calls.complete([held, ...answers.flat()]);
    const next = await calls.takeOne(queue);
    expect([next.id, BigInt(next.leaseToken) > BigInt(held.leaseToken)]).toEqual([second?.id, true]);
    await calls.complete([next]);
  });
});

const startLoad = async (configuration: Parameters<TaskCalls['putQueue']>[1]): Promise<SteadyLoad> => {
  const queue = freshName('queue');
  await calls.putQueue(queue, configuration);
  const load = SteadyLoad.start({ url: proxy.url, apiKey: group.apiKey, queue });
  await load.untilMore(100);
  return load;
};

const replicaAt = (index: number) => {
  const replica = group.replicas[index];
  if (replica === undefined) throw new Error(`There is no replica ${index}.`);
  return replica;
};

const countTasks = `
  SELECT (SELECT COUNT(*) FROM tasks t WHERE t.queue_id = q.id) AS live,
    (SELECT COUNT(*) FROM finished_tasks f WHERE f.queue_id = q.id) AS finished
  FROM queues q WHERE q.name = ?`;

/** The number of tasks of a queue that no response reported: of requests that were repeated or lost. */
const unacknowledged = async ({ queue, ledger }: SteadyLoad): Promise<number> => {
  const [row] = await database.read((sql) =>
    sql.rows<{ live: string; finished: string }>(countTasks, [queue]),
  );
  return Number(row?.live) + Number(row?.finished) - ledger.acknowledgedIds.size;
};

/** Sends a dequeue that waits; destroy the socket to disconnect. */
const rawWaitMs = 30_000;

const waitRaw = (queue: string, workerId: string): Socket =>
  openRaw(
    proxy.url,
    rawPost(group.apiKey, `/v1/queues/${queue}/dequeue`, JSON.stringify({ workerId, waitMs: rawWaitMs })),
  );

const untilSeen = (queue: string, workers: number): Promise<true> =>
  until(`${workers} workers`, async () => {
    const { body } = await calls.call<{ items: { queues: string[] }[] }>('GET', '/v1/workers');
    const seen = body.items.filter(({ queues }) => queues.includes(queue));
    return seen.length === workers;
  });

describe('Three replicas behind docker/haproxy.cfg', () => {
  it('lose and reject nothing while they restart in turn under load @nightly', async () => {
    const load = await startLoad({});
    // The third replica is killed in the last test.
    for (const index of [0, 1]) {
      replicaAt(index).signal('SIGTERM');
      await proxy.untilReplica(index, 'DOWN');
      expect((await replicaAt(index).call('GET', '/health/live')).status).toBe(200);
      await load.slowDownFor(replicaAt(index).ended());
      expect(await replicaAt(index).ended()).toBe(0);
      await load.untilMore(50);
      await load.slowDownFor(group.restart(index).then(() => proxy.untilReplica(index, 'UP')));
    }
    await load.untilMore(50);
    await load.finish();

    const { failures, lostLeases, ledger } = load;
    const { violations, notRunOnce, acknowledgedIds } = ledger;
    expect([failures, lostLeases, violations, notRunOnce]).toEqual([[], [], [], []]);
    expect(await unacknowledged(load)).toBe(0);
    await expectConsistent({ database }, { acceptedIds: acknowledgedIds });
  });

  it('detect that waiting callers disconnect', async () => {
    const queue = freshName('queue');
    await calls.putQueue(queue, { keepaliveTimeoutMs: 60_000 });
    const waitsEndAtMs = performance.now() + rawWaitMs;
    const callers = Array.from({ length: 9 }, (_, number) => waitRaw(queue, `disconnected-${number}`));
    await untilSeen(queue, callers.length);
    for (const caller of callers) caller.destroy();
    // The proxy may pass a later enqueue on before a disconnect, and no replica could know that its response is lost.
    for (const { url } of group.replicas)
      await until('no waiting caller', async () => {
        const response = await fetch(`${url}/metrics`, {
          headers: { authorization: `Bearer ${group.apiKey}` },
        });
        return /^spool_dequeue_callers(\{.*\})? 0$/m.test(await response.text());
      });
    expect(performance.now()).toBeLessThan(waitsEndAtMs);
    await calls.enqueueBatch(
      queue,
      callers.map(() => ({})),
    );
    const tasks = await calls.dequeue(queue, { max: callers.length });
    await calls.complete(tasks);
    const attempts = tasks.map(({ attempt }) => attempt);
    expect(attempts).toEqual(callers.map(() => 1));
  });

  it('stream events without delay', async () => {
    const queue = freshName('queue');
    await calls.putQueue(queue);
    const listener = await EventListener.open(proxy.url, {
      headers: { authorization: `Bearer ${group.apiKey}` },
    });
    await listener.expectChange(calls, 'tasks', queue, () => calls.enqueue(queue));
    await listener.close();
  });

  it('continue when one of them is killed', async () => {
    // The tasks that it claimed last return when their leases lapse.
    const load = await startLoad({ keepaliveTimeoutMs: 2_000, backoff: { type: 'fixed', initialMs: 0 } });
    await replicaAt(2).kill();
    await proxy.untilReplica(2, 'DOWN');
    const failuresOfTheKill = load.failures.length;
    await load.untilMore(200);
    expect(load.failures.slice(failuresOfTheKill)).toEqual([]);
    await load.finish();

    // Only requests at the killed replica have no response; the proxy does not repeat them.
    expect(load.failures.filter((failure) => !/^(502|no answer)/.test(failure))).toEqual([]);
    const { violations, notRunOnce, acknowledgedIds } = load.ledger;
    expect([violations, notRunOnce]).toEqual([[], []]);
    expect(await unacknowledged(load)).toBeLessThanOrEqual(load.failures.length);
    await expectConsistent({ database }, { acceptedIds: acknowledgedIds });
  });
});
