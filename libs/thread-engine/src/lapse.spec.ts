import { describe, expect, it } from '@jest/globals';
import { admitSuspects, decideLapse, isSuspect, lapsesAfter, shareOut } from './lapse.js';

/** Capital letters are suspects. */
const tasksOf = (names) => Array.from(names, (id) => ({ id, lapses: /[A-Z]/.test(id) ? 2 : 1 }));
const namesOf = (tasks) => tasks.map(({ id }) => id).join('');

describe('A lapse', () => {
  const silent = { isWorkerSilent: true, message: expect.stringContaining('without a word') };
  const overrun = { isWorkerSilent: false, message: expect.stringContaining('maxRunMs of its queue, 50 ms') };

  it.each([
    [0, 1_000, silent],
    [50, 149, silent],
    [50, 150, overrun],
    [50, 400, overrun],
  ])(
    'R7: with a maxRunMs of %i, of a lease from 100 to %i, has its cause',
    (maxRunMs, expiresAtMs, lapse) => {
      expect(decideLapse({ startedAtMs: 100, expiresAtMs }, maxRunMs)).toEqual(lapse);
    },
  );

  it('R33: makes a suspect if it is the second in a row', () => {
    expect([0, 1, 2].map((lapses) => lapsesAfter({ lapses }, true))).toEqual([1, 2, 2]);
    expect([0, 1, 2].map((lapses) => lapsesAfter({ lapses }, false))).toEqual([0, 0, 0]);
    expect([0, 1, 2].map((lapses) => isSuspect({ lapses }))).toEqual([false, false, true]);
  });
});

describe('R33: a claim', () => {
  it.each([
    [0, 'ad'],
    [1, 'aBd'],
    [2, 'aBCd'],
    [9, 'aBCdE'],
  ])('for %i free workers admits %s', (count, admitted) => {
    expect(namesOf(admitSuspects(tasksOf('aBCdE'), count))).toBe(admitted);
  });

  it.each([
    ['abcd', 'x2 y1 z3', '', ['ab', 'c', 'd']],
    ['abC', 'x2 y1', 'x', ['aC', 'b']],
    ['Abc', 'x2 y1', 'y', ['bc', 'A']],
    ['AbCd', 'x2 y2', 'xy', ['Ab', 'Cd']],
    ['ABc', 'x1 x1 y1', 'xy', ['A', 'c', 'B']],
    ['ABc', 'x3', 'x', ['Ac']],
    ['abc', 'x2 y2', 'xy', ['ab', 'c']],
  ])('shares %s among %s, of whom "%s" are free', (tasks, callers, free, shares) => {
    const requests = callers.split(' ').map(([workerId, max]) => ({ workerId, max: Number(max) }));
    expect(shareOut(tasksOf(tasks), requests, Array.from(free)).map(namesOf)).toEqual(shares);
  });
});
