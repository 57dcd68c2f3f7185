import { describe, expect, it } from '@jest/globals';
import { violationOfRate } from '@spool/oracle/timing.js';
import * as fc from 'fast-check';
import {
  admitByKey,
  allowanceOf,
  isLimiting,
  rateFreeAtMs,
  takeTokens,
  type Bucket,
  type Limit,
  type Rate,
} from '../src/limit.js';
import { comparePositions, inheritedPriority, rankOf, splitRank } from '../src/ordering.js';

const rate: Rate = { tasks: 10, perMs: 1_000, burst: 4 };
const empty: Bucket = { missingTokens: 4, atMs: 5_000 };

/** The times of the dequeues of a worker that takes all that it may at each of these times. */
const dequeueGreedily = (given: Rate, timesMs: readonly number[]): number[] => {
  let bucket: Bucket | null = null;
  return timesMs.flatMap((nowMs) => {
    const count = allowanceOf({ rate: given }, { inProgress: 0, bucket }, nowMs);
    if (count > 0) bucket = takeTokens(given, bucket, count, nowMs);
    return Array.from({ length: count }, () => nowMs);
  });
};

it.each<[Limit | undefined, boolean]>([
  [undefined, false],
  [{}, false],
  [{ maxInProgress: 1 }, true],
  [{ rate }, true],
])('Whether the limit %j can hold a task back: %s', (limit, expected) => {
  expect(isLimiting(limit)).toBe(expected);
});

describe('The allowance of a limit', () => {
  it.each<[string, Limit, number, number]>([
    ['is unbounded without one', {}, 7, Infinity],
    ['is the free slots (L1)', { maxInProgress: 10 }, 7, 3],
    ['is 0 below what runs (L6)', { maxInProgress: 2 }, 7, 0],
    ['is the burst at first', { rate }, 7, 4],
    ['is one task without a burst', { rate: { ...rate, burst: 0 } }, 0, 1],
    ['is the smaller of slots and tokens', { maxInProgress: 9, rate }, 7, 2],
  ])('%s', (_title, limit, inProgress, allowance) => {
    expect(allowanceOf(limit, { inProgress, bucket: null }, 0)).toBe(allowance);
  });

  it.each([
    { title: 'has no token before its time', bucket: empty, nowMs: 5_099, expected: [0, 5_100] },
    { title: 'has one at its time', bucket: empty, nowMs: 5_100, expected: [1, null] },
    { title: 'saves no more than the burst', bucket: empty, nowMs: 99_000, expected: [4, null] },
    { title: 'gains nothing from a clock that steps back', bucket: empty, nowMs: 0, expected: [0, 5_100] },
    {
      title: 'owes nothing for a larger burst of before',
      bucket: { ...empty, missingTokens: 900 },
      nowMs: 5_000,
      expected: [0, 5_100],
    },
  ])('$title', ({ bucket, nowMs, expected }) => {
    const usage = { inProgress: 0, bucket };
    expect([allowanceOf({ rate }, usage, nowMs), rateFreeAtMs({ rate }, usage, nowMs)]).toEqual(expected);
  });

  it('waits for no token after its rate was removed', () => {
    expect(rateFreeAtMs({}, { inProgress: 0, bucket: empty }, 5_000)).toBeNull();
  });
});

describe('L2: a rate', () => {
  it('is exceeded in no window, whenever workers call', async () => {
    const rates = fc.record({
      tasks: fc.integer({ min: 1, max: 200 }),
      perMs: fc.integer({ min: 1, max: 1_000 }),
      burst: fc.nat(20),
    });
    await fc.assert(
      fc.property(rates, fc.array(fc.nat(3_000), { maxLength: 400, size: 'max' }), (given, timesMs) => {
        expect(
          violationOfRate(
            given,
            dequeueGreedily(
              given,
              timesMs.toSorted((left, right) => left - right),
            ),
          ),
        ).toBeNull();
      }),
    );
  });

  it('is exceeded, says the oracle, by one dequeue too early', () => {
    const two = { tasks: 1, perMs: 100, burst: 1 };
    expect(violationOfRate(two, [0, 0, 100])).toBeNull();
    expect(violationOfRate(two, [0, 0, 99])).toMatch(/more than 2/);
  });

  it('is nearly reached by workers that call less often than it has tokens', () => {
    const timesMs = Array.from({ length: 500 }, (_, index) => index * 20);
    expect(dequeueGreedily({ tasks: 1_000, perMs: 1_000, burst: 0 }, timesMs).length).toBeGreaterThan(9_500);
  });

  it.each([1, 8, 30])('of 20 per second is nearly reached by claims that are each %i ms late', (lateMs) => {
    const twenty = { tasks: 20, perMs: 1_000, burst: 0 };
    const timesMs = [0];
    for (let bucket = takeTokens(twenty, null, 1, 0); bucket.atMs < 60_000;) {
      const nowMs = rateFreeAtMs({ rate: twenty }, { inProgress: 0, bucket }, bucket.atMs) + lateMs;
      expect(allowanceOf({ rate: twenty }, { inProgress: 0, bucket }, nowMs)).toBe(1);
      bucket = takeTokens(twenty, bucket, 1, nowMs);
      timesMs.push(nowMs);
    }
    expect([violationOfRate(twenty, timesMs), timesMs.length > 0.96 * 1_200]).toEqual([null, true]);
  });

  it('is not exceeded by workers that call in every millisecond, after any rest', () => {
    const timesMs = Array.from({ length: 5_000 }, (_, index) => index + (index < 100 ? 0 : 700));
    for (const tasks of [1, 2, 5, 10, 11, 19, 20, 21])
      for (const given of [0, 1].flatMap((burst) => [100, 1_000].map((perMs) => ({ tasks, perMs, burst }))))
        expect([given, violationOfRate(given, dequeueGreedily(given, timesMs))]).toEqual([given, null]);
  });

  it('has a full bucket again when all that was taken is refilled', () => {
    expect(takeTokens(rate, empty, 1, 5_200)).toEqual({ missingTokens: 3, atMs: 5_200, fullAtMs: 5_500 });
  });
});

it('L3: each key admits its first tasks, and tasks without a key pass', () => {
  const tasks = ['a', 'b', 'a', null, 'a', null].map((limitKey, id) => ({ id, limitKey }));
  expect(admitByKey(tasks, (key) => (key === 'a' ? 2 : 0)).map(({ id }) => id)).toEqual([0, 2, 3, 5]);
});

describe('A priority', () => {
  const latestMs = Date.parse('9999-12-31T23:59:59.999Z');

  it('R20: counts before any time, and the time before the id', () => {
    const inOrder = [
      { rank: rankOf(8, latestMs), id: '12' },
      { rank: rankOf(9, 0), id: '9' },
      { rank: rankOf(9, 0), id: '10' },
      { rank: rankOf(9, 1), id: '1' },
    ];
    expect(inOrder.toReversed().sort(comparePositions)).toEqual(inOrder);
    expect(splitRank(rankOf(9, latestMs))).toEqual({ priority: 9, eligibleAtMs: latestMs });
  });

  it.each([
    ['a more urgent member', { queueId: 1, priority: 2 }, 2],
    ['no less urgent member', { queueId: 1, priority: 8 }, 5],
    ['no member of another queue', { queueId: 2, priority: 0 }, 5],
  ])('R21: is inherited from %s', (_title, member, priority) => {
    expect(inheritedPriority({ queueId: 1, priority: 5 }, [member])).toBe(priority);
  });
});
