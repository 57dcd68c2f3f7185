import { describe, expect, it } from '@jest/globals';
import type { Cause, DeadTask, TaskSummary, ThreadRun } from '@spool/contracts';
import { buildBars, moveSpan, positionOf, revealBar, ticksOf, wholeSpan, zoomSpan } from './run-bars.js';
import { scaleOf } from './run-scale.js';
import {
  agedForecast,
  describeCompletion,
  describeFailure,
  describeHeadStep,
  describeIdle,
  describeOrder,
  threadTaskRows,
  type ThreadTaskRow,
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

const sentence = (head: TaskSummary, other: TaskSummary): string => {
  const { headTime, otherTime, reason } = describeOrder(head, other, 'UTC');
  return `${headTime}, id ${head.id} comes before ${otherTime}, id ${other.id}: ${reason}`;
};

describe('R2: the reason why a member is the head', () => {
  it('is its smaller id at the same time', () => {
    expect(sentence(taskWith({}), taskWith({ id: '4820' }))).toBe(
      '10:02:11.000, id 4812 comes before 10:02:11.000, id 4820: same time, smaller id',
    );
  });

  it('is its earlier time, with dates when these differ', () => {
    expect(sentence(taskWith({}), taskWith({ id: '7', scheduledAt: '2026-12-01T00:00:00.000Z' }))).toBe(
      '2026-11-30 10:02:11.000, id 4812 comes before 2026-12-01 00:00:00.000, id 7: earlier time',
    );
  });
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

const nowMs = Date.parse('2026-11-30T10:00:00.000Z');
const past = '2026-11-30T09:59:00.000Z';
const future = '2026-11-30T10:01:00.000Z';

const task = (id: string, scheduledAt: string): TaskSummary => taskWith({ id, scheduledAt });
const member = (id: string, scheduledAt: string) => ({ key: id, member: task(id, scheduledAt) });
const hidden = { key: 'hidden 1', member: { hidden: true } } as const;
const dead = (id: string): DeadTask => ({
  ...task(id, past),
  state: 'DEAD',
  diedAt: past,
  error: { type: null, message: 'no' },
  group: '0'.repeat(16),
});

const shortly = (rows: readonly ThreadTaskRow[]) =>
  rows.map((row) => ('position' in row ? `${row.position} ${row.key}` : row.key));

describe('the tasks of a thread', () => {
  it('R9: contain the dead tasks after the members that are due and before the others', () => {
    const members = [member('5', past), hidden, member('3', future)];

    const rows = threadTaskRows(members, [dead('20'), dead('9')], { nowMs, isComplete: true });

    expect(shortly(rows)).toEqual(['1 5', '2 hidden 1', 'dead 20', 'dead 9', '3 3']);
  });

  it('end with the dead tasks when every member is due', () => {
    expect(shortly(threadTaskRows([member('5', past)], [dead('9')], { nowMs, isComplete: true }))).toEqual([
      '1 5',
      'dead 9',
    ]);
  });

  it('leave out the dead tasks while their position is not loaded', () => {
    expect(shortly(threadTaskRows([member('5', past)], [dead('9')], { nowMs, isComplete: false }))).toEqual([
      '1 5',
    ]);
  });
});

const at = (ms: number): string => new Date(ms).toISOString();

const run = (taskId: string, startMs: number, endMs: number | null): ThreadRun => ({
  taskId,
  queue: 'orders',
  attempt: 1,
  workerId: 'worker-1',
  startedAt: at(startMs),
  endedAt: endMs === null ? null : at(endMs),
  outcome: endMs === null ? null : 'completed',
});

describe('the bars of a timeline', () => {
  it('are in the order of their starts; a running one ends now', () => {
    const bars = buildBars([run('3', 300, null), run('2', 200, 300), run('1', 100, 200)], 500);

    expect(bars.map(({ key, fromMs, toMs }) => [key, fromMs, toMs])).toEqual([
      ['1/1', 100, 200],
      ['2/1', 200, 300],
      ['3/1', 300, 500],
    ]);
    expect(bars.filter(({ overlaps }) => overlaps)).toEqual([]);
  });

  it('R1: report a run that began before an earlier one had ended', () => {
    const bars = buildBars(
      [run('1', 100, 900), run('2', 200, 300), run('3', 850, 950), run('4', 950, 960)],
      1_000,
    );

    expect(bars.filter(({ overlaps }) => overlaps).map(({ key }) => key)).toEqual(['2/1', '3/1']);
  });
});

describe('the span of a timeline', () => {
  const whole = { fromMs: 0, toMs: 1_000 };

  it('ends with the last run', () => {
    expect(wholeSpan(buildBars([run('1', 1_000, 2_000)], 11_000))).toEqual({ fromMs: 990, toMs: 2_010 });
  });

  it('shortens long pauses, and keeps the lengths of the runs', () => {
    const runs = [0, 1_500, 3_600_000].map((fromMs) => ({ fromMs, toMs: fromMs + 1_000 }));
    const { toDrawn, toReal, pauses } = scaleOf(runs);

    expect(pauses.map(({ real }) => real)).toEqual([{ fromMs: 2_500, toMs: 3_600_000 }]);
    expect(runs.map(toDrawn)).toEqual([runs[0], runs[1], { fromMs: 2_900, toMs: 3_900 }]);
    expect(runs.map(toDrawn).map(toReal)).toEqual(runs);
  });

  it('zooms around a fixed time and within the whole span', () => {
    expect(zoomSpan(whole, 0.5, 250, whole)).toEqual({ fromMs: 125, toMs: 625 });
    expect(positionOf(250, { fromMs: 125, toMs: 625 }, 1_000)).toBe(positionOf(250, whole, 1_000));
    expect(zoomSpan({ fromMs: 125, toMs: 625 }, 10, 250, whole)).toEqual(whole);
    expect(zoomSpan(whole, 0.000_1, 500, whole).toMs - zoomSpan(whole, 0.000_1, 500, whole).fromMs).toBe(20);
  });

  it('moves within the whole span', () => {
    const span = { fromMs: 400, toMs: 600 };

    expect(moveSpan(span, 100, whole)).toEqual({ fromMs: 500, toMs: 700 });
    expect(moveSpan(span, 9_000, whole)).toEqual({ fromMs: 800, toMs: 1_000 });
    expect(moveSpan(span, -9_000, whole)).toEqual({ fromMs: 0, toMs: 200 });
  });

  it('moves to a selected run', () => {
    const span = { fromMs: 400, toMs: 600 };

    expect(revealBar(span, { fromMs: 450, toMs: 900 }, whole)).toEqual(span);
    expect(revealBar(span, { fromMs: 100, toMs: 120 }, whole)).toEqual({ fromMs: 100, toMs: 300 });
    expect(revealBar(span, { fromMs: 700, toMs: 701 }, whole)).toEqual({ fromMs: 501, toMs: 701 });
  });

  it('has an axis of round times', () => {
    expect(ticksOf({ fromMs: 1_200, toMs: 6_100 }, 6)).toEqual({
      atMs: [2_000, 3_000, 4_000, 5_000, 6_000],
      stepMs: 1_000,
    });
    expect(ticksOf({ fromMs: 0, toMs: 400 * 86_400_000 }, 5).atMs.length).toBeLessThanOrEqual(6);
  });
});
