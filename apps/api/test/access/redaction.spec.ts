import { describe, expect, it } from '@jest/globals';
import type { DeadTask, LeasedTask, Problem, Task, TaskDetail } from '@spool/contracts';
import { signInAdmin } from '@spool/test-bed/support/callers.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool({ environment: { SPOOL_REDACTED_PATHS: '/card/number, /**/secret' } });
const here = new TaskCalls(spool.call);

const payload = { card: { number: '4111-1111', name: 'Ann' }, steps: [{ secret: 'hush' }], amount: 12.5 };
const shown = {
  card: { number: '[redacted]', name: 'Ann' },
  steps: [{ secret: '[redacted]' }],
  amount: 12.5,
};

const makeDead = async (): Promise<{ queue: string; id: string }> => {
  const queue = await here.makeQueue();
  const { id } = await here.enqueue(queue, { payload });
  await here.fail([await here.takeOne(queue)], { retryable: false });
  return { queue, id };
};

/** Expects that a response contains no hidden value. */
const expectHidden = (body: unknown): void => {
  expect(JSON.stringify(body)).not.toMatch(/4111|hush/);
};

describe('A redacted value', () => {
  it('is hidden in every response about a task, its result and its progress, and visible to the worker', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { payload, dedupKey: 'once' });
    const again = await spool.call<Task>('POST', `/v1/queues/${queue}/tasks`, { payload, dedupKey: 'once' });
    expect([again.status, again.body.payload]).toEqual([200, shown]);
    const later = await spool.call<Task>('PATCH', `/v1/tasks/${id}`, { scheduledAt: '2026-01-01T00:00:00Z' });
    expect(later.body.payload).toEqual(shown);
    const held = await here.takeOne(queue);
    expect(held.payload).toEqual(payload);
    await here.keepalive([held], { progress: { secret: 'hush', done: 1 } });
    const running = (await spool.call<TaskDetail>('GET', `/v1/tasks/${id}`)).body;
    expect([running.payload, running.lease?.progress]).toEqual([shown, { secret: '[redacted]', done: 1 }]);
    const lists = ['/v1/tasks', '/v1/threads', '/v1/dead-tasks'].map((list) => `${list}?queue=${queue}`);
    for (const list of lists) expectHidden((await spool.call('GET', list)).body);
    await here.complete([held], { result: { secret: 'hush', sent: true } });
    const { result } = (await spool.call<TaskDetail>('GET', `/v1/tasks/${id}`)).body;
    expect(result).toEqual({ secret: '[redacted]', sent: true });
  });

  it.each([
    ['GET', '/v1/search?q=payload:4111', undefined],
    ['GET', '/v1/dead-tasks?q=payload:4111', undefined],
    ['GET', '/v1/dead-tasks/histogram?q=payload:4111', undefined],
    ['GET', '/v1/dead-tasks/export?q=payload:4111', undefined],
    ['POST', '/v1/operations', { action: 'restart', filter: { q: 'payload:4111' } }],
    ['POST', '/v1/operations', { action: 'restart', filter: { q: 'payload:4111' }, dryRun: true }],
  ])('cannot be guessed by a search in payloads: %s %s %j', async (method, path, request) => {
    const { status, body } = await spool.call<Problem>(method, path, request);
    expect([status, body.detail]).toEqual([400, expect.stringContaining('SPOOL_REDACTED_PATHS')]);
  });

  it('is hidden from an operator who dequeues a task', async () => {
    const queue = await here.makeQueue();
    await here.enqueue(queue, { payload });
    const { call } = await signInAdmin(spool);
    const { body } = await call<{ tasks: LeasedTask[] }>('POST', `/v1/queues/${queue}/dequeue`, {
      workerId: 'by hand',
    });
    expect(body.tasks[0]?.payload).toEqual(shown);
  });

  it('is restored in a restart, edited or not', async () => {
    const plain = await makeDead();
    await here.restart({ ids: [plain.id] });
    expect((await here.takeOne(plain.queue)).payload).toEqual(payload);
    const edited = await makeDead();
    const [result] = await here.restart({ ids: [edited.id], payload: { ...shown, amount: 13 } });
    expect(result?.status).toBe('ok');
    expect((await here.takeOne(edited.queue)).payload).toEqual({ ...payload, amount: 13 });
  });

  it('is not restarted from a mark without a value: the task stays dead', async () => {
    const { queue, id } = await makeDead();
    const { status, body } = await spool.call<Problem>('POST', '/v1/dead-tasks/restart', {
      ids: [id],
      payload: { ...shown, note: '[redacted]' },
    });
    expect([status, body.code, body.errors?.[0]?.path]).toEqual([400, 'validation_failed', '/payload/note']);
    const { items } = (await spool.call<{ items: DeadTask[] }>('GET', `/v1/dead-tasks?queue=${queue}`)).body;
    expect(items.map((task) => task.id)).toEqual([id]);
  });
});
