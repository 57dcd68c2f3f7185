import { afterEach, describe, expect, it } from '@jest/globals';
import { expectNoRepairs } from '@spool/test-bed/support/consistency.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const { problemsOf } = problemReadsOf(spool);

afterEach(() => expectNoRepairs(spool));

/** Lets a worker ask for tasks, and dates that call back. */
const asked = async (queue: string, workerId: string, types: string[] | undefined, secondsAgo: number) => {
  await calls.dequeue(queue, { workerId, types, max: 1 });
  await spool.call('GET', '/v1/workers');
  await byHand(spool, 'UPDATE workers SET last_call_at = NOW(3) - INTERVAL ? SECOND WHERE worker_id = ?', [
    secondsAgo,
    workerId,
  ]);
};

/** Enqueues a task for each of 50 accounts, and returns the id of the last. */
const enqueueSyncs = async (queue: string): Promise<string> => {
  const tasks = Array.from({ length: 50 }, (_, index) => ({ type: 'sync', limitKey: `account-${index}` }));
  return (await calls.enqueueBatch(queue, tasks)).at(-1)?.id ?? '';
};

const shiftTasks = (seconds: number) =>
  byHand(
    spool,
    'UPDATE tasks SET ready_at = ready_at + INTERVAL ? SECOND, enqueued_at = enqueued_at + INTERVAL ? SECOND',
    [seconds, seconds],
  );

describe('A type whose worker has stopped', () => {
  it.each([
    ['that type', ['sync']],
    ['every type', undefined],
  ])('is explained and reported after half a minute, if the worker took %s', async (_, types) => {
    const queue = await calls.makeQueue();
    await asked(queue, 'old', types, 40);
    await asked(queue, 'new', ['sync-account'], 0);
    const id = await enqueueSyncs(queue);
    const { causes } = await calls.explain(id);
    expect(causes).toEqual([{ code: 'no_worker_for_type', taskId: id, queue }]);
    // The shifted tasks lie before the fronts of their lanes, which a job would repair.
    const startJobs = await stopJobs(spool.application);
    await shiftTasks(-40);
    const problems = await problemsOf(queue);
    await shiftTasks(40);
    startJobs();
    expect(problems).toMatchObject([{ kind: 'no-workers', numbers: { unhandledTasks: 50 } }]);
  });

  it('is explained if no other worker is left', async () => {
    const queue = await calls.makeQueue();
    await asked(queue, 'only', ['sync'], 40);
    expect((await calls.explain(await enqueueSyncs(queue))).causes).toEqual([
      { code: 'no_worker_seen', queue },
    ]);
  });
});

describe('A worker still counts', () => {
  it('during its longest poll', async () => {
    const queue = await calls.makeQueue();
    await asked(queue, 'waiting', ['sync'], 30);
    expect((await calls.explain(await enqueueSyncs(queue))).causes).toEqual([]);
  });

  it('while it is busy in another queue', async () => {
    const [queue, other] = [await calls.makeQueue(), await calls.makeQueue()];
    await calls.enqueue(other);
    await calls.takeOne(other, { workerId: 'both' });
    await asked(queue, 'both', ['sync'], 50);
    await asked(queue, 'other', ['mail'], 0);
    expect((await calls.explain(await enqueueSyncs(queue))).causes).toEqual([]);
  });

  it.each([40, 3_600])('while it has been busy with another type for %i seconds', async (seconds) => {
    const queue = await calls.makeQueue();
    await calls.enqueue(queue, { type: 'export' });
    await asked(queue, 'busy', ['sync', 'export'], seconds);
    await asked(queue, 'other', ['mail'], 0);
    expect((await calls.explain(await enqueueSyncs(queue))).causes).toEqual([]);
  });
});
