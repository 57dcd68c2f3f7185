// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { type HealthProblem, healthProblems, type HealthProblems, type Problem } from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { writeStatistics } from '@spool/test-bed/support/jobs.js';
import { makeDeadBatch } from '@spool/test-bed/support/picture.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { idsOf, parseResponse, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { Database } from '../../../src/database/database.js';
import { GroupDeadTasks } from '../../../src/features/dead-tasks/group-dead-tasks.job.js';
import { ProblemFactsCache, ProblemsService } from '../../../src/features/monitoring/problems.service.js';
import {
  addStatistics,
  bucketOf,
  emptyHistogram,
  type StatisticsRow,
} from '../../../src/store/monitoring/queue-stats.js';
import { testCaller } from '../../support/test-caller.js';

const { spool, here } = setUpReplica();

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const longAgo = (): string => new Date(Date.now() - hourMs).toISOString();

const read = async (query = '', call: Call = spool.call): Promise<HealthProblems> =>
  parseResponse(healthProblems, 200, await call('GET', `/v1/problems${query}`));

const readCached = (queue: string): Promise<HealthProblems> => read(`?queue=${queue}`);

/** Reads past the cache of the replica, whose facts are up to five seconds old. */
const readNow = async (queue: string): Promise<HealthProblems> => {
  const { app } = spool.application;
  const [database, recorder] = [app.get(Database), app.get(QueueStatsRecorder)];
  await writeStatistics(spool);
  await app.get(GroupDeadTasks).run();
  const service = new ProblemsService(database, new ProblemFactsCache(database, recorder));
  return healthProblems.parse(await service.list({ queue }, testCaller(['read'])));
};

/** Waits until the problems of a queue are of these kinds. Each look reads new facts, unless `look` is the cached route. */
const untilKinds = (
  queue: string,
  kinds: HealthProblem['kind'][],
  look = readNow,
): Promise<HealthProblem[]> =>
  eventually(`${queue} has ${kinds.join(', ')}`, async () => {
    const { items } = await look(queue);
    return items.map(({ kind }) => kind).join() === kinds.join() ? items : null;
  });

const addStats = async (queue: string, given: Partial<StatisticsRow>, ageMs: number): Promise<void> => {
  await spool.database.write(async (sql) => {
    const [row] = await sql.rows<{ id: number }>('SELECT id FROM queues WHERE name = ?', [queue]);
    const none = { enqueued: 0, completed: 0, failed: 0, died: 0, expired: 0, refused: 0 };
    const empty = { counts: none, wait: emptyHistogram(), run: emptyHistogram() };
    const depths = { depth: 0, inProgress: 0, dead: 0 };
    await addStatistics(sql, [{ queueId: row?.id ?? 0, ...empty, ...depths, ...given }], Date.now() - ageMs);
  });
};

const histogramOf = (ms: number, count: number): number[] =>
  emptyHistogram().map((_, bucket) => (bucket === bucketOf(ms) ? count : 0));

const startEarlier = (ids: readonly string[], ms: number): Promise<unknown> =>
  byHand(
    spool,
    `UPDATE leases SET started_at = started_at - INTERVAL ? SECOND, expires_at = expires_at - INTERVAL ? SECOND
     WHERE task_id IN (?)`,
    [ms / 1_000, ms / 1_000, ids],
  );

describe('The problems', () => {
  it('are none in a queue that works', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(2));
    await here.complete([await here.takeOne(queue)]);
    expect((await readNow(queue)).items).toEqual([]);
  });

  it('have a queue without workers', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue, { scheduledAt: longAgo() });
    await backdateEnqueues(spool, queue);
    const [problem] = await untilKinds(queue, ['no-workers']);
    expect(problem).toMatchObject({
      severity: 'critical',
      queue,
      subject: { type: 'queue', id: queue },
      numbers: { ready: 1 },
    });
    expect(problem?.message).toContain(`${queue} has 1 ready task and no worker`);
  });

  it('have a thread that is blocked for longer than its queue usually runs, however many are older', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs });
    // The replica first sees the queue without any run.
    await here.pause(queue);
    await untilKinds(queue, ['paused-queue'], readCached);
    await here.resume(queue);
    await addStats(queue, { run: histogramOf(1_000, 40) }, 10 * minuteMs);
    await here.enqueueBatch(
      queue,
      Array.from({ length: 8 }, () => ({ threadId: freshName('older') })),
    );
    const older = await here.dequeue(queue, { max: 8 });
    const threadId = freshName('held');
    await here.enqueueBatch(queue, repeat(4, { threadId }));
    const held = await here.takeOne(queue, { workerId: 'worker-held' });
    await startEarlier([held.id], 5 * minuteMs);
    await startEarlier([older[0]?.id ?? ''], 4 * minuteMs);

    const [blocked, long] = await untilKinds(queue, ['blocked-thread', 'long-lease'], readCached);
    expect(blocked).toMatchObject({
      severity: 'critical',
      subject: { type: 'thread', id: threadId, scope: null },
      taskId: held.id,
      numbers: { waiting: 3, runP95Ms: expect.any(Number) },
    });
    expect(blocked?.message).toContain('running for 5 min');
    expect(long).toMatchObject({ severity: 'warning', taskId: older[0]?.id, numbers: { leases: 1 } });
  });

  it('R24: have a thread whose members wait long behind a retry', async () => {
    const queue = await here.makeQueue({
      retryOrder: 'block',
      backoff: { type: 'fixed', initialMs: hourMs },
    });
    const [threadId, recent] = [freshName('blocked'), freshName('recent')];
    const scheduledAt = new Date(Date.now() - 6 * minuteMs).toISOString();
    const [head] = await here.enqueueBatch(queue, repeat(3, { threadId, scheduledAt }));
    await here.enqueueBatch(queue, [{ threadId: recent, scheduledAt }, { threadId: recent }]);
    await backdateEnqueues(spool, queue);
    await here.fail(await here.dequeue(queue, { max: 2 }));
    const blocked = (await readNow(queue)).items.filter(({ kind }) => kind === 'blocked-thread');
    expect(blocked).toMatchObject([
      { severity: 'warning', subject: { id: threadId }, taskId: head?.id, numbers: { waiting: 2 } },
    ]);
  });

  it('have a silent worker, until it is heard again', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 2 * hourMs, threadScope: 'queue' });
    const threadId = freshName('thread');
    await here.enqueueBatch(queue, repeat(3, { threadId }));
    const held = await here.takeOne(queue, { workerId: 'worker-silent' });
    await startEarlier([held.id], hourMs + 5 * minuteMs);

    const [silent] = await untilKinds(queue, ['silent-worker']);
    expect(silent).toMatchObject({
      severity: 'critical',
      subject: { type: 'worker', id: 'worker-silent' },
      taskId: held.id,
      numbers: { leases: 1, waiting: 2 },
    });

    await here.keepalive([held]);
    const [blocked] = await untilKinds(queue, ['blocked-thread']);
    expect(blocked).toMatchObject({ subject: { type: 'thread', id: threadId, scope: queue } });
    expect(blocked?.numbers['lastHeardAgeMs']).toBeLessThan(minuteMs);
  });

  it('have a worker as silent only after half of the time that its dequeue asked for', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(3));
    for (const minutes of [5, 20, 35]) {
      const { id } = await here.takeOne(queue, { workerId: `for-${minutes}`, keepaliveTimeoutMs: hourMs });
      await startEarlier([id], minutes * minuteMs);
    }
    expect(await untilKinds(queue, ['silent-worker', 'long-lease'])).toMatchObject([
      { subject: { id: 'for-35' } },
      { numbers: { leases: 1 } },
    ]);
  });

  it('have a queue that falls behind, with the time for its backlog', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(30, { scheduledAt: longAgo() }));
    await backdateEnqueues(spool, queue);
    await here.complete(await here.dequeue(queue, { max: 15 }));
    await spool.call('GET', '/v1/workers');
    await addStats(
      queue,
      {
        counts: { enqueued: 160, completed: 60, failed: 0, died: 0, expired: 0, refused: 0 },
        wait: histogramOf(50 * minuteMs, 60),
      },
      minuteMs,
    );
    const [behind] = await untilKinds(queue, ['falling-behind']);
    expect(behind).toMatchObject({
      severity: 'critical',
      numbers: {
        backlog: 15,
        enqueuedPerMinute: 190,
        finishedPerMinute: 75,
        drainMs: minuteMs / 5,
        waitP95Ms: expect.any(Number),
      },
    });
  });

  it('have a queue whose tasks wait long although no more come than go', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(
      queue,
      repeat(2, { scheduledAt: new Date(Date.now() - 6 * minuteMs).toISOString() }),
    );
    await backdateEnqueues(spool, queue);
    await here.complete([await here.takeOne(queue)]);
    await spool.call('GET', '/v1/workers');
    const [problem] = await untilKinds(queue, ['long-wait']);
    expect(problem).toMatchObject({ severity: 'warning', numbers: { backlog: 1 } });
  });

  it('have suspects that wait, also for a suspect of another queue, until it has ended', async () => {
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const [running, waiting] = [await here.enqueue(other), await here.enqueueBatch(queue, repeat(2))];
    await byHand(spool, 'UPDATE tasks SET lapses = 4 WHERE id IN (?)', [
      [running, ...waiting].map(({ id }) => id),
    ]);
    const worker = { workerId: freshName('worker') };
    const held = await here.dequeue(other, worker);
    expect(await here.dequeue(queue, worker)).toEqual([]);
    await spool.call('GET', '/v1/workers');
    const [problem] = await untilKinds(queue, ['long-wait']);
    expect(problem).toMatchObject({
      severity: 'warning',
      taskId: waiting[0].id,
      numbers: { suspects: 2 },
      message: expect.stringContaining('2 suspects that wait for other suspects to end'),
    });
    await here.complete(held);
    expect((await readNow(queue)).items).toEqual([]);
  });

  it('have a schedule that cannot be run', async () => {
    const queue = await here.makeQueue();
    const name = freshName('late');
    const schedule = { queue, task: { payload: 1 }, specs: [{ cron: '@yearly' }] };
    await spool.call('PUT', `/v1/schedules/${name}`, schedule);
    await byHand(
      spool,
      "UPDATE schedules SET configuration = 'corrupt', run_at = NOW(3) - INTERVAL 1 HOUR WHERE name = ?",
      [name],
    );
    const [problem] = await untilKinds(queue, ['late-schedule']);
    await byHand(spool, 'DELETE FROM schedules WHERE name = ?', [name]);
    expect(problem).toMatchObject({ severity: 'critical', subject: { type: 'schedule', id: name } });
  });

  it('have a stored schedule that a new one could not be, until it is corrected', async () => {
    const queue = await here.makeQueue();
    const path = `/v1/schedules/${freshName('london')}`;
    const specs = [{ cron: '@yearly', timeZone: 'Europe/London' }];
    await spool.call('PUT', path, { queue, task: { payload: 1 }, specs });
    await byHand(
      spool,
      "UPDATE schedules SET configuration = REPLACE(configuration, 'Europe/London', 'BST') WHERE name = ?",
      [path.split('/').at(-1)],
    );
    const [problem] = await untilKinds(queue, ['invalid-schedule']);
    expect(problem).toMatchObject({
      severity: 'warning',
      message: expect.stringContaining('"Europe/London"'),
    });
    await spool.call('PATCH', path, { specs });
    await untilKinds(queue, []);
  });

  it('have a restart that its canary stopped, for those who cover all its queues, until it is cancelled', async () => {
    const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    const [queue, other] = [await here.makeQueue(), await here.makeQueue()];
    const ids = [...(await makeDeadBatch(client, queue, 2)), ...(await makeDeadBatch(client, other, 1))];
    const { id } = await client.operations.create({ action: 'restart', filter: { ids }, canary: 1 });
    const canary = await eventually('the canary', async () => {
      const { tasks } = await client.tasks.dequeue(queue, { workerId: 'canary' });
      return tasks[0] ?? null;
    });
    const { leaseToken } = canary;
    await client.tasks.fail(canary.id, { leaseToken, error: { message: 'Again' }, retryable: false });

    const [problem] = await untilKinds(queue, ['stopped-operation', 'dead-tasks']);
    expect(problem).toMatchObject({
      severity: 'warning',
      subject: { type: 'operation', id },
      message: `Operation ${id} was stopped by its canary: 1 of 1 restarted task died again. 2 tasks wait until someone resumes or cancels it. ${queue} has 1 of them.`,
      numbers: { done: 1, pending: 2, pendingInQueue: 1, failed: 0, failedAgain: 1 },
    });
    await untilKinds(other, ['stopped-operation', 'dead-tasks'], readCached);
    const { items } = await read('', await callerForQueues(spool, [other]));
    expect(items.map(({ kind }) => kind)).toEqual(['dead-tasks']);

    await client.operations.cancel(id);
    await untilKinds(queue, ['dead-tasks']);
  });

  it('have a pause with its age, which is a warning after an hour', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue);
    await spool.call('POST', `/v1/queues/${queue}/pause`, { reason: 'repairs' });
    const [paused] = await untilKinds(queue, ['paused-queue']);
    expect(paused).toMatchObject({ severity: 'info', numbers: { backlog: 1 } });
    expect(paused?.message).toContain('(repairs)');

    await byHand(spool, 'UPDATE queues SET paused_at = paused_at - INTERVAL 2 HOUR WHERE name = ?', [queue]);
    await here.putQueue(queue, { maxAttempts: 2 });
    expect((await readNow(queue)).items).toMatchObject([{ severity: 'warning' }]);
    expect((await here.resume(queue)).pausedAt).toBeNull();
  });

  it('have an error while it rises, and its dead tasks until it is resolved', async () => {
    const queue = await here.makeQueue();
    const dying = await here.enqueueBatch(queue, repeat(3));
    const error = { type: 'HTTP_503', message: 'Returned 503' };
    await here.fail(await here.dequeue(queue, { max: 3 }), { error, retryable: false });
    const [rising, dead] = await untilKinds(queue, ['rising-error', 'dead-tasks']);
    expect(rising).toMatchObject({ severity: 'critical', numbers: { recentDeaths: 3, deadTasks: 3 } });
    expect(idsOf(dying)).toContain(rising?.taskId);
    expect(dead).toMatchObject({ subject: { type: 'queue', id: queue }, numbers: { deadTasks: 3 } });

    await byHand(
      spool,
      'UPDATE error_groups SET last_seen_at = last_seen_at - INTERVAL 1 HOUR WHERE error_group = ?',
      [Buffer.from(rising?.subject.id ?? '', 'hex')],
    );
    await untilKinds(queue, ['dead-tasks']);

    await spool.call('PATCH', `/v1/dead-tasks/groups/${rising?.subject.id}`, { status: 'resolved' });
    await untilKinds(queue, []);

    await here.enqueue(queue);
    await here.fail([await here.takeOne(queue)], { error, retryable: false });
    await untilKinds(queue, ['rising-error', 'regressed-error', 'dead-tasks']);
  });

  it('are those of the queues that the caller covers', async () => {
    const mine = freshName('shop');
    const other = freshName('mail');
    for (const queue of [mine, other]) {
      await here.putQueue(queue);
      await here.enqueue(queue, { scheduledAt: longAgo() });
      await backdateEnqueues(spool, queue);
    }
    await untilKinds(other, ['no-workers'], readCached);
    const call = await callerForQueues(spool, ['shop*'], ['read']);
    expect((await read('', call)).items.map(({ queue }) => queue)).toEqual([mine]);
    expect(await read('')).toMatchObject({ more: 0, complete: true });
    const hidden = await call<Problem>('GET', `/v1/problems?queue=${other}`);
    expect(hidden).toMatchObject({ status: 404, body: { code: 'queue_not_found' } });
  });
});
