import { describe, expect, it } from '@jest/globals';
import { fillUntilSlow } from '../src/faults/dead-entries.js';
import { awaitBookmarks, judgeBookmarks } from '../src/faults/open-snapshot.js';
import { reasonUndecided, verdictOf } from '../src/stage.js';

/** Fills queues whose reads take so many milliseconds for each 10,000 tasks that have passed. */
const fill = async (costs: Record<string, number>) => {
  const passed: Record<string, number> = {};
  const filler = {
    pass: async (queue: string, count: number) => void (passed[queue] = (passed[queue] ?? 0) + count),
    timeRead: async (queue: string) => (costs[queue] * passed[queue]) / 10_000,
  };
  return { passed, ...(await fillUntilSlow(filler, Object.keys(costs))) };
};

describe('The dead entries under a snapshot', () => {
  it('are those of 20,000 tasks on a slow machine', async () => {
    expect(await fill({ plain: 5 })).toMatchObject({ passed: { plain: 20_000 }, areReadsSlow: true });
  });

  it('grow on a fast machine until the reads of each queue are slow', async () => {
    expect(await fill({ plain: 1, fair: 0.5 })).toEqual({
      passed: { plain: 30_000, fair: 60_000 },
      areReadsSlow: true,
      summary: '3.0 ms in the queue plain, after 30,000 tasks',
    });
  });

  it('stop growing if the reads of a queue never become slow', async () => {
    expect(await fill({ plain: 5, fair: 0.01 })).toEqual({
      passed: { plain: 20_000, fair: 200_000 },
      areReadsSlow: false,
      summary: '0.2 ms in the queue fair, after 200,000 tasks',
    });
  });
});

describe('The wait for bookmarks', () => {
  /** Each replica has read from a bookmark before, and its counter grows by its step with each look. */
  const replicas = (steps: number[]) => {
    const counts = steps.map(() => 7);
    return { indexes: [...steps.keys()], metricOf: async (index: number) => (counts[index] += steps[index]) };
  };

  it('ends when the counter of every replica has grown', async () => {
    expect(await awaitBookmarks(replicas([1, 2, 3]), Infinity)).toEqual([]);
  });

  it('names the replicas whose counters stand still', async () => {
    expect(await awaitBookmarks(replicas([0, 1, 0]), 0)).toEqual([0, 2]);
  });
});

describe('The verdict on bookmarks', () => {
  const stage = { minOperations: 0 };
  const judge = (unused: number[], areReadsSlow: boolean) => ({
    counts: {},
    ...judgeBookmarks(unused, 'the hot threads', { areReadsSlow, summary: '0.3 ms' }),
  });

  it.each([
    ['held', 'every replica uses one for slow reads', [], true],
    ['held', 'every replica uses one, although reads were quick before the traffic', [], false],
    ['broken', 'a replica uses none for slow reads', [1], true],
    ['undecided', 'a replica uses none for quick reads', [1], false],
  ])('is "%s" if %s', (verdict, _, unused, areReadsSlow) => {
    expect(verdictOf(stage, judge(unused, areReadsSlow))).toBe(verdict);
  });

  it('says why it is undecided', () => {
    expect(reasonUndecided(stage, judge([1], false))).toBe(
      'replica 2 started no read at a bookmark during the hot threads, but reads stayed quick (0.3 ms)',
    );
  });

  it('is "broken" for another finding, however quick the reads are', () => {
    const findings = [{ rule: 'R1', text: 'two at once' }];
    expect(verdictOf(stage, { ...judge([1], false), findings })).toBe('broken');
  });
});
