// @slow It tests extreme values.
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { signInAdmin } from '@spool/test-bed/support/callers.js';
import { byHand, countRows, readRows } from '@spool/test-bed/support/database-faults.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, okOf, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { PruneFinished, PruneHousekeeping } from '../../../src/features/retention/prune.job.js';

const { spool, here } = setUpReplica();

const dayMs = 24 * hourMs;
/** Far more than a test takes, and far less than any of the durations. */
const slackMs = 50_000;

const expectIn = (time: Date | string | null | undefined, durationMs: number): void => {
  const leftMs = new Date(time ?? 0).getTime() - Date.now();
  expect(leftMs).toBeLessThanOrEqual(durationMs + 1);
  expect(leftMs).toBeGreaterThan(durationMs - slackMs);
};

const ofQueue = 'queue_id = (SELECT id FROM queues WHERE name = ?)';

const latest = async (column: string, from: string, parameters: unknown[] = []): Promise<Date | undefined> =>
  (await readRows<{ at: Date }>(spool, `SELECT MAX(${column}) AS at FROM ${from}`, parameters))[0]?.at;

describe('The stored end of the longest', () => {
  it.each([
    ['queue', { dedupWindowMs: limits.dedupWindowMs }, {}],
    ['task', {}, { dedupWindowMs: limits.dedupWindowMs }],
  ])('dedup window of a %s is at its setting', async (_, settings, given) => {
    const queue = await here.makeQueue(settings);
    await here.enqueue(queue, { dedupKey: 'once', ...given });
    expectIn(await latest('expires_at', `dedup_keys WHERE ${ofQueue}`, [queue]), limits.dedupWindowMs);
  });

  it('lease, extension and release is at its setting', async () => {
    const queue = await here.makeQueue({
      keepaliveTimeoutMs: limits.keepaliveTimeoutMs,
      maxRunMs: limits.maxRunMs,
    });
    await here.enqueue(queue);
    const held = await here.takeOne(queue);
    const stored = () => latest('expires_at', `leases WHERE ${ofQueue}`, [queue]);
    expectIn(await stored(), limits.keepaliveTimeoutMs);
    await here.keepalive([held], { extendMs: 20 * hourMs });
    expectIn(await stored(), 20 * hourMs);
    const startEarlier = `UPDATE leases SET started_at = started_at - INTERVAL 719 HOUR WHERE ${ofQueue}`;
    await byHand(spool, startEarlier, [queue]);
    await here.keepalive([held]);
    expectIn(await stored(), limits.maxRunMs - 719 * hourMs);
    expectIn(okOf(await here.release([held], { delayMs: limits.delayMs })).scheduledAt, limits.delayMs);
  });

  it.each([
    ['backoff', {}, limits.backoffInitialMs],
    ['delay of a retry', { retryAfterMs: limits.delayMs }, limits.delayMs],
  ])('%s is at its setting', async (_, failure, expectedMs) => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: limits.backoffInitialMs } });
    await here.enqueue(queue);
    await here.fail([await here.takeOne(queue)], failure);
    expectIn(await latest('ready_at', `tasks WHERE ${ofQueue}`, [queue]), expectedMs);
  });

  it('rate and pause between probes is at its setting', async () => {
    const queue = await here.makeQueue({
      limits: { perKey: { rate: { tasks: 1, perMs: limits.ratePerMs } } },
      breaker: { minAttempts: 1, probeEveryMs: limits.breakerMs, rampMs: limits.breakerMs },
    });
    await here.enqueue(queue, { limitKey: 'customer' });
    await here.fail([await here.takeOne(queue)]);
    expectIn(await latest('expires_at', `rate_buckets WHERE ${ofQueue}`, [queue]), limits.ratePerMs);
    expectIn((await here.queue(queue)).breakerStatus?.nextProbeAt, limits.breakerMs);
    await spool.call('POST', `/v1/queues/${queue}/breaker/close`, {});
    expectIn((await here.queue(queue)).breakerStatus?.rampUntil, limits.breakerMs);
  });

  it('hold is at its setting', async () => {
    await here.command(freshName('thread'), 'hold', {
      reason: 'audit',
      until: new Date(Date.now() + 300 * dayMs).toISOString(),
    });
    expectIn(await latest('expires_at', 'thread_holds'), 300 * dayMs);
  });

  it('life of a key, and of its rotated secret, is at its setting', async () => {
    const expiresAt = new Date(Date.now() + 300 * dayMs).toISOString();
    const made = await spool.call<{ id: string }>('POST', '/v1/api-keys', {
      name: 'long',
      scopes: ['read'],
      expiresAt,
    });
    await spool.call('POST', `/v1/api-keys/${made.body.id}/rotate`, { overlapMs: limits.keyOverlapMs });
    expectIn(await latest('expires_at', 'api_keys'), 300 * dayMs);
    expectIn(await latest('previous_ends_at', 'api_keys'), limits.keyOverlapMs);
  });

  it('idempotency key, awaited outcome and session is as documented', async () => {
    const queue = await here.makeQueue({ retention: { completedMs: 0 } });
    const task = { payload: 1, awaited: true };
    await spool.call('POST', `/v1/queues/${queue}/tasks`, task, { 'idempotency-key': freshName('key') });
    await here.complete([await here.takeOne(queue)]);
    await signInAdmin(spool);
    expectIn(await latest('expires_at', 'idempotency_keys'), dayMs);
    expectIn(await latest('expires_at', 'awaited_endings'), 60_000);
    expectIn(await latest('expires_at', 'sessions'), dayMs);
  });
});

describe('The longest retention', () => {
  const { retentionMs } = limits;

  it('keeps ended tasks until its last hour', async () => {
    const retention = { completedMs: retentionMs, deadMs: retentionMs, cancelledMs: retentionMs };
    const queue = await here.makeQueue({ maxAttempts: 1, retention });
    const tasks = await here.enqueueBatch(queue, [{}, {}]);
    await here.complete([await here.takeOne(queue)]);
    await here.fail([await here.takeOne(queue)]);
    const statusesAfter = async (hours: number): Promise<number[]> => {
      for (const [table, column] of [
        ['finished_tasks', 'finished_at'],
        ['dead_tasks', 'died_at'],
      ])
        await byHand(spool, `UPDATE ${table} SET ${column} = NOW(3) - INTERVAL ? HOUR WHERE ${ofQueue}`, [
          hours,
          queue,
        ]);
      await spool.application.app.get(PruneFinished).run();
      return await Promise.all(tasks.map(({ id }) => here.statusOf(id)));
    };
    expect(await statusesAfter(retentionMs / hourMs - 1)).toEqual([200, 200]);
    expect(await statusesAfter(retentionMs / hourMs + 1)).toEqual([404, 404]);
  });

  it('keeps audit entries until its last hour', async () => {
    await here.makeQueue();
    const entriesAfter = async (hours: number): Promise<number> => {
      await byHand(spool, 'UPDATE audit_log SET at = NOW(3) - INTERVAL ? HOUR', [hours]);
      await spool.application.app.get(PruneHousekeeping).run();
      return await countRows(spool, 'audit_log');
    };
    expect(await entriesAfter(spool.config.auditRetentionDays * 24 - 1)).toBeGreaterThan(0);
    expect(await entriesAfter(spool.config.auditRetentionDays * 24 + 1)).toBe(0);
  });
});
