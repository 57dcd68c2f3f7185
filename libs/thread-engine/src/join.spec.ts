import { expect, it } from '@jest/globals';
import { isJoinOver } from './join.js';

it.each([
  [0, 0, false, true],
  [0, 0, true, true],
  [0, 2, false, true],
  [0, 2, true, false],
  [1, 0, false, false],
  [1, 0, true, false],
])(
  'a join with %d live tasks and %d in the DLQ, waitForDead %s, is over: %s',
  (live, inDlq, waitsForDead, isOver) => {
    expect(isJoinOver({ live, inDlq, waitsForDead })).toBe(isOver);
  },
);
