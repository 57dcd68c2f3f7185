import { describe, expect, it } from '@jest/globals';
import { checkJoin, type JoinRecord } from '../src/checker/join-checks.js';

const counts = { live: 0, completed: 3, dead: 1, removed: 1 };
const final = { id: '9', counts, receivedAtMs: 100 };
const join: JoinRecord = {
  id: '1',
  waitsForDead: false,
  size: 5,
  removed: 1,
  completed: 3,
  lastAskedAtMs: 90,
  finals: [final, { ...final, receivedAtMs: 200 }],
  shown: { taskId: '9', counts },
};

const wrong: readonly [title: string, change: Partial<JoinRecord>, finding: RegExp][] = [
  ['no final task', { finals: [] }, /^J2: join 1 never ended/],
  ['two final tasks', { finals: [final, { ...final, id: '10' }] }, /^J2: .* more than once/],
  ['a task after the final task', { lastAskedAtMs: 101 }, /^J1: .* ended early/],
  ['a follow-up that was not counted', { size: 6 }, /^J1: .* ended early/],
  ['a dead task that was not awaited', { waitsForDead: true }, /^J3: .* did not wait/],
  ['a restart that joined after the end', { completed: 4 }, /^J3: .* instead of 0 live, 4 completed/],
  ['another task on the join', { shown: { taskId: '8', counts } }, /^J2: .* shows task 8/],
];

describe('the check of a join', () => {
  it('accepts a final task that runs twice', () => {
    expect(checkJoin(join)).toEqual([]);
  });

  it.each(wrong)('finds %s', (_title, change, finding) => {
    const findings = checkJoin({ ...join, ...change }).map(({ rule, text }) => `${rule}: ${text}`);
    expect(findings).toEqual([expect.stringMatching(finding)]);
  });
});
