import { describe, expect, it } from '@jest/globals';
import type { Cause } from './explanation.js';
import type { TaskSummary } from './task.js';
import {
  agedForecast,
  describeCompletion,
  describeFailure,
  describeHeadStep,
  describeIdle,
} from './thread-text.js';

const context = { nowMs: Date.parse('2026-11-30T10:03:00.000Z'), zone: 'UTC' };

const taskWith = (change: Partial<TaskSummary>): TaskSummary => ({
  id: '4812',
  queue: 'orders',
  threadId: 'customer-7',
  type: null,
  state: 'ENQUEUED',
  phase: 'waiting',
  attempt: 0,
  maxAttempts: 5,
  priority: 5,
  scheduledAt: '2026-11-30T10:02:11.000Z',
  enqueuedAt: '2026-11-30T10:02:11.000Z',
  ...change,
});

describe('the next step of a thread', () => {
  it.each<[TaskSummary | 'hidden' | null, string]>([
    [taskWith({}), 'When task 4790 finishes, task 4812 is next.'],
    [
      taskWith({ scheduledAt: '2026-11-30T10:08:00.000Z' }),
      'When task 4790 finishes, task 4812 is next: it is due at 10:08 (in 5 min).',
    ],
    [
      taskWith({ attempt: 1, scheduledAt: '2026-11-30T10:03:20.000Z' }),
      'When task 4790 finishes, task 4812 is next: its attempt 2 of 5 is due at 10:03:20 (in 20 s).',
    ],
    [
      taskWith({ phase: 'paused' }),
      'When task 4790 finishes, task 4812 is next, once queue orders is resumed.',
    ],
    ['hidden', 'When task 4790 finishes, a task in a queue that you may not read is next.'],
    [null, 'When task 4790 finishes, the thread ends, because it has no other task.'],
  ])('when the running task finishes, with the head %#', (head, text) => {
    expect(describeCompletion('4790', head, context)).toBe(text);
  });

  it('R5: names the next attempt when the running task fails', () => {
    const running = taskWith({ id: '4790', attempt: 2 });
    const forecast = { outcome: 'retrying', attempt: 3, at: '2026-11-30T10:07:12.000Z' } as const;

    expect(describeFailure(forecast, running, taskWith({}), context)).toBe(
      'If it fails, its attempt 3 of 5 is due at about 10:07.',
    );
    expect(
      describeFailure(forecast, running, taskWith({ scheduledAt: '2026-11-30T11:00:00.000Z' }), context),
    ).toBe('If it fails, its attempt 3 of 5 is due at about 10:07, before task 4812.');
  });

  it('never names a time in the past for the next attempt', () => {
    const forecast = { outcome: 'retrying', attempt: 3, at: '2026-11-30T10:00:00.000Z' } as const;
    const after = (ageMs: number) =>
      describeFailure(agedForecast(forecast, ageMs), taskWith({}), null, context);

    expect(after(600_000)).toBe('If it fails, its attempt 3 of 5 is due at about 10:10.');
    expect(after(0)).toBe('If it fails, its attempt 3 of 5 is due at once.');
  });

  it('R6: names the head when the last attempt fails', () => {
    expect(describeFailure({ outcome: 'dead' }, taskWith({ id: '4790' }), taskWith({}), context)).toBe(
      'If it fails, it is dead: this is its last attempt of 5. Task 4812 is next.',
    );
  });

  it('is the step of the head when no task is running', () => {
    expect(describeHeadStep({ code: 'ready', taskId: '4812' }, taskWith({}), context)).toBe(
      'Task 4812 runs as soon as a worker dequeues from orders.',
    );
    expect(describeHeadStep({ code: 'at_time', at: '2026-11-30T10:08:00.000Z' }, taskWith({}), context)).toBe(
      'Task 4812 runs at 10:08 (in 5 min).',
    );
  });
});

describe('the reason why no task is running', () => {
  it.each<[Cause[], string]>([
    [[], 'no worker has dequeued task 4812 yet'],
    [[{ code: 'queue_paused', queue: 'orders' }], 'queue orders is paused'],
    [
      [
        { code: 'backoff', until: '2026-11-30T10:03:20.000Z' },
        { code: 'no_worker_seen', queue: 'orders' },
      ],
      'task 4812 waits for its attempt 1, due in 20 s, and no worker has asked for tasks of orders for at least half a minute',
    ],
    [
      [{ code: 'no_worker_for_type', taskId: '4812', queue: 'orders' }],
      'no worker of orders asks for the type of task 4812',
    ],
    [
      [{ code: 'not_due', until: '2026-11-30T10:08:00.000Z' }],
      'task 4812 is not due: its scheduled time is in 5 min',
    ],
  ])('describes %j', (causes, text) => {
    expect(describeIdle(causes, taskWith({}), context.nowMs)).toBe(`No task is running: ${text}.`);
  });
});
