import { describe, expect, it } from '@jest/globals';
import { type Grace, graceAfterCommit, graceAfterFailover, graceAtStart, isInGrace } from './grace.js';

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
