import { describe, expect, it } from '@jest/globals';
import { byHand, countRows, readRows } from '@spool/test-bed/support/database-faults.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, here } = setUpReplica();
const { problemsOf } = problemReadsOf(spool);
const ago = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString();
const yesterday = ago(24 * 60);

const oldestOf = async (queue: string) => (await here.queue(queue)).oldestReadyAt;

const waitsOf = async (queue: string) => {
  const [{ id }] = await readRows(spool, 'SELECT id FROM queues WHERE name = ?', [queue]);
  const { wait, sumMs } = spool.application.app.get(QueueStatsRecorder).sinceStart.total([id]);
  return { count: wait.reduce((sum, one) => sum + one), hours: Math.round(sumMs.wait / hourMs) };
};

describe('A new task with a time in the past', () => {
  it('is ready since its enqueue, and is no problem', async () => {
    const queue = await here.makeQueue();
    const { enqueuedAt } = await here.enqueue(queue, { scheduledAt: yesterday });
    expect(await problemsOf(queue)).toEqual([]);
    expect(await oldestOf(queue)).toBe(enqueuedAt);
  });

  it('has a short wait in the statistics, also as a reserved member', async () => {
    const queue = await here.makeQueue({ lookahead: 10 });
    await here.enqueueBatch(queue, repeat(3, { threadId: freshName('thread'), scheduledAt: yesterday }));
    const task = await here.takeOne(queue, { lookahead: 10 });
    await here.complete([task, ...(task.reservation ?? [])]);
    expect(await waitsOf(queue)).toEqual({ count: 3, hours: 0 });
  });

  it('is no problem behind a blocking retry, in its own queue or in another', async () => {
    const [queue, other] = [await here.makeQueue({ retryOrder: 'block' }), await here.makeQueue()];
    const member = { threadId: freshName('thread'), scheduledAt: yesterday };
    await here.enqueueBatch(queue, repeat(2, member));
    await here.enqueue(other, member);
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    expect([await problemsOf(queue), await problemsOf(other)]).toEqual([[], []]);
  });

  it('hides no older member behind a blocking retry', async () => {
    const [queue, threadId] = [await here.makeQueue({ retryOrder: 'block' }), freshName('thread')];
    await here.enqueueBatch(queue, repeat(2, { threadId, scheduledAt: ago(6) }));
    await backdateEnqueues(spool, queue);
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    await here.enqueue(queue, { threadId, scheduledAt: yesterday });
    const blocked = (await problemsOf(queue)).filter(({ kind }) => kind === 'blocked-thread');
    expect(blocked).toMatchObject([{ severity: 'warning', message: expect.stringContaining('up to 6 min') }]);
  });

  it.each([
    ['alone', 1, [yesterday]],
    ['with thousands just before that task', 700, Array(3).fill(ago(11))],
    ['with thousands on both sides of that task', 700, [yesterday, ago(1)].flatMap((at) => [at, at, at])],
  ])('hides no older ready task: %s', async (_title, count, times) => {
    const queue = await here.makeQueue();
    const old = await here.enqueue(queue, { scheduledAt: ago(10) });
    await backdateEnqueues(spool, queue);
    for (const scheduledAt of times) await here.enqueueBatch(queue, repeat(count, { scheduledAt }));
    expect(await oldestOf(queue)).toBe(old.scheduledAt);
  });

  it('hides no older task that waits for the limit of its key', async () => {
    const queue = await here.makeQueue({ limits: { perKey: { maxInProgress: 1 } } });
    await here.enqueue(queue, { limitKey: 'a' });
    await here.takeOne(queue);
    const old = await here.enqueue(queue, { limitKey: 'a', scheduledAt: ago(10) });
    await backdateEnqueues(spool, queue);
    const [first] = await here.enqueueBatch(queue, repeat(200, { limitKey: 'a', scheduledAt: yesterday }));
    await here.dequeue(queue);
    expect(await countRows(spool, "tasks WHERE lane = 'a'")).toBe(201);
    expect(await oldestOf(queue)).toBe(old.scheduledAt);
    await here.delete([first.id]);
    expect(await oldestOf(queue)).toBe(old.scheduledAt);
  });
});

it('A wait includes neither the delay of a task nor its earlier attempts', async () => {
  const queue = await here.makeQueue();
  const { id, scheduledAt } = await here.enqueue(queue, { scheduledAt: ago(60) });
  await byHand(spool, 'UPDATE tasks SET enqueued_at = enqueued_at - INTERVAL 1 DAY WHERE id = ?', [id]);
  expect(await oldestOf(queue)).toBe(scheduledAt);
  await here.fail([await here.takeOne(queue)], { retryAfterMs: 0 });
  await here.takeOne(queue);
  expect(await waitsOf(queue)).toEqual({ count: 2, hours: 1 });
});
