// @nightly It searches every interleaving of small histories.
import { describe, expect, it } from '@jest/globals';
import type { Command } from '@spool/oracle/commands.js';
import {
  earliestMs,
  emptyWorld,
  hotThread,
  hotWorld,
  search,
  searchedQueue,
  type SearchReport,
  type SearchSpace,
  showCounterexample,
  startMs,
  step,
  type World,
} from './search.js';

const testTimeoutMs = 300_000;
const twoThreads: SearchSpace = { threadIds: ['A', 'B'], tasksPerThread: 3, workers: 2 };

function expectAgreement(name: string, report: SearchReport): void {
  process.stdout.write(
    `${name}: ${report.states} states, ${report.transitions} transitions, depth ${report.depth}\n`,
  );
  expect(showCounterexample(report.counterexample)).toBe('none');
}

/** Both threads full with past, present and future members, and both workers busy. */
function fullWorld(): World {
  const start = emptyWorld([searchedQueue], startMs);
  const tasks = twoThreads.threadIds.flatMap((threadId) => [
    { queue: 'q', threadId },
    { queue: 'q', threadId, scheduledAtMs: earliestMs },
    { queue: 'q', threadId, scheduledAtMs: startMs + 1 },
  ]);
  const commands: Command[] = [
    { kind: 'enqueue', tasks },
    { kind: 'dequeue', queue: 'q', max: 2, workerId: 'worker' },
  ];
  return commands.reduce((world, command) => {
    const { world: next, differences } = step(world, command, startMs);
    expect(differences).toEqual([]);
    return next;
  }, start);
}

describe('engine and model agree on results and states, and every rule holds,', () => {
  it(
    'from an empty installation, in every interleaving of 2 threads, 3 tasks each and 2 workers',
    () => expectAgreement('2 × 3 × 2', search(emptyWorld([searchedQueue], startMs), twoThreads, 5)),
    testTimeoutMs,
  );

  it(
    'from 2 full threads with both workers busy',
    () => expectAgreement('2 × 3 × 2, full', search(fullWorld(), twoThreads, 3)),
    testTimeoutMs,
  );

  it(
    'deeper in a single thread of 3 tasks',
    () => {
      const space = { threadIds: ['A'], tasksPerThread: 3, workers: 2 };
      expectAgreement('1 × 3 × 2', search(emptyWorld([searchedQueue], startMs), space, 7));
    },
    testTimeoutMs,
  );

  it(
    'from a thread whose lease reserves members',
    () => expectAgreement('1 × 4 × 2, lookahead', search(hotWorld(), hotThread, 4)),
    testTimeoutMs,
  );

  it(
    'in every state that a thread of 2 tasks can reach',
    () => {
      const space = { threadIds: ['A'], tasksPerThread: 2, workers: 2 };
      const report = search(emptyWorld([searchedQueue], startMs), space, Number.POSITIVE_INFINITY);
      expectAgreement('1 × 2 × 2, complete', report);
    },
    testTimeoutMs,
  );
});
