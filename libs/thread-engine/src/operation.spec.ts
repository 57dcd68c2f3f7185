import { describe, expect, it } from '@jest/globals';
import {
  availableAt,
  decideCommand,
  decideOperation,
  newRateLimit,
  consumeRate,
  countWaiting,
  operationCommands,
  type OperationCommand,
  type OperationState,
  type OperationSnapshot,
} from './operation.js';

const nowUs = 1_700_000_000_000_000;
const secondUs = 1_000_000;

const operation = (given: Partial<OperationSnapshot> = {}): OperationSnapshot => ({
  awaitsEnds: true,
  isFinal: false,
  state: 'running',
  undo: null,
  total: 100,
  done: 0,
  failed: 0,
  undone: 0,
  canary: null,
  isPastCanary: false,
  ended: { passed: 0, failedAgain: 0, deleted: 0 },
  isVerified: false,
  rateLimit: null,
  ...given,
});

const next = (given: Partial<OperationSnapshot>) => decideOperation(operation(given), { nowUs, limit: 50 });
const ends = (passed: number, failedAgain = 0, deleted = 0) => ({ passed, failedAgain, deleted });

describe('A running operation', () => {
  it.each([
    ['continues', {}, { kind: 'work', limit: 50 }],
    ['completes when no task is left', { done: 60, failed: 40 }, { kind: 'finish', state: 'completed' }],
    ['completes when it covers no task', { total: 0 }, { kind: 'finish', state: 'completed' }],
    ['fails when no task succeeded', { failed: 100 }, { kind: 'finish', state: 'failed' }],
    ['starts with its canary', { canary: 5 }, { kind: 'work', limit: 5 }],
    ['finishes its canary', { canary: 5, done: 3, failed: 20 }, { kind: 'work', limit: 2 }],
    ['awaits its canary', { canary: 5, done: 5 }, { kind: 'await-canary' }],
    [
      'completes when the canary covers all tasks',
      { canary: 5, total: 5, done: 5 },
      { kind: 'finish', state: 'completed' },
    ],
    ['continues after its canary', { canary: 5, done: 5, isPastCanary: true }, { kind: 'work', limit: 50 }],
    ['undoes first', { undo: 'running' }, { kind: 'undo', limit: 50 }],
  ] satisfies [string, Partial<OperationSnapshot>, object][])('%s', (_, given, step) => {
    expect(next(given)).toEqual(step);
  });
});

describe('A canary', () => {
  it.each([
    ['is awaited while one task has not ended', ends(3, 1), { kind: 'wait' }],
    ['passes when all tasks passed', ends(5), { kind: 'pass-canary' }],
    ['goes on when some tasks were deleted and none failed', ends(3, 0, 2), { kind: 'continue-canary' }],
    ['fails when a task failed again', ends(4, 1), { kind: 'fail-canary' }],
  ])('%s', (_, ended, step) => {
    expect(next({ state: 'canary', canary: 5, done: 5, ended })).toEqual(step);
  });
});

describe('A canary whose tasks were deleted', () => {
  it('tries as many other tasks', () => {
    expect(next({ canary: 5, done: 5, ended: ends(3, 0, 2) })).toEqual({ kind: 'work', limit: 2 });
  });
});

describe('A canary for each error group', () => {
  it('looks for eligible tasks again only after a further end', () => {
    const waiting = { state: 'canary', done: 9, ended: ends(1, 1, 1) } as const;
    expect(next({ ...waiting, endsSeen: 3 })).toEqual({ kind: 'wait' });
    expect(next({ ...waiting, endsSeen: 2 })).toEqual({ kind: 'continue-canary' });
    expect(next({ ...waiting, endsSeen: 2, runningAgain: 1 })).toEqual({ kind: 'wait' });
  });
});

describe('An operation that is not running', () => {
  it.each([
    ['waits while it is paused', { state: 'paused' }, 'wait'],
    ['undoes while it is paused', { state: 'paused', undo: 'running' }, 'undo'],
    ['waits for the tasks that it restarted', { state: 'completed', done: 9, ended: ends(4, 2, 2) }, 'wait'],
    [
      'is verified when the last restarted task has ended',
      { state: 'completed', done: 9, ended: ends(4, 3, 2) },
      'verify',
    ],
    ['is verified once', { state: 'completed', done: 9, ended: ends(9), isVerified: true }, 'wait'],
    ['is verified after it was cancelled', { state: 'cancelled', done: 1, ended: ends(1) }, 'verify'],
    ['does not wait for deleted tasks', { awaitsEnds: false, state: 'cancelled', done: 9 }, 'verify'],
  ] satisfies [string, Partial<OperationSnapshot>, string][])('%s', (_, given, kind) => {
    expect(next(given).kind).toBe(kind);
  });

  it('does not count undone tasks as waiting', () => {
    expect(countWaiting(operation({ done: 4, undone: 3, ended: ends(1, 1, 1) }))).toBe(1);
  });
});

describe('A rate limit', () => {
  it('allows one task at once and the next after its share of a second', () => {
    const fresh = newRateLimit(4, nowUs);
    expect(availableAt(fresh, nowUs)).toBe(1);
    const used = consumeRate(fresh, nowUs, 1);
    expect(availableAt(used, nowUs)).toBe(0);
    expect(availableAt(used, nowUs + secondUs / 4 - 1)).toBe(0);
    expect(availableAt(used, nowUs + secondUs / 4)).toBe(1);
  });

  it.each([1, 3, 7, 700, 9_999])('allows %d tasks a second, however often it is called', (perSecond) => {
    let rateLimit = newRateLimit(perSecond, nowUs);
    let done = 0;
    for (let atUs = nowUs; atUs < nowUs + 10 * secondUs; atUs += 13_337) {
      const most = Math.min(200, availableAt(rateLimit, atUs));
      rateLimit = consumeRate(rateLimit, atUs, most);
      done += most;
    }
    expect(done).toBeLessThanOrEqual(10 * perSecond + 1);
    expect(done).toBeGreaterThan(10 * perSecond * 0.98 - 1);
  });

  it('accumulates at most one second of tasks', () => {
    expect(availableAt(newRateLimit(10, nowUs), nowUs + 3_600 * secondUs)).toBe(10);
  });

  it('makes an operation wait when it is used up, and bounds its steps', () => {
    const rateLimit = consumeRate(newRateLimit(10, nowUs), nowUs, 1);
    expect(next({ rateLimit })).toEqual({ kind: 'wait' });
    expect(next({ rateLimit: newRateLimit(10, nowUs - secondUs) })).toEqual({ kind: 'work', limit: 10 });
  });

  it('allows tasks after the clock stepped back', () => {
    const rateLimit = consumeRate({ perSecond: 10, usedUntilUs: nowUs + 3_600 * secondUs }, nowUs, 1);
    expect(availableAt(rateLimit, nowUs + secondUs)).toBeGreaterThan(0);
  });
});

describe('A command', () => {
  const states: readonly OperationState[] = [
    'running',
    'paused',
    'canary',
    'completed',
    'cancelled',
    'failed',
  ];
  const refused = { refusal: 'has-ended' };
  const becomes: Readonly<Record<OperationCommand, readonly (string | null)[]>> = {
    pause: ['paused', 'paused', 'paused', null, null, null],
    resume: ['running', 'running', 'running', null, null, null],
    cancel: ['cancelled', 'cancelled', 'cancelled', null, 'cancelled', null],
    undo: ['cancelled', 'cancelled', 'cancelled', 'completed', 'cancelled', 'failed'],
  };

  const cases = Object.entries(becomes).flatMap(([command, expected]) =>
    expected.map(
      (outcome, index) =>
        [command, states[index], outcome] as [OperationCommand, OperationState, string | null],
    ),
  );

  it('each have a row in the table of this test', () => {
    expect(Object.keys(becomes)).toEqual(operationCommands);
  });

  it.each(cases)('%s turns %s into %s', (command, state, outcome) => {
    const expected = outcome === null ? refused : { state: outcome };
    expect(decideCommand(operation({ state }), command)).toMatchObject(expected);
  });

  it('undo starts an undo, and is refused for a deletion', () => {
    expect(decideCommand(operation(), 'undo')).toMatchObject({ undo: 'running' });
    expect(decideCommand(operation({ isFinal: true }), 'undo')).toEqual({ refusal: 'cannot-undo' });
  });

  it('resume skips a canary whose tasks are all done, and no other', () => {
    const resumed = (given: Partial<OperationSnapshot>) =>
      decideCommand(operation({ canary: 5, ...given }), 'resume');
    expect(resumed({ state: 'canary', done: 5 })).toMatchObject({ isPastCanary: true });
    expect(resumed({ state: 'paused', done: 5 })).toMatchObject({ isPastCanary: true });
    expect(resumed({ state: 'paused', done: 4 })).toMatchObject({ isPastCanary: false });
  });
});

describe('An operation in an edge case', () => {
  it('detects a clock that stepped back by more than one task’s share', () => {
    expect(availableAt({ perSecond: 2, usedUntilUs: nowUs + secondUs / 2 }, nowUs)).toBe(0);
    expect(availableAt({ perSecond: 2, usedUntilUs: nowUs + secondUs / 2 + 1 }, nowUs)).toBe(1);
  });

  it('counts undone tasks as processed', () => {
    expect(next({ total: 2, done: 1, undone: 1 })).toEqual({ kind: 'finish', state: 'completed' });
    expect(next({ total: 2, failed: 1, undone: 1 })).toEqual({ kind: 'finish', state: 'completed' });
  });

  it('is verified after it failed', () => {
    expect(next({ state: 'failed' })).toEqual({ kind: 'verify' });
    expect(next({ state: 'failed', isVerified: true })).toEqual({ kind: 'wait' });
  });

  it('does not skip a missing canary, or the canary of a running operation', () => {
    expect(decideCommand(operation({ state: 'paused', done: 9 }), 'resume')).toMatchObject({
      isPastCanary: false,
    });
    expect(decideCommand(operation({ canary: 5, done: 5 }), 'resume')).toMatchObject({ isPastCanary: false });
    expect(decideCommand(operation({ state: 'paused', canary: 5, done: 5 }), 'resume')).toMatchObject({
      isPastCanary: true,
    });
  });
});
