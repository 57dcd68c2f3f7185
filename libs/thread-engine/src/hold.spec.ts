import { describe, expect, it } from '@jest/globals';
import {
  decideDeathHold,
  decideRequestedHold,
  hasExpired,
  type Hold,
  isSelectedHold,
  undoHold,
  undoRelease,
} from './hold.js';

const manual: Hold = { reason: 'audit', heldAtMs: 100, untilMs: 500, deadTaskId: null };
const ofDeath: Hold = { reason: 'task 7 died: Timeout', heldAtMs: 100, untilMs: null, deadTaskId: '7' };

describe('A hold', () => {
  it('expires at its time, and never without one', () => {
    expect([hasExpired(manual, 499), hasExpired(manual, 500), hasExpired(ofDeath, 500)]).toEqual([
      false,
      true,
      false,
    ]);
  });

  it('begins now, and later than the hold that it replaces', () => {
    expect(decideRequestedHold(null, manual, 100)).toEqual(manual);
    expect(decideRequestedHold(manual, manual, 100)).toEqual({ ...manual, heldAtMs: 101 });
    expect(decideRequestedHold(manual, manual, 200)).toEqual({ ...manual, heldAtMs: 200 });
  });

  it('does not replace the hold of a death', () => {
    expect(decideRequestedHold(ofDeath, manual, 200)).toBeNull();
  });

  it('follows a death only if the queue asks for it', () => {
    expect(decideDeathHold('hold', { id: '7', type: 'Timeout' }, 100)).toEqual(ofDeath);
    expect(decideDeathHold('hold', { id: '7', type: null }, 100)?.reason).toBe('task 7 died');
    expect(decideDeathHold('advance', { id: '7', type: null }, 100)).toBeNull();
  });
});

describe('An operation on holds', () => {
  const later = { ...manual, heldAtMs: 101 };

  it('ends only the hold that it selected', () => {
    expect([manual, later, ofDeath, null].map((present) => isSelectedHold(present, manual))).toEqual([
      true,
      false,
      false,
      false,
    ]);
  });

  it('undoes only the hold that it made', () => {
    expect([manual, later, ofDeath, null].map((present) => undoHold(present, manual))).toEqual([
      null,
      later,
      ofDeath,
      null,
    ]);
  });

  it('undoes nothing in a thread that it did not change', () => {
    expect([manual, null].map((present) => undoHold(present, undefined))).toEqual([manual, null]);
    expect(undoRelease(null, undefined, { nowMs: 200, isReplaced: false })).toBeNull();
  });

  it('brings a released hold back, unless it has expired, its task was restarted or the thread is held', () => {
    const facts = { nowMs: 200, isReplaced: false };
    expect(undoRelease(null, manual, facts)).toBe(manual);
    expect(undoRelease(null, manual, { ...facts, nowMs: 500 })).toBeNull();
    expect(undoRelease(null, ofDeath, { ...facts, isReplaced: true })).toBeNull();
    expect(undoRelease(later, manual, facts)).toBe(later);
  });
});
