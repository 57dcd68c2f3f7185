import { describe, expect, it } from '@jest/globals';
import { newInstallation, type Queue } from './installation.js';
import { perform } from './model.js';
import { changeOverride } from './overrides.js';

const keyA = { queue: 'q', limitKey: 'a' };

/** A queue with a task for each letter, which is its key. */
const modelOf = (keys: string, settings: Partial<Queue> = {}, threadId: string | null = null) => {
  const model = newInstallation([{ ...settings, name: 'q' }]);
  const tasks = keys.split('').map((limitKey) => ({ queue: 'q', threadId, limitKey }));
  perform(model, { kind: 'enqueue', tasks }, 0);
  const take = () =>
    perform(model, { kind: 'dequeue', queue: 'q', max: 9, workerId: 'w', lookahead: 9 }, 1).map(
      ({ id }) => id,
    );
  return { model, take };
};

describe('Overrides', () => {
  it('L10: a paused key is passed, and keeps its own limits', () => {
    const { model, take } = modelOf('aab');
    changeOverride(model, keyA, { maxInProgress: 1 });
    changeOverride(model, keyA, { isPaused: true });
    expect(take()).toEqual([3]);
    changeOverride(model, keyA, { isPaused: false });
    expect(take()).toEqual([1]);
  });

  it('L4: a paused head keeps its thread back', () => {
    const { model, take } = modelOf('ab', {}, 'T');
    changeOverride(model, keyA, { isPaused: true });
    expect(take()).toEqual([]);
  });

  it.each([
    [false, [2]],
    [true, []],
  ])('A5: with isPaused %s, the reservation is %j', (isPaused, reservedIds) => {
    const { model, take } = modelOf('aa', { lookahead: 2 }, 'T');
    take();
    changeOverride(model, keyA, { isPaused });
    const items = [{ verb: 'running', id: 1, token: 1 } as const];
    expect(perform(model, { kind: 'report', items }, 2)).toMatchObject([{ reservedIds }]);
  });

  it('L11: own slots replace perKey in both directions, within the slots of the queue', () => {
    const { model, take } = modelOf('aaaabbcc', {
      limits: { maxInProgress: 5, perKey: { maxInProgress: 2 } },
    });
    changeOverride(model, keyA, { maxInProgress: 3 });
    changeOverride(model, { queue: 'q', limitKey: 'b' }, { maxInProgress: 1 });
    expect(take()).toEqual([1, 5, 7, 2, 8]);
    perform(model, { kind: 'delete', ids: [7, 8] }, 1);
    expect(take()).toEqual([3]);
  });
});
