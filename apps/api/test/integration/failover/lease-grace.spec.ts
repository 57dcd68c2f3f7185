// @nightly each outage lasts six seconds
// @builds @spool/api
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { healthProblems } from '@spool/contracts';
import { callerOf } from '@spool/test-bed/caller.js';
import { NetworkProxy, StatementProxy } from '@spool/test-bed/database-proxies.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually, lapseAtOnce, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, okOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { createConnection } from 'mysql2/promise';
import { createApplication } from '../../../src/create-application.js';
import { ExpireLeases } from '../../../src/features/leases/expire-leases.job.js';

const spool = setUpSpool({ environment: { SPOOL_LOG_LEVEL: 'silent' }, atEnd: expectConsistent });
const here = new TaskCalls(spool.call);
const outageMs = 6_000;
const longGraceMs = 600_000;
const ends: (() => unknown)[] = [];

beforeAll(() => stopJobs(spool.application));
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

const startReplica = async (leaseGraceMs: number, databaseUrl = spool.databaseUrl) => {
  const application = await createApplication({ ...spool.config, databaseUrl, leaseGraceMs });
  ends.push(() => application.close());
  const calls = new TaskCalls(callerOf(await application.listen(), spool.apiKey));
  const job = application.app.get(ExpireLeases);
  const untilSwept = () =>
    until('a run of the job', () =>
      job.run().then(
        () => true,
        () => false,
      ),
    );
  return { calls, untilSwept };
};

const leaseTask = async (settings = {}) => {
  const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs, maxAttempts: 1, ...settings });
  await here.enqueue(queue, { threadId: queue });
  return { queue, held: await here.takeOne(queue) };
};

/** Moves a lease of two seconds into the past. */
const expireAgo = (taskId: string, seconds: number) =>
  byHand(
    spool,
    `UPDATE leases SET expires_at = NOW(3) - INTERVAL ? SECOND, started_at = NOW(3) - INTERVAL ? SECOND,
       heard_at = NULL WHERE task_id = ?`,
    [seconds, seconds + 2, taskId],
  );

const untilDead = (queue: string) =>
  eventually('the death', async () => (await here.deadTasks({ queue }))[0] ?? null);

const openSession = async () => {
  const session = await createConnection({ uri: spool.databaseUrl });
  ends.push(() => session.end());
  return session;
};

/** Each gives the replica's address of the database, and begins and ends an outage there. */
const outages = {
  'refuses connections': async () => {
    const proxy = await StatementProxy.start(spool.databaseUrl);
    ends.push(() => proxy.close());
    return { url: proxy.url, begin: async () => proxy.refuse(), end: () => proxy.heal() };
  },
  'is frozen': async () => {
    const proxy = await NetworkProxy.start(spool.databaseUrl);
    ends.push(() => proxy.close());
    return { url: proxy.url, begin: async () => proxy.freeze(), end: async () => proxy.thaw() };
  },
  'answers reads, but lets no write end': async () => {
    const session = await openSession();
    return {
      url: spool.databaseUrl,
      begin: () => session.query('LOCK TABLES transaction_marks READ'),
      end: () => session.query('UNLOCK TABLES'),
    };
  },
};

describe('The grace for leases (R7)', () => {
  it.each(Object.entries(outages))('takes a result after a database that %s', async (_, prepare) => {
    const outage = await prepare();
    const session = await openSession();
    const replica = await startReplica(longGraceMs, outage.url);
    // The grace of the start does not cover this lease.
    const { held } = await leaseTask();

    await outage.begin();
    await session.query('UPDATE leases SET expires_at = NOW(3) WHERE task_id = ?', [held.id]);
    await pause(outageMs);
    await outage.end();
    await replica.untilSwept();

    okOf(await replica.calls.complete([held]));
  });

  it('takes a result after a start, and ends the lease of a dead worker afterwards', async () => {
    const [alive, dead] = [await leaseTask(), await leaseTask()];
    await lapseAtOnce(spool, idsOf([alive.held, dead.held]));
    const patient = await startReplica(longGraceMs);
    await patient.untilSwept();
    okOf(await patient.calls.complete([alive.held]));

    // One replica's grace does not hold up another.
    const startedAtMs = performance.now();
    await startReplica(2_000);
    expect((await untilDead(dead.queue)).error.type).toBe('KEEPALIVE_LAPSED');
    expect(performance.now() - startedAtMs).toBeGreaterThanOrEqual(2_000);
  });

  it('does not cover a lease that began after the start, even if the replica is idle for long', async () => {
    await startReplica(longGraceMs);
    const { queue, held } = await leaseTask();
    await pause(outageMs);
    await lapseAtOnce(spool, [held.id]);
    expect((await untilDead(queue)).error.type).toBe('KEEPALIVE_LAPSED');
  });

  it('blames no worker for an expired lease, but still reports a long one', async () => {
    const [expired, long] = [await leaseTask(), await leaseTask()];
    const ids = idsOf([expired.held, long.held]);
    await byHand(spool, 'UPDATE leases SET started_at = NOW(3) - INTERVAL 20 MINUTE WHERE task_id IN (?)', [
      ids,
    ]);
    await lapseAtOnce(spool, [expired.held.id]);
    const { calls } = await startReplica(longGraceMs);

    const { items } = await calls.read(healthProblems, '/v1/problems');
    expect(items.filter(({ taskId }) => ids.includes(taskId ?? ''))).toMatchObject([
      { kind: 'long-lease', taskId: long.held.id },
    ]);
    await here.complete([expired.held, long.held]);
  });

  it('does not cover a lease that expired over six minutes before a start', async () => {
    const [kept, old] = [await leaseTask(), await leaseTask()];
    await expireAgo(kept.held.id, 300);
    await expireAgo(old.held.id, 361);
    const replica = await startReplica(longGraceMs);
    await replica.untilSwept();

    expect((await untilDead(old.queue)).error.type).toBe('KEEPALIVE_LAPSED');
    okOf(await replica.calls.complete([kept.held]));
  });

  it('lists a lease that expired over 90 seconds ago, however long the timeout of its queue is', async () => {
    const [young, alone, blocking] = [
      await leaseTask(),
      await leaseTask({ maxRunMs: 2_000 }),
      await leaseTask(),
    ];
    await here.enqueue(blocking.queue, { threadId: blocking.queue });
    await expireAgo(young.held.id, 30);
    await expireAgo(alone.held.id, 91);
    await expireAgo(blocking.held.id, 180);
    const { calls } = await startReplica(longGraceMs);

    const held = [young.held, alone.held, blocking.held];
    const { items } = await calls.read(healthProblems, '/v1/problems');
    expect(items.filter(({ taskId }) => idsOf(held).includes(taskId ?? ''))).toMatchObject([
      {
        kind: 'long-lease',
        severity: 'warning',
        message:
          `Spool has not ended 1 expired lease of ${blocking.queue}, and 1 task waits for that: the lease of task ` +
          `${blocking.held.id} expired 3 min ago. If this lasts, check whether the replicas keep restarting.`,
      },
      { kind: 'long-lease', severity: 'warning', taskId: alone.held.id },
    ]);
    okOf(await calls.complete(held));
  });
});
