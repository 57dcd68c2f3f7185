import { describe, expect, it } from '@jest/globals';
import {
  checkExpiry,
  checkStrictThread,
  type ExpiryRecord,
  type Start,
} from '../src/checker/expiry-checks.js';
import type { Finding } from '../src/history.js';

const start = (token: number, atMs = 0, isReserved = false): Start => ({ token, atMs, isReserved });
const task = (id: string, facts: Partial<ExpiryRecord>): ExpiryRecord => ({
  id,
  expiresAtMs: 2_000,
  starts: [],
  leftAtMs: null,
  laterStarts: [],
  hasCompleted: true,
  ...facts,
});
const textsOf = (findings: readonly Finding[]): string[] =>
  findings.map(({ rule, text }) => `${rule}: ${text}`);

describe('the checks of expiry', () => {
  it('accept the last instants of a dequeue and a reservation, and the first of an expiry', () => {
    expect(
      checkExpiry(task('1', { starts: [start(1, 899, true), start(2, 1_999)], leftAtMs: 2_000 })),
    ).toEqual([]);
  });

  it.each([
    [{ starts: [start(1, 2_000)] }, 'E1: task 1 was dequeued 0 ms after its expiry'],
    [{ starts: [start(1, 900, true)] }, 'E1: task 1 was reserved 1100 ms before its expiry'],
    [{ leftAtMs: 1_999 }, 'E2: task 1 left 1 ms before its expiry'],
  ])('find case %#, which is one millisecond beyond', (facts, text) => {
    expect(textsOf(checkExpiry(task('1', facts)))).toEqual([text]);
  });

  it('let only a queue that cancels leave out a member', () => {
    const members = [task('1', { leftAtMs: 2_000, hasCompleted: false }), task('2', { starts: [start(1)] })];
    expect(checkStrictThread(members, true)).toEqual([]);
    expect(textsOf(checkStrictThread(members, false))).toEqual([
      'E4: a strict thread skipped task 1, which never completed',
    ]);
  });

  it('find a restart that runs after its successor', () => {
    const second = task('2', { starts: [start(5)] });
    expect(checkStrictThread([task('1', { laterStarts: [start(4)] }), second], false)).toEqual([]);
    expect(textsOf(checkStrictThread([task('1', { laterStarts: [start(6)] }), second], false))).toEqual([
      'E4: a strict thread skipped task 1, which ran after task 2',
    ]);
  });
});
