import { describe, expect, it } from '@jest/globals';
import type { Member } from './ordering.js';
import {
  compareReferences,
  decideReturn,
  decideThread,
  eligibleAtMsAfter,
  ImpossibleSnapshot,
  needsEarliestOther,
  type ThreadChange,
  type ThreadSnapshot,
} from './thread.js';

const member = (id: string, scheduledAtMs = 10): Member => ({ id, scheduledAtMs });
const arrives = (arrival: number, scheduledAtMs = 10): ThreadChange => ({
  kind: 'arrives',
  arrival,
  scheduledAtMs,
});
const returns = (id: string, scheduledAtMs = 10): ThreadChange => ({ kind: 'returns', id, scheduledAtMs });
const leaves = (id: string): ThreadChange => ({ kind: 'leaves', id });
const snapshot = (given: Partial<ThreadSnapshot>): ThreadSnapshot => ({
  inProgress: null,
  head: null,
  earliestOther: null,
  size: 0,
  ...given,
});

describe('Among members with one scheduledAt', () => {
  it.each([
    [[arrives(0), arrives(1)], 0],
    [[arrives(1), arrives(0)], 0],
    [[arrives(2), arrives(1), arrives(3)], 1],
  ])('the first arrival is elected: %j', (changes, arrival) => {
    expect(decideThread(snapshot({}), changes).current).toEqual({
      kind: 'arrival',
      arrival,
      scheduledAtMs: 10,
    });
  });

  it.each([
    ['in progress', { inProgress: member('7'), size: 1 }, [arrives(0), returns('7')]],
    ['the head', { head: member('7'), size: 1 }, [arrives(0)]],
  ])('an existing member (%s) precedes an arrival', (_which, given, changes) => {
    expect(decideThread(snapshot(given), changes)).toMatchObject({
      size: 2,
      current: { kind: 'member', id: '7' },
      demotedId: null,
    });
  });
});

describe('A change of a thread', () => {
  it('does not elect a member that leaves', () => {
    const running = snapshot({ inProgress: member('7'), size: 2 });
    expect(decideThread(running, [leaves('8'), returns('7')])).toEqual({
      size: 1,
      current: { kind: 'member', id: '7', scheduledAtMs: 10 },
      promoted: { kind: 'member', id: '7', scheduledAtMs: 10 },
      demotedId: null,
      isPinned: false,
    });
  });

  it('ends the run of a member that returns, beside other changes', () => {
    const running = snapshot({ inProgress: member('7'), size: 1 });
    const plan = decideThread(running, [arrives(0, 20), returns('7', 30)]);
    expect(plan.current).toEqual({ kind: 'arrival', arrival: 0, scheduledAtMs: 20 });
  });

  it('displaces a head while another member leaves', () => {
    const waiting = snapshot({ head: member('7'), size: 2 });
    expect(decideThread(waiting, [leaves('8'), arrives(0, 5)])).toMatchObject({
      promoted: { kind: 'arrival', arrival: 0 },
      demotedId: '7',
    });
    expect(decideThread(waiting, [leaves('7'), arrives(0, 5)])).toMatchObject({ demotedId: null });
  });
});

const idsAfter = (given: Partial<ThreadSnapshot>, changes: ThreadChange[], isHeld?: boolean) => {
  const plan = decideThread(snapshot({ earliestOther: member('8'), size: 2, ...given }), changes, isHeld);
  const [current, promoted] = [plan.current, plan.promoted].map(
    (one) => one && (one.kind === 'member' ? one.id : 'new'),
  );
  return [current, promoted, plan.demotedId, plan.isPinned];
};

describe('R22: a hold', () => {
  const head = { head: member('7') };
  const running = { inProgress: member('7') };

  // The results are: current, promoted, demoted.
  it.each<[string, Partial<ThreadSnapshot>, ThreadChange[], boolean, unknown[]]>([
    ['demotes the head', head, [], true, ['7', null, '7']],
    ['lets a member run on', running, [], true, ['7', null, null]],
    ['begins with a death', running, [leaves('7')], true, ['8', null, null]],
    ['orders arrivals', { ...head, isHeld: true }, [arrives(0, 5)], true, ['new', null, null]],
    ['ends with a promotion', { ...head, isHeld: true }, [], false, ['7', '7', null]],
    ['ends while a member runs', { ...running, isHeld: true }, [], false, ['7', null, null]],
  ])('%s', (...[, given, changes, isHeld, expected]) => {
    expect(idsAfter(given, changes, isHeld).slice(0, 3)).toEqual(expected);
  });
});

describe('R23, R24: a pinned member', () => {
  const pinned = { head: member('7', 50), isPinned: true };
  const retry = (isPinned: boolean): ThreadChange => ({
    kind: 'returns',
    id: '7',
    scheduledAtMs: 50,
    isPinned,
  });
  const restart: ThreadChange = { kind: 'arrives', arrival: 0, scheduledAtMs: 10, isPinned: true };

  // The results are: current, promoted, demoted, whether the current member is pinned.
  it.each<[string, Partial<ThreadSnapshot>, ThreadChange[], unknown[]]>([
    ['returns to the front', { inProgress: member('7') }, [retry(true)], ['7', '7', null, true]],
    ['arrives in front', { head: member('7') }, [restart], ['new', 'new', '7', true]],
    ['is not displaced', pinned, [arrives(0, 5), returns('8', 5)], ['7', null, null, true]],
    ['stays in front at another time', pinned, [returns('7', 90)], ['7', '7', null, true]],
    ['hands no pin on', pinned, [leaves('7')], ['8', '8', null, false]],
    [
      'gives the front up',
      { inProgress: member('7'), isPinned: true },
      [retry(false)],
      ['8', '8', null, false],
    ],
  ])('%s', (_what, given, changes, expected) => {
    expect(idsAfter(given, changes)).toEqual(expected);
  });
});

describe('The earliest other member', () => {
  it.each<[string, Partial<ThreadSnapshot>, ThreadChange[], boolean]>([
    ['an arrival in nothing', {}, [arrives(0)], false],
    ['an arrival behind a head', { head: member('7') }, [arrives(0)], false],
    ['another that leaves', { head: member('7') }, [leaves('8')], false],
    ['the head that leaves', { head: member('7') }, [leaves('7')], true],
    ['the running one that returns', { inProgress: member('7') }, [arrives(0), returns('7')], true],
  ])('is needed for %s: %s', (_what, given, changes, isNeeded) => {
    expect(needsEarliestOther(snapshot(given), changes)).toBe(isNeeded);
  });

  it.each<[string, Partial<ThreadSnapshot>, ThreadChange[], string]>([
    [
      'it was not loaded',
      { head: member('7'), earliestOther: 'not-loaded', size: 2 },
      [leaves('7')],
      'must be loaded',
    ],
    [
      'it has both a head and a member in progress',
      { inProgress: member('7'), head: member('8'), size: 2 },
      [arrives(0)],
      'has no eligible head',
    ],
    [
      'more members leave than it has',
      { head: member('7'), size: 1 },
      [leaves('7'), leaves('8')],
      'More members left',
    ],
    ['it has members but none to elect', { head: member('7'), size: 2 }, [leaves('7')], 'none to elect'],
  ])('throws for a snapshot when %s', (_what, given, changes, message) => {
    const decide = (): unknown => decideThread(snapshot(given), changes);
    expect(decide).toThrow(ImpossibleSnapshot);
    expect(decide).toThrow(expect.objectContaining({ name: 'ImpossibleSnapshot' }));
    expect(decide).toThrow(message);
  });
});

describe('A task after its thread was planned', () => {
  const nowMs = 100;
  const task = (id: string, eligibleAtMs: number | null = null) =>
    ({ kind: 'member', id, scheduledAtMs: 10, eligibleAtMs }) as const;
  const arrival = (index: number) =>
    ({ kind: 'arrival', arrival: index, scheduledAtMs: 10, eligibleAtMs: null }) as const;
  const head = snapshot({ head: member('7'), size: 1 });
  const empty = snapshot({});

  it.each([
    ['has no thread', null, task('7'), 10, 100],
    ['is promoted', decideThread(empty, [returns('7'), arrives(0)]), task('7'), 10, 100],
    ['keeps its turn', decideThread(head, [returns('7')]), task('7', 55), 55, 55],
    ['waits', decideThread(empty, [returns('7'), returns('8')]), task('8', 55), null, null],
    ['arrives first', decideThread(empty, [arrives(0), arrives(1)]), arrival(0), 10, 100],
    ['arrives second', decideThread(empty, [arrives(0), arrives(1)]), arrival(1), null, null],
    ['arrives behind a head', decideThread(head, [arrives(0)]), arrival(0), null, null],
    [
      'is promoted before an arrival',
      decideThread(empty, [returns('7'), arrives(0)]),
      arrival(0),
      null,
      null,
    ],
  ])('that %s', (...given) => {
    const [, plan, planned, scheduled, fair] = given;
    expect(eligibleAtMsAfter(plan, planned, { ordering: 'scheduled', nowMs })).toBe(scheduled);
    expect(eligibleAtMsAfter(plan, planned, { ordering: 'fair', nowMs })).toBe(fair);
  });
});

it.each([
  ['failure', 'block', { isPinned: true }],
  ['release', 'block', { isPinned: true }],
  ['reschedule', 'block', {}],
  ['failure', 'compete', { isPinned: false }],
  ['release', 'compete', {}],
  ['reschedule', 'compete', {}],
] as const)('R5, R24: a member returns from a %s under %s with %j', (cause, retryOrder, pin) => {
  expect(decideReturn(member('1'), cause, retryOrder)).toStrictEqual({
    kind: 'returns',
    ...member('1'),
    ...pin,
  });
});

it('R2: an arrival follows a member with the same time', () => {
  const arrival = { kind: 'arrival', arrival: 0, scheduledAtMs: 10 } as const;
  const existing = { kind: 'member', ...member('7') } as const;
  expect([compareReferences(arrival, existing), compareReferences(existing, arrival)]).toEqual([1, -1]);
});

it('R22: a held thread stays held, and promotes no member', () => {
  const held = snapshot({ head: member('7'), size: 1, isHeld: true });
  expect(decideThread(held, [arrives(0, 5)])).toMatchObject({ size: 2, promoted: null, demotedId: null });
});

describe('R24: a pin', () => {
  it.each([true, false])('that is %s stays so while its member runs', (isPinned) => {
    const running = snapshot({ inProgress: member('7'), size: 1, isPinned });
    expect(decideThread(running, [arrives(0)]).isPinned).toBe(isPinned);
  });

  it('ends with its thread, and does not pass to a new first member', () => {
    const pinned = snapshot({ head: member('7'), size: 1, isPinned: true });
    expect(decideThread(pinned, [leaves('7')])).toMatchObject({ size: 0, isPinned: false });
    expect(decideThread(snapshot({ isPinned: true }), [arrives(0)])).toMatchObject({
      size: 1,
      isPinned: false,
    });
  });
});

it('A member that returns waits while another member is promoted', () => {
  const running = snapshot({ inProgress: member('7'), earliestOther: member('8'), size: 2 });
  const plan = decideThread(running, [returns('7', 20)]);
  const task = { kind: 'member', ...member('7', 20), eligibleAtMs: null } as const;
  expect(eligibleAtMsAfter(plan, task, { ordering: 'scheduled', nowMs: 15 })).toBeNull();
});
