// @slow It has many cases on a real database.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type LeasedTask, type Problem, queue as queueSchema } from '@spool/contracts';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { holdOpen } from '@spool/test-bed/support/database-faults.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  noBackoff,
  parseResponse,
  repeat,
  setUpReplicas,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';

const { spool, here, elsewhere } = setUpReplicas();

describe('A paused queue', () => {
  it('R14: returns no tasks on any replica after the response to the pause', async () => {
    const queue = await here.makeQueue();
    for (let round = 0; round < 5; round += 1) {
      await here.enqueueBatch(queue, repeat(300));
      let isPaused = false;
      const late: LeasedTask[] = [];
      const ask = async (calls: TaskCalls, waitMs: number): Promise<void> => {
        for (let asksAfterPause = 0; asksAfterPause < 3;) {
          const wasPaused = isPaused;
          const taken = await calls.dequeue(queue, { max: 2, waitMs });
          if (!wasPaused) continue;
          late.push(...taken);
          asksAfterPause += 1;
        }
      };
      const asking = [here, elsewhere, elsewhere, elsewhere].map((calls, place) => ask(calls, place * 20));
      await here.enqueue(queue);
      expect(await here.pause(queue)).toMatchObject({ paused: true });
      isPaused = true;
      await Promise.all(asking);
      expect(late).toEqual([]);
      await here.resume(queue);
      expect(await elsewhere.dequeue(queue, { max: 500 })).not.toEqual([]);
    }
  });

  it('R14: returns nothing to callers that wait on another replica, until it is resumed', async () => {
    const queue = await here.makeQueue();
    const waiting = elsewhere.dequeue(queue, { max: 10, waitMs: 20_000 });
    let hasResponded = false;
    void waiting.then(() => (hasResponded = true));
    await here.pause(queue, 'the receiver is down');
    const { id, phase } = await here.enqueue(queue, { threadId: freshName('thread') });
    expect(phase).toBe('paused');
    expect(await elsewhere.dequeue(queue, { waitMs: 200 })).toEqual([]);
    expect(hasResponded).toBe(false);
    await here.resume(queue);
    const resumedAt = performance.now();
    expect(await waiting).toMatchObject([{ id, attempt: 1 }]);
    expect(performance.now() - resumedAt).toBeLessThan(5_000);
  });

  it('shows its reason until a resume, and neither PUT nor PATCH resumes it', async () => {
    const queue = await here.makeQueue();
    expect(await here.pause(queue, 'the receiver is down')).toMatchObject({
      paused: true,
      pauseReason: 'the receiver is down',
    });
    await here.putQueue(queue, { maxAttempts: 7 });
    const patched = await here.call('PATCH', `/v1/queues/${queue}`, { keepaliveTimeoutMs: 5_000 });
    const configured = parseResponse(queueSchema, 200, patched);
    expect(configured).toMatchObject({ paused: true, pausedAt: expect.any(String), maxAttempts: 7 });
    expect(await here.pause(queue, 'still down')).toMatchObject({ pausedAt: configured.pausedAt });
    expect(await here.resume(queue)).toMatchObject({ paused: false, pauseReason: null });
    expect(await here.resume(queue)).toMatchObject({ paused: false });
  });

  it('R14: keeps leases and places in threads: keepalive, complete and release work', async () => {
    const queue = await here.makeQueue();
    const threadId = freshName('thread');
    const [a, b] = await here.enqueueBatch(queue, [{ threadId }, { threadId }]);
    const held = await here.takeOne(queue);
    await here.pause(queue);
    expect(await here.keepalive([held])).toMatchObject([{ status: 'ok' }]);
    expect(await here.release([held])).toMatchObject([{ status: 'ok', scheduledAt: a?.scheduledAt }]);
    expect(await here.dequeue(queue, { max: 10 })).toEqual([]);
    expect(await here.thread(threadId)).toMatchObject({
      size: 2,
      head: { id: a?.id, phase: 'paused' },
      next: { code: 'after_resume', taskId: a?.id },
    });
    await here.resume(queue);
    const again = await here.takeOne(queue);
    expect(again.id).toBe(a?.id);
    await here.pause(queue);
    expect(await here.complete([again])).toEqual([{ id: a?.id, status: 'ok', promoted: b?.id }]);
    expect((await here.task(b?.id ?? '')).phase).toBe('paused');
    await here.resume(queue);
    await here.complete([await here.takeOne(queue)]);
  });

  it('R14: blocks a thread that spans queues, and the explanation names the pause', async () => {
    const [paused, open] = [await here.makeQueue(), await here.makeQueue()];
    const threadId = freshName('thread');
    const front = await here.enqueue(paused, { threadId });
    const behind = await here.enqueue(open, { threadId });
    await here.dequeue(open, { workerId: 'a worker of the open queue' });
    await here.release([await here.takeOne(paused, { workerId: 'a worker of the paused queue' })]);
    await here.pause(paused);
    expect(await here.dequeue(open, { max: 10 })).toEqual([]);
    expect(await here.explain(behind.id)).toEqual({
      state: 'ENQUEUED',
      phase: 'waiting',
      causes: [
        { code: 'behind_in_thread', taskId: front.id, queue: paused },
        { code: 'queue_paused', taskId: front.id, queue: paused },
      ],
      next: { code: 'after_resume', taskId: front.id },
    });
    expect(await here.explain(front.id)).toEqual({
      state: 'ENQUEUED',
      phase: 'paused',
      causes: [{ code: 'queue_paused', taskId: front.id, queue: paused }],
      next: { code: 'after_resume', taskId: front.id },
    });
    await here.resume(paused);
    await here.complete([await here.takeOne(paused)]);
    const freed = await here.takeOne(open);
    expect(freed.id).toBe(behind.id);
    await here.complete([freed]);
  });
});

/** Covers queues that begin with `mine-`, with every permission. */
let mine: TaskCalls;
/** Covers a queue that does not exist. */
let nobody: TaskCalls;

beforeAll(async () => {
  mine = new TaskCalls(await callerForQueues(spool, ['mine-*']));
  nobody = new TaskCalls(await callerForQueues(spool, ['nobody-*']));
});

const makeQueue = (name: string): Promise<string> => here.makeQueue({ backoff: noBackoff }, name);

/** A task of a queue that `mine` does not cover, in each state. */
const makeForeign = async () => {
  const queue = await makeQueue('theirs');
  const ids: Record<string, string> = {};
  const enqueue = async (state: string): Promise<string> =>
    (ids[state] = (await here.enqueue(queue, { threadId: freshName('thread') })).id);
  await enqueue('COMPLETED');
  await here.complete([await here.takeOne(queue)]);
  const dying = [await enqueue('RESTARTED'), await enqueue('DEAD')];
  for (const _ of dying) await here.fail([await here.takeOne(queue)], { retryable: false });
  await here.restart({ ids: dying.slice(0, 1) });
  await here.delete([(await here.task(dying[0] ?? '')).restartedAs ?? '']);
  await enqueue('IN_PROGRESS');
  const held = await here.takeOne(queue);
  await enqueue('ENQUEUED');
  return { queue, ids, held };
};

describe('A key for some queues', () => {
  it('finds no task of other queues by any call, in any state', async () => {
    const { queue, ids, held } = await makeForeign();
    const all = Object.values(ids);
    const look = () => Promise.all(all.map((id) => here.task(id)));
    const before = await look();
    expect(before.map(({ state }) => state)).toEqual(Object.keys(ids));
    const notFound = async (method: string, path: string, body?: unknown): Promise<void> => {
      const response = await mine.call<Problem>(method, path, body);
      expect([method, path, response.status, response.body.code]).toEqual([
        method,
        path,
        404,
        'task_not_found',
      ]);
    };
    for (const id of all) {
      const { leaseToken } = held;
      await notFound('GET', `/v1/tasks/${id}`);
      await notFound('GET', `/v1/tasks/${id}/explain`);
      await notFound('PATCH', `/v1/tasks/${id}`, { scheduledAt: '2026-01-01T00:00:00Z' });
      await notFound('DELETE', `/v1/tasks/${id}`);
      await notFound('POST', `/v1/tasks/${id}/keepalive`, { leaseToken });
      await notFound('POST', `/v1/tasks/${id}/complete`, { leaseToken });
      await notFound('POST', `/v1/tasks/${id}/fail`, { leaseToken, error: { message: 'x' } });
      await notFound('POST', `/v1/tasks/${id}/release`, { leaseToken });
    }
    const claims = all.map((id) => ({ id, leaseToken: held.leaseToken }));
    const results = [
      ...(await mine.keepalive(claims)),
      ...(await mine.complete(claims)),
      ...(await mine.fail(claims)),
      ...(await mine.release(claims)),
      ...(await mine.delete(all)),
      ...(await mine.restart({ ids: all })),
      ...(await mine.deleteDead(all)),
    ];
    expect(new Set(results.map((result) => (result.status === 'error' ? result.code : 'ok')))).toEqual(
      new Set(['task_not_found']),
    );
    expect(await look()).toEqual(before);
    expect(await here.complete([held])).toMatchObject([{ status: 'ok' }]);
    await here.delete([ids['ENQUEUED'] ?? '']);
    expect(await here.tasks({ queue, state: 'ENQUEUED' })).toEqual([]);
  });

  it('finds no other queue by any call', async () => {
    const queue = await makeQueue('theirs');
    const calls: [string, string, unknown?][] = [
      ['GET', `/v1/queues/${queue}`],
      ['PATCH', `/v1/queues/${queue}`, { maxAttempts: 1 }],
      ['DELETE', `/v1/queues/${queue}`],
      ['POST', `/v1/queues/${queue}/pause`, {}],
      ['POST', `/v1/queues/${queue}/resume`],
      ['POST', `/v1/queues/${queue}/tasks`, { payload: 1 }],
      ['POST', `/v1/queues/${queue}/tasks/batch`, { tasks: [{ payload: 1 }] }],
      ['POST', `/v1/queues/${queue}/dequeue`, { workerId: 'w' }],
      ['GET', `/v1/tasks?queue=${queue}`],
      ['GET', `/v1/threads?queue=${queue}`],
      ['GET', `/v1/dead-tasks?queue=${queue}`],
      ['GET', `/v1/dead-tasks/groups?queue=${queue}`],
    ];
    for (const [method, path, body] of calls) {
      const response = await mine.call<Problem>(method, path, body);
      expect([method, path, response.status, response.body.code]).toEqual([
        method,
        path,
        404,
        'queue_not_found',
      ]);
    }
    expect(await here.tasks({ queue })).toEqual([]);
  });

  it('lists only the contents of its queues; a key without a queue lists nothing', async () => {
    const { ids } = await makeForeign();
    const queue = await makeQueue('mine');
    const dead = await mine.enqueue(queue, { threadId: freshName('thread') });
    await mine.fail([await mine.takeOne(queue, { workerId: 'my worker' })], { retryable: false });
    const live = await mine.enqueue(queue, { threadId: freshName('thread') });
    const lists = [
      '/v1/queues',
      '/v1/tasks',
      '/v1/threads',
      '/v1/dead-tasks',
      '/v1/dead-tasks/groups',
      '/v1/workers',
    ];
    for (const list of lists) {
      const { status, body } = await mine.call<{ items: unknown[] }>('GET', list);
      expect([list, status, body.items.length]).toEqual([list, 200, list === '/v1/tasks' ? 2 : 1]);
      expect(JSON.stringify(body)).not.toContain('theirs-');
      const none = await nobody.call('GET', list);
      expect([list, none.status, none.body]).toEqual([list, 200, { items: [], nextCursor: null }]);
    }
    expect((await mine.tasks({})).map(({ id }) => id)).toEqual([live.id, dead.id]);
    await here.delete([live.id, dead.id, ...Object.values(ids)]);
  });

  it('changes its own tasks in a batch with others', async () => {
    const { ids, held: foreign } = await makeForeign();
    const queue = await makeQueue('mine');
    const { id } = await mine.enqueue(queue, { threadId: freshName('thread') });
    const held = await mine.takeOne(queue);
    const refused = { status: 'error', code: 'task_not_found' };
    expect(await mine.complete([foreign, held, foreign])).toMatchObject([
      refused,
      { id, status: 'ok' },
      refused,
    ]);
    expect(await mine.delete([ids['ENQUEUED'] ?? '', id])).toMatchObject([refused, { id, status: 'ok' }]);
    expect((await here.task(foreign.id)).state).toBe('IN_PROGRESS');
    await here.delete(Object.values(ids));
  });

  it('deletes a task with "enqueue", and does not read it', async () => {
    const queue = await makeQueue('mine');
    const { id } = await here.enqueue(queue);
    const producer = await callerForQueues(spool, ['mine-*'], ['enqueue']);
    expect((await producer('GET', `/v1/tasks/${id}`)).status).toBe(403);
    expect((await producer('DELETE', `/v1/tasks/${id}`)).status).toBe(204);
  });
});

describe('A change of a queue', () => {
  it('waits for no other queue, unless the queue forwards its dead tasks', async () => {
    const [locked, target] = [await here.makeQueue(), await here.makeQueue()];
    const outside = await holdOpen(spool, 'SELECT id FROM queues WHERE name = ? FOR UPDATE', [locked]);
    const made = await here.makeQueue();
    await here.putQueue(made, { maxAttempts: 7 });
    const patch = { description: 'Changed beside a locked queue' };
    expect(await here.call('PATCH', `/v1/queues/${made}`, patch)).toMatchObject({ status: 200, body: patch });

    const forwarding = here.putQueue(made, { deadLetter: { mode: 'forward', queue: target } });
    await outside.untilBlocked('/* scan: every queue */%FOR UPDATE');
    await outside.end();
    await forwarding;
    const described = await here.call('PATCH', `/v1/queues/${made}`, patch);
    expect(described).toMatchObject({
      status: 200,
      body: { ...patch, deadLetter: { mode: 'forward', queue: target } },
    });
  });
});
