import { describe, expect, it } from '@jest/globals';
import { mergeSummaries, noAttempts, summaryOfFailure } from './attempt-summary.js';

const hourMs = 3_600_000;
const failedAt = (atMs: number) =>
  summaryOfFailure({ taskId: String(atMs), atMs }, { key: 'a', type: null, message: 'Down' }, false);
const completedAt = (lastCompletedAtMs: number) => ({ ...noAttempts, lastCompletedAtMs });
const oneByOne = (summaries: ReturnType<typeof failedAt>[]) =>
  summaries.reduce((sum, one) => mergeSummaries([one, sum]), noAttempts).failures;

describe('A summary of attempts', () => {
  it('has the failures since the last completion, in whichever order they are merged', () => {
    const all = [failedAt(1), failedAt(2), completedAt(3), failedAt(4), failedAt(5)];
    for (const start of all.keys()) {
      const turned = [...all.slice(start), ...all.slice(0, start)];
      for (const order of [turned, turned.toReversed()])
        expect(oneByOne(order)).toMatchObject({
          streak: { count: 2, sinceMs: 4 },
          errors: [{ count: 4, firstAtMs: 1, taskId: '5' }],
        });
    }
  });

  it('counts more failures than it keeps', () => {
    const failures = oneByOne(Array.from({ length: 645 }, (_, index) => failedAt(index * 60_000)));
    expect(failures).toMatchObject({ streak: { count: 645, sinceMs: 0 }, latest: { length: 20 } });
  });

  it('starts over after an hour without a failure', () => {
    expect(oneByOne([failedAt(0), failedAt(1), failedAt(hourMs + 2)])).toMatchObject({
      streak: { count: 1, sinceMs: hourMs + 2 },
      errors: [{ count: 1 }],
    });
  });
});
