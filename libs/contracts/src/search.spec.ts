import { describe, expect, it } from '@jest/globals';
import { assert, property, string } from 'fast-check';
import {
  compileFilter,
  enqueueTimesOf,
  filterText,
  formatFilter,
  formatFilterPart,
  parseFilter,
} from './search.js';

describe('the text of a filter', () => {
  it('is split at spaces', () => {
    expect(parseFilter('state:dead  type:email thread:order-* age:>2h word')).toEqual([
      { key: 'state', value: 'dead' },
      { key: 'type', value: 'email' },
      { key: 'thread', value: 'order-*', isPattern: true },
      { key: 'age', value: '>2h' },
      { key: '', value: 'word' },
    ]);
  });

  it('quotes values with spaces; the closing quote is optional', () => {
    expect(parseFilter('thread:"a \\"b\\" c" x')).toEqual([
      { key: 'thread', value: 'a "b" c' },
      { key: '', value: 'x' },
    ]);
    expect(parseFilter('thread:"a b')).toEqual([{ key: 'thread', value: 'a b' }]);
  });

  it('is undefined when it has no parts', () => {
    expect(parseFilter('   ')).toEqual([]);
    expect(formatFilter([])).toBeUndefined();
  });

  it('is parsed to the value that it was formatted from', async () => {
    await assert(
      property(string({ minLength: 1 }), (value) => {
        for (const key of ['', 'thread'])
          expect(parseFilter(formatFilterPart({ key, value }))).toEqual([{ key, value }]);
      }),
    );
  });
});

describe('a filter of tasks', () => {
  it('has an exact thread id for an escaped star, and keeps a pattern through formatting', () => {
    expect(compileFilter(formatFilterPart({ key: 'thread', value: 'a\\*' })).values).toEqual({
      threadId: 'a\\*',
    });
    const pattern = formatFilter(parseFilter(String.raw`thread:"a \\*"`)) ?? '';
    expect(compileFilter(pattern).texts).toEqual([{ field: 'thread', text: 'a \\*' }]);
  });

  it('takes the narrower of a time and an age', () => {
    const timesOf = (text: string) => enqueueTimesOf(compileFilter(text).values, 600_000);
    const times = 'from:1970-01-01T00:02Z until:"1970-01-01 01:08 +01"';
    expect(timesOf(`${times} age:<9m age:>1m`)).toEqual({ from: 120_000, to: 480_000 });
    expect(timesOf(`${times} age:<7m age:>3m`)).toEqual({ from: 180_000, to: 420_000 });
    expect(timesOf('age:<1d age:>1h')).toEqual({ from: 0, to: 0 });
  });

  it.each([
    ['from:yesterday', 'A time is ISO 8601'],
    ['until:2026-11-30T14:00', 'with an offset'],
    ['until:2026-11-30T14:00Z from:2026-11-30T15:00+01:00', 'must be after'],
    ['from:2026-11-30T14:00Z from:2026-11-30T15:00Z', 'already has "from"'],
  ])('refuses the times of %s', (text, reason) => {
    expect(compileFilter(text).issues.map(({ message }) => message)).toEqual([
      expect.stringContaining(reason),
    ]);
  });

  it('has exact values, and texts that no index finds', () => {
    expect(compileFilter('state:backoff queue:orders thread:a type:e* age:>30m age:<2h "order:7"')).toEqual({
      values: {
        state: 'ENQUEUED',
        phase: 'backoff',
        queue: 'orders',
        threadId: 'a',
        minAgeMs: 1_800_000,
        maxAgeMs: 7_200_000,
      },
      texts: [
        { field: 'type', text: 'e*' },
        { field: 'word', text: 'order:7' },
      ],
      issues: [],
    });
  });

  it.each([
    ['stat:dead', 'stat:dead is not valid. There is no filter "stat".'],
    ['State:dead', 'There is no filter "State".'],
    ['state:constructor', 'A state is one of ready,'],
    ['age:2h', 'Write an age such as >2h'],
    ['queue:"a b"', 'A queue name has'],
    ['type: mail', 'The value is missing.'],
    ['state:dead state:completed', 'state:completed is not valid. The filter already has "state"'],
    ['1 2 3 4 5 6 7 8 9 10 11', '11 is not valid. A filter has at most 10 parts.'],
  ])('refuses %s', (text, message) => {
    expect(filterText.safeParse(text).error?.issues).toMatchObject([
      { message: expect.stringContaining(message) },
    ]);
  });

  it('has at most 1,000 characters', () => {
    expect([1_000, 1_001].map((length) => filterText.safeParse('x'.repeat(length)).success)).toEqual([
      true,
      false,
    ]);
  });
});
