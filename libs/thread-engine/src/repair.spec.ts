import { describe, expect, it } from '@jest/globals';
import {
  decideRepair,
  type RepairPlan,
  type RepairSnapshot,
  type StoredMember,
  type StoredThread,
} from './repair.js';

const member = (id: string, given: Partial<StoredMember> = {}): StoredMember => ({
  id,
  scheduledAtMs: 10 * Number(id),
  attempt: 0,
  maxAttempts: 5,
  isEligible: false,
  ...given,
});
const eligible = (id: string, given: Partial<StoredMember> = {}) =>
  member(id, { isEligible: true, ...given });
const thread = (given: Partial<StoredThread> = {}): StoredThread => ({
  row: { currentId: '1', size: 2 },
  earliestId: '1',
  size: 2,
  ...given,
});
const unchanged = {
  kinds: [],
  deletesLease: false,
  demotedIds: [],
  promotedId: null,
  attempts: new Map(),
  thread: 'unchanged',
};

const cases: readonly [string, RepairSnapshot, Partial<RepairPlan>][] = [
  [
    'consistent with a head',
    { leasedTaskId: null, members: [eligible('1'), member('2')], thread: thread() },
    {},
  ],
  [
    'consistent while its current member is IN_PROGRESS',
    { leasedTaskId: '1', members: [member('1', { attempt: 1 }), member('2')], thread: thread() },
    {},
  ],
  [
    'consistent with a later member IN_PROGRESS',
    {
      leasedTaskId: '2',
      members: [member('1'), member('2', { attempt: 1 })],
      thread: thread({ row: { currentId: '2', size: 2 } }),
    },
    {},
  ],
  [
    'with an eligible member behind a lease',
    { leasedTaskId: '1', members: [member('1'), eligible('2')], thread: thread() },
    { kinds: ['leased_candidate'], demotedIds: ['2'] },
  ],
  [
    'with a leased member that is eligible',
    { leasedTaskId: '1', members: [eligible('1'), member('2')], thread: thread() },
    { kinds: ['leased_candidate'], demotedIds: ['1'] },
  ],
  [
    'with two eligible members',
    { leasedTaskId: null, members: [eligible('1'), eligible('2')], thread: thread() },
    { kinds: ['second_candidate'], demotedIds: ['2'] },
  ],
  [
    'with an eligible member that is not the head',
    { leasedTaskId: null, members: [member('1'), eligible('2')], thread: thread() },
    { kinds: ['wrong_head'], demotedIds: ['2'], promotedId: '1' },
  ],
  [
    'with no eligible member',
    { leasedTaskId: null, members: [member('1'), member('2')], thread: thread() },
    { kinds: ['stalled_thread'], promotedId: '1' },
  ],
  [
    'with a row of another current member and size',
    {
      leasedTaskId: null,
      members: [eligible('1'), member('2')],
      thread: thread({ row: { currentId: '2', size: 7 } }),
    },
    { kinds: ['wrong_front', 'wrong_size'], thread: { currentId: '1', size: 2 } },
  ],
  [
    'with a row that does not name the leased member',
    {
      leasedTaskId: '1',
      members: [member('1'), member('2')],
      thread: thread({ row: { currentId: '2', size: 2 } }),
    },
    { kinds: ['wrong_front'], thread: { currentId: '1', size: 2 } },
  ],
  [
    'with two eligible members, of which the row names the later',
    {
      leasedTaskId: null,
      members: [eligible('1'), eligible('2')],
      thread: thread({ row: { currentId: '2', size: 2 } }),
    },
    {
      kinds: ['wrong_head', 'wrong_front'],
      demotedIds: ['2'],
      promotedId: '1',
      thread: { currentId: '1', size: 2 },
    },
  ],
  [
    'consistent with a later member pinned in front',
    {
      leasedTaskId: null,
      members: [member('1'), eligible('2')],
      thread: thread({ row: { currentId: '2', size: 2, isPinned: true } }),
    },
    {},
  ],
  [
    'whose earliest member is eligible in place of the pinned one',
    {
      leasedTaskId: null,
      members: [eligible('1'), member('2')],
      thread: thread({ row: { currentId: '2', size: 2, isPinned: true } }),
    },
    { kinds: ['wrong_head'], demotedIds: ['1'], promotedId: '2' },
  ],
  [
    'without its row',
    { leasedTaskId: null, members: [eligible('1'), member('2')], thread: thread({ row: null }) },
    { kinds: ['missing_thread'], thread: { currentId: '1', size: 2 } },
  ],
  [
    'without members',
    {
      leasedTaskId: null,
      members: [],
      thread: thread({ row: { currentId: '1', size: 2 }, earliestId: null, size: 0 }),
    },
    { kinds: ['empty_thread'], thread: 'none' },
  ],
  [
    'without members or a row',
    { leasedTaskId: null, members: [], thread: thread({ row: null, earliestId: null, size: 0 }) },
    { thread: 'none' },
  ],
  [
    'with the lease of a task that is not live',
    { leasedTaskId: '9', members: [eligible('1'), member('2')], thread: thread() },
    { kinds: ['stray_lease'], deletesLease: true },
  ],
  [
    'whose member with a lost lease has no attempt left',
    { leasedTaskId: null, members: [member('1', { attempt: 5 }), member('2')], thread: thread() },
    { kinds: ['stalled_thread'], promotedId: '1', attempts: new Map([['1', 4]]) },
  ],
  [
    'whose member in progress has no attempt left',
    { leasedTaskId: '1', members: [member('1', { attempt: 5 }), eligible('2')], thread: thread() },
    { kinds: ['leased_candidate'], demotedIds: ['2'] },
  ],
  [
    'that is consistent, with a waiting member without an attempt left',
    { leasedTaskId: null, members: [eligible('1'), member('2', { attempt: 5 })], thread: thread() },
    {},
  ],
];

describe('A thread', () => {
  it.each(cases)('%s', (_, snapshot, plan) => {
    expect(decideRepair(snapshot)).toEqual({ ...unchanged, ...plan });
  });

  it('is refused without its earliest member', () => {
    const snapshot = { leasedTaskId: null, members: [member('2')], thread: thread() };
    expect(() => decideRepair(snapshot)).toThrow('earliest member');
  });
});

describe('A task without a thread', () => {
  it.each([
    ['is consistent when it is eligible', null, [eligible('1')], {}],
    ['is consistent when it is IN_PROGRESS', '1', [member('1')], {}],
    ['becomes eligible without a lease', null, [member('1')], { kinds: ['stalled_task'], promotedId: '1' }],
    [
      'is no longer eligible when it is leased',
      '1',
      [eligible('1')],
      { kinds: ['leased_candidate'], demotedIds: ['1'] },
    ],
    ['that was deleted leaves its lease', '1', [], { kinds: ['stray_lease'], deletesLease: true }],
    [
      'becomes eligible when its lease names another task',
      '9',
      [member('1', { attempt: 5 })],
      {
        kinds: ['stray_lease', 'stalled_task'],
        deletesLease: true,
        promotedId: '1',
        attempts: new Map([['1', 4]]),
      },
    ],
  ] as const)('%s', (_, leasedTaskId, members, plan) => {
    expect(decideRepair({ leasedTaskId, members, thread: null })).toEqual({ ...unchanged, ...plan });
  });
});
