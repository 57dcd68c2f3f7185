import { describe, expect, it } from '@jest/globals';
import { violationsOfSchedule } from './timing.js';

const schedule = { name: 'ticks', everyMs: 1_000, anchorMs: 250, createdAtMs: 5_000 };
const tasksAt = (...times: number[]) =>
  times.map((dueAtMs, index) => ({ id: String(index + 1), dueAtMs, enqueuedAtMs: dueAtMs + 20 }));

describe('The tasks of a schedule', () => {
  it('are right when each time after its creation has one', () => {
    expect(violationsOfSchedule(schedule, tasksAt(5_250, 6_250, 7_250))).toEqual([]);
    expect(violationsOfSchedule(schedule, tasksAt(7_250, 5_250, 6_250))).toEqual([]);
  });

  it.each([
    ['a time twice', tasksAt(5_250, 6_250, 6_250), 'the time 6250 of ticks has the tasks 2, 3'],
    ['a gap', tasksAt(5_250, 7_250), 'the time 6250 of ticks has no task, but 7250 has one'],
    ['a late beginning', tasksAt(6_250), 'the time 5250 of ticks has no task, but 6250 has one'],
    ['no time of it', tasksAt(5_250, 5_900), 'task 2 of ticks is of 5900, which is no time of it'],
    ['none at all', [], 'ticks has no task'],
  ])('are wrong with %s', (_, tasks, violation) => {
    expect(violationsOfSchedule(schedule, tasks)).toContain(violation);
  });

  it('are wrong when one is early', () => {
    const [task] = tasksAt(5_250);
    const early = task === undefined ? [] : [{ ...task, enqueuedAtMs: 5_249 }];
    expect(violationsOfSchedule(schedule, early)).toEqual(['task 1 of ticks was enqueued 1 ms early']);
  });
});
