import { expect, it } from '@jest/globals';
import { countProblems, describeQueues, listedQueuesOf, writeOutagesOf } from './problem-count.js';

it('counts refused writes and a stall of commits as a problem, although no queue has one', () => {
  const none = { items: [], more: 0, complete: true };
  expect(countProblems(none)).toMatchObject({ isHealthy: true, problemsText: 'No problems' });
  for (const outage of ['writesRefused', 'commitStall']) {
    const problems = { ...none, [outage]: { message: 'Writes fail.' } };
    expect(countProblems(problems)).toMatchObject({ isHealthy: false, problemsText: '1 problem' });
    expect(writeOutagesOf(problems)).toEqual(['Writes fail.']);
  }
});

const waitIn = (queue: string, ready: number) => ({
  kind: 'long-wait',
  severity: 'warning',
  queue,
  numbers: { ready },
});
const cut = { items: [waitIn('few', 1), waitIn('many', 9)], more: 700, complete: true };

it('takes the numbers and the order of a list that is cut from the service', () => {
  const problems = {
    ...cut,
    overall: { problems: 600, notes: 3, queues: 455, worstQueues: ['few', 'many'] },
  };
  expect(countProblems(problems)).toMatchObject({ problemsText: '600 problems', notesText: 'and 3 notes' });
  expect(listedQueuesOf(problems).map(({ queue }) => queue)).toEqual(['few', 'many']);
  expect(describeQueues(problems, 2)).toBe('455 queues, the worst 2 first');
});
