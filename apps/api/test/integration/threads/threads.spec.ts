import { beforeAll, describe, expect, it } from '@jest/globals';
import {
  pageOf,
  type Problem,
  thread,
  threadHistory,
  threadMember,
  type ThreadRun,
  threadSummary,
  worker,
} from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  enqueueMany,
  idsOf,
  noBackoff,
  okOf,
  parseResponse,
  repeat,
  setUpReplica,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';

const { spool, here } = setUpReplica();

const readThread = async (path: string, call = spool.call) =>
  parseResponse(thread, 200, await call('GET', path));
const readThreads = async (query: string, call = spool.call) =>
  parseResponse(pageOf(threadSummary), 200, await call('GET', `/v1/threads?${query}`)).items;
const readMembers = async (path: string, call = spool.call) =>
  parseResponse(pageOf(threadMember), 200, await call('GET', path)).items;

describe('A thread of the whole installation', () => {
  it('R1: is one order over all queues of its members', async () => {
    const [orders, invoices] = [await here.makeQueue(), await here.makeQueue()];
    const threadId = freshName('thread');
    const a = await here.enqueue(orders, { threadId });
    const b = await here.enqueue(invoices, { threadId });
    const c = await here.enqueue(orders, { threadId });
    expect([a.phase, b.phase, c.phase]).toEqual(['ready', 'waiting', 'waiting']);
    expect(await here.dequeue(invoices, { max: 10 })).toEqual([]);
    const first = await here.dequeue(orders, { max: 10 });
    expect(idsOf(first)).toEqual([a.id]);
    expect(await readMembers(`/v1/threads/${threadId}/members`)).toMatchObject([
      { id: a.id, queue: orders, state: 'IN_PROGRESS' },
      { id: b.id, queue: invoices },
      { id: c.id, queue: orders },
    ]);
    expect(await here.complete(first)).toMatchObject([{ promoted: b.id }]);
    expect(await here.dequeue(orders, { max: 10 })).toEqual([]);
    const second = await here.takeOne(invoices);
    expect(await here.complete([second])).toMatchObject([{ promoted: c.id }]);
    await here.complete([await here.takeOne(orders)]);
  });
});

describe('A queue with threads of its own', () => {
  it('runs them beside the installation’s thread of the same id', async () => {
    const threadId = freshName('thread');
    const [own, otherOwn] = [
      await here.makeQueue({ threadScope: 'queue' }),
      await here.makeQueue({ threadScope: 'queue' }),
    ];
    const wide = await here.makeQueue();
    const heads: Record<string, string> = {};
    for (const queue of [own, otherOwn, wide]) {
      const [head, behind] = await here.enqueueBatch(queue, [{ threadId }, { threadId }]);
      expect([head?.phase, behind?.phase]).toEqual(['ready', 'waiting']);
      heads[queue] = head?.id ?? '';
    }
    const held = [];
    for (const queue of [own, otherOwn, wide]) held.push(...(await here.dequeue(queue, { max: 10 })));
    expect(idsOf(held)).toEqual([heads[own], heads[otherOwn], heads[wide]]);

    const path = `/v1/threads/${threadId}`;
    expect(await readThread(path)).toMatchObject({ queue: null, size: 2, inProgress: { id: heads[wide] } });
    expect(await readThread(`${path}?queue=${wide}`)).toMatchObject({ inProgress: { id: heads[wide] } });
    for (const queue of [own, otherOwn]) {
      expect(await readThread(`${path}?queue=${queue}`)).toMatchObject({
        queue,
        size: 2,
        inProgress: { id: heads[queue] },
      });
      const [first] = await readMembers(`${path}/members?queue=${queue}`);
      expect(first).toMatchObject({ id: heads[queue] });
    }
    expect(await readThreads(`threadId=${threadId}`)).toHaveLength(3);
    expect(await here.tasks({ threadId })).toHaveLength(6);
    for (const queue of [own, otherOwn, wide]) expect(await here.tasks({ queue, threadId })).toHaveLength(2);

    await here.complete(held);
    for (const queue of [own, otherOwn, wide]) await here.complete([await here.takeOne(queue)]);
    expect(await readThreads(`threadId=${threadId}`)).toEqual([]);
  });

  it('R9: restarts a dead task into its own thread', async () => {
    const own = await here.makeQueue({ threadScope: 'queue', maxAttempts: 1 });
    const threadId = freshName('thread');
    const { id } = await here.enqueue(own, { threadId });
    await here.fail([await here.takeOne(own)]);
    const waiting = await here.enqueue(own, { threadId });
    const { newId } = okOf(await here.restart({ ids: [id] }));
    expect(await readThread(`/v1/threads/${threadId}?queue=${own}`)).toMatchObject({
      queue: own,
      size: 2,
      head: { id: waiting.id },
    });
    const first = await here.takeOne(own);
    expect(await here.complete([first])).toMatchObject([{ promoted: newId }]);
    await here.complete([await here.takeOne(own)]);
  });

  it('changes its scope only without live tasks', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { threadId: freshName('thread') });
    const patch = { threadScope: 'queue' };
    const refused = await here.call<Problem>('PATCH', `/v1/queues/${queue}`, patch);
    expect([refused.status, refused.body.code]).toEqual([409, 'conflict']);
    await here.delete([id]);
    expect((await here.call('PATCH', `/v1/queues/${queue}`, patch)).status).toBe(200);
  });
});

describe('A thread that spans queues of which a caller may read one', () => {
  const makeSpanning = async () => {
    const [open, secret] = [await here.makeQueue(), await here.makeQueue()];
    const threadId = freshName('thread');
    const [front, behind] = [
      await here.enqueue(secret, { threadId }),
      await here.enqueue(open, { threadId }),
    ];
    const call = await callerForQueues(spool, [open]);
    return { open, secret, threadId, front, behind, call, path: `/v1/threads/${threadId}` };
  };

  const expectNothingOf = (response: unknown, ...secrets: readonly string[]): void => {
    const text = JSON.stringify(response);
    for (const secret of secrets) expect(text).not.toContain(JSON.stringify(secret));
  };

  it('shows other members as hidden, in the thread, in lists and in members', async () => {
    const { open, secret, threadId, front, behind, call, path } = await makeSpanning();
    const hidden = { hidden: true };
    const one = await readThread(path, call);
    expect(one).toMatchObject({ threadId, size: 2, head: hidden, inProgress: null, next: { code: 'ready' } });
    expect(await readThreads(`queue=${open}`, call)).toMatchObject([{ threadId, size: 2, head: hidden }]);
    expect(await readMembers(`${path}/members`, call)).toMatchObject([hidden, { id: behind.id }]);
    expect(await readMembers(`/v1/thread-members?threadId=${threadId}`, call)).toMatchObject([hidden, {}]);
    expectNothingOf(one, front.id, secret);

    const held = await here.takeOne(secret, { workerId: 'a secret worker' });
    const running = await readThread(path, call);
    expect(running).toMatchObject({
      inProgress: hidden,
      head: { id: behind.id },
      next: { code: 'after_task' },
    });
    expectNothingOf(running, front.id, secret, 'a secret worker');
    await here.complete([held]);
    expect(await readThread(path, call)).toMatchObject({ size: 1, head: { id: behind.id } });
    await here.delete([behind.id]);
  });

  it('explains that a hidden task is before the caller’s task', async () => {
    const { secret, front, behind, call } = await makeSpanning();
    await here.pause(secret);
    const explain = async () => (await call('GET', `/v1/tasks/${behind.id}/explain`)).body;
    const paused = await explain();
    expect(paused).toMatchObject({
      phase: 'waiting',
      causes: [
        { code: 'behind_in_thread', hidden: true },
        { code: 'queue_paused', hidden: true },
        { code: 'no_worker_seen', hidden: true },
      ],
      next: { code: 'after_resume' },
    });
    expectNothingOf(paused, front.id, secret);
    await here.resume(secret);
    const held = await here.takeOne(secret, { workerId: 'a secret worker' });
    const running = await explain();
    expect(running).toMatchObject({ next: { code: 'after_task' } });
    expectNothingOf(running, front.id, secret, 'a secret worker');
    await here.complete([held]);
    await here.delete([behind.id]);
  });

  it('does not exist for a caller who may read none of its members', async () => {
    const { secret, threadId, front, behind, path } = await makeSpanning();
    const elsewhere = await here.makeQueue();
    for (const patterns of [[elsewhere], ['no-queue-has-this-name-*']]) {
      const call = await callerForQueues(spool, patterns);
      for (const one of [path, `${path}/members`, `/v1/thread-members?threadId=${threadId}`]) {
        const { status, body } = await call<Problem>('GET', one);
        expect([one, status, body.code]).toEqual([one, 404, 'thread_not_found']);
      }
      const named = await call<Problem>('GET', `${path}?queue=${secret}`);
      expect([named.status, named.body.code]).toEqual([404, 'queue_not_found']);
      expect(await readThreads('', call)).toEqual([]);
      expect(await readThreads(`threadId=${threadId}`, call)).toEqual([]);
    }
    await here.delete([front.id, behind.id]);
  });

  it('counts only the dead tasks that the caller may read', async () => {
    const { open, secret, front, behind, call, path } = await makeSpanning();
    await here.fail([await here.takeOne(secret)], { retryable: false });
    expect((await here.task(front.id)).state).toBe('DEAD');
    expect(await readThread(path)).toMatchObject({ size: 1, deadCount: 1 });
    expect(await readThread(path, call)).toMatchObject({ size: 1, deadCount: 0 });
    const { id } = await here.takeOne(open);
    expect(id).toBe(behind.id);
    await here.delete([id]);
  });
});

/** Covers queues that begin with `mine-`, with every permission. */
let mine: TaskCalls;

beforeAll(async () => {
  mine = new TaskCalls(await callerForQueues(spool, ['mine-*']));
});

/** A queue that `mine` covers, another one, and the id of a thread over both. */
const span = async () => {
  const [own, foreign, threadId] = [freshName('mine'), freshName('theirs'), freshName('thread')];
  await here.putQueue(own);
  await here.putQueue(foreign);
  return { own, foreign, threadId };
};

describe('A caller for one of two queues of a thread', () => {
  it('gets no promoted task of the other queue by settling, exchanging or deleting', async () => {
    const { own, foreign, threadId } = await span();
    for (let turn = 0; turn < 4; turn += 1) {
      await here.enqueue(own, { threadId });
      await here.enqueue(foreign, { threadId });
    }
    const endForeign = async () => here.complete([await here.takeOne(foreign)]);
    const settled = await mine.complete([await mine.takeOne(own)]);
    await endForeign();
    const failed = await mine.fail([await mine.takeOne(own)], { retryable: false });
    await endForeign();
    const { id } = await mine.takeOne(own);
    const deleted = await mine.delete([id]);
    await endForeign();
    const { id: last, leaseToken } = await mine.takeOne(own);
    const complete = [{ id: last, leaseToken }];
    const exchanged = await mine.call('POST', `/v1/queues/${own}/exchange`, { complete });
    expect(JSON.stringify([settled, failed, deleted, exchanged.body])).not.toContain('promoted');
    expect(settled).toMatchObject([{ status: 'ok' }]);
    expect(deleted).toMatchObject([{ status: 'ok' }]);
    await endForeign();
  });

  it('gets a promoted task of its own queue', async () => {
    const { own, threadId } = await span();
    const tasks = await here.enqueueBatch(own, [{ threadId }, { threadId }]);
    const [settled] = await mine.complete([await mine.takeOne(own)]);
    expect(settled).toMatchObject({ status: 'ok', promoted: tasks[1]?.id });
  });

  it('gets no running task of the other queue from a dry run', async () => {
    const { own, foreign, threadId } = await span();
    await here.enqueue(own, { threadId });
    await here.fail([await here.takeOne(own)], { retryable: false });
    await here.enqueue(foreign, { threadId });
    const { id } = await here.takeOne(foreign);
    const order = { action: 'restart', filter: { queue: own } } as const;
    const seen = await new OperationCalls(mine.call).preview(order);
    expect(seen.threads.items).toMatchObject([{ threadId, inProgress: null }]);
    const all = await new OperationCalls(here.call).preview(order);
    expect(all.threads.items).toMatchObject([{ threadId, inProgress: id }]);
  });
});

describe('A caller for some queues', () => {
  it('sees a worker’s leases on its queues', async () => {
    const { own, foreign } = await span();
    const workerId = freshName('worker');
    for (const queue of [own, foreign, foreign]) {
      await here.enqueue(queue);
      await here.takeOne(queue, { workerId });
    }
    const leasesSeenBy = async ({ call }: TaskCalls, query = 'limit=200') => {
      const { items } = parseResponse(pageOf(worker), 200, await call('GET', `/v1/workers?${query}`));
      return items.find((one) => one.workerId === workerId)?.leases;
    };
    expect([await leasesSeenBy(mine), await leasesSeenBy(here)]).toEqual([1, 3]);
    expect(await leasesSeenBy(here, `queue=${foreign}`)).toBe(2);
    expect((await mine.call('GET', `/v1/workers?queue=${foreign}`)).status).toBe(404);
  });

  it('cannot forward to other queues, nor find out whether they exist', async () => {
    const { own, foreign } = await span();
    const forwardTo = async (queue: string) => {
      const configuration = { deadLetter: { mode: 'forward', queue } };
      const responses = [
        await mine.call<Problem>('PUT', `/v1/queues/${own}`, configuration),
        await mine.call<Problem>('PATCH', `/v1/queues/${own}`, configuration),
      ];
      return JSON.stringify(responses.map(({ status, body }) => [status, body.errors])).replaceAll(
        queue,
        '?',
      );
    };
    expect(await forwardTo(foreign)).toContain('create it first');
    expect(await forwardTo(foreign)).toBe(await forwardTo('nowhere'));
    await here.putQueue(own, { deadLetter: { mode: 'forward', queue: foreign } });
    const patched = await mine.call('PATCH', `/v1/queues/${own}`, { maxAttempts: 2 });
    expect(patched.status).toBe(200);
  });
});

const makeQueue = (configuration: Parameters<TaskCalls['makeQueue']>[0] = {}): Promise<string> =>
  here.makeQueue({ backoff: noBackoff, ...configuration });

const readHistory = async (path: string, call = spool.call) =>
  parseResponse(threadHistory, 200, await call('GET', path));
const historyOf = (threadId: string, query = '', call = spool.call) =>
  readHistory(`/v1/threads/${encodeURIComponent(threadId)}/history?${query}`, call);

/** Every run of a history, and the number of its pages. */
const wholeHistory = async (threadId: string, limit: number) => {
  const pages = await here.pages(threadHistory, `/v1/threads/${threadId}/history?limit=${limit}`);
  return { runs: pages.flat(), pages: pages.length };
};

const shortly = (runs: readonly ThreadRun[]) =>
  runs.map(({ taskId, attempt, outcome }) => [taskId, attempt, outcome]);

describe('The history of a thread', () => {
  it('has the runs, newest first: running, failed and completed', async () => {
    const queue = await makeQueue({ maxAttempts: 2 });
    const threadId = freshName('thread');
    const [first, second, third] = await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId }]);
    const error = { type: 'HTTP_503', message: 'busy', stack: 'at receiver' };
    await here.complete([await here.takeOne(queue, { workerId: 'worker-1' })]);
    await here.fail([await here.takeOne(queue)], { error, retryable: false });
    await here.takeOne(queue, { workerId: 'worker-3' });

    const { items, nextCursor, lookedBackTo } = await historyOf(threadId);

    expect(shortly(items)).toEqual([
      [third?.id, 1, null],
      [second?.id, 1, 'failed'],
      [first?.id, 1, 'completed'],
    ]);
    expect(items[0]).toMatchObject({ workerId: 'worker-3', endedAt: null, queue });
    expect(items[1]?.error).toEqual({ type: 'HTTP_503', message: 'busy' });
    expect(items[2]).toMatchObject({ workerId: 'worker-1', queue });
    expect([nextCursor, lookedBackTo]).toEqual([null, null]);
  });

  it('R1: has no overlapping runs, over retries, deaths, restarts and queues', async () => {
    const queues = [await makeQueue({ maxAttempts: 2 }), await makeQueue({ maxAttempts: 2 })];
    const threadId = freshName('thread');
    for (const queue of queues) await here.enqueueBatch(queue, repeat(8, { threadId }));
    let turn = 0;
    for (let idle = 0; idle < 2;) {
      const [taken] = await here.dequeue(queues[turn % 2] ?? '', { workerId: `worker-${turn % 3}` });
      idle = taken === undefined ? idle + 1 : 0;
      turn += 1;
      if (taken === undefined) continue;
      if (turn % 3 === 0) await here.fail([taken]);
      else await here.complete([taken]);
    }
    const dead = await here.deadTasks({ threadId });
    await here.restart({ ids: idsOf(dead) });

    const { runs, pages } = await wholeHistory(threadId, 5);

    expect(pages).toBeGreaterThan(3);
    const restarted = runs.filter(({ taskId }) => dead.some(({ id }) => id === taskId));
    expect(restarted.length).toBeGreaterThanOrEqual(dead.length);
    expect(new Set(shortly(runs).map(String)).size).toBe(runs.length);
    const oldestFirst = runs.toReversed();
    const overlapping = oldestFirst.filter(
      ({ startedAt }, index) => startedAt < (oldestFirst[index - 1]?.endedAt ?? ''),
    );
    expect(overlapping).toEqual([]);
    expect(await wholeHistory(threadId, 200)).toEqual({ runs, pages: 1 });
  });

  it('has pages from the running task on', async () => {
    const queue = await makeQueue();
    const threadId = freshName('thread');
    const [first, second] = await here.enqueueBatch(queue, [{ threadId }, { threadId }]);
    await here.complete([await here.takeOne(queue)]);
    await here.takeOne(queue);

    const { runs, pages } = await wholeHistory(threadId, 1);

    expect(shortly(runs)).toEqual([
      [second?.id, 1, null],
      [first?.id, 1, 'completed'],
    ]);
    expect(pages).toBe(2);
  });

  it('R10: remains after the last member, and is empty for an unknown thread', async () => {
    const queue = await makeQueue();
    const threadId = freshName('thread');
    const { id } = await here.enqueue(queue, { threadId });
    await here.complete([await here.takeOne(queue)]);

    expect(await here.thread(threadId)).toBeNull();
    expect(shortly((await historyOf(threadId)).items)).toEqual([[id, 1, 'completed']]);
    expect(await historyOf(freshName('nobody'))).toEqual({
      items: [],
      events: [],
      nextCursor: null,
      lookedBackTo: null,
    });
  });

  it('has only the running task and the later runs from a time on', async () => {
    const queue = await makeQueue();
    const threadId = freshName('thread');
    const [, second, third] = await here.enqueueBatch(queue, [{ threadId }, { threadId }, { threadId }]);
    await here.complete([await here.takeOne(queue)]);
    const [first] = (await historyOf(threadId)).items;
    await here.fail([await here.takeOne(queue)], { error: { message: 'busy' }, retryable: false });
    await here.takeOne(queue);
    const from = new Date(Date.parse(first?.endedAt ?? '') + 1).toISOString();

    const { items, nextCursor, lookedBackTo } = await historyOf(threadId, `from=${from}`);

    expect(shortly(items)).toEqual([
      [third?.id, 1, null],
      [second?.id, 1, 'failed'],
    ]);
    expect([nextCursor, lookedBackTo]).toEqual([null, null]);
  });

  it('separates queues with their own threads, and takes ids that no path can have', async () => {
    const [wide, own] = [await makeQueue(), await makeQueue({ threadScope: 'queue' })];
    const ids: Record<string, string> = {};
    for (const queue of [wide, own]) {
      ids[queue] = (await here.enqueue(queue, { threadId: '..' })).id;
      await here.complete([await here.takeOne(queue)]);
    }

    const inWide = await readHistory('/v1/thread-history?threadId=..');
    const inOwn = await readHistory(`/v1/thread-history?threadId=..&queue=${own}`);

    expect(inWide.items.map(({ taskId }) => taskId)).toEqual([ids[wide]]);
    expect(inOwn.items.map(({ taskId }) => taskId)).toEqual([ids[own]]);
  });

  it('excludes runs in queues that the caller does not cover', async () => {
    const { own, foreign, threadId } = await span();
    for (const queue of [own, foreign]) {
      await here.enqueue(queue, { threadId });
      await here.complete([await here.takeOne(queue)]);
    }
    const { call } = mine;
    const { items } = await historyOf(threadId, '', call);

    expect(items.map(({ queue }) => queue)).toEqual([own]);
    const response = await call<Problem>('GET', `/v1/threads/${threadId}/history?queue=${foreign}`);
    expect([response.status, response.body.code]).toEqual([404, 'queue_not_found']);
  });
});

describe('A thread with a running task', () => {
  const forecastOf = async (threadId: string) => (await here.thread(threadId))?.ifItFails;

  it('R5: forecasts the next attempt by the task’s own backoff', async () => {
    const queue = await makeQueue({ backoff: { type: 'fixed', initialMs: 5_000 } });
    const threadId = freshName('thread');
    await here.enqueue(queue, { threadId, backoff: { type: 'fixed', initialMs: 60_000 } });
    expect(await forecastOf(threadId)).toBeUndefined();
    await here.takeOne(queue);

    const forecast = await forecastOf(threadId);

    if (forecast?.outcome !== 'retrying') throw new Error('A retry was expected.');
    expect(forecast.attempt).toBe(2);
    const { lease } = (await here.tasks({ threadId }))[0] ?? {};
    const waitMs = Date.parse(forecast.at) - Date.parse(lease?.startedAt ?? '');
    expect(waitMs).toBeGreaterThanOrEqual(60_000);
    expect(waitMs).toBeLessThan(90_000);
  });

  it('R6: forecasts the death after the last attempt', async () => {
    const queue = await makeQueue({ maxAttempts: 1 });
    const threadId = freshName('thread');
    await here.enqueue(queue, { threadId });
    await here.takeOne(queue);

    expect(await forecastOf(threadId)).toEqual({ outcome: 'dead' });
  });
});

const isoTime = expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);

describe('The history of a task', () => {
  it('has its failures, its running attempt and its completion', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff });
    const { id } = await here.enqueue(queue, { payload: { order: 7 } });
    const waiting = await here.task(id);
    expect(waiting.history).toEqual([]);
    expect(waiting).not.toHaveProperty('error');

    const error = { type: 'HTTP_503', message: 'busy', stack: 'at receiver' };
    await here.fail([await here.takeOne(queue, { workerId: 'first' })], { error });
    const failed = {
      attempt: 1,
      workerId: 'first',
      startedAt: isoTime,
      endedAt: isoTime,
      outcome: 'failed',
      error,
    };
    const retrying = await here.task(id);
    expect(retrying).toMatchObject({ state: 'ENQUEUED', error: { type: 'HTTP_503', message: 'busy' } });
    expect(retrying.error).not.toHaveProperty('stack');
    expect(retrying.history).toEqual([failed]);

    const held = await here.takeOne(queue, { workerId: 'second' });
    const running = { attempt: 2, workerId: 'second', startedAt: isoTime, endedAt: null, outcome: null };
    expect((await here.task(id)).history).toEqual([failed, running]);
    await here.release([held]);
    expect((await here.task(id)).history).toEqual([failed]);

    const again = await here.takeOne(queue, { workerId: 'third' });
    await here.complete([again], { result: { delivered: true } });
    const completed = await here.task(id);
    expect(completed).toMatchObject({
      state: 'COMPLETED',
      phase: null,
      attempt: 2,
      result: { delivered: true },
      payload: { order: 7 },
    });
    const { startedAt } = completed.history[1] ?? {};
    expect(completed.history).toEqual([
      failed,
      { attempt: 2, workerId: 'third', startedAt, endedAt: completed.finishedAt, outcome: 'completed' },
    ]);
  });

  it('shows the last error in lists of live and dead tasks, and every attempt of a dead task', async () => {
    const queue = await here.makeQueue({ backoff: noBackoff, maxAttempts: 2 });
    const threadId = freshName('thread');
    const { id } = await here.enqueue(queue, { threadId, type: 'send' });
    await here.fail([await here.takeOne(queue)], { error: { type: 'First', message: 'once' } });
    const [listed] = await here.tasks({ queue });
    expect(listed).toMatchObject({ id, state: 'ENQUEUED', error: { type: 'First', message: 'once' } });
    expect(listed).not.toHaveProperty('payload');
    const secondError = { message: 'twice' };
    await here.fail([await here.takeOne(queue)], { error: secondError });
    const shown = { type: null, message: 'twice' };
    const dead = await here.task(id);
    expect(dead).toMatchObject({ state: 'DEAD', attempt: 2, error: shown });
    expect(dead.history).toMatchObject([
      { attempt: 1, outcome: 'failed', error: { type: 'First', message: 'once' } },
      { attempt: 2, outcome: 'failed', error: shown },
    ]);
    expect(await here.tasks({ queue, state: 'DEAD' })).toMatchObject([{ id, error: shown }]);
    const [inDlq] = await here.deadTasks({ queue, threadId, type: 'send' });
    expect(inDlq).toMatchObject({ id, error: shown, diedAt: dead.history[1]?.endedAt, threadId });
    expect(await here.deadTasks({ queue, errorType: 'First' })).toEqual([]);
  });
});

it('finds the threads of a large queue behind more threads than one call searches @slow', async () => {
  const [other, large] = [await here.makeQueue(), await here.makeQueue()];
  await enqueueMany(here, other, { count: 2_100, threadOf: (index) => `other-${index}` });
  await enqueueMany(here, large, {
    count: 5_001,
    threadOf: (index) => (index < 3 ? `large-${index}` : null),
  });
  const pagesBy = (sort: string) =>
    here.pages(pageOf(threadSummary), `/v1/threads?queue=${large}&sort=${sort}&limit=2`);
  const byAge = await pagesBy('oldest');
  expect(byAge[0]).toEqual([]);
  for (const pages of [byAge, await pagesBy('size')])
    expect(
      pages
        .flat()
        .map(({ threadId }) => threadId)
        .sort(),
    ).toEqual(['large-0', 'large-1', 'large-2']);
});
