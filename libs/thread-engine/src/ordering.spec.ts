import { describe, expect, it } from '@jest/globals';
import { compareMembers, compareTaskIds, scheduleRetryInFront } from './ordering.js';

describe('The order of members', () => {
  it.each([
    ['9', '10'],
    ['99', '100'],
    ['7', '8'],
    ['9007199254740992', '9007199254740993'],
  ])('compares ids as numbers: %s before %s', (smaller, larger) => {
    expect(compareTaskIds(smaller, larger)).toBeLessThan(0);
    expect(compareTaskIds(larger, smaller)).toBeGreaterThan(0);
    expect(compareTaskIds(smaller, smaller)).toBe(0);
  });

  it('compares times before ids (R2)', () => {
    const early = { id: '10', scheduledAtMs: 1 };
    const late = { id: '9', scheduledAtMs: 2 };
    expect(compareMembers(early, late)).toBeLessThan(0);
    expect(compareMembers(late, early)).toBeGreaterThan(0);
    expect(compareMembers(late, { ...early, scheduledAtMs: 2 })).toBeLessThan(0);
  });
});

describe('R23: a retry in front at the time 10', () => {
  it.each([
    [5, null, 5],
    [99, null, 10],
    [99, 3, 10],
    [5, 10, 5],
    [99, 11, 11],
  ])('of a task for %p, requested for %p, is scheduled at %p', (scheduledAtMs, requestedAtMs, expected) => {
    expect(scheduleRetryInFront(requestedAtMs, { id: '1', scheduledAtMs }, 10)).toBe(expected);
  });
});
