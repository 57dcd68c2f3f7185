import { describe, expect, it } from '@jest/globals';
import { debouncedAtMs, deduplicate, type DedupRequest } from './deduplication.js';

describe('The tasks of a request', () => {
  const fresh = (index: number) => ({ kind: 'new', index });
  const known = (taskId: string) => ({ kind: 'known', taskId });
  const repeated = (index: number) => ({ kind: 'repeated', index });
  const conflict = (key: string, taskId: string | null) => ({ kind: 'conflict', key, taskId });
  /** A key and a digest, as `key` or `key=digest`. */
  const request = (text: string | null, isKeyEnough = false): DedupRequest | null => {
    if (text === null) return null;
    const [key = '', digest = 'same'] = text.split('=');
    return { key, digest, isKeyEnough };
  };
  const first = (taskId: string, digest: string | null = 'same') => ({ taskId, digest });

  it.each([
    ['no keys', [null, null], {}, [fresh(0), fresh(1)]],
    ['different keys', ['a', 'b'], {}, [fresh(0), fresh(1)]],
    ['a key of an earlier request', ['a', null], { a: first('7') }, [known('7'), fresh(0)]],
    ['a key twice', [null, 'a', 'b', 'a'], {}, [fresh(0), fresh(1), fresh(2), repeated(1)]],
    ['a known key twice', ['a', 'a'], { a: first('7') }, [known('7'), known('7')]],
    ['an empty key', ['', ''], {}, [fresh(0), repeated(0)]],
    ['a key of another task', ['a=other', null], { a: first('7') }, [conflict('a', '7'), fresh(0)]],
    ['a key of a task without a digest', ['a=other'], { a: first('7', null) }, [known('7')]],
    ['a key of two tasks', ['a', 'a=other', 'a'], {}, [fresh(0), conflict('a', null), repeated(0)]],
  ])('with %s', (_, keys, knownTasks, tasks) => {
    const requests = keys.map((key) => request(key));
    expect(deduplicate(requests, new Map(Object.entries(knownTasks)))).toEqual(tasks);
  });

  it('with replacing tasks, which change what later tasks are compared with', () => {
    const replacing = (text: string) => ({ ...request(text), isReplacing: true });
    const requests = [request('a'), replacing('a=2'), request('a=2'), replacing('a=3'), request('a=2')];
    expect(deduplicate([...requests, request('a=3')], new Map([['a', first('7')]]))).toEqual([
      known('7'),
      fresh(0),
      repeated(0),
      repeated(0),
      conflict('a', null),
      repeated(0),
    ]);
  });

  it('with keys that alone decide', () => {
    const requests = [request('a=other', true), request('b'), request('b=other', true)];
    expect(deduplicate(requests, new Map([['a', first('7')]]))).toEqual([known('7'), fresh(0), repeated(0)]);
  });
});

describe('debouncedAtMs', () => {
  it.each([
    [undefined, 900],
    [1_000, 900],
    [500, 600],
    [0, 100],
  ])('with the longest delay %s gives %i', (maxDelayMs, dueAtMs) => {
    expect(debouncedAtMs({ requestedAtMs: 900, firstEnqueuedAtMs: 100, maxDelayMs })).toBe(dueAtMs);
  });
});
