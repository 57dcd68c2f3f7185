import { describe, expect, it } from '@jest/globals';
import { decideLineStart } from './line-start.js';

describe('the start of a line', () => {
  it.each([
    ['is the earliest arrival in a new thread', { startMs: Infinity, enteredAtMs: [30, 20, 40] }, 20],
    ['stays when members enter behind it', { startMs: 10, enteredAtMs: [30] }, 10],
    ['stays when members only leave', { startMs: 10, enteredAtMs: [] }, 10],
    ['goes back for a member that enters before it', { startMs: 10, enteredAtMs: [30, 5] }, 5],
    ['stays unknown while members enter', { startMs: null, enteredAtMs: [5] }, null],
    ['moves up to the earliest member', { startMs: 10, enteredAtMs: [30], earliestAtMs: 20 }, 20],
    ['is known again with the earliest member', { startMs: null, enteredAtMs: [], earliestAtMs: 0 }, 0],
  ])('%s', (_, change, expected) => {
    expect(decideLineStart(change)).toBe(expected);
  });
});
