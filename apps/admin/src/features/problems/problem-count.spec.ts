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

it('puts what blocks other tasks first among the queues with the same harm', () => {
  const problem = (queue: string, kind: string, severity: string, numbers: object) => ({
    kind,
    severity,
    queue,
    numbers,
    subject: { id: queue },
  });
  const items = [
    problem('emails', 'rising-error', 'critical', { recentDeaths: 15 }),
    problem('shipping', 'rising-error', 'critical', { recentDeaths: 9 }),
    problem('shipping', 'held-threads', 'critical', { threads: 7, deaths: 7 }),
    problem('payments', 'dead-tasks', 'critical', { recentDeaths: 5 }),
    problem('reports', 'dead-tasks', 'warning', { deadTasks: 40 }),
    problem('imports', 'blocked-join', 'warning', { deadTasks: 1 }),
    problem('legal', 'held-threads', 'info', { threads: 90 }),
  ];
  const groups = listedQueuesOf({ items, more: 0, complete: true });
  expect(groups.map(({ queue }) => queue)).toEqual([
    'payments',
    'shipping',
    'emails',
    'imports',
    'reports',
    'legal',
  ]);
  expect(groups[1].lines[0].problem.kind).toBe('held-threads');
});
