import { expect, it } from '@jest/globals';
import { Ledger } from '../ledger.js';
import { TaskGenerator } from '../task.js';
import { WorkerRecords } from './worker-records.js';

it.each([
  ['taken 1, released 1, taken 2, started 2', true],
  ['taken 1, taken 2, released 1, started 2', true],
  ['taken 1, taken 2, released 2, released 1', true],
  ['taken 1, taken 2, started 2', false],
  ['taken 1, taken 2, started 1, released 1', false],
  ['taken 1, started 1, taken 2, released 1', false],
])('Two leases of a task with the events "%s" are correct: %s', (events, isCorrect) => {
  const ledger = new Ledger({ isOrdered: true });
  const records = new WorkerRecords(ledger);
  const task = new TaskGenerator().next('thread');
  for (const [event, token] of events.split(', ').map((text) => text.split(' '))) records[event](task, token);
  expect(!records.hasDoubleLease && ledger.violations(0).length === 0).toBe(isCorrect);
});
