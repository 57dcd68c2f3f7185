import { describe, expect, it } from '@jest/globals';
import type { TaskSummary } from '@spool/contracts';
import { assert, property, string } from 'fast-check';
import {
  compileFilterPart,
  compileTaskFilter,
  formatFilter,
  formatFilterPart,
  matchesPattern,
  parseFilter,
} from './task-filter.js';

describe('the text of a filter', () => {
  it('is split at spaces', () => {
    expect(parseFilter('state:dead  type:email thread:order-* age:>2h word')).toEqual([
      { key: 'state', value: 'dead' },
      { key: 'type', value: 'email' },
      { key: 'thread', value: 'order-*' },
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

  it('is parsed to the value that it was formatted from', () => {
    assert(
      property(string({ minLength: 1 }), (value) => {
        expect(parseFilter(formatFilterPart({ key: 'thread', value }))).toEqual([{ key: 'thread', value }]);
      }),
    );
  });
});

describe('a pattern', () => {
  it.each([
    ['order-17', 'order-*', true],
    ['Order-17', 'order-*', true],
    ['my-order-17', 'order-*', false],
    ['a.b', 'a.b', true],
    ['axb', 'a.b', false],
    ['line\nbreak', '*break', true],
  ])('%j against %j: %j', (text, pattern, isMatch) => {
    expect(matchesPattern(text, pattern)).toBe(isMatch);
  });
});

const nowMs = Date.parse('2026-11-30T12:00:00.000Z');
const compile = (text: string) => compileTaskFilter(parseFilter(text), nowMs);
const issueOf = (text: string) => parseFilter(text).map((part) => compileFilterPart(part, nowMs))[0];

const task: TaskSummary = {
  id: '17',
  queue: 'orders',
  threadId: 'order-17',
  type: 'email',
  state: 'DEAD',
  phase: null,
  attempt: 5,
  maxAttempts: 5,
  priority: 5,
  scheduledAt: '2026-11-30T11:00:00.000Z',
  enqueuedAt: '2026-11-30T11:00:00.000Z',
  error: { type: 'TimeoutError', message: 'No answer' },
};

describe('a filter of tasks', () => {
  it('compiles exact values to a query', () => {
    expect(compile('state:dead queue:orders type:email thread:order-17 worker:w-1')).toEqual({
      query: { state: 'DEAD', queue: 'orders', type: 'email', threadId: 'order-17', workerId: 'w-1' },
      predicates: [],
    });
  });

  it.each([
    ['ready', { state: 'ENQUEUED', phase: 'ready' }],
    ['backoff', { state: 'ENQUEUED', phase: 'backoff' }],
    ['running', { state: 'IN_PROGRESS' }],
    ['done', { state: 'COMPLETED' }],
  ])('compiles the state %s', (word, query) => {
    expect(compile(`state:${word}`).query).toEqual(query);
  });

  it('compiles an age to a time', () => {
    expect(compile('age:>2h').query).toEqual({ to: '2026-11-30T10:00:00.000Z' });
    expect(compile('age:<30m').query).toEqual({ from: '2026-11-30T11:30:00.000Z' });
  });

  it.each(['thread:order-*', 'error:Timeout', 'error:"no answer"', 'type:e*l', 'order'])(
    'compiles %s to a predicate that the task matches',
    (text) => {
      const { query, predicates } = compile(text);

      expect(query).toEqual({});
      expect(predicates.map((matches) => matches(task))).toEqual([true]);
    },
  );

  it.each(['thread:invoice-*', 'error:503', 'worker:w-*', 'invoice'])(
    'compiles %s to a predicate that the task does not match',
    (text) => {
      expect(compile(text).predicates.map((matches) => matches(task))).toEqual([false]);
    },
  );

  it.each(['state:sleeping', 'age:2h', 'colour:red', 'queue:"a b"', 'type:""'])(
    'reports an issue of %s and ignores it',
    (text) => {
      expect(issueOf(text)).toHaveProperty('issue');
      expect(compile(text)).toEqual({ query: {}, predicates: [] });
    },
  );
});
