import { expect, it } from '@jest/globals';
import { countProblems, writeOutagesOf } from './problem-count.js';

it('counts refused writes and a stall of commits as a problem, although no queue has one', () => {
  const none = { items: [], more: 0, complete: true };
  expect(countProblems(none)).toMatchObject({ isHealthy: true, problemsText: 'No problems' });
  for (const outage of ['writesRefused', 'commitStall']) {
    const problems = { ...none, [outage]: { message: 'Writes fail.' } };
    expect(countProblems(problems)).toMatchObject({ isHealthy: false, problemsText: '1 problem' });
    expect(writeOutagesOf(problems)).toEqual(['Writes fail.']);
  }
});
