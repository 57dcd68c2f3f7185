import { describe, expect, it } from '@jest/globals';
import {
  checkReservations,
  checkReservedLimits,
  type ReservationHistory,
  type WorkedLease,
} from '../src/checker/reservation-checks.js';
import type { ClaimedTask, Entry } from '../src/history.js';
import { makeEntry } from './simulated-service.js';

const taskOf = (id: number, token: number): ClaimedTask => ({
  id,
  token,
  queue: 'q',
  threadId: 'T',
  type: null,
  marker: `m${id}`,
  attempt: 1,
  maxAttempts: 9,
  enqueuedAtMs: 0,
  scheduledAtMs: 0,
  leaseExpiresAtMs: 5_000,
});

/** A lease whose worker runs all its members, each for 10 ms. */
const leaseOf = (
  token: number,
  receivedAtMs: number,
  [id = 0, ...behind]: readonly number[],
  more: Partial<WorkedLease> = {},
): WorkedLease => ({
  workerId: `w${token}`,
  task: {
    ...taskOf(id, token),
    ...(behind.length === 0 ? {} : { reservation: behind.map((one) => taskOf(one, token)) }),
  },
  receivedAtMs,
  runs: [id, ...behind].map((one, place) => ({
    id: one,
    startedAtMs: receivedAtMs + place * 10,
    hasSucceeded: true,
  })),
  namedIds: [id],
  expiresAtMs: 5_000,
  hasHandedBack: false,
  finishedAtMs: receivedAtMs + (behind.length + 1) * 10,
  ...more,
});

const enqueue = (id: number, time: { scheduledAtMs?: number } = {}): Entry =>
  makeEntry(
    [0, 1],
    { queue: 'q', sent: [{ marker: `m${id}`, threadId: 'T', ...time }] },
    { enqueued: [{ id, scheduledAtMs: 0, enqueuedAtMs: 0 }] },
  );
const ok = { results: [{ status: 'ok' as const }] };
const arrivals = [1, 2, 3].map((id) => enqueue(id));
const shared = leaseOf(1, 100, [1, 2, 3]);
const listing = makeEntry([90, 100], { queue: 'q' }, { claimed: [shared.task] });
const completed = (id: number, attempt = 1) => [id, { state: 'COMPLETED', attempt }] as const;

const right: ReservationHistory = {
  entries: [...arrivals, listing],
  leases: [shared],
  stops: [],
  removalsAtMs: new Map(),
  skips: [],
  finalStates: new Map([1, 2, 3].map((id) => completed(id))),
  attempts: new Map(),
};

const withEntry = (entry: Entry) => ({ entries: [...right.entries, entry] });
const withAttempt = (id: number, outcome: 'failed' | 'lapsed') => ({
  finalStates: new Map([...right.finalStates, completed(id, 2)]),
  attempts: new Map([
    [
      id,
      [
        { workerId: 'w1', outcome },
        { workerId: 'w2', outcome: 'completed' as const },
      ],
    ],
  ]),
});
const findingsOf = (change: Partial<ReservationHistory>): string =>
  checkReservations({ ...right, ...change })
    .map(({ rule, text }) => `${rule}: ${text}`)
    .join('\n');

describe('the checks of reservations', () => {
  const overlapping = [shared, leaseOf(2, 115, [2])];

  it.each<[string, Partial<ReservationHistory>]>([
    ['members that run in order', {}],
    [
      'an overlap after the task in progress was deleted (A5)',
      { leases: overlapping, removalsAtMs: new Map([[1, 105]]) },
    ],
    ['an overlap after a lapse (R7)', { leases: [{ ...shared, expiresAtMs: 110 }, leaseOf(2, 115, [2])] }],
    ['a reservation that races with a hold', { stops: [{ threadId: 'T', fromMs: 95, untilMs: 200 }] }],
    [
      'the lapse of a task whose members were handed back',
      { ...withAttempt(1, 'lapsed'), leases: [{ ...shared, hasHandedBack: true }] },
    ],
    [
      'a skip before a member that is gone (A3)',
      {
        removalsAtMs: new Map([[3, 125]]),
        skips: [
          {
            skippedId: 2,
            lastId: 3,
            entry: makeEntry([130, 140], {}, { results: [{ status: 'ok' }, { status: 'error' }] }),
          },
        ],
      },
    ],
  ])('accept %s', (_title, change) => {
    expect(findingsOf(change)).toBe('');
  });

  it.each<[string, Partial<ReservationHistory>]>([
    ['A1: task 2 was handed out while', { leases: overlapping }],
    ['A1: task 2 was handed out while', { leases: overlapping, removalsAtMs: new Map([[3, 105]]) }],
    ['order: task 3 ran before task 2', { leases: [leaseOf(1, 100, [1, 3, 2])] }],
    ['A3: a report that skips task 2', { skips: [{ skippedId: 2, entry: makeEntry([130, 140], {}, ok) }] }],
    ['A3: task 2 lost an attempt in which', withAttempt(2, 'failed')],
    ['A3: task 2 counts 1 attempts and had 2', { attempts: withAttempt(2, 'failed').attempts }],
    [
      'A5: task 2 was listed for a worker during a hold',
      { stops: [{ threadId: 'T', fromMs: 80, untilMs: 200 }] },
    ],
    [
      'A5: task 3 was listed for a worker after its deletion',
      withEntry(makeEntry([5, 6], { items: [{ verb: 'delete', id: 3 }] }, ok)),
    ],
    [
      'A5: task 2 was listed for a worker ahead of the earlier arrival 4',
      withEntry(enqueue(4, { scheduledAtMs: -1 })),
    ],
    ['A6: the lapse of a reservation cost task 1', withAttempt(1, 'lapsed')],
    [
      'A6: task 2 is not alone and marked',
      { leases: [{ ...shared, finishedAtMs: null }, leaseOf(2, 6_000, [2])] },
    ],
    ['R13: task 4 is gone', withEntry(enqueue(4))],
    ['R13: task 3 is completed and has never succeeded', { leases: [leaseOf(1, 100, [1, 2])] }],
  ])('find %s', (finding, change) => {
    expect(findingsOf(change)).toContain(finding);
  });

  it('count a lease as one slot, and each member against a rate (A7)', () => {
    const countWith = (leases: WorkedLease[], maxInProgress: number, tasks: number): number => {
      const limits = { maxInProgress, rate: { tasks, perMs: 1_000, burst: 0 } };
      return checkReservedLimits({ ...right, leases }, { name: 'q', limits, keepaliveTimeoutMs: 1_000 })
        .length;
    };
    expect([countWith([shared], 1, 3), countWith([shared], 1, 2), countWith(overlapping, 1, 4)]).toEqual([
      0, 1, 1,
    ]);
  });
});
