import type { ThreadRun } from '@spool/contracts';
import type { TimeSpan } from '../../ui/charts/time-axis.js';
import { dayMs, hourMs, minuteMs } from '../../ui/format.js';

/** A run as a bar of the timeline. A run that has not ended ends now. */
export interface RunBar extends TimeSpan {
  readonly key: string;
  readonly run: ThreadRun;
  /** Whether it began before another run had ended, which violates R1. */
  readonly overlaps: boolean;
}

const byStart = (left: TimeSpan, right: TimeSpan): number =>
  left.fromMs - right.fromMs || left.toMs - right.toMs;

/** Builds the bars in the order of their starts. Each is compared with the latest end of the earlier ones. */
export const buildBars = (runs: readonly ThreadRun[], nowMs: number): RunBar[] => {
  const spans = runs.map((run) => {
    const fromMs = Date.parse(run.startedAt);
    const toMs = run.endedAt === null ? Math.max(nowMs, fromMs) : Date.parse(run.endedAt);
    return { key: `${run.taskId}/${run.attempt}`, run, fromMs, toMs };
  });
  let latestEndMs = Number.NEGATIVE_INFINITY;
  return spans.sort(byStart).map((bar) => {
    const overlaps = bar.fromMs < latestEndMs;
    latestEndMs = Math.max(latestEndMs, bar.toMs);
    return { ...bar, overlaps };
  });
};

const minSpanMs = 20;
const margin = 0.01;

/** Returns the span in which something ran, with a margin. */
export const wholeSpan = (bars: readonly RunBar[]): TimeSpan => {
  const fromMs = bars[0]?.fromMs ?? 0;
  const toMs = bars.reduce((latest, bar) => Math.max(latest, bar.toMs), fromMs + minSpanMs);
  const roomMs = (toMs - fromMs) * margin;
  return { fromMs: fromMs - roomMs, toMs: toMs + roomMs };
};

const clampSpan = (span: TimeSpan, whole: TimeSpan): TimeSpan => {
  const lengthMs = Math.min(span.toMs - span.fromMs, whole.toMs - whole.fromMs);
  const fromMs = Math.min(Math.max(span.fromMs, whole.fromMs), whole.toMs - lengthMs);
  return { fromMs, toMs: fromMs + lengthMs };
};

/** Scales a span by a factor around a time that keeps its position. */
export const zoomSpan = (span: TimeSpan, factor: number, aroundMs: number, whole: TimeSpan): TimeSpan => {
  const lengthMs = span.toMs - span.fromMs;
  const newMs = Math.max(lengthMs * factor, minSpanMs);
  const share = (aroundMs - span.fromMs) / lengthMs;
  const fromMs = aroundMs - newMs * share;
  return clampSpan({ fromMs, toMs: fromMs + newMs }, whole);
};

/** Moves a span without changing its length. */
export const moveSpan = (span: TimeSpan, byMs: number, whole: TimeSpan): TimeSpan =>
  clampSpan({ fromMs: span.fromMs + byMs, toMs: span.toMs + byMs }, whole);

/** Moves a span by as little as needed to show a bar. */
export const revealBar = (span: TimeSpan, bar: TimeSpan, whole: TimeSpan): TimeSpan => {
  if (bar.fromMs < span.fromMs) return moveSpan(span, bar.fromMs - span.fromMs, whole);
  if (bar.fromMs > span.toMs) return moveSpan(span, Math.min(bar.toMs, bar.fromMs + 1) - span.toMs, whole);
  return span;
};

const steps = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000].concat(
  [1, 2, 5, 10, 30].map((count) => count * minuteMs),
  [1, 2, 6, 12].map((count) => count * hourMs),
  [1, 2, 7, 30].map((count) => count * dayMs),
);

/** Returns at most `max` round times for the axis, and the step between them. */
export const ticksOf = (
  { fromMs, toMs }: TimeSpan,
  max: number,
): { readonly atMs: number[]; readonly stepMs: number } => {
  const lengthMs = toMs - fromMs;
  const stepMs = steps.find((step) => lengthMs / step <= max) ?? Math.ceil(lengthMs / max / dayMs) * dayMs;
  const first = Math.ceil(fromMs / stepMs) * stepMs;
  const count = Math.max(0, Math.floor((toMs - first) / stepMs) + 1);
  return { atMs: Array.from({ length: count }, (_, index) => first + index * stepMs), stepMs };
};

/** Returns the position of a time on a timeline of the given width. */
export const positionOf = (atMs: number, { fromMs, toMs }: TimeSpan, width: number): number =>
  ((atMs - fromMs) / (toMs - fromMs)) * width;
