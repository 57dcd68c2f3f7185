import { describe, expect, it } from '@jest/globals';
import { emptyHistogram, type StatisticsBucket } from '../../store/monitoring/queue-stats.js';
import { stepsOf, toPointResponses } from './statistics.service.js';

const minuteMs = 60_000;
const hourMs = 3_600_000;
const nowMs = Date.parse('2026-11-30T12:34:56.789Z');

const bucketAt = (atMs: number, completed: number, depth: number): StatisticsBucket => ({
  atMs,
  counts: { enqueued: 0, completed, failed: 0, died: 0, expired: 0, refused: 0 },
  wait: emptyHistogram(),
  run: emptyHistogram(),
  depth,
  inProgress: 0,
  dead: 0,
});

describe('The steps of statistics', () => {
  it('are sixty in the last hour by default', () => {
    const steps = stepsOf({}, nowMs);
    expect(steps).toMatchObject({ width: 'fine', stepMs: minuteMs });
    expect(steps.toMs).toBe(Date.parse('2026-11-30T12:35:00Z'));
    expect((steps.toMs - steps.fromMs) / minuteMs).toBe(61);
  });

  it('are rounded up to buckets of ten seconds in the last hours, of five minutes before', () => {
    expect(stepsOf({ step: 60 }, nowMs)).toMatchObject({ width: 'fine', stepMs: 10_000 });
    expect(stepsOf({ from: nowMs - 3 * hourMs, step: 60 }, nowMs)).toMatchObject({
      width: 'coarse',
      stepMs: 5 * minuteMs,
    });
    expect(stepsOf({ step: 7 * minuteMs }, nowMs)).toMatchObject({ width: 'coarse', stepMs: 10 * minuteMs });
  });

  it('are at most a thousand', () => {
    expect(() => stepsOf({ from: 0, to: nowMs, step: hourMs }, nowMs)).toThrow('more than 1000 points');
  });

  it('sum up their buckets and show the depth at their ends', () => {
    const steps = { width: 'fine' as const, fromMs: 0, toMs: 2 * minuteMs, stepMs: minuteMs };
    const buckets = [bucketAt(50_000, 2, 7), bucketAt(10_000, 1, 9)];
    expect(toPointResponses(steps, buckets)).toMatchObject([
      { at: '1970-01-01T00:00:00.000Z', completed: 3, depth: 7, wait: null },
      { at: '1970-01-01T00:01:00.000Z', completed: 0, depth: 0, run: null },
    ]);
  });
});
