import { describe, expect, it } from '@jest/globals';
import { awaitsCanary, findBlocked, groupStateOf, pickRestarts, resumeGroup } from './group-canary.js';

const size = 2;
const tried = (outcome: string, threadKey = null, isDead = false) => ({ outcome, threadKey, isDead });
const group = (name: string, canaries = [], others = {}) => ({
  group: name,
  canaries,
  superseded: 0,
  isForced: false,
  ...others,
});
const passed = (name: string) => group(name, [tried('passed'), tried('passed')]);
const stopped = (name: string, others = {}) => group(name, [tried('failed_again', 'x', true)], others);

/** Each task is its group, its thread or `-`, and the hold of that thread. */
const pendingOf = (tasks: string[]) =>
  tasks.map((text, index) => {
    const [name, thread, hold = null] = text.split(' ');
    return { index, group: name, threadKey: thread === '-' ? null : thread, hold };
  });

/** The indexes of the picked tasks, with `?` for a canary task. */
const pick = (tasks: string[], groups, options = {}) =>
  pickRestarts(pendingOf(tasks), groups, { size, limit: 9, triesHeld: false, ...options })
    .map(({ task, isCanary }) => `${task.index}${isCanary ? '?' : ''}`)
    .join(' ');

describe('The state of an error group', () => {
  it.each([
    [[], true, 'waiting'],
    [['passed', 'removed'], true, 'waiting'],
    [['passed', 'restarted'], true, 'canary'],
    [['passed', 'removed', 'passed'], true, 'passed'],
    [['passed'], false, 'passed'],
    [['removed', 'undone'], false, 'untested'],
    [['restarted', 'failed_again'], true, 'stopped'],
  ])('after %j, with pending tasks %s, is %s', (outcomes, hasPending, state) => {
    const canaries = outcomes.map((outcome) => tried(outcome));
    expect(groupStateOf(group('a', canaries), size, hasPending)).toBe(state);
    expect(awaitsCanary([group('a', canaries), passed('b')])).toBe(outcomes.includes('restarted'));
  });

  it('follows the command of an operator', () => {
    const resumed = (given, restart) => groupStateOf(resumeGroup(given, size, restart), size, true);
    expect(resumed(stopped('a'), 'canary')).toBe('waiting');
    expect(resumed(stopped('a'), 'rest')).toBe('forced');
    expect(resumed(group('a', [tried('restarted')]), 'canary')).toBe('canary');
    expect(resumeGroup(passed('a'), size, 'canary')).toBeNull();
    expect(resumeGroup(stopped('a', { isForced: true }), size, 'canary')).toBeNull();
  });
});

describe('The next restarts', () => {
  it('are the canary tasks that each group lacks, one in a thread', () => {
    expect(pick(['a x', 'a x', 'a -', 'a -', 'b -', 'b -'], [group('a'), group('b')])).toBe('0? 2? 4? 5?');
    expect(pick(['a -', 'a -'], [group('a', [tried('passed'), tried('removed')])])).toBe('0?');
  });

  it('follow a restarted task at once, and a canary task when it has completed', () => {
    const running = group('b', [tried('restarted', 'y')]);
    expect(pick(['a y', 'a x', 'a x', 'b x', 'a x'], [passed('a'), running])).toBe('1 2 3?');
    expect(pick(['a x', 'a x', 'a x'], [passed('a')], { limit: 2 })).toBe('0 1');
  });

  it('wait behind a stopped group and its deaths', () => {
    const tasks = ['a x', 'a y', 'b y', 'a y', 'b -', 'a -'];
    const groups = [passed('a'), stopped('b')];
    expect(pick(tasks, groups)).toBe('1 5');
    const waits = { group: 'a', behind: 'b' };
    expect(findBlocked(pendingOf(tasks), groups, size)).toEqual([waits, waits]);
  });

  it('pass an earlier death only when it has left the DLQ, or its group is forced', () => {
    expect(pick(['a x'], [stopped('a', { superseded: 1 })])).toBe('');
    expect(pick(['a x'], [group('a', [tried('failed_again', 'x')], { superseded: 1 })])).toBe('0?');
    expect(pick(['a x', 'a x'], [stopped('a', { isForced: true })])).toBe('0 1');
  });

  it('try a held thread last, except for the task that holds it', () => {
    expect(pick(['a x other', 'a x own', 'a y other'], [group('a')])).toBe('1?');
    expect(pick(['a y other'], [group('a')], { triesHeld: true })).toBe('0?');
    expect(pick(['a y other'], [passed('a')])).toBe('0');
  });
});
