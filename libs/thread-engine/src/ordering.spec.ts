import { describe, expect, it } from '@jest/globals';
import {
  compareMembers,
  compareTaskIds,
  earliestArrival,
  hasRunPast,
  isLaterTask,
  overtakeOf,
  scheduleRetryInFront,
  type Turn,
} from './ordering.js';

describe('The order of members', () => {
  it.each([
    ['9', '10'],
    ['99', '100'],
    ['7', '8'],
    ['9007199254740992', '9007199254740993'],
  ])('compares ids as numbers: %s before %s', (smaller, larger) => {
    expect(compareTaskIds(smaller, larger)).toBeLessThan(0);
    expect(compareTaskIds(larger, smaller)).toBeGreaterThan(0);
    expect(compareTaskIds(smaller, smaller)).toBe(0);
  });

  it('compares times before ids (R2)', () => {
    const early = { id: '10', scheduledAtMs: 1 };
    const late = { id: '9', scheduledAtMs: 2 };
    expect(compareMembers(early, late)).toBeLessThan(0);
    expect(compareMembers(late, early)).toBeGreaterThan(0);
    expect(compareMembers(late, { ...early, scheduledAtMs: 2 })).toBeLessThan(0);
  });
});

describe('R23: a retry in front at the time 10', () => {
  it.each([
    [5, null, 5],
    [99, null, 10],
    [99, 3, 10],
    [5, 10, 5],
    [99, 11, 11],
  ])('of a task for %p, requested for %p, is scheduled at %p', (scheduledAtMs, requestedAtMs, expected) => {
    expect(scheduleRetryInFront(requestedAtMs, { id: '1', scheduledAtMs }, 10)).toBe(expected);
  });
});

describe('Turns of a thread', () => {
  const turn = (taskId: string, attempt = 1): Turn => ({ taskId, attempt, restartedFrom: null });
  const restart = (taskId: string, restartedFrom: string): Turn => ({ ...turn(taskId), restartedFrom });

  it.each<[string, Turn, Turn | null, string | null]>([
    ['the last turn passes nothing', turn('5'), null, null],
    ['a turn in the order of arrival passes nothing', turn('5'), turn('10'), null],
    ['a task does not pass its own retry', turn('5'), turn('5', 2), null],
    ['a restart passes nothing', restart('9', '5'), turn('4'), null],
    ['a turn passes a retry', turn('5'), turn('4', 2), 'backoff'],
    ['a turn passes a first attempt', turn('5'), turn('4'), 'scheduled_at'],
    ['a turn passes the restart of an earlier task', turn('5'), restart('9', '4'), 'restart'],
  ])('%s', (_title, own, later, reason) => {
    expect(overtakeOf(own, later)).toEqual(reason && { taskId: later?.taskId, reason });
  });

  it.each<[string, Turn | null, Turn, 'own' | 'later']>([
    ['the only turn', null, turn('5'), 'own'],
    ['the turn with the smaller id', turn('10'), turn('5'), 'own'],
    ['the first attempt of a task', turn('5', 2), turn('5'), 'own'],
    ['the restart of an earlier task', restart('9', '4'), turn('5'), 'later'],
  ])('have as their earliest arrival %s', (_title, later, own, expected) => {
    expect(earliestArrival(later, own)).toBe({ own, later }[expected]);
  });
});

it.each([
  ['behind it that ended at its death', '6', 100, true],
  ['behind it that ended later', '6', 101, true],
  ['behind it that ended earlier', '6', 99, false],
  ['in front of it', '4', 101, false],
  ['in its own place', '5', 101, false],
])('Whether a dead task was passed by a member %s', (_title, id, endedAtMs, expected) => {
  const dead = { id: '5', scheduledAtMs: 10, failedAtMs: 100 };
  expect(hasRunPast(dead, { id, scheduledAtMs: 10, endedAtMs })).toBe(expected);
});

it.each([
  ['that first ran before it', { firstToken: '10' }, { firstToken: '9' }, false],
  ['that first ran after it', { firstToken: '9' }, { id: '4', firstToken: '10' }, true],
  ['that had not run at its death', { firstToken: '9' }, { id: '4', scheduledAtMs: 1 }, true],
  ['that restarts an earlier task that never ran', { firstToken: '9' }, { restartedFrom: '4' }, false],
  ['that has borrowed its token', { firstToken: '9' }, { firstToken: '9', restartedFrom: '4' }, false],
  ['that restarts a later task, if neither ran', {}, { restartedFrom: '6' }, true],
  ['that arrived earlier and was retried, if it never ran', {}, { id: '4', firstToken: '9' }, false],
  ['that was due earlier, if it never ran', {}, { scheduledAtMs: 1 }, false],
  ['that arrived before its restart', { restartedFrom: '2' }, { id: '3', scheduledAtMs: 1 }, true],
])('Whether a dead task is followed by a task %s', (_title, dead, task, expected) => {
  expect(isLaterTask({ id: '5', scheduledAtMs: 10, ...dead }, { id: '8', scheduledAtMs: 20, ...task })).toBe(
    expected,
  );
});

it('The original ids order two tasks with the same first token', () => {
  const dead = { id: '5', scheduledAtMs: 10, firstToken: '7' };
  const isLater = (restartedFrom) => isLaterTask(dead, { ...dead, id: '9', restartedFrom });
  expect(['4', '5', '6'].map(isLater)).toEqual([false, false, true]);
});
