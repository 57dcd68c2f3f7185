import { describe, expect, it } from '@jest/globals';
import { formatDurationTick, formatTimeTick, timeTicks, valueTicks } from './time-axis.js';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const noon = Date.parse('2026-11-30T12:00:00.000Z');

describe('The ticks of values', () => {
  it.each([
    [0, [0, 1]],
    [1, [0, 1]],
    [3, [0, 1, 2, 3]],
    [7, [0, 2, 4, 6, 8]],
    [257, [0, 100, 200, 300]],
    [19_500, [0, 5_000, 10_000, 15_000, 20_000]],
  ])('are round numbers that hold %d', (max, ticks) => {
    expect(valueTicks('count', max)).toEqual(ticks);
  });

  it.each([
    [7, [0, 2, 4, 6, 8]],
    [2_800, [0, 1_000, 2_000, 3_000]],
    [33 * minuteMs, [0, 10, 20, 30, 40].map((minutes) => minutes * minuteMs)],
    [20 * hourMs, [0, 6, 12, 18, 24].map((hours) => hours * hourMs)],
  ])('are round durations that hold %d ms', (max, ticks) => {
    expect(valueTicks('duration', max)).toEqual(ticks);
  });

  it.each([
    [2_000, '0, 500 ms, 1 s, 1.5 s, 2 s'],
    [2 * hourMs, '0, 30 min, 1 h, 1.5 h, 2 h'],
  ])('do not return to a smaller unit up to %d ms', (max, texts) => {
    expect(valueTicks('duration', max).map(formatDurationTick).join(', ')).toBe(texts);
  });
});

describe('The ticks of times', () => {
  const textsOf = (spanMs: number, zone = 'UTC', offsetMs = 0) =>
    timeTicks({ fromMs: noon - spanMs, toMs: noon }, offsetMs).map((atMs) => formatTimeTick(atMs, zone));

  it('are round, and none leaves the chart', () => {
    expect(textsOf(hourMs)).toEqual(['11:10', '11:20', '11:30', '11:40', '11:50']);
    expect(textsOf(24 * hourMs)).toEqual(['18:00', '11-30', '06:00']);
    expect(textsOf(192 * hourMs)).toEqual(['11-23', '11-25', '11-27', '11-29']);
  });

  it('are round in the zone that is shown', () => {
    expect(textsOf(6 * hourMs, 'Asia/Kolkata', 5.5 * hourMs)).toEqual([
      '12:00',
      '13:00',
      '14:00',
      '15:00',
      '16:00',
      '17:00',
    ]);
  });
});
