import { describe, expect, it } from '@jest/globals';
import type { Dequeue } from './commands.js';
import { newInstallation } from './installation.js';
import { perform } from './model.js';

/** A queue with a task for each letter, which is its key. A dash has no key, and a capital letter is urgent. */
const modelOf = (keys: string) => {
  const model = newInstallation([{ name: 'q' }]);
  const tasks = keys.split('').map((key) => ({
    queue: 'q',
    threadId: null,
    priority: /[A-Z]/.test(key) ? 1 : 5,
    ...(key !== '-' && { limitKey: key.toLowerCase() }),
  }));
  perform(model, { kind: 'enqueue', tasks }, 0);
  return (max: number, more: Partial<Dequeue> = {}) =>
    perform(model, { kind: 'dequeue', queue: 'q', max, workerId: 'w', ...more }, 1).map(({ id }) => id);
};

describe('R20: the rounds of the model', () => {
  it.each([
    ['aaabbc', [1, 4, 6, 2, 5, 3]],
    ['aaa', [1, 2, 3]],
    ['---aab', [1, 4, 2, 6, 3, 5]],
    ['aabAA', [4, 5, 1, 3, 2]],
  ])('starts the tasks of %s as %j, in one dequeue or in many', (keys, ids) => {
    expect(modelOf(keys)(9)).toEqual(ids);
    const take = modelOf(keys);
    expect(ids.flatMap(() => take(1))).toEqual(ids);
  });

  it('follows the service in the order of the keys', () => {
    expect(modelOf('aabbc')(5, { chosenIds: [5, 3, 1, 4, 2] })).toEqual([5, 3, 1, 4, 2]);
  });

  it.each([
    ['a later task of a key', 'aab', [2], [1]],
    ['a less urgent task', 'aB', [1], [2]],
    ['a fourth start of one key before a waiting key', 'aaaab', [1, 2, 3, 4], [1, 2, 3, 5]],
    ['two keyed tasks before a task without a key', 'ab-', [1, 2], [1, 3]],
    ['two tasks without a key before a keyed task', '--a', [1, 2], [1, 3]],
  ])('does not follow it to %s', (_, keys, chosenIds, ids) => {
    expect(modelOf(keys)(chosenIds.length, { chosenIds })).toEqual(ids);
  });

  it.each([{ replica: 'other' }, { types: [null] }])('has separate rounds for %j', (other) => {
    const take = modelOf('---a');
    expect([take(1), take(1, other), take(1)]).toEqual([[1], [2], [4]]);
  });
});
