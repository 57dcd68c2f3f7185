import { describe, expect, it } from '@jest/globals';
import { newBreaker } from './breaker.js';
import { wholeQueue } from './limit.js';
import { rankOf } from './ordering.js';
import { Room } from './room.js';

const nowMs = 100_000;
const rate = { tasks: 1, perMs: 1_000, burst: 3 };
const policy = { probeEveryMs: 5_000, rampMs: 10_000 };
const openSince = (probedAtMs) => ({
  policy,
  breaker: { state: 'open', sinceMs: 0, probedAtMs, reason: null },
});
const roomOf = (limits, { inProgress = {}, buckets = {}, breaker = null } = {}) =>
  new Room(limits, {
    inProgress: new Map(Object.entries(inProgress)),
    buckets: new Map(Object.entries(buckets)),
    breaker,
    nowMs,
  });
const tasksOf = (...keys) =>
  keys.map((limitKey, place) => ({ id: String(place + 1), rank: rankOf(2, 50), limitKey }));
const keysOf = (tasks) => tasks.map(({ limitKey }) => limitKey);

describe('The room of a queue', () => {
  it('is unlimited without limits, and taking tasks changes nothing that is stored', () => {
    const room = new Room({});
    room.take(tasksOf('a', null), nowMs);
    expect([room.ofQueue, room.ofKey('a'), room.retryInMs, room.probe]).toEqual([
      Infinity,
      Infinity,
      undefined,
      null,
    ]);
    expect([room.changedBuckets.size, room.hasStartedProbe, room.mayReserve]).toEqual([0, false, true]);
    expect(room.keysWithoutBucket(tasksOf('a'))).toEqual([]);
    expect(keysOf(room.admit(tasksOf('a', 'a')))).toEqual(['a', 'a']);
  });

  it('L1: shrinks by the tasks that a claim has taken', () => {
    const room = roomOf(
      { maxInProgress: 5, perKey: { maxInProgress: 3 } },
      { inProgress: { [wholeQueue]: 1, a: 1 } },
    );
    expect([room.ofQueue, room.ofKey('a'), room.ofKey('b')]).toEqual([4, 2, 3]);
    room.take(tasksOf('a', null, 'a'), nowMs);
    expect([room.ofQueue, room.ofKey('a'), room.ofKey('b')]).toEqual([1, 0, 3]);
    expect([...room.inProgress.keys()]).toEqual([wholeQueue, 'a']);
    expect(keysOf(room.admit(tasksOf('a', 'b', null)))).toEqual(['b', null]);
  });

  it('L2: takes tokens at the start of the leases, and says when the next one comes', () => {
    const room = roomOf({ rate });
    room.take([], nowMs);
    expect([room.ofQueue, room.changedBuckets.size, room.retryInMs]).toEqual([3, 0, undefined]);
    room.take(tasksOf(null, 'a', 'a'), nowMs + 10);
    expect([...room.changedBuckets]).toEqual([
      [wholeQueue, { missingTokens: 3, atMs: nowMs + 10, fullAtMs: nowMs + 3_010 }],
    ]);
    expect([room.ofQueue, room.retryInMs, room.mayReserve]).toEqual([0, 1_010, false]);
  });

  it('L3: asks once for the bucket of each key, and waits for the earliest of them', () => {
    const room = roomOf({ perKey: { rate } });
    room.addBucket('a', { missingTokens: 3, atMs: nowMs - 400 });
    room.addBucket('b', { missingTokens: 3, atMs: nowMs - 100 });
    room.addBucket('c', null);
    expect(room.keysWithoutBucket(tasksOf('a', 'c', null, 'd'))).toEqual(['d']);
    expect([room.ofKey('a'), room.ofKey('c'), room.retryInMs]).toEqual([0, 3, 600]);
    expect(roomOf({ perKey: { maxInProgress: 1 } }).keysWithoutBucket(tasksOf('a'))).toEqual([]);
  });

  it('A7: gives reserved members tokens, but no slots', () => {
    const room = roomOf({ maxInProgress: 1, rate, perKey: { rate: { ...rate, burst: 2 } } });
    expect(keysOf(room.takeReserved(tasksOf('a', 'a', 'a', 'b', 'b'), nowMs))).toEqual(['a', 'a', 'b']);
    expect([room.usageOf(wholeQueue).inProgress, room.ofQueue, room.ofKey('b')]).toEqual([0, 0, 1]);
  });

  it('B2: has one probe when that is due, among all tasks of keys that have any room', () => {
    const room = roomOf(
      { perKey: { maxInProgress: 1 } },
      { inProgress: { b: 1 }, breaker: openSince(nowMs - 5_200) },
    );
    room.take([], nowMs);
    expect([room.ofQueue, room.probe.dueForMs, room.retryInMs, room.mayReserve]).toEqual([
      1,
      200,
      undefined,
      false,
    ]);
    expect(keysOf(room.admit(tasksOf('a', 'b', 'a')))).toEqual(['a', 'a']);
    room.take(tasksOf('a'), nowMs + 1);
    expect([room.ofQueue, room.hasStartedProbe, room.retryInMs]).toEqual([0, true, 5_001]);
    expect(room.breaker).toMatchObject({ policy, breaker: { probedIds: ['1'], probedPriority: 2 } });
  });

  it('B4: follows the ramp of a closed breaker, and the limit where that is lower', () => {
    const breaker = { policy, breaker: { ...newBreaker, sinceMs: nowMs - 2_000 } };
    const room = roomOf({}, { breaker });
    room.take(tasksOf(null), nowMs);
    expect([room.ofQueue, room.probe, room.hasStartedProbe]).toEqual([3, null, false]);
    expect(roomOf({ maxInProgress: 2 }, { breaker }).ofQueue).toBe(2);
  });
});

it.each([
  [1, 1_000, 0, 1_000],
  [5, 100, 0.07, 20],
  [11, 1_000, 0.385, 91],
  [11, 10_000, 0.0385, 910],
])(
  'L2: a rate of %i in %i ms keeps a credit of %f tokens, and is full %i ms after a task',
  (tasks, perMs, credit, fullInMs) => {
    const room = roomOf({ rate: { tasks, perMs, burst: 1 } });
    room.take(tasksOf(null), nowMs);
    // The empty key is stored in the database, and replicas of all releases share its bucket.
    expect(room.changedBuckets.get('')).toEqual({
      missingTokens: expect.closeTo(1 - credit),
      atMs: nowMs,
      fullAtMs: nowMs + fullInMs,
    });
  },
);

it('L9: no task fills no limit, and a probe fills its queue', () => {
  const room = roomOf({}, { breaker: openSince(0) });
  const [probe] = tasksOf(null);
  expect([...room.lastAllowed([])]).toEqual([]);
  expect([...room.lastAllowed([probe])]).toEqual([[wholeQueue, probe]]);
});

it('A key without an override has a long wait if its next token is at least two seconds away', () => {
  const buckets = { a: { missingTokens: 1, atMs: nowMs } };
  const waitOf = (perMs) =>
    roomOf({ perKey: { rate: { tasks: 1, perMs, burst: 1 } } }, { buckets }).longWaitUntilMsOf('a');
  expect([1_999, 2_000].map(waitOf)).toEqual([null, nowMs + 2_000]);
});
