// @slow It has many cases on a real database.
import { describe, expect, it } from '@jest/globals';
import type { queueConfiguration } from '@spool/contracts';
import type { z } from 'zod';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { makeDead, OperationCalls, setUpOperations } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { hourMs, idsOf, okOf, repeat } from '@spool/test-bed/support/task-calls.js';

const { spool, here, operations } = setUpOperations();

const steps = ['create', 'pay', 'ship'];
const longAgo = (seconds: number): string => new Date(Date.now() - hourMs + seconds * 1_000).toISOString();

const reschedule = (id: string, scheduledAt: string) =>
  here.call('PATCH', `/v1/tasks/${id}`, { scheduledAt }).then(({ status }) => expect(status).toBe(200));

/** A thread whose members have each failed once, and wait in backoff in the order `pay`, `ship`, `create`. */
const failedThread = async (configuration: z.input<typeof queueConfiguration> = {}) => {
  const [queue, threadId] = [await here.makeQueue({ maxAttempts: 2, ...configuration }), freshName('order')];
  const tasks = await here.enqueueBatch(
    queue,
    steps.map((type) => ({ threadId, type })),
  );
  for (const hours of [3, 1, 2])
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hours * hourMs });
  const [create = '', pay = '', ship = ''] = idsOf(tasks);
  return { queue, threadId, create, pay, ship };
};

/** The same thread after its members have died in that order. */
const deadThread = async (configuration: z.input<typeof queueConfiguration> = {}) => {
  const thread = await failedThread(configuration);
  for (const [place, id] of [thread.pay, thread.ship, thread.create].entries()) {
    await reschedule(id, longAgo(place));
    await here.fail([await here.takeOne(thread.queue)]);
  }
  return thread;
};

/** Completes the ready tasks of queues; returns their types. */
const typesRun = async (...queues: string[]): Promise<(string | null)[]> => {
  const types: (string | null)[] = [];
  for (let count = -1; count < types.length;) {
    count = types.length;
    for (const queue of queues) {
      const held = await here.dequeue(queue);
      types.push(...held.map(({ type }) => type));
      if (held.length > 0) await here.complete(held);
    }
  }
  return types;
};

const exported = async (query: string): Promise<{ id: string; type: string }[]> => {
  const response = await fetch(`${spool.url}/v1/dead-tasks/export?${query}`, {
    headers: { authorization: `Bearer ${spool.apiKey}` },
  });
  return (await response.text())
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
};

type Thread = Awaited<ReturnType<typeof deadThread>>;

const deadIdsOf = async ({ queue }: Thread): Promise<string[]> => idsOf(await here.deadTasks({ queue }));

const ways: Record<string, (thread: Thread) => Promise<unknown>> = {
  'their ids': async (thread) => here.restart({ ids: await deadIdsOf(thread) }),
  'an operation': ({ queue }) => operations.run({ action: 'restart', filter: { queue } }),
  'an operation in several steps': ({ threadId }) =>
    operations.run({ action: 'restart', filter: { threadId }, ratePerSecond: 20 }),
};

describe('R29: dead tasks of a thread', () => {
  describe.each(Object.entries(ways))('that are restarted by %s', (_way, restart) => {
    it('run in the order of their first runs', async () => {
      const thread = await deadThread();
      await restart(thread);
      expect(await typesRun(thread.queue)).toEqual(steps);
    });

    it('keep that order when the first was restarted alone, and died again and again', async () => {
      const thread = await deadThread();
      for (let [id, lives] = [thread.create, 0]; lives < 4; lives += 1) {
        id = okOf(await here.restart({ ids: [id] })).newId;
        await here.fail([await here.takeOne(thread.queue)], { retryable: false });
      }
      await restart(thread);
      expect(await typesRun(thread.queue)).toEqual(steps);
    });

    it('put a task that never ran before the first with a larger id', async () => {
      const thread = await deadThread();
      await byHand(spool, 'DELETE FROM failed_attempts WHERE task_id = ?', [thread.pay]);
      await restart(thread);
      expect(await typesRun(thread.queue)).toEqual(steps);
    });
  });

  it('go by their first runs where their ids have another order', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('order')];
    await makeDead(here, queue, [
      { threadId, type: 'pay', scheduledAt: longAgo(2) },
      { threadId, type: 'create', scheduledAt: longAgo(1) },
    ]);
    await operations.run({ action: 'restart', filter: { queue } });
    expect(await typesRun(queue)).toEqual(['create', 'pay']);
  });

  it('keep their order after an undo', async () => {
    const { queue } = await deadThread();
    await operations.undo((await operations.run({ action: 'restart', filter: { queue } })).id);
    await operations.run({ action: 'restart', filter: { queue } });
    expect(await typesRun(queue)).toEqual(steps);
  });

  it('give the canary their first task', async () => {
    const { queue } = await deadThread();
    const { id } = await operations.create({ action: 'restart', filter: { queue }, canary: 1 });
    await operations.untilState(id, 'canary');
    expect(await here.tasks({ queue, state: 'ENQUEUED' })).toMatchObject([{ type: 'create' }]);
    await operations.command(id, 'cancel');
  });

  it('are previewed and exported in that order', async () => {
    const { queue, create, pay, ship } = await deadThread();
    const preview = await operations.preview({ action: 'restart', filter: { queue } });
    expect(idsOf(preview.threads.items[0]?.tasks ?? [])).toEqual([create, pay, ship]);
    expect(preview.earlierDead).toBeUndefined();
    const forecast = await here.call('POST', '/v1/forecast', { action: 'restart', filter: { queue } });
    expect(forecast.body).toMatchObject({ threads: [{ after: [create, pay, ship] }] });
    expect(idsOf(await exported(`queue=${queue}`))).toEqual([create, pay, ship]);
    expect(idsOf(await exported(`ids=${ship},${create}`))).toEqual([create, ship]);
  });

  it('are exported in that order when hundreds of other tasks died between them', async () => {
    const { queue, create, pay, ship } = await failedThread();
    await reschedule(pay, longAgo(0));
    await here.fail([await here.takeOne(queue)]);
    const others = await makeDead(here, queue, repeat(600));
    for (const id of [ship, create]) {
      await reschedule(id, longAgo(0));
      await here.fail([await here.takeOne(queue)]);
    }
    expect(idsOf(await exported(`queue=${queue}`))).toEqual([create, ...others, pay, ship]);
  });

  it('R23: let the task that holds the thread go first, as the preview says', async () => {
    const [queue, threadId] = [await here.makeQueue({ onDeath: 'hold' }), freshName('order')];
    const [create, pay] = idsOf(
      await here.enqueueBatch(
        queue,
        steps.map((type) => ({ threadId, type })),
      ),
    );
    await here.fail([await here.takeOne(queue)], { retryable: false });
    await here.command(threadId, 'resolve', { action: 'skip' });
    await here.fail([await here.takeOne(queue)], { retryable: false });
    const { threads } = await operations.preview({ action: 'restart', filter: { queue } });
    expect(idsOf(threads.items[0]?.tasks ?? [])).toEqual([pay, create]);
    await operations.run({ action: 'restart', filter: { queue } });
    expect(await typesRun(queue)).toEqual(['pay', 'ship', 'create']);
  });
});

describe('R23: a task that expired before it was due, and holds its thread,', () => {
  const expiredHead = async () => {
    const queue = await here.makeQueue({ retryOrder: 'block', onDeath: 'hold' });
    const threadId = freshName('order');
    const { id } = await here.enqueue(queue, {
      threadId,
      type: 'create',
      delayMs: hourMs,
      expiresAt: longAgo(0),
    });
    await until('the expiry', async () => (await here.task(id)).state === 'DEAD');
    await here.enqueue(queue, { threadId, type: 'pay', scheduledAt: longAgo(0) });
    return { queue, threadId, id };
  };

  it.each<[string, (head: Awaited<ReturnType<typeof expiredHead>>) => Promise<unknown>]>([
    ['a retry', ({ threadId }) => here.command(threadId, 'resolve', { action: 'retry' })],
    ['a restart', ({ id }) => here.restart({ ids: [id] })],
    ['a bulk retry', ({ queue }) => operations.run({ action: 'retry', filter: { queue } })],
  ])('runs at once and first after %s', async (_way, bringBack) => {
    const head = await expiredHead();
    await bringBack(head);
    expect(await typesRun(head.queue)).toEqual(['create', 'pay']);
  });

  it('does not postpone the later steps of a bulk restart', async () => {
    const [first, second] = [await expiredHead(), await expiredHead()];
    await here.command(second.threadId, 'resolve', { action: 'skip' });
    const { id } = await operations.create({
      action: 'restart',
      filter: { ids: [first.id, second.id] },
      canary: 1,
    });
    await operations.untilState(id, 'canary');
    await operations.command(id, 'resume');
    await operations.untilState(id, 'completed');
    expect(await typesRun(second.queue)).toEqual(['pay', 'create']);
  });
});

describe('The preview of a restart', () => {
  const earlierDeadOf = async (filter: object, calls = operations) =>
    (await calls.preview({ action: 'restart', filter })).earlierDead;

  it('names the earliest task that stays dead before a restarted one', async () => {
    const { queue, threadId, create, pay, ship } = await deadThread();
    const types = { [create]: 'create', [pay]: 'pay' };
    const named = (id: string) => ({ threadCount: 1, sample: [{ id, queue, type: types[id], threadId }] });
    expect(await earlierDeadOf({ ids: [ship] })).toEqual(named(create));
    expect(await earlierDeadOf({ queue, type: 'pay' })).toEqual(named(create));
    expect(await earlierDeadOf({ ids: [create, ship] })).toEqual(named(pay));
    expect(await earlierDeadOf({ ids: [create, pay] })).toBeUndefined();
  });

  it('counts all such threads, in the queues that the caller covers', async () => {
    const [orders, mails] = [await here.makeQueue(), await here.makeQueue()];
    const tasks = Array.from({ length: 12 }, () => ({ threadId: freshName('order') }));
    const earlier = await makeDead(here, orders, tasks);
    await makeDead(here, mails, tasks);
    const found = await earlierDeadOf({ queue: mails });
    expect([found?.threadCount, idsOf(found?.sample ?? [])]).toEqual([12, earlier.slice(0, 10)]);
    const restricted = new OperationCalls(await callerForQueues(spool, [mails]));
    expect(await earlierDeadOf({ queue: mails }, restricted)).toBeUndefined();
  });
});

describe('R30: retry now', () => {
  const retryNow = (filter: object) => operations.run({ action: 'retry-now', filter });

  it.each<[string, (thread: Thread) => object]>([
    ['a queue', ({ queue }) => ({ queue })],
    ['the heads in backoff', ({ queue }) => ({ queue, phase: 'backoff' })],
    ['a thread', ({ threadId }) => ({ threadId })],
    ['one task behind the head', ({ ship }) => ({ ids: [ship] })],
  ])('of %s runs all failed members in the order of their first runs', async (_name, filterOf) => {
    const thread = await failedThread();
    expect(await retryNow(filterOf(thread))).toMatchObject({ total: 3, done: 3 });
    expect(await here.task(thread.create)).toMatchObject({ attempt: 1, phase: 'ready' });
    expect(await typesRun(thread.queue)).toEqual(steps);
  });

  it('runs them before a member that is due and has not run, and leaves a later one its time', async () => {
    const { queue, threadId, pay } = await failedThread();
    await here.pause(queue);
    await reschedule(pay, longAgo(0));
    await here.enqueue(queue, { threadId, type: 'mail', scheduledAt: longAgo(-5) });
    const later = await here.enqueue(queue, { threadId, type: 'survey', delayMs: hourMs });
    await retryNow({ queue });
    await here.resume(queue);
    expect(await typesRun(queue)).toEqual([...steps, 'mail']);
    expect(await here.task(later.id)).toMatchObject({ scheduledAt: later.scheduledAt });
  });

  it('keeps the restart of an earlier task in front', async () => {
    const { queue, create } = await failedThread();
    await reschedule(create, longAgo(0));
    await here.fail([await here.takeOne(queue)]);
    await here.restart({ ids: [create] });
    await retryNow({ queue });
    expect(await typesRun(queue)).toEqual(steps);
  });

  it('R23: orders the members whose backoff has ended behind a death', async () => {
    const { queue, create, pay, ship } = await failedThread({ onDeath: 'hold' });
    await reschedule(create, longAgo(0));
    await here.fail([await here.takeOne(queue)]);
    for (const [place, id] of [ship, pay].entries()) await reschedule(id, longAgo(place));
    await retryNow({ queue });
    await here.restart({ ids: [create] });
    expect(await typesRun(queue)).toEqual(steps);
  });

  it('puts restarted tasks before those that arrived during the outage', async () => {
    const { queue, threadId } = await deadThread();
    await here.enqueue(queue, { threadId, type: 'mail' });
    await operations.run({ action: 'restart', filter: { queue } });
    await retryNow({ queue });
    expect(await typesRun(queue)).toEqual([...steps, 'mail']);
  });

  it.each([
    ['create', true],
    ['ship', false],
  ])('is previewed with a warning if %s is dead: %p', async (step, warns) => {
    const thread = await failedThread();
    const { queue, threadId } = thread;
    await reschedule(thread[step], longAgo(0));
    await here.fail([await here.takeOne(queue)]);
    const { earlierDead } = await operations.preview({ action: 'retry-now', filter: { queue } });
    expect(earlierDead).toEqual(
      warns
        ? { threadCount: 1, sample: [{ id: thread.create, queue, type: 'create', threadId }] }
        : undefined,
    );
  });

  it('keeps the order of a thread that takes several steps', async () => {
    const [queue, threadId] = [await here.makeQueue(), freshName('order')];
    const tasks = await here.enqueueBatch(queue, repeat(120, { threadId }));
    for (const place of tasks.keys())
      await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs + ((place * 37) % 120) * 10_000 });
    await retryNow({ queue });
    await here.putQueue(queue, { lookahead: 50 });
    const byTime = (await here.tasks({ queue, limit: '200' })).toSorted((left, right) =>
      left.scheduledAt.localeCompare(right.scheduledAt),
    );
    expect(idsOf(byTime)).toEqual(idsOf(tasks));
    expect(await here.takeOne(queue, { lookahead: 50 })).toMatchObject({ id: tasks[0]?.id });
  });

  it('covers the failed members in other queues, as far as the caller does', async () => {
    const { queue, threadId } = await failedThread();
    const mails = await here.makeQueue();
    await here.enqueue(mails, { threadId, type: 'mail' });
    await here.fail([await here.takeOne(mails)], { retryAfterMs: hourMs / 2 });
    const restricted = new OperationCalls(await callerForQueues(spool, [mails]));
    expect(await restricted.preview({ action: 'retry-now', filter: {} })).toMatchObject({ total: 1 });
    expect((await retryNow({ queue: mails })).queues.toSorted()).toEqual([queue, mails].toSorted());
    expect(await typesRun(mails, queue)).toEqual([...steps, 'mail']);
  });

  it('makes a task without a thread due, and changes no task that has not failed', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue, { type: 'failed' });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    await here.enqueueBatch(queue, [{ delayMs: hourMs }, { delayMs: hourMs, threadId: freshName('order') }]);
    expect(await retryNow({ queue })).toMatchObject({ total: 1, done: 1 });
    expect(await operations.preview({ action: 'retry-now', filter: { queue } })).toMatchObject({
      total: 1,
      mayReturn: 1,
    });
    expect(await typesRun(queue)).toEqual(['failed']);
  });

  it('R24: runs a pinned head, and R22: none of a held thread', async () => {
    const { queue, threadId, first, second } = await here.makePair({ retryOrder: 'block' });
    await here.fail([await here.takeOne(queue)], { retryAfterMs: hourMs });
    await here.command(threadId, 'hold', { reason: 'checking' });
    expect(await retryNow({ queue })).toMatchObject({ done: 1 });
    expect(await here.dequeue(queue)).toEqual([]);
    await here.command(threadId, 'release');
    expect(okOf(await here.complete([await here.takeOne(queue)]))).toMatchObject({
      id: first,
      promoted: second,
    });
  });

  it.each([0, 1, 2, 3])('runs them before a member that is scheduled %i ms into 1970', async (ms) => {
    const { queue, threadId, create } = await failedThread();
    await here.enqueue(queue, { threadId, type: 'mail', scheduledAt: new Date(ms).toISOString() });
    await retryNow({ queue });
    expect(await here.task(create)).toMatchObject({ scheduledAt: new Date(0).toISOString() });
    await retryNow({ queue });
    expect(await typesRun(queue)).toEqual([...steps, 'mail']);
  });

  it('keeps the order of first runs at the start of 1970, where the ids have another order', async () => {
    const { queue, create, ship } = await failedThread();
    await reschedule(create, longAgo(0));
    await here.fail([await here.takeOne(queue)]);
    await here.restart({ ids: [create] });
    await reschedule(ship, new Date(0).toISOString());
    await retryNow({ queue });
    expect(await here.task(ship)).toMatchObject({ scheduledAt: new Date(1).toISOString() });
    expect(await typesRun(queue)).toEqual(steps);
  });

  it('frees a thread with a stored time before 1970, and no undo brings that time back', async () => {
    const { queue, pay } = await failedThread();
    const time = new Date(-1).toISOString().slice(0, -1);
    await byHand(spool, 'UPDATE tasks SET scheduled_at = ?, ready_at = ? WHERE id = ?', [time, time, pay]);
    await operations.undo((await retryNow({ queue })).id);
    expect(await here.task(pay)).toMatchObject({ scheduledAt: new Date(0).toISOString() });
    expect(await typesRun(queue)).toEqual(['pay']);
  });

  it('is undone to the old times', async () => {
    const { queue } = await failedThread();
    const before = await here.tasks({ queue });
    expect(await operations.undo((await retryNow({ queue })).id)).toMatchObject({ undone: 3 });
    expect(await here.tasks({ queue })).toEqual(before);
  });
});
