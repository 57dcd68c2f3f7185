/** Ticks, spans and labels of charts over time. */
import {
  dayMs,
  formatExactDuration,
  formatTime,
  formatTimeOfDay,
  hourMs,
  isoTime,
  minuteMs,
} from '../format.js';

/** The kind of values of an axis: numbers, or durations in milliseconds. */
export type ValueKind = 'count' | 'duration';

/** Round durations, up to a week. */
const roundDurations = [
  1,
  2,
  5,
  10,
  20,
  50,
  100,
  200,
  500,
  1_000,
  2_000,
  5_000,
  10_000,
  20_000,
  30_000,
  ...[1, 2, 5, 10, 20, 30].map((minutes) => minutes * minuteMs),
  ...[1, 2, 4, 6, 12].map((hours) => hours * hourMs),
  ...[1, 2, 7].map((days) => days * dayMs),
];

const maxIntervals = 4;

const roundStep = (kind: ValueKind, atLeast: number): number => {
  if (kind === 'duration')
    return roundDurations.find((step) => step >= atLeast) ?? Math.ceil(atLeast / dayMs) * dayMs;
  const power = 10 ** Math.floor(Math.log10(Math.max(1, atLeast)));
  return Math.max(1, ([1, 2, 5, 10].find((factor) => factor * power >= atLeast) ?? 10) * power);
};

/** Round values from zero to at least the largest one. */
export const valueTicks = (kind: ValueKind, max: number): number[] => {
  const step = roundStep(kind, Math.max(1, max) / maxIntervals);
  const intervals = Math.max(1, Math.ceil(max / step));
  return Array.from({ length: intervals + 1 }, (_, index) => index * step);
};

/** These ticks are between two whole units, and keep their unit. */
const fractionalTicks = new Map([
  [1_500, '1.5 s'],
  [1.5 * minuteMs, '1.5 min'],
  [1.5 * hourMs, '1.5 h'],
  [1.5 * dayMs, '1.5 d'],
]);

/** A tick of an axis of durations. */
export const formatDurationTick = (ms: number): string =>
  ms === 0 ? '0' : (fractionalTicks.get(ms) ?? formatExactDuration(ms));

/** A span of time in milliseconds since 1970; the end is not included. */
export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}

const timeSteps = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1_440, 2_880].map(
  (minutes) => minutes * minuteMs,
);
const maxTimeTicks = 6;
/** A label nearer to an edge than this part of the width would leave the chart. */
const edge = 0.035;

/** Round times within a span, as milliseconds since 1970. `offsetMs` is the zone's distance from UTC. */
export const timeTicks = ({ fromMs, toMs }: TimeSpan, offsetMs: number): number[] => {
  const spanMs = toMs - fromMs;
  const stepMs =
    timeSteps.find((step) => spanMs / step <= maxTimeTicks) ??
    dayMs * Math.ceil(spanMs / dayMs / maxTimeTicks);
  const firstMs = Math.ceil((fromMs + offsetMs) / stepMs) * stepMs - offsetMs;
  const count = Math.max(0, Math.floor((toMs - firstMs) / stepMs) + 1);
  return Array.from({ length: count }, (_, index) => firstMs + index * stepMs).filter(
    (atMs) => (atMs - fromMs) / spanMs >= edge && (toMs - atMs) / spanMs >= edge,
  );
};

const hourAndMinute = 5;

/** A tick of a time axis: the time of day, or the day at midnight. */
export const formatTimeTick = (atMs: number, zone: string): string => {
  const at = isoTime(atMs);
  const text = formatTimeOfDay(at, zone).slice(0, hourAndMinute);
  return text === '00:00' ? formatTime(at, zone).slice(5, 10) : text;
};

/** A time in a tooltip: date and time of day, to the minute. */
export const formatMinute = (atMs: number, zone: string): string =>
  formatTime(isoTime(atMs), zone).slice(5, 16);
