import { describe, expect, it } from '@jest/globals';
import { checkoutOf } from '../support/builds.js';
import { compare } from './differences.js';

const [runs, waits] = [{ mail: 'runs' }, { mail: 'waits' }];
const entry = { changelog: 'Mail waits.', outcomes: waits };
const unaccepted = expect.stringContaining('No entry accepts mail');
const stale = expect.stringContaining('matches no difference');

describe('The comparison of builds', () => {
  it('reports an accepted difference with its line of the changelog', () => {
    expect(compare(runs, waits, [entry])).toEqual({
      problems: [],
      report: ['mail\n    was: runs\n    is:  waits\n    why: Mail waits.'],
    });
  });

  it.each([
    ['no entry', [], [unaccepted]],
    ['an entry for another outcome', [{ ...entry, outcomes: { mail: 'dies' } }], [unaccepted, stale]],
  ])('refuses a difference with %s', (_, entries, problems) => {
    expect(compare(runs, waits, entries).problems).toEqual(problems);
  });

  it('refuses an entry whose difference is gone', () => {
    expect(compare(waits, waits, [entry]).problems).toEqual([stale]);
  });

  it('takes a case that is gone for a difference', () => {
    expect(compare(runs, {}, []).problems).toEqual([unaccepted]);
  });

  it('says how to get a commit that the clone lacks', async () => {
    await expect(checkoutOf({ name: 'v1', commit: 'f'.repeat(40) })).rejects.toThrow('git fetch --unshallow');
  });
});
