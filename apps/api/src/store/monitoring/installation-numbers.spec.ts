import { describe, expect, it } from '@jest/globals';
import { phasesOf } from './installation-numbers.js';

const counters = { live: 1_000, inProgress: 100, waiting: 300, dead: 7, completed: 9 };
const eligible = counters.live - counters.inProgress - counters.waiting;
const limit = 200;

describe('The phases of a queue’s tasks', () => {
  it('are exact when all tasks that are not due were counted', () => {
    expect(phasesOf(counters, { limit, ready: limit, future: 150, backoff: 50 })).toEqual({
      ready: eligible - 150,
      scheduled: 100,
      backoff: 50,
      waiting: 300,
      in_progress: 100,
      dead: 7,
      completed: 9,
    });
  });

  it('have the exact ready tasks when all were counted, and divide the others in proportion', () => {
    const phases = phasesOf(counters, { limit, ready: 40, future: limit, backoff: 50 });
    expect(phases).toMatchObject({ ready: 40, scheduled: 420, backoff: 140 });
  });

  it('count the remaining tasks as not due when neither side was counted completely', () => {
    const phases = phasesOf(counters, { limit, ready: limit, future: limit, backoff: 0 });
    expect(phases).toMatchObject({ ready: limit, scheduled: eligible - limit, backoff: 0 });
  });

  it('are not negative when counters and tasks are read at different times', () => {
    const none = { live: 0, inProgress: 0, waiting: 0, dead: 0, completed: 0 };
    expect(Object.values(phasesOf(none, { limit, ready: 3, future: 2, backoff: 1 }))).toEqual([
      0, 0, 0, 0, 0, 0, 0,
    ]);
  });
});
