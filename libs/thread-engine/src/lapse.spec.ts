import { describe, expect, it } from '@jest/globals';
import {
  deliverySignOf,
  isIsolated,
  isSuspect,
  lapseMessage,
  lapsesAfter,
  roomAfter,
  roomBeside,
  shareOut,
  waitingSuspects,
} from './lapse.js';

/** Capital letters are suspects, and digits are isolated suspects. */
const tasksOf = (names) =>
  Array.from(names, (id) => {
    const lapses = /\d/.test(id) ? 4 : /[A-Z]/.test(id) ? 2 : 1;
    return { id, lapses, attempt: lapses, maxAttempts: 9 };
  });
const namesOf = (tasks) => tasks.map(({ id }) => id).join('');

describe('A lapse', () => {
  const atLimit = 'The worker crashed, or the attempt took longer than the maxRunMs of its queue, 50 ms.';

  it.each([
    [0, 1_000, 'without a word'],
    [50, 149, 'without a word'],
    [50, 150, atLimit],
    [50, 400, atLimit],
  ])(
    'R7: with a maxRunMs of %i, of a lease from 100 to %i, has its cause',
    (maxRunMs, expiresAtMs, cause) => {
      expect(lapseMessage({ startedAtMs: 100, expiresAtMs }, maxRunMs)).toContain(cause);
    },
  );

  it('R33: makes a suspect if it is the second in a row', () => {
    const after = (sign) => [0, 1, 3, 4].map((lapses) => lapsesAfter({ lapses }, sign));
    expect([after('lost'), after('alive'), after('unknown')]).toEqual([
      [1, 2, 4, 4],
      [0, 0, 0, 0],
      [0, 1, 3, 4],
    ]);
    expect([0, 1, 2].map((lapses) => isSuspect({ lapses }))).toEqual([false, false, true]);
  });

  it.each([
    [2, 2, 5, false],
    [3, 3, 5, false],
    [4, 4, 5, true],
    [4, 4, 25, true],
    [2, 2, 3, true],
    [2, 4, 5, true],
    [1, 1, 2, false],
  ])(
    'R33: number %i in a row, in attempt %i of %i, isolates the task: %s',
    (lapses, attempt, maxAttempts, is) => {
      expect(isIsolated({ lapses, attempt, maxAttempts })).toBe(is);
    },
  );

  it.each([
    ['CONNECTION_LOST', 'lost'],
    ['CONNECTION_FAILED', 'unknown'],
    ['TIMEOUT', 'unknown'],
    ['HTTP_502', 'unknown'],
    ['HTTP_503', 'unknown'],
    ['HTTP_522', 'unknown'],
    ['HTTP_599', 'unknown'],
    ['HTTP_525', 'alive'],
    ['LOCK_TIMEOUT', 'alive'],
    ['TIMEOUT_OF_PAYMENT', 'alive'],
    ['HTTP_500', 'alive'],
    ['HTTP_429', 'alive'],
  ])('R33: a push that fails with %s shows that its process is %s', (type, sign) => {
    expect(deliverySignOf(type)).toBe(sign);
  });
});

describe('R33: a claim', () => {
  it.each([
    [[], 'any'],
    [[{ lapses: 1, attempt: 5, maxAttempts: 5 }], 'any'],
    [[{ lapses: 3, attempt: 4, maxAttempts: 5 }], 'shared'],
    [[{ lapses: 2, attempt: 3, maxAttempts: 3 }], 'none'],
    [[{ lapses: 4, attempt: 5, maxAttempts: 9 }], 'none'],
  ])('finds beside %j the room "%s"', (held, room) => {
    expect(roomBeside(held)).toBe(room);
  });

  it.each([
    ['AB1C', 'any', '1C', 'shared'],
    ['1B', 'any', 'B', 'none'],
    ['1B', 'shared', '1B', null],
    ['AB', 'none', 'AB', null],
  ])('of the suspects %s with the room "%s" skips %s', (names, room, skipped, roomAfterFirst) => {
    const suspects = tasksOf(names);
    expect(namesOf(waitingSuspects(suspects, room))).toBe(skipped);
    expect(roomAfter(room, suspects[0])).toBe(roomAfterFirst);
  });

  it('gives no suspect to a holder whose room is unknown', () => {
    expect(shareOut(tasksOf('Ab'), [{ holder: 'x', max: 2 }], new Map()).map(namesOf)).toEqual(['b']);
  });

  it.each([
    ['abcd', 'x2 y1 z3', {}, ['ab', 'c', 'd']],
    ['abC', 'x2 y1', { x: 'any' }, ['aC', 'b']],
    ['Abc', 'x2 y1', { x: 'none', y: 'shared' }, ['bc', 'A']],
    ['ABCd', 'x2 x2', { x: 'any' }, ['AB', 'Cd']],
    ['1b2d', 'x2 y2', { x: 'any', y: 'any' }, ['1b', '2d']],
    ['12c', 'x1 x1 y1', { x: 'any', y: 'any' }, ['1', 'c', '2']],
    ['1Bc', 'x3', { x: 'any' }, ['1c']],
    ['A1Bc', 'x4', { x: 'any' }, ['Ac']],
    ['1Bc', 'x3', { x: 'shared' }, ['c']],
    ['1Bc', 'x2 y1 z1', { x: 'shared', y: 'any', z: 'shared' }, ['c', '1', 'B']],
  ])('shares %s among %s, with the rooms %j', (tasks, callers, rooms, shares) => {
    const requests = callers.split(' ').map(([holder, max]) => ({ holder, max: Number(max) }));
    expect(shareOut(tasksOf(tasks), requests, new Map(Object.entries(rooms))).map(namesOf)).toEqual(shares);
  });
});
