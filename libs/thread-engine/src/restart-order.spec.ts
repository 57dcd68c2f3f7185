import { describe, expect, it } from '@jest/globals';
import { compareFirstRuns, type FirstRun } from './restart-order.js';

const idsInOrder = (tasks: readonly FirstRun[]): string[] =>
  tasks.toSorted(compareFirstRuns).map(({ id }) => id);

describe('R29: the order of first runs', () => {
  const tasks = [
    { id: '50', firstToken: '9' },
    { id: '9', firstToken: '10' },
    { id: '10', firstToken: '10' },
    { id: '1', firstToken: '9007199254740993' },
    { id: '2', firstToken: null },
    { id: '11', firstToken: null },
  ];

  it.each([
    ['sorted', tasks],
    ['reversed', tasks.toReversed()],
  ])('goes by token as a number, then by id, in a %s list', (_name, given) => {
    expect(idsInOrder(given)).toEqual(['50', '9', '10', '1', '2', '11']);
  });
});
