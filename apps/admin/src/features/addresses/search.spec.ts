import { describe, expect, it } from '@jest/globals';
import { auditFilterOf, auditIssuesOf, parseSearch, stringifySearch } from './search.js';

describe('search parameters', () => {
  it.each(['42', 'true', 'null', '"quoted"', 'a&b=c', 'a/b %2F*', '.', 'Köln 🚚', '{"a":1}'])(
    'keep the thread id %p as text',
    (threadId) => {
      expect(parseSearch(stringifySearch({ threadId }))).toEqual({ threadId });
    },
  );

  it('leave out parameters without a value', () => {
    expect(stringifySearch({ queue: undefined, state: 'DEAD' })).toBe('?state=DEAD');
    expect(stringifySearch({ queue: undefined })).toBe('');
  });
});

describe('the filter of the audit log', () => {
  it('trims the actor, leaves a number open to every kind of target, and finds both kinds of edit', () => {
    expect(auditFilterOf({ actor: ' ann ', target: '4812', action: 'queue.patch' })).toMatchObject({
      actor: 'ann',
      target: '4812',
      actions: ['queue.put', 'queue.patch'],
    });
  });

  it('keeps a qualified actor and target', () => {
    expect(auditFilterOf({ actor: 'key:shop', target: 'queue:orders' })).toMatchObject({
      actor: 'key:shop',
      target: 'queue:orders',
    });
  });

  it('leaves out empty values, and names invalid ones', () => {
    const search = { actor: ' ', action: 'task.conjure', target: '', from: 'soon', to: '' };
    expect(Object.values(auditFilterOf(search)).filter((value) => value !== undefined)).toEqual([]);
    expect(auditIssuesOf(search)).toEqual(['“task.conjure” is not an action.', '“soon” is not a time.']);
  });
});
