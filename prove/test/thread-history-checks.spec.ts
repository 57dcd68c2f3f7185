import { describe, expect, it } from '@jest/globals';
import { checkThreadHistory } from '../src/checker/thread-history-checks.js';

const [system, key] = [{ type: 'system' }, { type: 'api-key' }];
const died = { kind: 'died', taskId: '1', by: system, leftThread: true };
const deleted = { kind: 'deleted', taskId: '1', by: key, leftThread: false };
const restarted = { ...deleted, kind: 'restarted', successorId: '2' };

/** Checks a thread of one task. The events are oldest first. */
const check = (state, events, summary = {}) =>
  checkThreadHistory('t', [{ id: '1', queue: 'q', threadId: 't', enqueuedAtMs: 1_000, state }], {
    entries: events.toReversed(),
    summary: {
      completed: 0,
      notCompleted: 1,
      restarted: 0,
      completeSince: '1970-01-01T00:00:00Z',
      ...summary,
    },
  }).map(({ text }) => text);

describe("The check of a thread's history", () => {
  it('accepts a death and its deletion, and a gap from before the history is complete', () => {
    expect(check(null, [died, deleted])).toEqual([]);
    expect(check(null, [], { notCompleted: 0, completeSince: '2020-01-01T00:00:00Z' })).toEqual([]);
  });

  it.each([
    ['says nothing of task 1, which is gone', null, [], { notCompleted: 0 }],
    ['says "died" of task 1, which is gone', null, [died], {}],
    ['says "died" of task 1, which is ENQUEUED', 'ENQUEUED', [died], {}],
    ['says that task 1 was deleted by system', null, [died, { ...deleted, by: system }], {}],
    [
      'says nothing of task 2, the restart of task 1',
      'RESTARTED',
      [died, restarted],
      { notCompleted: 0, restarted: 1 },
    ],
    ['counts 1,1,0, but lists 0,1,0', 'DEAD', [died], { completed: 1 }],
  ])('finds that it %s', (text, state, events, summary) => {
    expect(check(state, events, summary)).toEqual([`the history of t ${text}`]);
  });
});
