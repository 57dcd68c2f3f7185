import { describe, expect, it } from '@jest/globals';
import { allowedStates, type Ending, violationOfProbes } from '@spool/oracle/timing.js';
import * as fc from 'fast-check';
import {
  type Breaker,
  breakerAllowance,
  type BreakerPolicy,
  closeBreaker,
  decideBreaker,
  type EndedAttempt,
  keysToPass,
  mayTakeTurn,
  newBreaker,
  openBreaker,
  type OpenBreaker,
  startProbe,
  chooseProbe,
  probeCandidates,
  rampOf,
  wasProbed,
} from '../src/breaker.js';

const policy: BreakerPolicy = {
  minAttempts: 3,
  failureRatio: 0.5,
  windowMs: 1_000,
  probeEveryMs: 100,
  rampMs: 1_000,
  refundAttempts: true,
  errorTypes: [],
};
const open = openBreaker(newBreaker, null, 5_000);
const closed = closeBreaker(open, 6_000);
const nowMs = 7_000;

const passed: EndedAttempt = { startedAtMs: 6_000, maxAttempts: 5, failure: null };
const failed: EndedAttempt = { ...passed, failure: { type: 'HTTP_503', retryable: true } };
const fatal: EndedAttempt = { ...passed, failure: { type: 'HTTP_503', retryable: false } };
const untyped: EndedAttempt = { ...passed, failure: { type: null, retryable: true } };
const early = (attempt: EndedAttempt): EndedAttempt => ({ ...attempt, startedAtMs: 5_000 });
const failedTwiceAt = (atMs: number): Breaker =>
  decideBreaker(policy, newBreaker, [failed, failed], atMs).breaker;

const outcomeOf = (before: Breaker, ended: EndedAttempt[], changes: Partial<BreakerPolicy> = {}) => {
  const { breaker, refunded } = decideBreaker({ ...policy, ...changes }, before, ended, nowMs);
  return [breaker.state, refunded.length];
};

describe('A breaker', () => {
  it.each<[string, Breaker, EndedAttempt[], state: string, refunds: number]>([
    ['B1: stays closed below minAttempts', closed, [failed, failed], 'closed', 0],
    ['B1: stays closed below the ratio', closed, [passed, passed, failed], 'closed', 0],
    ['B1: opens at the ratio', closed, [failed, passed, passed, untyped], 'open', 2],
    ['B1: counts earlier attempts in the window', failedTwiceAt(6_001), [failed], 'open', 1],
    ['B1: counts none before the window', failedTwiceAt(6_000), [failed], 'closed', 0],
    ['B1: counts none ahead of the clock', failedTwiceAt(7_001), [failed], 'closed', 0],
    [
      'B1: opens after the clock stepped back',
      closeBreaker(open, 9_000),
      [failed, failed, failed],
      'open',
      3,
    ],
    ['B3: closes when a probe completes', open, [failed, passed], 'closed', 1],
    ['B3: stays open when a probe fails', open, [failed], 'open', 1],
    ['B3: stays open when an attempt of before completes', open, [early(passed)], 'open', 0],
    [
      'B5: refunds a late failure in the millisecond of its closing',
      closeBreaker(open, nowMs),
      [failed],
      'closed',
      1,
    ],
    [
      'B5: refunds late failures of an outage, and stays closed',
      closed,
      [failed, failed, failed].map(early),
      'closed',
      3,
    ],
    ['B5: refunds no failure that is not retryable', closed, [fatal, fatal, fatal], 'open', 0],
    [
      'B5: refunds up to 1,000 attempts',
      open,
      [999, 1_000].map((maxAttempts) => ({ ...failed, maxAttempts })),
      'open',
      1,
    ],
  ])('%s', (_title, before, ended, ...expected) => {
    expect(outcomeOf(before, ended)).toEqual(expected);
  });

  it('counts and refunds only its error types', () => {
    const only = { errorTypes: ['HTTP_503'] };
    expect(outcomeOf(closed, [failed, untyped, untyped], only)).toEqual(['closed', 0]);
    expect(outcomeOf(closed, [failed, failed, untyped], only)).toEqual(['open', 2]);
    expect(outcomeOf(open, [untyped], only)).toEqual(['open', 0]);
    expect(outcomeOf(open, [failed], { errorTypes: ['HTTP_502', 'HTTP_503'] })).toEqual(['open', 1]);
  });

  it('B5: refunds nothing without refundAttempts', () => {
    expect(outcomeOf(open, [failed], { refundAttempts: false })).toEqual(['open', 0]);
  });

  it('B1: says why it opened', () => {
    expect(decideBreaker(policy, newBreaker, [failed, passed, failed], nowMs).breaker).toEqual({
      state: 'open',
      sinceMs: nowMs,
      probedAtMs: nowMs,
      reason: '2 of 3 attempts failed',
    });
  });

  it('B1: keeps one slice for each tenth of its window', () => {
    const after = [0, 0, 99, 100, 150, 200].reduce(
      (breaker, atMs) => decideBreaker(policy, breaker, [passed], atMs).breaker,
      newBreaker,
    );
    expect(after).toEqual({
      state: 'closed',
      sinceMs: null,
      slices: [
        { fromMs: 0, attempts: 3, failures: 0 },
        { fromMs: 100, attempts: 2, failures: 0 },
        { fromMs: 200, attempts: 1, failures: 0 },
      ],
    });
  });

  it('B3: has an empty window at first and after it has closed', () => {
    expect(newBreaker).toEqual({ state: 'closed', sinceMs: null, slices: [] });
    expect(closeBreaker(open, nowMs)).toEqual({ state: 'closed', sinceMs: nowMs, slices: [] });
  });

  it('B4: has a ramp only after it has closed', () => {
    expect(rampOf(policy, closed, 6_100)).toEqual({ slots: 2, untilMs: 7_000 });
    expect(rampOf(policy, open, 5_100)).toBeNull();
  });

  it('B2: remembers each probed task once, and the priority of the last', () => {
    const fresh = { state: 'open', sinceMs: 0, probedAtMs: 0, reason: null } as const;
    const after = ['1', '2', '1'].reduce<OpenBreaker>(
      (breaker, id, index) => startProbe(breaker, index, { id, priority: index }),
      fresh,
    );
    expect(after).toEqual({ ...fresh, probedAtMs: 2, probedIds: ['2', '1'], probedPriority: 2 });
    expect([probeCandidates(fresh), probeCandidates(after)]).toEqual([1, 3]);
  });

  it.each<[(string | null)[], object | undefined, number]>([
    [[null, null], undefined, 1],
    [['a', 'b'], { keys: ['a', 'b'], turns: 1 }, 0],
    [['a', 'b', 'a'], { keys: ['a'], turns: 0 }, 2],
    [['a', null], { keys: ['a', ''], turns: 1 }, 0],
    [['a', null, null], undefined, 2],
    [['a', 'b', 'c', 'd', 'a'], { keys: ['a', 'b', 'c', 'd'], turns: 0 }, 4],
    [['a', 'b', 'c', 'd', 'a', 'e'], { keys: ['a', 'b', 'c', 'd', 'e'], turns: 1 }, 4],
    [Array.from({ length: 101 }, (_, key) => `k${key}`), { keys: ['k100'], turns: 0 }, 100],
  ])('B2: remembers the keys of one round: %#', (keys, round, priority) => {
    const after = keys.reduce<OpenBreaker>(
      (breaker, limitKey, index) => startProbe(breaker, index, { id: '1', priority: index, limitKey }),
      { state: 'open', sinceMs: 0, probedAtMs: 0, reason: null },
    );
    expect([after.round, after.probedPriority]).toEqual([round, priority]);
  });

  it.each([
    [undefined, []],
    [{ keys: ['a'], turns: 2 }, ['a']],
    [{ keys: ['a'], turns: 3 }, []],
  ])('B2: passes over the keys of a round for three turns: %j', (round, keys) => {
    expect(keysToPass({ ...open, round })).toEqual(keys);
  });

  it.each([
    ['a released probe', { id: '1', attempt: 0, maxAttempts: 1 }, true],
    ['a failed probe', { id: '1', attempt: 1, maxAttempts: 5 }, false],
    ['another failed task', { id: '2', attempt: 3, maxAttempts: 5 }, true],
    ['a last attempt', { id: '2', attempt: 4, maxAttempts: 5 }, false],
  ])('B2: decides whether %s may take the turn of its key', (_, task, mayTake) => {
    expect(mayTakeTurn({ ...open, probedIds: ['1'] }, task)).toBe(mayTake);
  });

  it('B6: keeps its times when a command is repeated', () => {
    expect(openBreaker(open, 'repairs', nowMs)).toEqual({ ...open, reason: 'repairs' });
    expect(closeBreaker(closed, nowMs)).toEqual(closed);
  });

  it.each<[string, Breaker, inProgress: number, atMs: number, allowance: number]>([
    ['allows everything at first', newBreaker, 9, 0, Infinity],
    ['B2: allows nothing before a probe is due', open, 0, 5_099, 0],
    ['B2: allows a probe beside running tasks', open, 9, 5_100, 1],
    ['B2: saves no probes', open, 0, 99_000, 1],
    ['B4: begins its ramp with one slot', closed, 0, 6_000, 1],
    ['B4: doubles the slots each tenth', closed, 3, 6_300, 5],
    ['B4: allows nothing above its slots', closed, 3, 6_100, 0],
    ['B4: ends its ramp', closed, 900, 7_000, Infinity],
    ['B4: has no ramp ahead of the clock', closed, 9, 5_999, Infinity],
  ])('%s', (_title, ...[breaker, inProgress, atMs, allowance]) => {
    expect(breakerAllowance(policy, breaker, inProgress, atMs)).toBe(allowance);
  });
});

describe('The oracle', () => {
  it('B1: allows each state that random attempts lead to', async () => {
    const steps = fc.array(fc.tuple(fc.nat(300), fc.boolean()), { maxLength: 100, size: 'max' });
    await fc.assert(
      fc.property(steps, fc.integer({ min: 1, max: 10 }), (given, minAttempts) => {
        const strict = { ...policy, minAttempts, failureRatio: 0.75 };
        const endings: Ending[] = [];
        let breaker = newBreaker;
        for (const [gapMs, hasFailed] of given) {
          const atMs = (endings.at(-1)?.atMs ?? 0) + gapMs;
          endings.push({ atMs, hasFailed });
          ({ breaker } = decideBreaker(strict, breaker, [hasFailed ? failed : passed], atMs));
          expect(allowedStates(strict, endings)).toContain(breaker.state);
          if (breaker.state === 'open') return;
        }
      }),
    );
  });

  it('B2: probes the ready tasks in turn, and remembers the last hundred', () => {
    const probeAll = (count: number, probes: number): string[] => {
      const ready = Array.from({ length: count }, (_, index) => ({ id: String(index + 1) }));
      const fresh = { state: 'open', sinceMs: 0, probedAtMs: 0, reason: null } as const;
      let breaker = startProbe(fresh, 0);
      return Array.from({ length: probes }, () => {
        const id = chooseProbe(breaker, ready.slice(0, probeCandidates(breaker)))?.id ?? '';
        expect(wasProbed(fresh, id)).toBe(false);
        breaker = startProbe(breaker, 0, { id, priority: 5 });
        expect(wasProbed(breaker, id)).toBe(true);
        return id;
      });
    };
    expect(probeAll(3, 7)).toEqual(['1', '2', '3', '1', '2', '3', '1']);
    expect(probeAll(200, 103).slice(99)).toEqual(['100', '101', '1', '2']);
  });

  it('B2: allows the probes of a greedy worker, and none more', () => {
    const probes: number[] = [];
    let breaker = open;
    for (let atMs = 5_000; atMs < 5_400 && breaker.state === 'open'; atMs += 10) {
      if (breakerAllowance(policy, breaker, 0, atMs) === 0) continue;
      probes.push(atMs);
      breaker = startProbe(breaker, atMs);
    }
    const span = { fromMs: 5_000, toMs: 5_400 };
    expect([probes, violationOfProbes(100, span, probes)]).toEqual([[5_100, 5_200, 5_300], null]);
    for (const atMs of [5_001, 5_200, 5_399])
      expect(violationOfProbes(100, span, [...probes, atMs])).toContain(`at ${atMs}`);
  });
});
