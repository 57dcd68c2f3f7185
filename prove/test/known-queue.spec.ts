import { describe, expect, it } from '@jest/globals';
import { KnownQueue } from '../src/checker/known-queue.js';

/** A task for each letter, which is its key. A dash has no key, and a capital letter is urgent. */
const queueOf = (keys: string, { slots = Infinity, delayedIds = [] as number[] } = {}) => {
  const known = new KnownQueue('q', slots);
  known.add(
    keys.split('').map((key, index) => ({
      id: String(index + 1),
      type: 'mail',
      limitKey: key === '-' ? null : key.toLowerCase(),
      priority: /[A-Z]/.test(key) ? 1 : 5,
      scheduledAtMs: 0,
      mayBeMissedUntilMs: delayedIds.includes(index + 1) ? 100 : 0,
    })),
  );
  const take = (ids: number[], more = {}) =>
    known.take({ replica: 0, startedAtMs: 1, max: ids.length, ids: ids.map(String), ...more })?.text;
  return { known, take };
};

describe('The order of a queue with one caller', () => {
  it('accepts the keys in any order, and tasks without a key between them', () => {
    expect(queueOf('aab--').take([3, 4, 1, 5, 2], { max: 9 })).toBeUndefined();
  });

  it.each([
    ['aB', [1], {}, /before the more urgent task 2/],
    ['aab', [2], {}, /before the earlier task 1/],
    ['aaaab', [1, 2, 3, 4], {}, /task 4 .* out of turn, in place of task 5/],
    ['ab-', [1, 2], {}, /task 2 .* out of turn, in place of task 3/],
    ['aa', [1], { max: 2 }, /1 of 2 tasks, and not task 2/],
    ['a', [1], { types: ['bill'] }, /against its types/],
    ['a', [1, 1], {}, /was not ready/],
  ])('finds the fault if %s is handed out as %j with %j', (keys, ids, more, text) => {
    expect(queueOf(keys).take(ids, more)).toMatch(text);
  });

  it('knows the slots and the pauses of keys', () => {
    expect(queueOf('aa', { slots: 1 }).take([1], { max: 2 })).toBeUndefined();
    expect(queueOf('aa', { slots: 1 }).take([1, 2])).toMatch(/slots of its key/);
    const { known, take } = queueOf('a');
    known.paused.add('a');
    expect(take([1])).toMatch(/was paused/);
  });

  it('lets tasks without a key go first only while the queue may have no lane', () => {
    expect(queueOf('--a', { delayedIds: [3] }).take([1, 2, 3])).toBeUndefined();
    expect(queueOf('--ab', { delayedIds: [3] }).take([1, 2, 3])).toMatch(/out of turn/);
  });

  it.each([
    [400, expect.stringMatching(/before the earlier/)],
    [500, undefined],
  ])('judges a missed task behind %i delayed tasks of another key', (length, text) => {
    const delayedIds = Array.from({ length: length + 1 }, (_, index) => index + 1);
    expect(queueOf(`${'b'.repeat(length)}aa`, { delayedIds }).take([length + 2])).toEqual(text);
  });

  it('counts the rounds of each replica apart', () => {
    const { take } = queueOf('---a');
    expect([take([1]), take([2], { replica: 1 })]).toEqual([undefined, undefined]);
    expect(take([3])).toMatch(/out of turn/);
  });

  it('lets claims miss a delayed task behind many without a key, but only for a time and within its priority', () => {
    const behind = (keys: string) => queueOf('-'.repeat(20) + keys, { delayedIds: [21] });
    expect(behind('aa').take([22])).toBeUndefined();
    expect(behind('aa').take([22], { startedAtMs: 101 })).toMatch(/before the earlier task 21/);
    expect(behind('Aa').take([22])).toMatch(/before the more urgent task 21/);
  });
});
