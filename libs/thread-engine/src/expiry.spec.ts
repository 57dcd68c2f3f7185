import { describe, expect, it } from '@jest/globals';
import { decideExpiry, expiryOf, isExpiredAt } from './expiry.js';
import { decideReservation } from './lookahead.js';

describe('The expiry of a task', () => {
  it.each([
    ['is none without terms', { expiresAtMs: null, ttlMs: null }, 500, null],
    ['is a given time, also a past one', { expiresAtMs: 0, ttlMs: 10 }, 500, 0],
    ['counts from a time in the future', { expiresAtMs: null, ttlMs: 10 }, 500, 510],
    [
      'ends with the year 9999',
      { expiresAtMs: null, ttlMs: 60_000 },
      Date.parse('9999-12-31T23:59:59Z'),
      Date.parse('9999-12-31T23:59:59.999Z'),
    ],
    ['counts from now for a time in the past', { expiresAtMs: null, ttlMs: 10 }, 5, 110],
  ])('%s', (_, terms, scheduledAtMs, expected) => {
    expect(expiryOf(terms, scheduledAtMs, 100)).toBe(expected);
  });

  it('forbids a start from its very time on', () => {
    expect([9, 10].map((atMs) => isExpiredAt({ expiresAtMs: 10 }, atMs))).toEqual([false, true]);
    expect(isExpiredAt({ expiresAtMs: null }, 10)).toBe(false);
  });

  it('stops a reservation at a member that could start too late', () => {
    const member = {
      scheduledAtMs: 0,
      queueId: 1,
      limitKey: null,
      type: null,
      attempt: 0,
      isPossiblyRun: false,
    };
    const others = [null, 1_101, 1_100, null].map((expiresAtMs, id) => ({
      ...member,
      id: String(id),
      expiresAtMs,
    }));
    expect(decideReservation(member, others, { max: 9, nowMs: 0 })).toEqual(others.slice(0, 2));
  });
});

describe('An expired task', () => {
  const waiting = { isRunning: false, isListed: false, isEligible: false };

  it.each([
    [waiting, 'die', 'advance', 'die'],
    [waiting, 'cancel', 'hold', 'cancel'],
    [waiting, 'die', 'hold', 'wait'],
    [{ ...waiting, isEligible: true }, 'die', 'hold', 'die'],
    [{ ...waiting, isRunning: true }, 'cancel', 'advance', 'wait'],
    [{ ...waiting, isListed: true }, 'die', 'advance', 'wait'],
  ] as const)('%j with %s and %s: %s', (task, onExpiry, onDeath, expected) => {
    expect(decideExpiry(task, { onExpiry, onDeath })).toBe(expected);
  });
});
