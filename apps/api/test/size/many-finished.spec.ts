import { beforeAll, expect, it, jest } from '@jest/globals';
import type { Call } from '@spool/test-bed/caller.js';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { fillDead, fillFinished, howMany } from '@spool/test-bed/support/filled-tables.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { CallTimes, drainTiming, enqueueMany, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { GroupDeadTasks } from '../../src/features/dead-tasks/group-dead-tasks.job.js';
import { addStatistics, emptyHistogram, everyQueueId } from '../../src/store/monitoring/queue-stats.js';
import { listQueues } from '../../src/store/queues/queues.js';

jest.setTimeout(1_800_000);

const finished = 3_000_000;
const dead = 100_000;
const live = 1_000_000;
const livingThreads = 20_000;
const crowdedMembers = 10_000;
const leases = 10_000;
const holds = 1_000;
const auditEntries = 500_000;
const budgetMs = 300;
const callsPerLook = 10;
const dayMs = 86_400_000;
const queue = 'old';
const busyQueue = 'busy';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

/** An error group of {@link fillDead}. */
const group = '0000000000000001';
const takenAtOnce = 100;

/** Leases for a day, of which the first go into backoff instead. */
const takeLeases = async (): Promise<void> => {
  for (let taken = 0; taken < howMany(leases); taken += takenAtOnce) {
    const request = { max: takenAtOnce, workerId: `worker-${taken}`, keepaliveTimeoutMs: dayMs };
    const held = await calls.dequeue('deep', request);
    if (taken === 0) await calls.fail(held.slice(0, takenAtOnce / 2));
  }
};

/** A thread with many members and a history, and held threads. */
const fillThreads = async (): Promise<void> => {
  await calls.putQueue('crowded');
  await enqueueMany(calls, 'crowded', { count: howMany(crowdedMembers) + 1, threadOf: () => 'crowded' });
  for (let run = 0; run < howMany(crowdedMembers / 50); run += 1)
    await calls.complete([await calls.takeOne('crowded')]);
  for (let index = 0; index < howMany(holds); index += 1)
    await calls.command(`thread-${index}`, 'hold', { reason: 'An audit' });
};

const statisticsStepMs = 300_000;

/** Eight days of statistics for every queue, and an audit log. */
const fillPast = (): Promise<void> =>
  spool.database.write(async (sql) => {
    const counts = { enqueued: 100, completed: 100, failed: 1, died: 0, expired: 0, refused: 0 };
    const durations = emptyHistogram().map(() => 5);
    const row = { counts, wait: durations, run: durations, depth: 0, inProgress: 0, dead: 0 };
    const queueIds = [everyQueueId, ...(await listQueues(sql)).map(({ id }) => id)];
    const rows = queueIds.map((queueId) => ({ queueId, ...row }));
    for (let step = 1; step <= howMany((8 * dayMs) / statisticsStepMs); step += 1)
      await addStatistics(sql, rows, Date.now() - step * statisticsStepMs);
    await sql.change(
      `INSERT INTO audit_log (at, actor, actor_type, actor_name, action, target)
       SELECT NOW(3) - INTERVAL id SECOND, CONCAT('operator:', id % 20), 'operator', id % 20, 'task.reschedule',
         CONCAT('task:', id) FROM finished_tasks ORDER BY id LIMIT ?`,
      [howMany(auditEntries)],
    );
  });

beforeAll(async () => {
  await calls.putQueue(queue, { retention: { completedMs: 30 * dayMs } });
  await calls.putQueue(busyQueue, { retention: { completedMs: 0 } });
  await calls.putQueue('quiet');
  await calls.enqueue('quiet', { type: 'rare', threadId: 'lonely' });
  const { id: modelId } = await calls.enqueue(queue, { delayMs: 30 * dayMs, type: 'copied' });
  await fillFinished(spool, { queue, modelId, count: howMany(finished) });
  await fillDead(spool, { queue, modelId, count: howMany(dead) });
  await spool.application.app.get(GroupDeadTasks).run();
  await enqueueMany(calls, busyQueue, {
    count: howMany(livingThreads),
    threadOf: (index) => `thread-${index}`,
  });
  await calls.putQueue('deep', { backoff: { type: 'fixed', initialMs: dayMs, maxMs: dayMs } });
  await enqueueMany(calls, 'deep', {
    count: howMany(live),
    threadOf: (index) => (index % 2 === 0 ? null : `customer-${Math.floor(index / 10)}`),
  });
  await takeLeases();
  await fillThreads();
  await fillPast();
  await operations.create({ action: 'restart', filter: { group }, canary: 1 });
});

const daysAgo = (days: number): string => new Date(Date.now() - days * dayMs).toISOString();

/** The filters of the console's list of tasks. */
const filters = [
  '',
  ...['ready', 'running', 'waiting', 'scheduled', 'backoff', 'paused', 'done', 'dead', 'restarted'].map(
    (state) => `state:${state}`,
  ),
  ...['deep', queue, 'quiet'].map((name) => `queue:${name}`),
  'queue:deep state:scheduled',
  `queue:${queue} state:completed`,
  'state:running worker:worker-0',
  'type:rare',
  'type:nothing',
  'tag:nothing',
  'thread:lonely',
  'worker:nobody',
  'age:>365d',
  'nothing',
  'payload:nothing',
];

/** The requests of the console's pages, and the lists of the API. */
const looks = [
  '/v1/queues',
  `/v1/queues/${queue}`,
  '/v1/queues/deep',
  '/v1/queues/deep/next',
  '/v1/statistics',
  '/v1/statistics/queues',
  `/v1/statistics?queue=deep&from=${daysAgo(8)}&step=7200s`,
  '/v1/workers',
  '/v1/workers?queue=deep',
  '/v1/problems',
  ...filters.map((filter) => `/v1/search?limit=100&q=${encodeURIComponent(filter)}`),
  '/v1/tasks',
  '/v1/tasks?workerId=nobody',
  '/v1/tasks?to=2020-01-01T00:00:00Z',
  '/v1/search/suggestions?text=thraed-1',
  '/v1/dead-tasks/groups',
  '/v1/dead-tasks',
  `/v1/dead-tasks?group=${group}`,
  `/v1/dead-tasks?from=${daysAgo(1)}&to=${daysAgo(0.5)}`,
  '/v1/dead-tasks?type=copied',
  '/v1/dead-tasks?errorType=Refused',
  '/v1/threads',
  '/v1/threads?sort=size',
  '/v1/threads?queue=deep',
  '/v1/threads?queue=deep&sort=size',
  `/v1/threads?queue=${busyQueue}&sort=size`,
  '/v1/threads?queue=quiet&sort=size',
  '/v1/threads?prefix=customer',
  '/v1/threads?prefix=thread-1',
  '/v1/threads?prefix=thread&sort=size',
  '/v1/threads/crowded',
  '/v1/threads/crowded/members',
  '/v1/threads/crowded/history',
  '/v1/threads/lonely/history',
  '/v1/thread-holds',
  '/v1/audit',
  '/v1/audit?actor=operator:7',
  '/v1/audit?action=queue.put',
  '/v1/audit?target=task:2000',
  `/v1/audit?from=${daysAgo(2)}&to=${daysAgo(1)}`,
  '/v1/operations',
  '/v1/operations/1',
  '/v1/operations/1/tasks',
];

const timeouts = async (): Promise<number> => {
  const { registry } = spool.application.parts.metrics;
  const values = (await registry.getSingleMetric('spool_transaction_retries_total')?.get())?.values ?? [];
  return values
    .filter(({ labels }) => labels['trouble'] === 'lock-timeout')
    .reduce((sum, { value }) => sum + value, 0);
};

const completedIn = async (): Promise<number> => {
  const { body } = await spool.call<{ counts: { completed: number } }>('GET', `/v1/queues/${queue}`);
  return body.counts.completed;
};

/** The durations of calls, in order. The first one finds no cache filled, so it counts like the others. */
const timeCalls = async (call: Call, look: string): Promise<number[]> => {
  const timesMs: number[] = [];
  for (let turn = 0; turn < callsPerLook; turn += 1) {
    const startedMs = performance.now();
    const { status } = await call('GET', look);
    timesMs.push(Math.round(performance.now() - startedMs));
    expect([look, status]).toEqual([look, 200]);
  }
  return timesMs;
};

const formatRow = (cells: readonly (number | string | undefined)[], look: string): string =>
  `${cells.map((cell) => String(cell).padStart(8)).join('')}  ${decodeURIComponent(look)}\n`;

/** Prints the times of the looks, and returns those that exceed the budget. */
const findSlow = async (call: Call, timed: readonly string[]): Promise<(readonly [string, number])[]> => {
  const slow: (readonly [string, number])[] = [];
  let report = formatRow(['first', 'median', 'slowest'], 'ms');
  for (const look of timed) {
    const timesMs = await timeCalls(call, look);
    const slowestMs = Math.max(...timesMs);
    const medianMs = timesMs.toSorted((left, right) => left - right)[callsPerLook / 2];
    report += formatRow([timesMs[0], medianMs, slowestMs], look);
    if (slowestMs > budgetMs) slow.push([look, slowestMs]);
  }
  process.stdout.write(report);
  return slow;
};

it('with 3 million finished and 1 million live tasks every list and the overview respond fast', async () => {
  expect(await findSlow(spool.call, looks)).toEqual([]);
});

it('they respond as fast to a caller that covers only small queues', async () => {
  const ofOthers = new RegExp(`deep|busy|\\b${queue}\\b|operations/|audit`);
  const call = await callerForQueues(spool, ['quiet', 'crowded']);
  expect(
    await findSlow(
      call,
      looks.filter((look) => !ofOthers.test(decodeURIComponent(look))),
    ),
  ).toEqual([]);
});

it.each(['state:running', 'state:running worker:worker-0', 'state:backoff'])(
  'the first response to %s has a full page of the oldest tasks of the backlog',
  async (filter) => {
    const { body } = await spool.call('GET', `/v1/search?limit=20&q=${encodeURIComponent(filter)}`);
    expect(body['items']).toHaveLength(20);
  },
);

it('pruning 1 million of them during load causes no lock timeout', async () => {
  const before = await completedIn();
  await spool.call('PATCH', `/v1/queues/${queue}`, { retention: { completedMs: dayMs } });
  const times = new CallTimes();
  let left = before;
  while (left > before - Math.floor(howMany(finished) / 3)) {
    await enqueueMany(calls, busyQueue, { count: 500, threadOf: (index) => `load-${index % 50}` });
    await drainTiming(calls, busyQueue, times);
    left = await completedIn();
  }
  expect(await timeouts()).toBe(0);
  expect(times.p95Ms).toBeLessThan(1_000);
  expect(left).toBeGreaterThan(before / 2);
});
