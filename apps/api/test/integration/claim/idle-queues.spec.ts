import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { byHand, countStatements, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { hourMs, repeat, setUpReplicas, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { IdleQueues } from '../../../src/core/long-poll/idle-queues.js';
import { Bookmarks, QueueBookmark } from '../../../src/store/bookmarks/bookmarks.js';
import { PruneFinished } from '../../../src/features/retention/prune.job.js';
import { WorkersSeen } from '../../../src/store/leases/workers.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();
const delayed = { delayMs: hourMs };
const waitMs = 20_000;

// Jobs commit at any time. Such a commit would count as a claim, or end the rest of a scan.
beforeAll(async () => {
  for (const { application } of [spool, sibling]) await stopJobs(application);
});

const makeQueues = (count: number) => Promise.all(Array.from({ length: count }, () => here.makeQueue()));
const idOf = async (queue: string): Promise<number> =>
  (await readRows<{ id: number }>(spool, 'SELECT id FROM queues WHERE name = ?', [queue]))[0]?.id ?? 0;
const untilIdle = async (queue: string) => {
  const [id, find] = [await idOf(queue), jest.spyOn(IdleQueues.prototype, 'find')];
  await until('an idle queue', async () => (await find.mock.results.at(-1)?.value)?.idle.has(id) === true);
  find.mockRestore();
};

/** Returns a function that lists the queues which are not idle. Its clock stands still, so only a change ends a scan. */
const watch = async (queues: readonly string[], bookmarks = new Bookmarks()) => {
  const ids = await Promise.all(queues.map(idOf));
  const idleQueues = new IdleQueues(spool.database, bookmarks);
  const startMs = performance.now();
  return async (afterMs = 0): Promise<string[]> => {
    const clock = jest.spyOn(performance, 'now').mockReturnValue(startMs + afterMs);
    const found = idleQueues.find(() => ids);
    clock.mockRestore();
    const { idle } = await found;
    return queues.filter((_, place) => !idle.has(ids[place] ?? 0));
  };
};

/** Runs a test while enough other callers wait for the replica to scan for idle queues. */
const amongIdleQueues = async (test: () => Promise<void>): Promise<void> => {
  const queues = await makeQueues(3);
  const polls = queues.map((queue) => here.takeOne(queue, { waitMs }));
  for (const queue of queues) await untilIdle(queue);
  await test();
  for (const queue of queues) await elsewhere.enqueue(queue);
  await Promise.all(polls);
};

describe('The scan for idle queues', () => {
  it('looks into no queue that is empty, delayed, limited or paused, and rests until a commit', async () => {
    const [later, paused] = [await here.makeQueue(), await here.makeQueue()];
    const limited = await here.makeQueue({ limits: { maxInProgress: 1 } });
    await here.enqueue(later, delayed);
    await here.enqueue(paused);
    await here.pause(paused);
    const busy = await watch([later, paused, limited, ...(await makeQueues(10))]);
    const looks = countStatements(spool.database, /AS wait_ms, q/);
    const scans = countStatements(spool.database, /AS due_in/);
    expect([await busy(), await busy(), await busy(), scans()]).toEqual([[], [], [], 1]);
    expect([await busy(1_000), scans()]).toEqual([[], 2]);
    await elsewhere.enqueue(limited, { delayMs: 1_000 });
    expect(await busy()).toEqual([limited]);
    await elsewhere.resume(paused);
    expect(await busy()).toEqual([paused, limited]);
    await byHand(spool, 'UPDATE tasks SET ready_at = NOW(3), scheduled_at = NOW(3) WHERE queue_id = ?', [
      await idOf(later),
    ]);
    expect([await busy(), looks()]).toEqual([[later, paused, limited], 0]);
  });

  it('scans no backlog, and finds the tasks behind one and those parked beside it', async () => {
    const before = await here.makeQueue();
    const large = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    const behind = await here.makeQueue();
    for (let batch = 0; batch < 5; batch += 1) await here.enqueueBatch(large, repeat(420, delayed));
    await here.enqueue(behind);
    const overflows = countStatements(spool.database, /FROM counters WHERE queue_id IN/);
    expect([await (await watch([before, behind]))(), overflows()]).toEqual([[behind], 0]);
    const busy = await watch([before, large, behind]);
    expect([await busy(), overflows()]).toEqual([[behind], 1]);
    const looksIntoSeveral = countStatements(spool.database, /AS wait_ms, q[^]*UNION ALL/);
    await here.enqueueBatch(large, repeat(3, { limitKey: 'a' }));
    expect(await busy()).toEqual([large, behind]);
    await here.takeOne(large);
    expect(await here.dequeue(large)).toEqual([]);
    expect(await readRows(spool, "SELECT id FROM tasks WHERE lane = 'a'")).toHaveLength(2);
    expect([await busy(), looksIntoSeveral()]).toEqual([[large, behind], 0]);
  });

  it('finds a task as soon as a bookmark has gone back for it', async () => {
    const [empty, marked, ready] = [await here.makeQueue(), await here.makeQueue(), await here.makeQueue()];
    for (const queue of [marked, ready]) await here.enqueue(queue);
    const [bookmarks, bookmark] = [new Bookmarks(), new QueueBookmark()];
    const allAt = (atMs: number): number[] => bookmark.at(0).map(() => atMs);
    bookmarks.byQueue.set(await idOf(marked), bookmark);
    bookmark.swept(allAt(Infinity), performance.now() + hourMs);
    bookmark.moveUp(allAt(Infinity), Date.now() + 500);
    const busy = await watch([empty, marked, ready], bookmarks);
    expect(await busy()).toEqual([ready]);
    bookmark.notice(allAt(0));
    expect(await busy()).toEqual([marked, ready]);
  });
});

describe('A caller that waits in an idle queue', () => {
  it('gets a task of its type from another replica when that falls due', () =>
    amongIdleQueues(async () => {
      const queue = await here.makeQueue();
      const poll = here.takeOne(queue, { waitMs, types: ['mail'] });
      await untilIdle(queue);
      const { id } = await elsewhere.enqueue(queue, { type: 'mail', delayMs: 150 });
      expect((await poll).id).toBe(id);
    }));

  it('learns that another replica has deleted the queue', () =>
    amongIdleQueues(async () => {
      const queue = await here.makeQueue();
      const poll = here.call('POST', `/v1/queues/${queue}/dequeue`, { workerId: 'one', waitMs });
      await untilIdle(queue);
      await elsewhere.call('DELETE', `/v1/queues/${queue}`);
      expect((await poll).body).toMatchObject({ code: 'queue_not_found' });
    }));

  it('renews its wait without a claim, and is still recorded as a worker', () =>
    amongIdleQueues(async () => {
      const queue = await here.makeQueue();
      const first = here.takeOne(queue, { waitMs });
      await untilIdle(queue);
      await here.dequeue(queue, { waitMs: 100, workerId: 'renewing' });
      const noted = jest.spyOn(spool.application.app.get(WorkersSeen), 'note');
      const claims = countStatements(spool.database, /AS entry_id/);
      const second = here.takeOne(queue, { waitMs, workerId: 'renewing' });
      await untilWaiting(spool, queue, 2);
      expect([claims(), noted.mock.calls.length]).toEqual([0, 1]);
      noted.mockRestore();
      await spool.application.app.get(WorkersSeen).flush();
      expect(await readRows(spool, "SELECT 1 FROM workers WHERE worker_id = 'renewing'")).toHaveLength(1);
      await elsewhere.enqueueBatch(queue, repeat(2, {}));
      await Promise.all([first, second]);
    }));
});

it('Retention sends no statement per queue while nothing has expired', async () => {
  const queue = await here.makeQueue();
  await here.enqueue(queue);
  await here.complete([await here.takeOne(queue)]);
  const searches = countStatements(spool.database, /tags FROM (finished|dead)_tasks/);
  expect([await spool.application.app.get(PruneFinished).run(), searches()]).toEqual([0, 0]);
});
