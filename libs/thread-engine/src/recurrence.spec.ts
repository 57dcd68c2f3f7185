import { describe, expect, it } from '@jest/globals';
import {
  type CatchUp,
  collectDue,
  decideRuns,
  firstTimeAfterChange,
  isAheadOfClock,
  nextMultiple,
  type Overlap,
  type Recurrence,
  runAtMsOf,
  scheduledThreadId,
} from './recurrence.js';

const minute = 60_000;
const everyMinute = (afterMs: number) => nextMultiple(afterMs, minute, 0);

const recurrenceOf = (given: Partial<Recurrence> = {}): Recurrence => ({
  name: 'nightly',
  jitterMs: 0,
  overlap: 'allow',
  catchUp: 'all',
  catchUpWindowMs: 60 * minute,
  ...given,
});

const initials = { enqueued: 'E', buffered: 'B', skipped: 's', missed: 'm' } as const;

/** The outcomes of a turn that begins at minute 10 and takes place so many seconds after it, as one letter each. */
const play = (given: Partial<Recurrence>, seconds: number, live = 0, most = 100): string => {
  const recurrence = recurrenceOf(given);
  const nowMs = 10 * minute + seconds * 1_000;
  const due = collectDue(recurrence, everyMinute, { firstAtMs: 10 * minute, nowMs, most });
  const runs = decideRuns(recurrence, { due, nowMs, live, hasRun: () => false });
  return runs.map(({ outcome }) => initials[outcome]).join('') + (due.hasMore ? '+' : '');
};

describe('The due times', () => {
  it.each([
    [0, 60_000, 0, 60_000],
    [59_999, 60_000, 0, 60_000],
    [60_000, 60_000, 0, 120_000],
    [0, 60_000, 15_000, 15_000],
    [15_000, 60_000, 15_000, 75_000],
    [0, 60_000, 615_000, 15_000],
    [0, 1_500, 1_000, 1_000],
    [1_000, 1_500, 1_000, 2_500],
  ])('after %i at every %i ms from %i begin at %i', (afterMs, everyMs, anchorMs, expected) => {
    expect(nextMultiple(afterMs, everyMs, anchorMs)).toBe(expected);
  });

  it('of a turn are bounded, and the rest is left for the next one', () => {
    const start = { firstAtMs: 0, nowMs: 10 * minute, most: 3 };
    expect(collectDue(recurrenceOf(), everyMinute, start)).toEqual({
      dueAtMs: [0, minute, 2 * minute],
      nextAtMs: 3 * minute,
      hasMore: true,
    });
  });

  it('include only the first of those before the catch-up window (R18)', () => {
    const recurrence = recurrenceOf({ catchUpWindowMs: 2 * minute });
    const year = 365 * 24 * 60 * minute;
    const due = collectDue(recurrence, everyMinute, { firstAtMs: 0, nowMs: year, most: 100 });
    expect(due.dueAtMs).toEqual([0, year - 2 * minute, year - minute, year]);
    const runs = decideRuns(recurrence, { due, nowMs: year, live: 0, hasRun: () => false });
    expect(runs.map(({ outcome }) => outcome)).toEqual(['missed', 'enqueued', 'enqueued', 'enqueued']);
  });

  describe('beyond the window (R18)', () => {
    const day = 24 * 60 * minute;
    const daily = (afterMs: number) => nextMultiple(afterMs, day, 0);
    /** Runs passes until none is due, and returns the outcomes by day. */
    const outcomesAt = (nowMs: number, given: Partial<Recurrence> = {}, most = 100) => {
      const recurrence = recurrenceOf({ catchUpBeyondWindow: true, ...given });
      const outcomes: string[] = [];
      for (let [firstAtMs, hasMore] = [day, true]; hasMore;) {
        const due = collectDue(recurrence, daily, { firstAtMs, nowMs, most });
        const runs = decideRuns(recurrence, { due, nowMs, live: 0, hasRun: () => false });
        outcomes.push(...runs.map(({ dueAtMs, outcome }) => `${dueAtMs / day} ${outcome}`));
        [firstAtMs, hasMore] = [due.nextAtMs ?? 0, due.hasMore];
      }
      return outcomes;
    };

    it.each([1, 100])('include the latest, which runs however late, with %d a pass', (most) => {
      expect(outcomesAt(day + 90 * minute, {}, most)).toEqual(['1 enqueued']);
      expect(outcomesAt(2 * day + 90 * minute, {}, most)).toEqual(['1 missed', '2 enqueued']);
      expect(outcomesAt(401 * day - 1, {}, most)).toEqual(['1 missed', '400 enqueued']);
    });

    it('do not run if a time lies within the window', () => {
      expect(outcomesAt(5 * day + 30 * minute)).toEqual(['1 missed', '5 enqueued']);
    });

    it.each([{ catchUpBeyondWindow: false }, { catchUp: 'none' } as const])('do not run with %j', (given) => {
      expect(outcomesAt(day + 90 * minute, given)).toEqual(['1 missed']);
    });
  });

  it('end with the last time', () => {
    const once = (afterMs: number) => (afterMs < minute ? minute : null);
    const due = collectDue(recurrenceOf(), once, { firstAtMs: minute, nowMs: 5 * minute, most: 100 });
    expect(due).toEqual({ dueAtMs: [minute], nextAtMs: null, hasMore: false });
  });
});

describe('The jitter (R16)', () => {
  const jitterMs = 30_000;

  it('depends on the name and the time only, and covers the whole range', () => {
    const delays = Array.from({ length: 2_000 }, (_, index) => {
      const dueAtMs = index * minute;
      expect(runAtMsOf({ name: 'a', jitterMs }, dueAtMs)).toBe(runAtMsOf({ name: 'a', jitterMs }, dueAtMs));
      return runAtMsOf({ name: 'a', jitterMs }, dueAtMs) - dueAtMs;
    });
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(0);
    expect(Math.max(...delays)).toBeLessThanOrEqual(jitterMs);
    const tenths = Array.from({ length: 10 }, (_, tenth) =>
      delays.filter((delay) => Math.floor((delay * 10) / (jitterMs + 1)) === tenth),
    );
    for (const tenth of tenths) expect(tenth.length).toBeGreaterThan(120);
  });

  it('stays the same from release to release, since replicas of two releases decide the same times', () => {
    const times = [0, minute].map((dueAtMs) => runAtMsOf({ name: 'nightly', jitterMs: 30_000 }, dueAtMs));
    expect(times).toEqual([13_150, 64_364]);
  });

  it('differs from name to name, and is 0 without jitter', () => {
    const names = Array.from({ length: 100 }, (_, index) => `report-${index}`);
    expect(new Set(names.map((name) => runAtMsOf({ name, jitterMs }, minute))).size).toBeGreaterThan(95);
    for (const name of names) expect(runAtMsOf({ name, jitterMs: 0 }, minute)).toBe(minute);
  });

  it('delays a time: before it, the time is not due', () => {
    const recurrence = recurrenceOf({ jitterMs });
    const runAtMs = runAtMsOf(recurrence, 10 * minute);
    const start = { firstAtMs: 10 * minute, most: 100 };
    expect(collectDue(recurrence, everyMinute, { ...start, nowMs: runAtMs - 1 }).dueAtMs).toEqual([]);
    expect(collectDue(recurrence, everyMinute, { ...start, nowMs: runAtMs }).dueAtMs).toEqual([10 * minute]);
  });
});

describe('A jitter that is longer than the interval (R18)', () => {
  it.each<[CatchUp, number]>([
    ['none', 100],
    ['none', 1],
    ['latest', 100],
    ['all', 100],
  ])('misses no time with %s, and %i times per turn', (catchUp, most) => {
    const recurrence = recurrenceOf({ jitterMs: 30_000, catchUp, catchUpWindowMs: 10_000 });
    const everyTwoSeconds = (afterMs: number) => nextMultiple(afterMs, 2_000, 0);
    const runs = [];
    for (let firstAtMs = 0, nowMs = 0; firstAtMs < 10 * minute;) {
      nowMs = Math.max(nowMs, runAtMsOf(recurrence, firstAtMs));
      const due = collectDue(recurrence, everyTwoSeconds, { firstAtMs, nowMs, most });
      runs.push(...decideRuns(recurrence, { due, nowMs, live: 0, hasRun: () => false }));
      firstAtMs = due.nextAtMs ?? Infinity;
    }
    const expected = Array.from({ length: 300 }, (_, index) => ({
      dueAtMs: index * 2_000,
      outcome: 'enqueued',
    }));
    expect(runs.slice(0, 300)).toEqual(expected);
  });

  it('does not excuse an outage that lasts longer', () => {
    expect(play({ jitterMs: 5_000, catchUp: 'none' }, 15)).toBe('E');
    expect(play({ jitterMs: 5_000, catchUp: 'none' }, 16)).toBe('m');
  });
});

describe('The first time after a change (R16)', () => {
  const every =
    (minutes: number, anchorMs = 0) =>
    (afterMs: number) =>
      nextMultiple(afterMs, minutes * minute, anchorMs);

  it.each([
    ['the due time, if the new times have it', every(1), 10, 10],
    ['a later due time that both have', every(3), 10, 12],
    ['the present time, if both have it', every(7), 10, 14],
    ['no past time that only the new times have', every(1, 30_000), 10, 14.5],
    ['the first after now without a due time', every(1), 15, 15],
    ['the first after now without an undecided time', every(1), null, 15],
  ])('is %s', (_, after, undecided, expected) => {
    const undecidedAtMs = undecided === null ? null : undecided * minute;
    const first = firstTimeAfterChange({ before: everyMinute, after }, undecidedAtMs, 14 * minute);
    expect(first).toBe(expected * minute);
  });

  it('is the next new time, also if the old times would meet the new times later', () => {
    const after = (afterMs: number) => nextMultiple(afterMs, 10_000, 0);
    expect(firstTimeAfterChange({ before: everyMinute, after }, minute, 5_000)).toBe(10_000);
  });

  it('is searched among at most 1,000 times where the old and the new times never meet', () => {
    let compared = 0;
    const before = (afterMs: number) => {
      compared += 1;
      return everyMinute(afterMs);
    };
    const after = (afterMs: number) => nextMultiple(afterMs, minute, 1_000);
    expect(firstTimeAfterChange({ before, after }, 0, 5_000 * minute)).toBe(5_000 * minute + 1_000);
    expect(compared).toBe(1_000);
  });

  it('is none when the new times have ended', () => {
    expect(firstTimeAfterChange({ before: everyMinute, after: () => null }, 0, minute)).toBeNull();
  });
});

describe('A schedule is ahead of the clock (R16)', () => {
  const untilTen = (afterMs: number) => (afterMs < 10 * minute ? everyMinute(afterMs) : null);

  it.each([
    ['not when it is late', everyMinute, 0, 10 * minute, false],
    ['not when the last time that it has passed is five minutes away', everyMinute, 6 * minute, 0, false],
    ['when that time is further away', everyMinute, 6 * minute, -1, true],
    ['when it has ended, and its last time is further away', untilTen, null, 4 * minute, true],
    ['not when it has ended in time', untilTen, null, 10 * minute, false],
    ['not while it waits for its last time', untilTen, 10 * minute, 9.5 * minute, false],
  ])('%s', (...[, nextTime, undecidedAtMs, nowMs, expected]) => {
    expect(isAheadOfClock(nextTime, undecidedAtMs, nowMs)).toBe(expected);
  });
});

describe('Overlap (R17): the outcomes of 1, 2 and 4 times at once', () => {
  it.each<[Overlap, number, [string, string, string]]>([
    ['skip', 0, ['E', 'Es', 'Esss']],
    ['skip', 1, ['s', 'ss', 'ssss']],
    ['skip', 2, ['s', 'ss', 'ssss']],
    ['bufferOne', 0, ['E', 'EB', 'EBss']],
    ['bufferOne', 1, ['B', 'Bs', 'Bsss']],
    ['bufferOne', 2, ['s', 'ss', 'ssss']],
    ['queue', 0, ['E', 'EE', 'EEEE']],
    ['queue', 2, ['E', 'EE', 'EEEE']],
    ['allow', 0, ['E', 'EE', 'EEEE']],
    ['allow', 2, ['E', 'EE', 'EEEE']],
  ])('%s with %i live', (overlap, live, [one, two, four]) => {
    expect(play({ overlap }, 0, live)).toBe(one);
    expect(play({ overlap }, 60, live)).toBe(two);
    expect(play({ overlap }, 180, live)).toBe(four);
  });

  it('counts a missed time as no run', () => {
    expect(play({ overlap: 'skip', catchUp: 'none' }, 60)).toBe('mE');
  });

  it.each<[Overlap, string | null, string | null]>([
    ['skip', null, null],
    ['allow', null, null],
    ['bufferOne', null, 'schedule:nightly'],
    ['queue', null, 'schedule:nightly'],
    ['queue', 'customer-42', 'customer-42'],
    ['allow', 'customer-42', 'customer-42'],
  ])('%s with the thread %s runs in %s', (overlap, threadId, expected) => {
    expect(scheduledThreadId({ name: 'nightly', overlap }, threadId)).toBe(expected);
  });
});

describe('Catch-up (R18): the outcomes when a turn takes place late', () => {
  it.each<[CatchUp, number, string]>([
    ['none', 10, 'E'],
    ['none', 11, 'm'],
    ['none', 65, 'mE'],
    ['none', 71, 'mm'],
    ['latest', 10, 'E'],
    ['latest', 11, 'E'],
    ['latest', 65, 'mE'],
    ['latest', 71, 'mE'],
    ['latest', 180, 'mmmE'],
    ['all', 11, 'E'],
    ['all', 180, 'EEEE'],
  ])('%s, %i s late', (catchUp, seconds, expected) => {
    expect(play({ catchUp }, seconds)).toBe(expected);
  });

  it('is bounded by the window', () => {
    expect(play({ catchUpWindowMs: minute }, 60)).toBe('EE');
    expect(play({ catchUpWindowMs: minute }, 61)).toBe('mE');
  });

  it('of latest looks at the whole backlog, over several turns', () => {
    expect(play({ catchUp: 'latest' }, 180, 0, 3)).toBe('mmm+');
    expect(play({ catchUp: 'latest' }, 180, 0, 4)).toBe('mmmE');
  });

  it('leaves times that have a run alone', () => {
    const recurrence = recurrenceOf({ overlap: 'skip' });
    const nowMs = 12 * minute;
    const due = collectDue(recurrence, everyMinute, { firstAtMs: 10 * minute, nowMs, most: 100 });
    const runs = decideRuns(recurrence, { due, nowMs, live: 0, hasRun: (at) => at === 10 * minute });
    expect(runs).toEqual([
      { dueAtMs: 11 * minute, outcome: 'enqueued' },
      { dueAtMs: 12 * minute, outcome: 'skipped' },
    ]);
  });
});
