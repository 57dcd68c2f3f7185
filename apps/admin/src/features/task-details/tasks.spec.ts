import { describe, expect, it } from '@jest/globals';
import type { Cause, Explanation, NextStep, TaskDetail } from '@spool/contracts';
import { describeExplanation, describeNextStep } from '../tasks/explanation.js';
import { buildWaterfall } from './waterfall.js';

const at = (second: number): string => new Date(second * 1_000).toISOString();

const taskWith = (given: Partial<TaskDetail>): TaskDetail => ({
  id: '1',
  queue: 'orders',
  threadId: null,
  type: null,
  state: 'ENQUEUED',
  phase: 'ready',
  attempt: 0,
  maxAttempts: 5,
  priority: 5,
  scheduledAt: at(100),
  enqueuedAt: at(100),
  payload: null,
  history: [],
  ...given,
});

const attempt = (
  number: number,
  from: number,
  to: number | null,
  outcome: 'completed' | 'failed' | null,
) => ({
  attempt: number,
  workerId: 'worker-1',
  startedAt: at(from),
  endedAt: to === null ? null : at(to),
  outcome,
});

/** Rows of segments as `kind from-to`, in seconds. */
const rowsOf = (task: TaskDetail, nowSecond: number): string[] =>
  buildWaterfall(task, nowSecond * 1_000).rows.map(({ attempt: number, segments }) =>
    [number, ...segments.map(({ kind, fromMs, toMs }) => `${kind} ${fromMs / 1_000}-${toMs / 1_000}`)].join(
      ', ',
    ),
  );

describe('the waterfall of a task', () => {
  it('shows the wait until a task is due, and then for a worker', () => {
    const task = taskWith({ scheduledAt: at(130) });

    expect(rowsOf(task, 110)).toEqual(['1, scheduled 100-130']);
    expect(rowsOf(task, 150)).toEqual(['1, scheduled 100-130, waiting 130-150']);
  });

  it('shows a running attempt up to now', () => {
    const task = taskWith({ state: 'IN_PROGRESS', attempt: 1, history: [attempt(1, 105, null, null)] });

    expect(rowsOf(task, 120)).toEqual(['1, waiting 100-105, running 105-120']);
  });

  it('shows a failed attempt and the backoff before the next one', () => {
    const task = taskWith({ attempt: 1, scheduledAt: at(140), history: [attempt(1, 105, 110, 'failed')] });

    expect(rowsOf(task, 120)).toEqual(['1, waiting 100-105, failed 105-110', '2, backoff 110-140']);
  });

  it('ends with the last attempt of a completed task', () => {
    const history = [attempt(1, 105, 110, 'failed'), attempt(2, 125, 126, 'completed')];
    const task = taskWith({ state: 'COMPLETED', attempt: 2, scheduledAt: at(120), history });

    expect(rowsOf(task, 500)).toEqual([
      '1, waiting 100-105, failed 105-110',
      '2, backoff 110-120, waiting 120-125, completed 125-126',
    ]);
  });

  it('spans its rows and omits the earliest of many attempts', () => {
    const history = Array.from({ length: 40 }, (_, index) =>
      attempt(index + 1, 100 + index * 10, 105 + index * 10, 'failed'),
    );
    const { rows, omittedCount, fromMs, toMs } = buildWaterfall(
      taskWith({ state: 'DEAD', attempt: 40, history }),
      900_000,
    );

    expect({ rows: rows.length, omittedCount }).toEqual({ rows: 30, omittedCount: 10 });
    expect([fromMs, toMs]).toEqual([195_000, 495_000]);
  });
});

const now = '2026-11-30T12:00:00.000Z';
const context = { taskId: '8', nowMs: Date.parse(now) };
const inTwentySeconds = '2026-11-30T12:00:20.000Z';

const enqueued = (...causes: Cause[]): Explanation => ({
  state: 'ENQUEUED',
  phase: 'waiting',
  causes,
  next: { code: 'none' },
});

describe('the explanation of a task', () => {
  it('is that a ready task has no cause to wait', () => {
    expect(describeExplanation(enqueued(), context)).toBe('It is ready.');
  });

  it('lists the causes from the nearest to the root', () => {
    const text = describeExplanation(
      enqueued(
        { code: 'behind_in_thread', taskId: '4790' },
        { code: 'in_progress', taskId: '4790', workerId: 'worker-1' },
      ),
      context,
    );

    expect(text).toBe(
      'It is not running because it is behind task 4790 in its thread; task 4790 is in progress on worker-1.',
    );
  });

  it.each<[Cause, string]>([
    [{ code: 'not_due', until: inTwentySeconds }, 'its scheduled time is in 20 s'],
    [{ code: 'backoff', until: inTwentySeconds }, 'its retry is due in 20 s'],
    [{ code: 'backoff', taskId: '8', until: inTwentySeconds }, 'its retry is due in 20 s'],
    [{ code: 'backoff', taskId: '7', until: inTwentySeconds }, 'task 7’s retry is due in 20 s'],
    [{ code: 'queue_paused', queue: 'orders' }, 'queue orders is paused'],
    [{ code: 'no_worker_seen', queue: 'orders' }, 'no worker was seen on orders for at least half a minute'],
    [{ code: 'no_worker_for_type', taskId: '8', queue: 'orders' }, 'no worker asks for its type'],
    [{ code: 'no_worker_for_type', taskId: '7', queue: 'orders' }, 'no worker asks for task 7’s type'],
    [{ code: 'behind_in_thread', hidden: true }, 'it is behind a task in a queue that you may not read'],
  ])('describes %j', (cause, text) => {
    expect(describeExplanation(enqueued(cause), context)).toBe(`It is not running because ${text}.`);
  });

  it('describes the state of a task that is not enqueued', () => {
    const dead: Explanation = { state: 'DEAD', phase: null, causes: [], next: { code: 'none' } };

    expect(describeExplanation(dead, context)).toBe('');
    expect(describeExplanation({ ...dead, state: 'COMPLETED' }, context)).toBe('It is completed.');
  });
});

describe('the next step', () => {
  it.each<[NextStep, string]>([
    [{ code: 'ready', taskId: '12' }, 'Task 12 runs as soon as a worker dequeues from its queue.'],
    [{ code: 'ready' }, 'It runs when a worker gets to it.'],
    [
      {
        code: 'ready',
        taskId: '8',
        ahead: { tasks: 1_000, isAtLeast: true, limitKey: 'acme', moreUrgent: false, takesTurns: true },
      },
      'It runs after at least 1,000 earlier tasks of key acme, in turn with other keys.',
    ],
    [
      {
        code: 'ready',
        taskId: '8',
        ahead: { tasks: 1, isAtLeast: false, moreUrgent: true, takesTurns: true },
      },
      'It runs after 1 earlier task without a key and more urgent tasks, in turn with the tasks that have a key.',
    ],
    [
      {
        code: 'after_slot',
        taskId: '8',
        ahead: { tasks: 2, isAtLeast: false, moreUrgent: false, takesTurns: false },
      },
      'It may run when a slot is free, after 2 earlier tasks.',
    ],
    [{ code: 'ready', taskId: '8' }, 'It runs as soon as a worker dequeues from its queue.'],
    [{ code: 'at_time', taskId: '12', at: inTwentySeconds }, 'Task 12 may run in 20 s.'],
    [{ code: 'after_task', taskId: '12' }, 'The next task runs as soon as task 12 leaves the thread.'],
    [{ code: 'after_resume' }, 'It runs when its queue is resumed.'],
    [{ code: 'none' }, ''],
  ])('describes %j', (next, text) => {
    expect(describeNextStep(next, context)).toBe(text);
  });
});
