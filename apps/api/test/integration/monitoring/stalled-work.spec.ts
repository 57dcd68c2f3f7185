// @nightly It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import { type Cause, cause, foldProblems, type HealthProblemKind } from '@spool/contracts';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, repeat, setUpReplica } from '@spool/test-bed/support/task-calls.js';
import { backdateEnqueues } from '@spool/test-bed/support/waits.js';
import { Database } from '../../../src/database/database.js';
import { leaseBoundsOf } from '../../../src/features/monitoring/lease-problems.js';
import { WaitingWalk } from '../../../src/store/monitoring/overdue-members.js';
import { readProblemFacts } from '../../../src/store/monitoring/problem-facts.js';
import { testCaller } from '../../support/test-caller.js';
import { problemReadsOf } from '../../support/problem-reads.js';

const { spool, here } = setUpReplica();
const { alertsOf, problemsOf, service } = problemReadsOf(spool);
const minuteMs = 60_000;
const ago = (minutes: number): string => new Date(Date.now() - minutes * minuteMs).toISOString();

/** Stops the first task of a thread, which is in `queue`. */
type Stop = (queue: string, threadId: string) => Promise<unknown>;

interface Stall {
  readonly settings?: object;
  /** Runs before the thread has tasks. */
  readonly before?: Stop;
  readonly stop?: Stop;
  /** The alert where the thread's tasks are in one queue, and the time that it takes beyond six minutes. */
  readonly own: HealthProblemKind;
  readonly laterMs?: number;
  /** What the queue of the second task says, where the first is in another queue. */
  readonly text: string;
}

const runOther: Stop = async (queue) => {
  await here.enqueue(queue);
  await here.takeOne(queue);
};

const runFor = async (queue: string, minutes: number): Promise<void> => {
  const { id } = await here.takeOne(queue, { keepaliveTimeoutMs: hourMs });
  await byHand(
    spool,
    'UPDATE leases SET heard_at = NOW(3), started_at = started_at - INTERVAL ? MINUTE WHERE task_id = ?',
    [minutes, id],
  );
};

const breaker = (queue: string, command: string) =>
  spool.call('POST', `/v1/queues/${queue}/breaker/${command}`, {});
const limited = { own: 'long-wait', text: 'waits for a worker or a limit' } as const;
const retried: Stall = {
  settings: { retryOrder: 'block' },
  stop: async (queue) => here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs }),
  own: 'blocked-thread',
  text: 'is due in 59 min',
};
const unworked: Stall = { own: 'no-workers', text: 'has no worker' };

/** A new cause of `explain` needs a row. */
const stalls: Record<Cause['code'], Stall> = {
  not_due: {
    settings: { retryOrder: 'block' },
    stop: async (queue) => here.release([await here.takeOne(queue)], { delayMs: hourMs }),
    own: 'blocked-thread',
    text: 'is due in 59 min',
  },
  backoff: retried,
  blocking_retry: retried,
  behind_in_thread: unworked,
  less_urgent_head: unworked,
  no_worker_seen: unworked,
  thread_held: {
    stop: (_queue, threadId) => here.command(threadId, 'hold', { reason: 'audit' }),
    own: 'held-threads',
    laterMs: hourMs + 1,
    text: 'a hold in',
  },
  in_progress: { stop: (queue) => runFor(queue, 11), own: 'blocked-thread', text: 'has run for 11 min' },
  queue_paused: {
    stop: (queue) => here.pause(queue),
    own: 'paused-queue',
    laterMs: hourMs + 1,
    text: 'is paused',
  },
  no_worker_for_type: {
    ...limited,
    stop: (queue) => here.dequeue(queue, { types: ['other'] }),
    own: 'no-workers',
  },
  in_progress_limit: { ...limited, settings: { limits: { maxInProgress: 1 } }, before: runOther },
  rate_limit: { ...limited, settings: { limits: { rate: { tasks: 1, perMs: hourMs } } }, before: runOther },
  breaker_open: {
    settings: { breaker: { probeEveryMs: minuteMs } },
    stop: (queue) => breaker(queue, 'open'),
    own: 'open-breaker',
    text: 'has an open breaker',
  },
  breaker_ramp: {
    ...limited,
    settings: { breaker: { rampMs: hourMs } },
    before: runOther,
    stop: async (queue) => [await breaker(queue, 'open'), await breaker(queue, 'close')],
  },
};

const makeStall = async ({ settings, before, stop }: Stall, ownQueue?: string) => {
  const first = await here.makeQueue({ inheritPriority: false, ...settings });
  const [queue, threadId] = [ownQueue ?? first, freshName('customer')];
  await before?.(first, threadId);
  const head = await here.enqueue(first, { threadId, scheduledAt: ago(7) });
  const { id } = await here.enqueue(queue, { threadId, scheduledAt: ago(6), priority: 0 });
  await backdateEnqueues(spool, first, queue);
  await stop?.(first, threadId);
  return { first, queue, threadId, id, headId: head.id };
};

describe.each(cause.shape.code.options)('A due task that waits with the cause %s', (code) => {
  const stall = stalls[code];

  it('is an alert of its queue', async () => {
    const { queue, id } = await makeStall(stall);
    expect((await here.explain(id)).causes.map((one) => one.code)).toContain(code);
    const alerts = await alertsOf(queue, stall.laterMs);
    expect(alerts.find(({ kind }) => kind === stall.own)?.problems).toHaveLength(1);
  });

  it('is an alert of its queue also where the cause is in another queue', async () => {
    const { first, queue, threadId, id, headId } = await makeStall(stall, await here.makeQueue());
    const taskId = code === 'thread_held' ? id : headId;
    const alerts = await alertsOf(queue);
    expect(alerts).toMatchObject([
      { kind: 'blocked-thread', severity: 'warning', problems: [{ subject: { id: threadId }, taskId }] },
    ]);
    expect(alerts[0]?.problems[0]?.message).toContain(` in ${first}, `);
    expect(alerts[0]?.problems[0]?.message).toContain(stall.text);
  });
});

describe('A task behind a task of another queue', () => {
  it('has a problem that names that queue only to those who cover it', async () => {
    const { first, queue, threadId, headId } = await makeStall(stalls.queue_paused, await here.makeQueue());
    const problems = await service();
    const read = async (...queuePatterns: string[]) =>
      (await problems.list({ queue }, { ...testCaller(['read']), queuePatterns })).items.map(
        ({ message }) => message,
      );
    const end = `whose queue is paused. 1 task of ${queue} has waited for up to 6 min.`;
    expect(await read(queue, first)).toEqual([
      `Thread ${threadId} is blocked by task ${headId} in ${first}, ${end}`,
    ]);
    expect(await read(queue)).toEqual([`Thread ${threadId} is blocked by a task in another queue, ${end}`]);
  });

  it('is folded under the problem of that queue only for those who cover it', async () => {
    const { first, queue, id } = await makeStall(unworked, await here.makeQueue());
    const problems = await service();
    const read = async (...queuePatterns: string[]) =>
      (await problems.list({}, { ...testCaller(['read']), queuePatterns })).items;
    expect(foldProblems(await read(queue, first))).toMatchObject([
      { problem: { kind: 'no-workers', queue: first }, related: [{ queue }] },
    ]);
    const [alone] = await read(queue);
    expect([alone.taskId, alone.group]).toEqual([id, undefined]);
  });

  it('is found behind more waiting tasks than are read', async () => {
    const queue = await here.makeQueue();
    const later = { threadId: freshName('later'), scheduledAt: ago(-60), priority: 0 };
    for (let batch = 0; batch < 3; batch += 1) await here.enqueueBatch(queue, repeat(400, later));
    const { headId } = await makeStall(unworked, queue);
    expect(await problemsOf(queue)).toMatchObject([{ kind: 'blocked-thread', taskId: headId }]);
  });

  it.each([
    ['are not due', -60],
    ['are an ordinary backlog', 30],
  ])('is found where both queues have over 1,000 tasks before it, which %s', async (_title, minutes) => {
    const queue = await here.makeQueue();
    const crowd = { threadId: freshName('crowd'), scheduledAt: ago(minutes), priority: 0 };
    const before = async (first: string) => {
      for (const count of [600, 500]) {
        await here.enqueueBatch(queue, repeat(count, crowd));
        await here.enqueueBatch(first, repeat(count, { scheduledAt: ago(8) }));
      }
    };
    const { id, headId } = await makeStall({ ...unworked, before }, queue);
    const blocked = (await problemsOf(queue)).filter(({ kind }) => kind === 'blocked-thread');
    expect(blocked).toMatchObject([{ taskId: headId }]);

    // A walk with shorter pages reaches the task at a later read, and keeps it until the stall ends.
    const walk = new WaitingWalk(1_000);
    const isFound = async (): Promise<boolean> => {
      const expected = { runP95Ms: new Map(), boundsOf: leaseBoundsOf };
      const database = spool.application.app.get(Database);
      const { stalls: found } = await database.read((sql) => readProblemFacts(sql, expected, walk));
      return found.some(({ taskId }) => taskId === id);
    };
    expect(await isFound()).toBe(false);
    expect(walk.isWhole).toBe(false);
    await until('the stall', isFound);
    expect([await isFound(), await isFound()]).toEqual([true, true]);
    expect(walk.isWhole).toBe(true);
    await here.delete([headId]);
    expect(await isFound()).toBe(false);
  });

  it('has no problem in its first five minutes, before it is due, or behind a run of the usual length', async () => {
    const [first, queue] = [await here.makeQueue(), await here.makeQueue()];
    await makeStall({ ...unworked, stop: (name) => runFor(name, 8) }, queue);
    for (const minutes of [4, -60]) {
      const threadId = freshName('customer');
      await here.enqueue(first, { threadId, scheduledAt: ago(60) });
      await here.enqueue(queue, { threadId, scheduledAt: ago(minutes) });
    }
    await backdateEnqueues(spool, first, queue);
    expect(await problemsOf(queue)).toEqual([]);
  });
});

describe('A hold', () => {
  it('that is listed under no queue is a problem of the queues whose tasks it stops', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('customer')];
    await here.command(threadId, 'hold', { reason: 'audit' });
    await here.enqueue(queue, { threadId, scheduledAt: ago(6) });
    await backdateEnqueues(spool, queue);
    expect(await alertsOf(queue)).toMatchObject([
      { problems: [{ message: expect.stringContaining('is blocked by a hold, which has lasted') }] },
    ]);
  });

  it('is no alert in its first hour, or while it stops no due task', async () => {
    const { queue } = await makeStall(stalls.thread_held);
    expect(await alertsOf(queue, 59 * minuteMs)).toEqual([]);
    const [idle, threadId] = [await here.makeQueue(), freshName('customer')];
    await here.enqueue(idle, { threadId, scheduledAt: ago(-600) });
    await here.command(threadId, 'hold', { reason: 'audit' });
    expect(await alertsOf(idle, 2 * hourMs)).toEqual([]);
  });
});
