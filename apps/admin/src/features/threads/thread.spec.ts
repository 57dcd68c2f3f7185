import { describe, expect, it } from '@jest/globals';
import type { DeadTask, TaskSummary, ThreadRun } from '@spool/contracts';
import { buildBars, moveSpan, positionOf, revealBar, ticksOf, wholeSpan, zoomSpan } from './run-bars.js';
import { scaleOf } from './run-scale.js';
import { describeOrder, threadTaskRows, type ThreadTaskRow } from './thread-text.js';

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
