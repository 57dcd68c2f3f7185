import { describe, expect, it } from '@jest/globals';
import { RoomWatch } from './room-watch.js';

const startMs = 1_800_000_000_000;

/** Reads a key every ten seconds, and returns its unused room at each read. A bucket's `atMs` is relative. */
const roomsOf = (limit: object, reads: object[]) => {
  const watch = new RoomWatch();
  return reads.map(({ frontId = '1', bucket = null, ...given }, index) => {
    const nowMs = startMs + index * 10_000;
    const dated = bucket && { ...bucket, atMs: nowMs + bucket.atMs };
    const usage = { limit, inProgress: 0, justStarted: 0, bucket: dated, nowMs, ...given };
    return watch.record(1, new Map([['a', { usage, frontId }]])).get('a')?.tasks ?? 0;
  });
};
const fiveOf = (read: object) => ['1', '2', '3', '4', '5'].map((frontId) => ({ frontId, ...read }));
const slots = (maxInProgress: number) => ({ maxInProgress });
const perSecond = (tasks: number) => ({ rate: { tasks, perMs: 1_000, burst: 0 } });
const bucketOf = (missingTokens: number, agoMs: number) => ({ bucket: { missingTokens, atMs: -agoMs } });

describe('The room of a limited key', () => {
  it.each([
    ['few long tasks run', slots(12), { inProgress: 10 }, 2],
    ['few short tasks run', slots(200), { inProgress: 10, justStarted: 10 }, 190],
    ['none of its tasks starts', slots(1), { frontId: '1' }, 1],
    ['its starts leave most tokens', perSecond(1_000), bucketOf(5, 0), 45],
    ['its bucket stays full', perSecond(10), bucketOf(1, 900), 1],
    ['its bucket was pruned', perSecond(10), {}, 1],
  ])('is unused after 30 seconds in which %s', (_, limit, read, room) => {
    expect(roomsOf(limit, fiveOf(read))).toEqual([0, 0, 0, room, room]);
  });

  it.each([
    ['some slots are between two short tasks', slots(200), { inProgress: 190, justStarted: 190 }],
    ['its only slot is between two tasks', slots(1), {}],
    ['a fast rate has just gained tokens', perSecond(1_000), bucketOf(48, 10)],
    ['a slow rate has just gained its token', perSecond(10), bucketOf(1, 140)],
  ])('is not unused if at every read %s', (_, limit, read) => {
    expect(roomsOf(limit, fiveOf(read))).toEqual([0, 0, 0, 0, 0]);
  });

  it('changes only after 30 seconds, in both directions', () => {
    const reads = [1, 1, 9, 1, 1, 1, 1, 9, 1, 9, 9, 9].map((inProgress) => ({ inProgress }));
    expect(roomsOf(slots(9), reads)).toEqual([0, 0, 0, 0, 0, 0, 8, 8, 8, 8, 8, 0]);
  });

  it('is unused at once if no worker asks for its tasks', () => {
    const reads = [9, 1].map((inProgress) => ({ inProgress, frontId: null }));
    expect(roomsOf(slots(9), [...reads, { inProgress: 9 }])).toEqual([0, 8, 0]);
  });
});
