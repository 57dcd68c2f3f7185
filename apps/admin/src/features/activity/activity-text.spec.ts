import { describe, expect, it } from '@jest/globals';
import { detailOf, phraseOf } from './activity-text.js';

const entry = (action: string, target: string, given: object = {}) => {
  const [type, id = null] = target.split(':');
  return { action, target: { type, id }, queue: 'orders', reason: null, before: null, after: null, ...given };
};

describe('An entry of the activity', () => {
  it.each([
    [entry('queue.put', 'queue:orders'), 'created queue {target}'],
    [entry('queue.put', 'queue:orders', { before: {} }), 'changed queue {target}'],
    [entry('dead-task.restart', 'task:7'), 'restarted dead task {target} in {queue}'],
    [
      entry('dead-task.restart', 'task:7', { after: { payloadReplaced: true, payloadChanged: true } }),
      'restarted dead task {target} in {queue} with an edited payload',
    ],
    [
      entry('dead-task.restart', 'task:7', { after: { payloadReplaced: true, payloadChanged: false } }),
      'restarted dead task {target} in {queue}',
    ],
    [
      entry('dead-task.export', 'task', { after: { format: 'csv' } }),
      'started an export of dead tasks in {queue}',
    ],
    [entry('task.cancel', 'task', { after: { tasks: 1_000 }, queue: null }), 'cancelled 1,000 tasks'],
    [
      entry('dead-task.restart', 'operation:3', { after: { action: 'restart', total: 1_175 } }),
      'started {target} to restart 1,175 dead tasks in {queue}',
    ],
    [
      entry('thread.resolve', 'operation:3', { after: { action: 'drop', total: 2 } }),
      'started {target} to drop the dead tasks of 2 held threads in {queue}',
    ],
    [
      entry('thread.resolve', 'thread:a', { after: { action: 'retry' } }),
      'restarted the dead task that held {target} in {queue}',
    ],
    [
      entry('dead-task-group.update', 'dead-task-group:1', {
        before: { status: 'open' },
        after: { status: 'resolved' },
      }),
      'resolved an error in {queue}',
    ],
  ])('is a phrase: %#', (given, phrase) => {
    expect(phraseOf(given, true)).toBe(phrase);
  });

  it('is one change for a schedule that came from a queue which the operator cannot read', () => {
    const states = {
      before: { queue: '(hidden)' },
      after: { queue: 'orders', overlap: 'skip', jitterMs: 0 },
    };
    expect(detailOf(entry('schedule.patch', 'schedule:report', states))).toBe(
      'moved here from a queue that you cannot read',
    );
  });

  it('names three changed settings, with their units', () => {
    const before = { maxAttempts: 5, keepaliveTimeoutMs: 30_000, lookahead: 0, a: 1, same: 1 };
    const after = { maxAttempts: 9, keepaliveTimeoutMs: 120_000, lookahead: 4, a: 2, same: 1 };
    expect(detailOf(entry('queue.patch', 'queue:orders', { before, after }))).toBe(
      'maxAttempts: 5 → 9; keepaliveTimeout: 30 s → 2 min; lookahead: 0 → 4; and 1 more',
    );
  });
});
