import { describe, expect, it } from '@jest/globals';
import {
  formatExactDuration,
  formatRelativeTime,
  formatRoughDuration,
  formatTime,
  fromDateField,
  parseDuration,
  startOfDay,
  toDateField,
} from './format.js';

const nowMs = Date.parse('2026-11-30T12:00:00.000Z');

describe('a time', () => {
  it.each([
    ['2026-11-30T12:00:00.400Z', 'now'],
    ['2026-11-30T11:59:55.000Z', '5 s ago'],
    ['2026-11-30T12:03:20.000Z', 'in 3 min 20 s'],
    ['2026-11-30T11:15:00.000Z', '45 min ago'],
    ['2026-11-30T12:05:00.000Z', 'in 5 min'],
    ['2026-11-30T14:00:30.000Z', 'in 2 h'],
    ['2026-12-01T12:10:00.000Z', 'in 1 d'],
    ['2026-11-30T09:30:00.000Z', '2 h 30 min ago'],
    ['2026-12-03T13:00:00.000Z', 'in 3 d 1 h'],
  ])('formats %s as %s', (at, text) => {
    expect(formatRelativeTime(at, nowMs)).toBe(text);
  });

  it('is formatted with milliseconds in the given zone', () => {
    const at = '2026-07-01T22:02:03.004Z';

    expect(formatTime(at, 'UTC')).toBe('2026-07-01 22:02:03.004 UTC');
    expect(formatTime(at, 'Europe/Berlin')).toBe('2026-07-02 00:02:03.004 Europe/Berlin');
  });
});

describe('a duration', () => {
  it.each([
    ['30 s', 30_000],
    ['1.5h', 5_400_000],
    ['7 days', 604_800_000],
    ['250 ms', 250],
    [' 2 m ', 120_000],
    ['0 s', 0],
    ['1,000 ms', 1_000],
    ['0.125 s', 125],
  ])('parses %j as %d ms', (text, durationMs) => {
    expect(parseDuration(text)).toBe(durationMs);
  });

  it.each(['', '30', 'soon', '-1 s', '1 fortnight', '1 s 2 s', '1.000 ms', '1,5 h', '1,60 s'])(
    'rejects %j',
    (text) => {
      expect(parseDuration(text)).toBeNull();
    },
  );

  it.each([0, 1, 1_500, 30_000, 3_600_000, 86_400_000, 34_560_000_000])(
    'parses the exact format of %d ms',
    (durationMs) => {
      expect(parseDuration(formatExactDuration(durationMs))).toBe(durationMs);
    },
  );
});

const at = '2026-07-01T22:02:03.000Z';

describe('a day', () => {
  it('begins at midnight in its zone', () => {
    expect(startOfDay(Date.parse(at), 'utc', 1)).toBe('2026-06-30T00:00:00.000Z');
    expect(toDateField(startOfDay(Date.parse(at), 'local', 1), 'local')).toMatch(/T00:00:00$/);
  });
});

describe('a date field', () => {
  it.each(['utc', 'local'] as const)('is parsed to the time that it was formatted from, in %s', (zone) => {
    expect(fromDateField(toDateField(at, zone), zone)).toBe(at);
  });

  it('uses UTC when the zone is UTC', () => {
    expect(toDateField(at, 'utc')).toBe('2026-07-01T22:02:03');
    expect(fromDateField('2026-07-01T22:02', 'utc')).toBe('2026-07-01T22:02:00.000Z');
  });
});

it.each([
  [59_000, '59 s'],
  [210_000, '3 min'],
  [5_400_000, '1 h'],
  [129_600_000, '1 d'],
])('formats a rough duration of %d ms in one unit', (ms, expected) => {
  expect(formatRoughDuration(ms)).toBe(expected);
});
