import { describe, expect, it } from '@jest/globals';
import { dequeueRequest } from './lease.js';
import { limits } from './limits.js';
import { newTask, newTaskBatch } from './new-task.js';

const issuePaths = (given: unknown): string[] | undefined =>
  newTask.safeParse(given).error?.issues.map(({ path }) => path.join('/'));

describe('A new task', () => {
  it('needs only a payload, which may be null', () => {
    expect(newTask.parse({ payload: null })).toEqual({ payload: 'null' });
    expect(issuePaths({})).toEqual(['payload']);
  });

  it('is parsed with its payload as text and its times in milliseconds', () => {
    const given = {
      payload: { a: 1 },
      threadId: 'customer-42',
      scheduledAt: '2026-11-30T00:00:00.000Z',
      maxAttempts: 3,
    };
    expect(newTask.parse(given)).toEqual({
      ...given,
      payload: '{"a":1}',
      scheduledAt: Date.parse(given.scheduledAt),
    });
  });

  it('may have a null thread and a null type', () => {
    expect(newTask.parse({ payload: 1, threadId: null, type: null })).toMatchObject({
      threadId: null,
      type: null,
    });
  });

  it('completes its backoff with the defaults', () => {
    expect(newTask.parse({ payload: 1, backoff: { type: 'fixed', initialMs: 5 } }).backoff).toEqual({
      type: 'fixed',
      initialMs: 5,
      factor: 2,
      maxMs: 3_600_000,
      jitter: 0,
    });
  });

  it.each<[object, string]>([
    [{ threadId: '' }, 'threadId'],
    [{ threadId: 42 }, 'threadId'],
    [{ type: '' }, 'type'],
    [{ scheduledAt: '2026-11-30' }, 'scheduledAt'],
    [{ delayMs: -1 }, 'delayMs'],
    [{ delayMs: limits.delayMs + 1 }, 'delayMs'],
    [{ scheduledAt: '2026-11-30T00:00:00Z', delayMs: 0 }, 'delayMs'],
    [{ maxAttempts: 0 }, 'maxAttempts'],
    [{ maxAttempts: limits.attempts + 1 }, 'maxAttempts'],
    [{ backoff: { initialMs: 5, maxMs: 4 } }, 'backoff/maxMs'],
    [{ dedupKey: 7 }, 'dedupKey'],
    [{ traceparent: 'x' }, 'traceparent'],
    [{ state: 'COMPLETED' }, ''],
  ])('is refused with %j', (more, path) => {
    expect(issuePaths({ payload: 1, ...more })).toEqual([path]);
  });
});

describe('A batch of new tasks', () => {
  it('has 1 to 1,000 tasks', () => {
    const batch = (count: number) => ({ tasks: Array.from({ length: count }, () => ({ payload: 1 })) });
    expect(newTaskBatch.safeParse(batch(0)).success).toBe(false);
    expect(newTaskBatch.safeParse(batch(1)).success).toBe(true);
    expect(newTaskBatch.safeParse(batch(limits.batchItems)).success).toBe(true);
    expect(newTaskBatch.safeParse(batch(limits.batchItems + 1)).success).toBe(false);
  });
});

const messagesOf = (types: unknown): string[] | undefined =>
  dequeueRequest.safeParse({ workerId: 'w', types }).error?.issues.map(({ message }) => message);

describe('A request for tasks by type', () => {
  it('names types, and null for tasks without a type', () => {
    expect(dequeueRequest.parse({ workerId: 'w', types: ['mail', null] })).toMatchObject({
      types: ['mail', null],
    });
    expect(dequeueRequest.parse({ workerId: 'w' })).not.toHaveProperty('types');
  });

  it('names 1 to 200 types, each one that a task can have', () => {
    const many = Array.from({ length: limits.dequeueTypes }, (_, index) => `type-${index}`);
    expect(messagesOf(many)).toBeUndefined();
    expect(messagesOf([...many, 'one-more'])).toEqual([
      '"types" can have at most 200 types. Leave it out to dequeue tasks of every type, or use several queues.',
    ]);
    expect(messagesOf([])).toEqual([
      '"types" must have at least one type. Leave it out to dequeue tasks of every type.',
    ]);
    expect(messagesOf([''])).toEqual(['"type" has at least one character.']);
    expect(messagesOf('report')).toHaveLength(1);
  });
});
