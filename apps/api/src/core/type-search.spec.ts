import { describe, expect, it } from '@jest/globals';
import type { ReadyPosition } from '@spool/thread-engine';
import { firstPosition, type ReadyStep } from '../store/ready-index.js';
import { TypeSearch } from './type-search.js';

const queueId = 7;
const stepMs = 5;

interface Seen {
  readonly types: Record<string, number>;
  readonly end: ReadyPosition | null;
}

/** A search whose steps see these types in turn, each in 5 ms. */
const setUp = (...answers: Seen[]) => {
  const clock = { nowMs: 0 };
  const after: ReadyPosition[] = [];
  const search = new TypeSearch();
  const read = (step: ReadyStep) => {
    after.push(step.after);
    clock.nowMs += stepMs;
    const { types, end } = answers[after.length - 1] ?? { types: {}, end: null };
    const seen = new Map(Object.entries(types));
    return Promise.resolve({ types: seen, end, lastRank: Math.max(0, ...seen.values()) });
  };
  const step = async () => [...(await search.step(queueId, read, () => clock.nowMs))];
  return { clock, after, step };
};

const at = (rank: number): ReadyPosition => ({ rank, id: '3' });

describe('A search for the types of ready tasks', () => {
  it('walks in steps, and looks behind the last task that it saw', async () => {
    const { after, step } = setUp(
      { types: { mail: 100 }, end: at(150) },
      { types: { fax: 170 }, end: null },
      { types: { mail: 160 }, end: null },
    );
    expect(await step()).toEqual([['mail', 100]]);
    expect(await step()).toEqual([
      ['fax', 170],
      ['mail', 160],
    ]);
    expect(after).toEqual([firstPosition, { rank: 100, id: '0' }, at(150)]);
  });

  it('rests after a walk for twenty times its duration, and only looks behind the last task meanwhile', async () => {
    const { clock, after, step } = setUp(
      { types: { mail: 100 }, end: null },
      { types: { fax: 200 }, end: null },
      { types: {}, end: null },
    );
    await step();
    expect(await step()).toEqual([['fax', 200]]);
    expect(after).toEqual([firstPosition, { rank: 100, id: '0' }]);
    clock.nowMs = stepMs + 20 * stepMs;
    await step();
    expect(after.at(-1)).toEqual(firstPosition);
  });
});
