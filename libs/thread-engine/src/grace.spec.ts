import { describe, expect, it } from '@jest/globals';
import {
  type Grace,
  graceAfterCommit,
  graceAfterFailover,
  graceAtStart,
  isInGrace,
  isOverdueLease,
} from './grace.js';

const oldMs = 3_600_000;
const started = graceAtStart(30_000, 0);

/** Commits once a second until this time. */
const workUntil = (from: Grace, untilMs: number): Grace => {
  let grace = from;
  while (grace.committedAtMs < untilMs)
    grace = graceAfterCommit(grace, Math.min(untilMs, grace.committedAtMs + 1_000));
  return grace;
};

const afterGap = (grace: Grace, gapMs: number): Grace => graceAfterCommit(grace, grace.committedAtMs + gapMs);
const keepsOldLease = (grace: Grace): boolean => isInGrace(grace, oldMs, grace.committedAtMs);
const healthy = workUntil(started, 100_000);

describe('The grace for leases (R7)', () => {
  it('lasts for its length from the start', () => {
    expect(keepsOldLease(workUntil(started, 29_999))).toBe(true);
    expect(keepsOldLease(workUntil(started, 30_000))).toBe(false);
  });

  it('does not cover a lease that began after it', () => {
    const grace = workUntil(graceAtStart(30_000, 500), 10_500);
    expect(isInGrace(grace, 9_999, 10_500)).toBe(false);
    expect(isInGrace(grace, 10_000, 10_500)).toBe(true);
  });

  it('starts after more than five seconds without a commit, and counts from the next commit', () => {
    expect(keepsOldLease(afterGap(healthy, 5_000))).toBe(false);
    expect(keepsOldLease(afterGap(healthy, 5_001))).toBe(true);
    expect(keepsOldLease(workUntil(afterGap(healthy, 120_000), 249_999))).toBe(true);
    expect(keepsOldLease(workUntil(afterGap(healthy, 120_000), 250_000))).toBe(false);
  });

  it('covers every lease before the commit that ends an outage', () => {
    expect(isInGrace(healthy, 0, 105_000)).toBe(false);
    expect(isInGrace(healthy, 0, 105_001)).toBe(true);
  });

  it('starts after a failover without a gap', () => {
    expect(keepsOldLease(graceAfterFailover(healthy, 100_001))).toBe(true);
  });

  it('uses no renewal for a failover and its gap', () => {
    const changeFirst = graceAfterCommit(graceAfterFailover(healthy, 140_000), 160_000);
    const commitFirst = graceAfterFailover(graceAfterCommit(healthy, 160_000), 165_000);
    expect([changeFirst, commitFirst]).toMatchObject([
      { startedAtMs: 160_000, renewals: 0 },
      { startedAtMs: 160_000, renewals: 0 },
    ]);
  });

  it('never applies with a length of 0', () => {
    const off = graceAtStart(0, 0);
    expect([isInGrace(off, oldMs, 60_000), keepsOldLease(afterGap(off, 60_000))]).toEqual([false, false]);
  });

  it.each([0, 1_000, 29_999, 34_999])('is renewed twice by outages that are %i ms apart', (betweenMs) => {
    let grace = healthy;
    const kept = [1, 2, 3, 4].map(() => {
      const recovered = afterGap(grace, 40_000);
      grace = workUntil(recovered, recovered.committedAtMs + betweenMs);
      return keepsOldLease(recovered);
    });
    expect(kept).toEqual([true, true, true, false]);
  });

  it('is not cut short by an outage that cannot renew it', () => {
    const spent = afterGap(afterGap(started, 6_000), 6_000);
    expect(keepsOldLease(workUntil(afterGap(spent, 6_000), 41_999))).toBe(true);
    expect(keepsOldLease(workUntil(afterGap(spent, 6_000), 42_000))).toBe(false);
  });

  it('comes back once the replica has worked for five seconds without it', () => {
    const spent = afterGap(afterGap(afterGap(started, 40_000), 40_000), 40_000);
    expect(keepsOldLease(afterGap(workUntil(spent, 124_999), 40_000))).toBe(false);
    const again = afterGap(workUntil(spent, 125_000), 40_000);
    expect(keepsOldLease(afterGap(afterGap(again, 40_000), 40_000))).toBe(true);
  });
});

describe('A lease that expired long ago (R7)', () => {
  const keeps = (grace: Grace, expiredForMs: number): boolean =>
    isInGrace(grace, oldMs, grace.committedAtMs, expiredForMs);
  const isOverdue = (grace: Grace, expiredForMs: number): boolean =>
    isOverdueLease(grace, expiredForMs, grace.committedAtMs);

  it.each([
    ['a start', started, 0],
    ['20 seconds of work', workUntil(started, 20_000), 0],
    ['an outage of ten minutes', afterGap(healthy, 600_000), 600_000],
    ['two outages in a row', afterGap(afterGap(healthy, 600_000), 60_000), 660_000],
    ['an outage long after another', afterGap(workUntil(afterGap(healthy, 600_000), 800_000), 6_000), 6_000],
  ])('is overdue after 90 seconds and ends after six minutes, outages aside: %s', (_, grace, outagesMs) => {
    expect([90_000, 90_001].map((ms) => isOverdue(grace, outagesMs + ms))).toEqual([false, true]);
    expect([360_000, 360_001].map((ms) => keeps(grace, outagesMs + ms))).toEqual([true, false]);
  });

  it('gains no time from an outage that ended before it expired', () => {
    const later = workUntil(afterGap(healthy, 600_000), 900_000);
    expect([isOverdue(later, 90_000), isOverdue(later, 90_001)]).toEqual([false, true]);
  });

  it('stays, and does not become overdue, while an outage lasts', () => {
    expect(isInGrace(healthy, oldMs, 700_000, oldMs)).toBe(true);
    expect([690_000, 690_001].map((ms) => isOverdueLease(healthy, ms, 700_000))).toEqual([false, true]);
  });

  it('is overdue by the clock of the database alone where the grace is off', () => {
    expect([90_000, 90_001].map((ms) => isOverdueLease(graceAtStart(0, 0), ms, oldMs))).toEqual([
      false,
      true,
    ]);
  });
});
