// @nightly It waits for the jobs and the cached metrics of two replicas.
import { describe, expect, it } from '@jest/globals';
import { pageOf, statistics, worker } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { writeStatistics } from '@spool/test-bed/support/jobs.js';
import { hourMs, idsOf, repeat, setUpReplicas, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { endTimeToLive } from '@spool/test-bed/support/waits.js';
import { PruneHousekeeping } from '../../../src/features/retention/prune.job.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();
const { alertsOf, problemsOf } = problemReadsOf(spool);
const later = { retryAfterMs: hourMs };

const flushSibling = () => writeStatistics(sibling);
const take = async (queue: string, workerId: string, max: number, given = {}) => {
  await here.enqueueBatch(queue, repeat(max, given));
  return await here.dequeue(queue, { workerId, max });
};
const workersOf = async (queue: string) =>
  (await here.read(pageOf(worker), `/v1/workers?queue=${queue}`)).items;

describe('The attempts of workers', () => {
  it('are summed over replicas, name the worker that fails, and are forgotten after 15 minutes', async () => {
    const queue = await here.makeQueue();
    for (const calls of [here, elsewhere]) {
      await calls.fail(await take(queue, 'brökén <b>', 6), later);
      await calls.complete(await take(queue, 'sound', 8));
    }
    await flushSibling();
    expect(await workersOf(queue)).toMatchObject([
      { completed: 0, failed: 12 },
      { completed: 16, failed: 0 },
    ]);
    expect(await problemsOf(queue)).toMatchObject([
      {
        kind: 'failing-worker',
        subject: { type: 'worker', id: 'brökén <b>' },
        numbers: { failedAttempts: 12, attempts: 12, otherFailedAttempts: 0, otherAttempts: 16 },
      },
    ]);

    await byHand(spool, 'UPDATE worker_attempts SET minute_at = minute_at - INTERVAL 15 MINUTE');
    expect(await workersOf(queue)).toMatchObject([{ failed: 0 }, { completed: 0 }]);
    await spool.application.app.get(PruneHousekeeping).run();
    expect(await readRows(spool, 'SELECT 1 FROM worker_attempts')).toEqual([]);
  });

  it('include a lapse, but neither a release nor a repeated completion', async () => {
    const queue = await here.makeQueue();
    const [completed, released, lapsed] = await take(queue, 'mixed', 3);
    for (const calls of [here, elsewhere]) await calls.complete([completed]);
    await here.release([released]);
    await byHand(spool, 'UPDATE leases SET expires_at = NOW(3) WHERE task_id = ?', [lapsed.id]);
    await until('the lapse', async () => {
      await flushSibling();
      return (await workersOf(queue))[0].failed > 0;
    });
    expect(await workersOf(queue)).toMatchObject([{ completed: 1, failed: 1 }]);
  });

  it('are only those in the queues of the caller', async () => {
    const [own, foreign] = [await here.makeQueue(), await here.makeQueue()];
    await here.complete(await take(own, 'shared', 1));
    await here.complete(await take(foreign, 'shared', 2));
    const limited = new TaskCalls(await callerForQueues(spool, [own]));
    expect((await limited.read(pageOf(worker), '/v1/workers')).items).toMatchObject([{ completed: 1 }]);
  });
});

it.each(['cancel', 'die'])(
  'Tasks that expire with “%s” are counted, and ten are a warning',
  async (onExpiry) => {
    const queue = await here.makeQueue({ ttlMs: hourMs, onExpiry });
    const expire = async (count: number, total: number) => {
      await here.enqueueBatch(queue, repeat(count, { expiresAt: '2020-01-01T00:00:00Z' }));
      await until(`${total} expiries`, async () => {
        await flushSibling();
        const { points } = await here.read(statistics, `/v1/statistics?queue=${queue}`);
        return points.reduce((sum, { expired }) => sum + expired, 0) === total;
      });
      return (await problemsOf(queue)).filter(({ kind }) => kind === 'expired-tasks');
    };
    const metric = async (name: string): Promise<number> => {
      const scrapes = await Promise.all([spool, sibling].map(({ call }) => call('GET', '/metrics')));
      const sample = new RegExp(`^spool_tasks_${name}_total\\{queue="${queue}"\\} (.*)`, 'm');
      return scrapes.reduce((sum, { body }) => sum + Number(sample.exec(body)?.[1]), 0);
    };
    const running = await take(queue, 'in time', 1);
    await endTimeToLive(spool, idsOf(running));

    expect(await expire(9, 9)).toEqual([]);
    await here.complete(running);
    expect(await expire(1, 10)).toMatchObject([{ severity: 'warning', numbers: { expired: 10 } }]);
    await until('the metric', async () => (await metric('expired')) === 10);
    expect(await metric('retried')).toBe(0);

    await byHand(
      spool,
      'UPDATE statistics SET bucket_at = bucket_at - INTERVAL 55 SECOND WHERE expired > 0 AND queue_id = (SELECT id FROM queues WHERE name = ?)',
      [queue],
    );
    await here.complete(await take(queue, 'in time', 1));
    expect((await problemsOf(queue)).at(-1)).toMatchObject({ kind: 'expired-tasks', severity: 'info' });
    expect((await alertsOf(queue)).map(({ kind }) => kind)).not.toContain('expired-tasks');
  },
);

it('A queue is a warning at 80 % of its size, and critical while it refuses tasks', async () => {
  const queue = await here.makeQueue({ limits: { maxLive: 10 } });
  const read = async (laterMs = 0) =>
    (await problemsOf(queue, laterMs)).map(
      ({ kind, severity, numbers }) => `${kind} ${severity} ${numbers.live}`,
    );
  const running = await take(queue, 'slow', 7);
  expect(await read()).toEqual([]);
  await here.enqueue(queue, { delayMs: hourMs });
  expect(await read()).toEqual(['full-queue warning 8']);
  await here.enqueueBatch(queue, repeat(2, { threadId: queue }));
  expect(await read()).toEqual(['full-queue critical 10']);

  expect((await sibling.call('POST', `/v1/queues/${queue}/tasks`, { payload: 1 })).status).toBe(409);
  await flushSibling();
  await here.complete(running.slice(0, 1));
  expect(await read()).toEqual(['full-queue critical 9']);
  expect(await read(30_000)).toEqual(['full-queue warning 9']);
  await here.putQueue(queue, { limits: { maxLive: 100 } });
  expect(await read()).toEqual([]);
});
