import { expect, it } from '@jest/globals';
import { headlineOf } from './problem-headline.js';

it.each([
  [
    'An error is rising: 32 dead tasks · HTTP_401',
    { kind: 'rising-error', numbers: { recentDeaths: 92, deadTasks: 32 }, headline: 'HTTP_401' },
  ],
  [
    'An error is rising: 32 dead tasks · 503 · Clearing is closed · Unavailable',
    {
      kind: 'rising-error',
      numbers: { deadTasks: 32 },
      headline: '503 · Clearing is closed',
      errorType: 'org.acme.HttpException$Unavailable',
      message: 'x Last error: y',
    },
  ],
  ['19 threads are held: by dead tasks', { kind: 'held-threads', numbers: { threads: 19, deaths: 19 } }],
  [
    'Threads are blocked: at least 900 tasks wait behind a hold in shipping',
    {
      kind: 'blocked-thread',
      numbers: { threads: 30, waiting: 900 },
      blockedBy: 'a hold in shipping',
      isAtLeast: true,
    },
  ],
  [
    'Falls behind: 41 tasks wait, most with the key acme',
    { kind: 'falling-behind', numbers: { backlog: 41, keyBacklog: 30 }, limitKey: 'acme' },
  ],
  [
    'Tasks start late: about 90,000 tasks wait, many with the key acme',
    {
      kind: 'long-wait',
      numbers: { backlog: 90_000, keyBacklog: 5_000 },
      limitKey: 'acme',
      isEstimate: true,
    },
  ],
  [
    'An operation has stopped: 8 left',
    { kind: 'stopped-operation', numbers: { pending: 50, pendingInQueue: 8 } },
  ],
])('A headline has one figure: %s', (expected, problem) => {
  const { title, detail } = headlineOf({ message: '', ...problem });
  expect(`${title}: ${detail}`).toBe(expected);
});
