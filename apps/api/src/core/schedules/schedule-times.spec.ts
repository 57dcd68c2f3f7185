import { describe, expect, it } from '@jest/globals';
import type { ScheduleSpec } from '@spool/contracts';
import { nextTimeOf, type ScheduleTimes, timesBetween } from './schedule-times.js';

const timesOf = (specs: readonly ScheduleSpec[], window: Partial<ScheduleTimes> = {}) =>
  nextTimeOf({ specs, startAt: null, endAt: null, ...window });

const inUtc = (ms: number): string => new Date(ms).toISOString().replace(':00.000Z', 'Z');

/** The times of an expression between two UTC times, to the minute. */
const between = (cron: string, timeZone: string, from: string, to: string): string[] => {
  const range = { fromMs: Date.parse(from), toMs: Date.parse(to) };
  return timesBetween(timesOf([{ cron, timeZone }]), range, 1_000).map(inUtc);
};

describe('The hour that does not exist (R16)', () => {
  it.each([
    // 02:00 to 03:00 is skipped on 29 March: a single time of the day comes with the end of the gap.
    ['30 2 * * *', 'Europe/Berlin', '2026-03-28', ['03-28T01:30Z', '03-29T01:00Z', '03-30T00:30Z']],
    [
      '30 2,14 * * *',
      'Europe/Berlin',
      '2026-03-29',
      ['03-29T01:00Z', '03-29T12:30Z', '03-30T00:30Z', '03-30T12:30Z'],
    ],
    ['30 2-23/12 * * *', 'Europe/Berlin', '2026-03-29', ['03-29T01:00Z', '03-29T12:30Z', '03-30T00:30Z']],
    // Nuuk skips the last hour of 28 March.
    ['30 23 * * *', 'America/Nuuk', '2026-03-28', ['03-28T01:30Z', '03-29T01:00Z', '03-30T00:30Z']],
    ['0 2 * * *', 'Europe/Berlin', '2026-03-28', ['03-28T01:00Z', '03-29T01:00Z', '03-30T00:00Z']],
    ['30 2 * * *', 'America/New_York', '2026-03-07', ['03-07T07:30Z', '03-08T07:00Z', '03-09T06:30Z']],
    // Lord Howe skips half an hour, 02:00 to 02:30, on 4 October local time.
    ['15 2 * * *', 'Australia/Lord_Howe', '2026-10-02', ['10-02T15:45Z', '10-03T15:30Z', '10-04T15:15Z']],
    ['45 2 * * *', 'Australia/Lord_Howe', '2026-10-02', ['10-02T16:15Z', '10-03T15:45Z', '10-04T15:45Z']],
    // Casablanca leaves its summer time for Ramadan, and returns to it on 22 March.
    ['30 2 * * *', 'Africa/Casablanca', '2026-03-21', ['03-21T02:30Z', '03-22T02:00Z', '03-23T01:30Z']],
  ])('%s in %s', (cron, timeZone, day, expected) => {
    const from = `${day}T00:00:00Z`;
    const to = new Date(Date.parse(from) + 72 * 3_600_000).toISOString();
    expect(between(cron, timeZone, from, to).slice(0, expected.length)).toEqual(
      expected.map((time) => `2026-${time}`),
    );
  });

  it('has no times of an expression that keeps a pace', () => {
    expect(
      between('*/20 1-2 * * *', 'Europe/Berlin', '2026-03-29T00:00:00Z', '2026-03-29T12:00:00Z'),
    ).toEqual(['2026-03-29T00:00Z', '2026-03-29T00:20Z', '2026-03-29T00:40Z']);
    expect(
      between('*/30 1-3 * * *', 'Europe/Berlin', '2026-03-29T00:00:00Z', '2026-03-29T12:00:00Z'),
    ).toEqual(['2026-03-29T00:00Z', '2026-03-29T00:30Z', '2026-03-29T01:00Z', '2026-03-29T01:30Z']);
  });
});

describe('The hour that comes twice (R16)', () => {
  it.each([
    // 02:00 to 03:00 comes twice on 25 October: a single time of the day comes at the first.
    ['30 2 * * *', 'Europe/Berlin', '2026-10-24', ['10-24T00:30Z', '10-25T00:30Z', '10-26T01:30Z']],
    ['30 1 * * *', 'America/New_York', '2026-10-31', ['10-31T05:30Z', '11-01T05:30Z', '11-02T06:30Z']],
    ['45 1 * * *', 'Australia/Lord_Howe', '2026-04-03', ['04-03T14:45Z', '04-04T14:45Z', '04-05T15:15Z']],
    ['30 2 * * *', 'Africa/Casablanca', '2026-02-14', ['02-14T01:30Z', '02-15T01:30Z', '02-16T02:30Z']],
  ])('%s in %s', (cron, timeZone, day, expected) => {
    const from = `${day}T00:00:00Z`;
    const to = new Date(Date.parse(from) + 72 * 3_600_000).toISOString();
    expect(between(cron, timeZone, from, to)).toEqual(expected.map((time) => `2026-${time}`));
  });

  it.each([
    ['*/20 2 * * SUN', 'Europe/Berlin', '2026-10-25', ['00', '01']],
    ['*/20 2 25 10 *', 'Europe/Berlin', '2026-10-25', ['00', '01']],
    ['*/20 1 1 * *', 'America/New_York', '2026-11-01', ['05', '06']],
    // Santiago repeats the last hour of Saturday, 4 April.
    ['*/20 * * * SAT', 'America/Santiago', '2026-04-05', ['00', '01', '02', '03']],
  ])('repeats the times of %s in %s, although its next day is far away', (cron, timeZone, day, hours) => {
    expect(between(cron, timeZone, `${day}T00:00:00Z`, `${day}T12:00:00Z`)).toEqual(
      hours.flatMap((hour) => ['00', '20', '40'].map((minute) => `${day}T${hour}:${minute}Z`)),
    );
  });

  it.each([
    ['Europe/Berlin', '2026-10-24T22:00:00Z', 8],
    ['Australia/Lord_Howe', '2026-04-04T13:00:00Z', 8],
  ])('in %s has the times of an interval twice, at an even pace', (timeZone, from, hours) => {
    const to = new Date(Date.parse(from) + hours * 3_600_000).toISOString();
    const times = between('*/15 * * * *', timeZone, from, to).map((time) => Date.parse(time));
    expect(times).toHaveLength(hours * 4);
    for (const [index, time] of times.entries()) expect(time).toBe(Date.parse(from) + index * 900_000);
  });
});

describe('The next time', () => {
  it.each([
    ['Europe/Berlin', '2026-03-28T22:00:00Z'],
    ['Europe/Berlin', '2026-10-24T22:00:00Z'],
    ['America/New_York', '2026-03-08T04:00:00Z'],
    ['America/New_York', '2026-11-01T03:00:00Z'],
    ['Australia/Lord_Howe', '2026-04-04T12:00:00Z'],
    ['Australia/Lord_Howe', '2026-10-03T13:00:00Z'],
    ['Africa/Casablanca', '2026-02-14T23:00:00Z'],
    ['Africa/Casablanca', '2026-03-21T23:00:00Z'],
  ])('in %s after %s is the same from wherever it is looked for', (timeZone, from) => {
    const fromMs = Date.parse(from);
    for (const cron of ['30 2 * * *', '15 1,2 * * *', '*/20 * * * *', '45 1 * * *']) {
      const next = timesOf([{ cron, timeZone }]);
      const times = timesBetween(next, { fromMs, toMs: fromMs + 36 * 3_600_000 }, 1_000);
      for (let atMs = fromMs; atMs < fromMs + 6 * 3_600_000; atMs += 900_000)
        expect([cron, inUtc(atMs), next(atMs)]).toEqual([
          cron,
          inUtc(atMs),
          times.find((time) => time > atMs),
        ]);
    }
  });

  it.each([
    ['0 0 29 2 *', ['2028-02-29T00:00Z', '2032-02-29T00:00Z']],
    ['0 0 31 * *', ['2026-01-31T00:00Z', '2026-03-31T00:00Z']],
    ['0 0 L 2 *', ['2026-02-28T00:00Z', '2027-02-28T00:00Z']],
    ['0 0 * * FRI#2', ['2026-01-09T00:00Z', '2026-02-13T00:00Z']],
    ['0 0 * * SUN-SUN', ['2026-01-04T00:00Z', '2026-01-11T00:00Z']],
    ['0 0 * * 0-sun', ['2026-01-04T00:00Z', '2026-01-11T00:00Z']],
    ['0 0 * * SAT-SUN', ['2026-01-03T00:00Z', '2026-01-04T00:00Z']],
    ['0 0 1-7 * */7', ['2026-01-02T00:00Z', '2026-01-03T00:00Z']],
    ['0 0 1-7 * +*/7', ['2026-01-04T00:00Z', '2026-02-01T00:00Z']],
    ['0 0 12 ? * MON', ['2026-01-05T12:00Z', '2026-01-12T12:00Z']],
    ['@daily', ['2026-01-02T00:00Z', '2026-01-03T00:00Z']],
    ['0 9 * * MON-FRI', ['2026-01-01T09:00Z', '2026-01-02T09:00Z']],
    ['*/30 * * * * *', ['2026-01-01T00:00:30.000Z', '2026-01-01T00:01Z']],
  ])('of %s', (cron, expected) => {
    const next = timesOf([{ cron, timeZone: 'UTC' }]);
    const first = next(Date.parse('2026-01-01T00:00:00Z')) ?? 0;
    expect([first, next(first) ?? 0].map(inUtc)).toEqual(expected);
  });

  it('is not before startAt, at startAt where that is one, and never at endAt or later', () => {
    const specs = [{ everyMs: 60_000, anchor: 0 }];
    const next = timesOf(specs, { startAt: 600_000, endAt: 720_000 });
    expect([0, 600_000, 660_000].map(next)).toEqual([600_000, 660_000, null]);
    expect(timesOf(specs, { startAt: 600_001 })(0)).toBe(660_000);
  });

  it('is none after the calendar of the database', () => {
    const next = timesOf([{ everyMs: 400 * 86_400_000, anchor: Date.parse('9999-11-01T00:00:00Z') }]);
    expect(next(Date.parse('9999-10-01T00:00:00Z'))).toBe(Date.parse('9999-11-01T00:00:00Z'));
    expect(next(Date.parse('9999-11-01T00:00:00Z'))).toBeNull();
  });

  it('is the earliest of all specs, and counts once where they agree', () => {
    const specs = [
      { everyMs: 120_000, anchor: 0 },
      { everyMs: 180_000, anchor: 0 },
      { cron: '*/6 * * * *', timeZone: 'UTC' },
    ];
    expect(timesBetween(timesOf(specs), { fromMs: 0, toMs: 500_000 }, 100)).toEqual([
      0, 120_000, 180_000, 240_000, 360_000, 480_000,
    ]);
  });
});

describe('The next time around a change of the clocks (R16)', () => {
  it.each([
    ['0 0 * * *', 'America/Santiago', '2025-09-06T04:00Z', '2025-09-07T04:00Z'],
    ['15 * * * * *', 'Europe/London', '2025-10-26T00:59:15Z', '2025-10-26T01:00:15Z'],
    ['15 2 * * 0', 'America/Winnipeg', '2021-03-08T14:00Z', '2021-03-14T08:00Z'],
    ['0 0 * * * *', 'UTC', '2025-10-05T02:00Z', '2025-10-05T03:00Z'],
    ['0 2 25 10 *', 'Europe/Rome', '2020-10-25T00:00Z', '2021-10-25T00:00Z'],
    ['0 12 * * 0', 'Europe/Berlin', '2022-03-24T11:00Z', '2022-03-27T10:00Z'],
    ['0 0 1 4 11 *', 'America/Sao_Paulo', '2018-11-04T02:00Z', '2018-11-04T03:00Z'],
    ['0 0 * * *', 'America/Sao_Paulo', '2018-02-17T02:05Z', '2018-02-18T03:00Z'],
    ['*/5 * * * *', 'America/New_York', '2026-03-08T06:59Z', '2026-03-08T07:00Z'],
  ])('of %s in %s after %s is %s', (cron, timeZone, after, expected) => {
    expect(timesOf([{ cron, timeZone }])(Date.parse(after))).toBe(Date.parse(expected));
  });
});
