import { describe, expect, it } from '@jest/globals';
import { delays, mayFindBetter } from './canary-choice.js';
import {
  awaitsCanary,
  countRunningAgain,
  deathsOf,
  findBlocked,
  findTriable,
  hasDeaths,
  groupStateOf,
  pickCanaries,
  pickRestarts,
  resumeGroup,
  retryGroup,
} from './group-canary.js';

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

const delayBySign = { '!': delays.paused, '~': delays.failing };

/**
 * Each task is its group with an optional `:key`, its thread or `-`, and the hold of that thread. A leading `!` makes it
 * paused, and `~` gives it a failing key.
 */
const pendingOf = (tasks: string[]) =>
  tasks.map((text, index) => {
    const [owner, thread, hold = null] = text.replace(/^[!~]/, '').split(' ');
    const [name, limitKey] = owner.split(':');
    return {
      index,
      group: name,
      threadKey: thread === '-' ? null : thread,
      hold,
      limitKey,
      delay: delayBySign[text[0]],
    };
  });

/** The indexes of the picked tasks, with `?` for a canary task. */
const pick = (tasks: string[], groups, options = {}) =>
  pickRestarts(pendingOf(tasks), groups, { size, limit: 9, triesHeld: false, ...options })
    .map(({ task, isCanary }) => `${task.index}${isCanary ? '?' : ''}`)
    .join(' ');

describe('A paused task', () => {
  it.each([
    [['!a -', 'a -', 'a -', 'a -'], {}, '1? 2?'],
    [['!a -', 'a -'], { isWhole: true }, '1?'],
    [['!a -', '!a -', 'b -'], {}, '2?'],
    [['!a -', '!a -', 'b -'], { isWhole: true }, '0? 1? 2?'],
    [['!a x', 'a x'], { isWhole: true }, ''],
    [['!a x', 'a x'], { triesHeld: true }, '0?'],
    [['!done x', 'a x', 'a y'], {}, '0 2?'],
    [['!done x', 'a x own'], {}, '0 1?'],
    [['done x', 'a x'], {}, '0 1?'],
  ])('is the last choice for a canary: %j with %j gives "%s"', (tasks, options, picked) => {
    expect(pick(tasks, [group('a'), group('b'), passed('done')], options)).toBe(picked);
  });
});

describe('The canary tasks', () => {
  it.each([
    [['a:1 -', 'a:1 -', 'a:1 -', 'a:2 -'], '0? 3?'],
    [['a:1 -', 'a:1 -', 'a:1 -'], '0? 1?'],
    [['a:1 x', 'a:2 x', 'a:1 y', 'a:3 z'], '0? 3?'],
    [['~a:1 -', 'a:2 -', 'a:2 -'], '1? 2?'],
    [['~a:1 x', 'a:2 y', 'a:2 y'], '1?'],
    [['!a:1 -', '~a:2 -', '~a:2 -', '~a:3 -'], '1? 3?'],
  ])('of a group among %j are "%s"', (tasks, picked) => {
    expect(pick(tasks, [group('a')], { isWhole: true })).toBe(picked);
  });

  it('of a group avoid the keys that it has tried', () => {
    expect(pick(['a:1 -', 'a:2 -'], [group('a', [{ ...tried('passed'), limitKey: '1' }])])).toBe('1?');
  });

  it.each([
    [['a x', '!a x', 'a x', '!a -', 'a -', 'a y', 'a y'], [], [0, 4, 5, 6, 3, 1, 2]],
    [['a:1 x', 'a:2 x', 'a:1 -', 'a:3 -'], [], [0, 3, 1, 2]],
    [['~a:1 x', 'a:2 x', 'a:3 y', 'a:3 y', 'a:4 z other'], [], [2, 3, 0, 1, 4]],
    [['a:1 -', 'a:2 x', 'a:3 -'], [{ threadKey: 'x', limitKey: '1' }], [2, 0, 1]],
  ])('of a whole restart among %j after %j come in the order %j', (tasks, before, order) => {
    expect(pickCanaries(pendingOf(tasks), before, 9).map(({ task }) => task.index)).toEqual(order);
  });

  it('come from the keys with the fewest failures if every key fails', () => {
    const pending = pendingOf(['~a:1 -', '~a:2 -', '~a:3 -']).map((task) => ({
      ...task,
      failuresOfKey: [8, 7, 9][task.index],
    }));
    expect(pickCanaries(pending, [], 2).map(({ task }) => task.index)).toEqual([1, 0]);
  });

  it('are sought to the end for a healthy key, and for a while for a further key', () => {
    const repeated = [{ delay: delays.none, repeats: 1 }];
    expect([mayFindBetter(repeated, 9_999), mayFindBetter(repeated, 10_000)]).toEqual([true, false]);
    expect(mayFindBetter([{ delay: delays.failing, repeats: 0 }], 16_000)).toBe(true);
    expect(mayFindBetter([{ delay: delays.failing, repeats: 0 }], 50_000)).toBe(false);
    expect(mayFindBetter([{ delay: delays.none }, { delay: delays.paused }], 1_000_000)).toBe(true);
    expect(mayFindBetter([{ delay: delays.none, repeats: 0 }], 500)).toBe(false);
  });
});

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
    expect(pick(['a -', 'a -'], [group('a', [tried('restarted')])])).toBe('0?');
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

describe('A canary task that died again', () => {
  const death = (others = {}) => ({ ...tried('failed_again', 'x'), ...others });

  it.each([
    ['in the DLQ', { isDead: true }, 0, true],
    ['in the DLQ, before a later canary', { isDead: true }, 1, true],
    ['discarded', {}, 0, true],
    ['discarded, before a later canary', {}, 1, false],
    ['restarted by hand and completed', { restart: 'completed' }, 0, false],
  ])('and is %s decides whether its thread goes on', (_, others, superseded, keepsBack) => {
    const groups = [group('a', [death(others), tried('passed', 'y')], { superseded }), passed('b')];
    expect(deathsOf(groups[0])).toEqual(keepsBack ? [death(others)] : []);
    expect(pick(['b x', 'b y'], groups)).toBe(keepsBack ? '1' : '0 1');
    expect(hasDeaths(groups)).toBe(keepsBack || superseded === 0);
  });

  it('keeps nothing back in a forced group', () => {
    expect(deathsOf(stopped('a', { isForced: true }))).toEqual([]);
  });

  it('is awaited while it runs again', () => {
    const groups = [group('a', [death({ restart: 'running' }), tried('passed')]), passed('b')];
    expect([countRunningAgain(groups), awaitsCanary(groups), pick(['b x'], groups)]).toEqual([1, true, '']);
    const ended = [group('a', [death({ restart: 'completed' })])];
    expect([countRunningAgain(ended), awaitsCanary(ended)]).toEqual([0, false]);
  });

  it('blocks the later tasks of its thread, except for the task that holds the thread', () => {
    const groups = [stopped('a'), group('b', [tried('failed_again', 'y', true)]), passed('c')];
    expect(findBlocked(pendingOf(['b x', 'c x own', 'c x other']), groups, size)).toEqual([
      { group: 'c', behind: 'a' },
    ]);
  });

  it('leaves the tasks of other threads to a new canary of its group', () => {
    const tasks = pendingOf(['a x', 'b z', 'a y other', 'a y', 'a z', 'a -', 'c -']);
    const triable = findTriable(tasks, [stopped('a'), passed('b'), group('c')], size);
    expect(triable.map(({ index }) => index)).toEqual([2, 4]);
  });
});

describe('a group whose dead canary tasks are restarted', () => {
  const retried = (restart?: string) => ({ ...tried('failed_again'), isRetried: true, restart });
  const groupOf = (...canaries: object[]) => group('a', canaries, { superseded: canaries.length });
  const countPicked = (one) =>
    pickRestarts(pendingOf(['a -', 'a -', 'a -']), [one], { size, limit: 9, triesHeld: true }).length;

  it('has them as its canary, with those that still run', () => {
    const canaries = [
      tried('failed_again', null, true),
      tried('passed'),
      tried('restarted'),
      tried('failed_again'),
    ];
    const after = retryGroup(group('a', canaries, { superseded: 1 }), size);
    expect(after.superseded).toBe(4);
    expect(after.canaries.map(({ isRetried }) => isRetried)).toEqual([true, false, true, false]);
  });

  it.each([
    [[retried('running')], 'canary', 0],
    [[retried('completed')], 'waiting', 1],
    [[retried('completed'), retried('completed'), retried('running')], 'canary', 0],
    [[retried('completed'), retried('completed')], 'passed', 3],
    [[retried('completed'), retried()], 'stopped', 0],
  ])('with %j is %s, and restarts %i more', (canaries, state, count) => {
    const one = groupOf(...canaries);
    expect([groupStateOf(one, size, true), countPicked(one)]).toEqual([state, count]);
  });

  it('stays as it is if it is past its canary, or has nothing to try again', () => {
    const past = group('a', [tried('failed_again', null, true), tried('passed'), tried('passed')], {
      superseded: 1,
    });
    for (const one of [past, stopped('a', { isForced: true }), group('a', [tried('restarted')])])
      expect(retryGroup(one, size)).toBe(one);
  });
});

describe('The next trial of a group', () => {
  const dead = tried('failed_again', 'x', true);

  it('is not held up by a task of an earlier trial that somebody has restarted by hand', () => {
    const byHand = { ...tried('failed_again', 'x'), restart: 'running' };
    expect(pick(['a y'], [group('a', [byHand], { superseded: 1 })])).toBe('0?');
  });

  it('begins with a retry even if the task that stopped the group has left the DLQ', () => {
    const retried = retryGroup(group('a', [tried('failed_again')]), size);
    expect(groupStateOf(retried, size, true)).toBe('waiting');
  });

  it('includes the dead task of an earlier trial while too few tasks have passed', () => {
    const retried = retryGroup(group('a', [dead, tried('passed')], { superseded: 1 }), size);
    expect(retried).toMatchObject({ superseded: 2, canaries: [{ isRetried: true }, { isRetried: false }] });
  });

  it('may be requested again while too few tasks have passed', () => {
    const waiting = group('a', [tried('passed')]);
    expect(resumeGroup(waiting, size, 'canary')).toBe(waiting);
  });
});
