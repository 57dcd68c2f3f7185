import { beforeAll, expect, it, jest } from '@jest/globals';
import { GroupDeadTasks } from '../../src/jobs/group-dead-tasks.js';
import { howMany } from '../support/console.js';
import { fillDead, fillFinished } from '../support/filled-tables.js';
import { setUpSpool } from '../support/spool.js';
import { CallTimes, drainTiming, enqueueMany, TaskCalls } from '../support/task-calls.js';

jest.setTimeout(1_800_000);

const finished = 3_000_000;
const dead = 100_000;
const live = 1_000_000;
const livingThreads = 20_000;
const budgetMs = 300;
const dayMs = 86_400_000;
const queue = 'old';
const busyQueue = 'busy';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);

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
  await calls.putQueue('deep');
  await enqueueMany(calls, 'deep', {
    count: howMany(live),
    threadOf: (index) => (index % 2 === 0 ? null : `customer-${Math.floor(index / 10)}`),
  });
});

/** The requests of the console's overview and lists. */
const looks = [
  '/v1/queues',
  `/v1/queues/${queue}`,
  '/v1/statistics',
  '/v1/dead-tasks/groups',
  '/v1/workers',
  '/v1/problems',
  '/v1/queues/deep',
  '/v1/queues/deep/next',
  '/v1/tasks?queue=deep',
  '/v1/tasks?state=IN_PROGRESS',
  '/v1/tasks?phase=waiting',
  '/v1/tasks?phase=backoff',
  '/v1/tasks?queue=deep&phase=scheduled',
  '/v1/tasks?tag=nothing',
  '/v1/tasks',
  `/v1/tasks?queue=${queue}`,
  '/v1/tasks?queue=quiet',
  '/v1/tasks?state=COMPLETED',
  `/v1/tasks?queue=${queue}&state=COMPLETED`,
  '/v1/tasks?state=RESTARTED',
  '/v1/tasks?type=rare',
  '/v1/tasks?type=nothing',
  '/v1/tasks?threadId=lonely',
  '/v1/tasks?workerId=nobody',
  '/v1/tasks?to=2020-01-01T00:00:00Z',
  '/v1/search?q=nothing',
  '/v1/search?q=payload:nothing',
  '/v1/search/suggestions?text=thraed-1',
  '/v1/dead-tasks',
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

it('T54: with 3 million finished and 1 million live tasks every list and the overview respond fast', async () => {
  const slow: (readonly [string, number])[] = [];
  for (const look of looks) {
    await spool.call('GET', look);
    const times = new CallTimes();
    for (let turn = 0; turn < 10; turn += 1)
      expect((await times.of(() => spool.call('GET', look))).status).toBe(200);
    if (times.p95Ms > budgetMs) slow.push([look, Math.round(times.p95Ms)]);
  }
  expect(slow).toEqual([]);
});

it('T54: pruning 1 million of them during load causes no lock timeout', async () => {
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
