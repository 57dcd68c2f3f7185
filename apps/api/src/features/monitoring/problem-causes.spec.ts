import { expect, it } from '@jest/globals';
import { foldProblems } from '@spool/contracts';
import { mostTelling, withCauses } from './problem-causes.js';

const problem = (kind: string, given = {}) => ({
  kind,
  severity: 'warning',
  since: '2026-11-30T12:00:00.000Z',
  queue: 'orders',
  subject: { id: 'orders' },
  numbers: {},
  ...given,
});
const facts = { queues: [], stalls: [], errors: [] };
const retry = (id: number) =>
  problem('blocked-thread', { severity: 'critical', subject: { id }, numbers: { dueInMs: 1 } });
const hung = (id: number) => problem('blocked-thread', { subject: { id }, numbers: { heldMs: 1 } });
const [breaker, failing, wait] = ['open-breaker', 'failing-attempts', 'long-wait'].map((kind) =>
  problem(kind),
);

it.each([
  [[retry(1), retry(2), failing], ['critical failing-attempts +2']],
  [[breaker, failing, problem('dead-tasks')], ['warning open-breaker +2']],
  [[hung(1), hung(2), problem('long-lease')], ['warning blocked-thread +2']],
  [[wait, problem('expired-tasks')], ['warning long-wait +1']],
  [
    [failing, wait],
    ['warning failing-attempts +0', 'warning long-wait +0'],
  ],
  [
    [failing, hung(1)],
    ['warning failing-attempts +0', 'warning blocked-thread +0'],
  ],
  [
    [breaker, { ...failing, queue: 'mail' }],
    ['warning open-breaker +0', 'warning failing-attempts +0'],
  ],
  [
    [breaker, problem('dead-tasks', { since: '2026-11-29T12:00:00.000Z' })],
    ['warning open-breaker +0', 'warning dead-tasks +0'],
  ],
])('Problems are folded only under their cause, which gets the worst severity: %#', (problems, expected) => {
  const folds = foldProblems(withCauses(problems, facts));
  expect(folds.map((fold) => `${fold.severity} ${fold.problem.kind} +${fold.related.length}`)).toEqual(
    expected,
  );
});

it('A list that is too long keeps the causes, and the problems of other queues', () => {
  const problems = [retry(1), retry(2), retry(3), failing, { ...wait, queue: 'mail' }];
  expect(mostTelling(withCauses(problems, facts), 3)).toMatchObject([
    retry(1),
    { folded: 3 },
    { queue: 'mail' },
  ]);
});

it('A list that is too long keeps the worst problem of each queue', () => {
  const rising = (recentDeaths: number) => problem('rising-error', { numbers: { recentDeaths } });
  const elsewhere = { ...wait, queue: 'mail' };
  expect(mostTelling([rising(3), rising(4), rising(90), elsewhere], 2)).toEqual([rising(90), elsewhere]);
});
