import { describe, expect, it } from '@jest/globals';
import { checkoutOf } from '../support/builds.js';
import { compare } from './differences.js';

const seen = (...outcomes: string[]) =>
  outcomes.map((mail, index) => ({ build: `v${index + 1}`, outcomes: { mail } }));
const entry = { build: 'v2', reason: 'It is meant to wait.', outcomes: { mail: 'waits' } };
const unaccepted = expect.stringContaining('No entry with a reason accepts v1 -> v2: mail');
const stale = expect.stringContaining('matches no difference');

describe('The comparison of builds', () => {
  it('reports an accepted difference with its reason, and again for the newest build', () => {
    expect(compare(seen('runs', 'waits', 'waits'), [entry])).toEqual({
      problems: [],
      report: [
        'v1 -> v2: mail\n    was: runs\n    is:  waits\n    why: It is meant to wait.',
        'v1 -> v3: mail\n    was: runs\n    is:  waits',
      ],
    });
  });

  it.each([
    ['no entry', [], [unaccepted]],
    ['an entry without a reason', [{ ...entry, reason: ' ' }], [unaccepted]],
    ['an entry for another outcome', [{ ...entry, outcomes: { mail: 'dies' } }], [unaccepted, stale]],
    ['an entry for another build', [{ ...entry, build: 'v3' }], [unaccepted, stale]],
  ])('refuses a difference with %s', (_, entries, problems) => {
    expect(compare(seen('runs', 'waits'), entries).problems).toEqual(problems);
  });

  it('refuses an entry whose difference is gone', () => {
    expect(compare(seen('waits', 'waits'), [entry]).problems).toEqual([stale]);
  });

  it('takes a case that is gone for a difference', () => {
    expect(compare([...seen('runs'), { build: 'v2', outcomes: {} }], []).problems).toEqual([unaccepted]);
  });

  it('says how to get a commit that the clone lacks', async () => {
    await expect(checkoutOf({ name: 'v1', commit: 'f'.repeat(40) })).rejects.toThrow('git fetch --unshallow');
  });
});
