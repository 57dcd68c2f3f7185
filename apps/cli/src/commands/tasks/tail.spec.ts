import { describe, expect, it } from '@jest/globals';
import type { TaskSummary } from '@spool/contracts';
import type { Death } from '../dead-tasks/departed-deaths.js';
import { TaskComparison } from './tail.js';

const task = (id: string, state: TaskSummary['state'], attempt = 0): TaskSummary => ({
  id,
  queue: 'orders',
  threadId: null,
  type: null,
  state,
  phase: null,
  attempt,
  maxAttempts: 5,
  priority: 5,
  scheduledAt: '2026-11-30T01:00:00.000Z',
  enqueuedAt: '2026-11-30T01:00:00.000Z',
});
const dead = (id: string, diedAt: string): Death => ({ at: diedAt, task: task(id, 'DEAD', 5) });
const seenAt = '2026-11-30T02:00:00.000Z';

const changesBetween = (
  before: [TaskSummary[], Death[]],
  now: [TaskSummary[], Death[]],
): [string, string][] => {
  const comparison = new TaskComparison();
  expect(comparison.compare(...before, seenAt)).toEqual([]);
  return comparison.compare(...now, seenAt).map(({ what, task: { id } }) => [id, what]);
};

describe('The changes between two readings', () => {
  it.each([
    [task('7', 'ENQUEUED'), task('7', 'IN_PROGRESS', 1), 'started'],
    [task('7', 'IN_PROGRESS', 1), task('7', 'ENQUEUED', 1), 'retrying'],
    [task('7', 'ENQUEUED', 1), task('7', 'ENQUEUED', 2), 'retrying'],
    [task('7', 'IN_PROGRESS', 1), task('7', 'IN_PROGRESS', 2), 'started'],
    [task('7', 'IN_PROGRESS', 1), task('7', 'ENQUEUED', 0), 'released'],
    [task('7', 'IN_PROGRESS', 1), task('7', 'COMPLETED', 1), 'completed'],
    [task('7', 'DEAD', 5), task('7', 'RESTARTED', 5), 'restarted'],
    [task('7', 'DEAD', 5), task('7', 'FORWARDED', 5), 'forwarded'],
  ])('from %o to %o are: %s', (before, now, what) => {
    expect(changesBetween([[before], []], [[now], []])).toEqual([['7', what]]);
    expect(changesBetween([[now], []], [[now], []])).toEqual([]);
  });

  it('include arrivals, and no older tasks', () => {
    expect(
      changesBetween([[task('9', 'ENQUEUED')], []], [[task('10', 'ENQUEUED'), task('8', 'ENQUEUED')], []]),
    ).toEqual([['10', 'enqueued']]);
    expect(changesBetween([[], []], [[task('1', 'COMPLETED', 1)], []])).toEqual([['1', 'completed']]);
  });

  it('include a death once, although both lists have it', () => {
    const later = dead('3', '2026-11-30T01:31:00.000Z');
    expect(changesBetween([[task('3', 'IN_PROGRESS', 5)], []], [[task('3', 'DEAD', 5)], [later]])).toEqual([
      ['3', 'died'],
    ]);
  });
});
