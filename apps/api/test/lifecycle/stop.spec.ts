// @nightly It waits for real timeouts.
import { text } from 'node:stream/consumers';
import { beforeAll, describe, expect, it } from '@jest/globals';
import type { Replica } from '@spool/test-bed/replica.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { eventually, lapseAtOnce, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpProcesses } from '@spool/test-bed/support/replicas.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { openRaw, rawPost } from '../support/fuzz-requests.js';
import { scrapeWith } from '../support/prometheus.js';

const spool = setUpSpool();
const tasks = new TaskCalls(spool.call);
const startProcess = setUpProcesses(spool);

// Only the replica that stops runs sweeps.
beforeAll(() => stopJobs(spool.application));

/** A replica that stops rejects connections, or responds 503. */
const untilStopping = ({ call }: Replica): Promise<true> =>
  until('the stop', async () => {
    const answer = await call('GET', '/health/live', undefined, { connection: 'close' }).catch(() => null);
    return answer === null || answer.status === 503;
  });

describe('A stop', () => {
  it('finishes a request that has begun, waits for no idle connection, and ends with exit code 0', async () => {
    const replica = await startProcess();
    const request = rawPost(spool.apiKey, '/v1/api-keys', JSON.stringify({ name: 'late', scopes: ['read'] }));
    const idle = openRaw(replica.url, '');
    const socket = openRaw(replica.url, request.slice(0, -10));
    await replica.call('GET', '/metrics');
    replica.signal('SIGTERM');
    await untilStopping(replica);
    socket.write(request.slice(-10));
    expect(await text(socket)).toMatch(/^HTTP\/1\.1 201 [^]*connection: close/i);
    expect(await replica.ended()).toBe(0);
    idle.destroy();
  });

  it('ends at its timeout', async () => {
    const replica = await startProcess({ environment: { SPOOL_SHUTDOWN_TIMEOUT_MS: '500' } });
    const stuck = openRaw(replica.url, rawPost(spool.apiKey, '/v1/api-keys', '{', 100));
    await replica.call('GET', '/metrics');
    expect(await replica.stop()).toBe(1);
    stuck.destroy();
  });

  const completions = 50;
  const lapses = 20;
  const lockingThreads = 'SELECT %.front_task_id%FOR UPDATE';

  it('commits and responds to each of 50 completions, or does not apply it, during a sweep', async () => {
    const replica = await startProcess();
    await tasks.putQueue('orders', { keepaliveTimeoutMs: 600_000, backoff: { type: 'fixed', initialMs: 0 } });
    const threads = Array.from({ length: completions + lapses }, (_, index) => `thread-${index}`);
    await tasks.enqueueBatch(
      'orders',
      [...threads, ...threads].map((threadId) => ({ threadId })),
    );
    const held = await tasks.dequeue('orders', { max: threads.length });
    const [lapsing, completing] = [held.slice(0, lapses), held.slice(lapses)];

    const outside = await holdOpen(spool, 'SELECT size FROM threads FOR UPDATE', []);
    await lapseAtOnce(spool, idsOf(lapsing));
    await outside.untilBlocked(lockingThreads);
    const answers = completing.map(({ id, leaseToken }) =>
      replica.call('POST', `/v1/tasks/${id}/complete`, { leaseToken }).catch(() => null),
    );
    await outside.untilBlocked(lockingThreads, 2);
    const endsBefore = performance.now() + 15_000;
    replica.signal('SIGTERM');
    await untilStopping(replica);
    await outside.end();

    const answered = await Promise.all(answers);
    expect(await replica.ended()).toBe(0);
    expect(performance.now()).toBeLessThan(endsBefore);
    await expectConsistent(spool);

    const states = await Promise.all(completing.map(async ({ id }) => (await tasks.task(id)).state));
    expect(states).toEqual(answered.map((answer) => (answer?.status === 200 ? 'COMPLETED' : 'IN_PROGRESS')));
    expect(states).toContain('COMPLETED');
    await sweepOnce(spool);
    for (const { id } of lapsing) {
      const { state, attempt, history } = await tasks.task(id);
      expect([state, attempt, history.map(({ outcome }) => outcome)]).toEqual(['ENQUEUED', 1, ['lapsed']]);
    }
    await expectConsistent(spool, { acceptedIds: idsOf(held) });
  });
});

describe('A stop with a delay for load balancers', () => {
  const drainDelayMs = 3_000;

  it('is not ready first, and serves; waiting dequeues return at once', async () => {
    const replica = await startProcess({ environment: { SPOOL_DRAIN_DELAY_MS: String(drainDelayMs) } });
    const calls = new TaskCalls(replica.call);
    await calls.putQueue('drained');
    const waiting = calls.dequeue('drained', { waitMs: 30_000 });
    await until(
      'the dequeue to wait',
      async () => (await scrapeWith(replica.call)).value('spool_dequeue_callers', {}) === 1,
    );
    const signalledAt = performance.now();
    replica.signal('SIGTERM');
    const refused = await eventually('readiness to refuse', async () => {
      const answer = await replica.call('GET', '/health/ready');
      return answer.status === 503 ? answer : null;
    });
    expect(refused.body).toEqual({ status: 'unavailable', checks: { service: 'is stopping' } });
    expect(await waiting).toEqual([]);
    expect(await calls.dequeue('drained', { waitMs: 30_000 })).toEqual([]);
    const live = await replica.call('GET', '/health/live');
    expect([live.status, live.headers.get('connection')]).toEqual([200, 'close']);
    const { id } = await calls.enqueue('drained');
    const held = await calls.takeOne('drained');
    expect([held.id, await calls.complete([held])]).toEqual([
      id,
      [expect.objectContaining({ status: 'ok' })],
    ]);

    expect(await replica.ended()).toBe(0);
    expect(performance.now() - signalledAt).toBeGreaterThanOrEqual(drainDelayMs);
  });
});
