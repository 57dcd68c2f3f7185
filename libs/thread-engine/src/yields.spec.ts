import { describe, expect, it } from '@jest/globals';
import { wholeQueue } from './limit.js';
import { Room } from './room.js';
import { yieldMs, Yields } from './yields.js';

const position = { rank: 50, id: '5' };
const yielding = { limitKey: wholeQueue, types: 1, position };
const startedAt = (nowMs, stored = [], more = {}) => {
  const yields = new Yields(stored, nowMs);
  yields.start({ ...yielding, ...more });
  return yields.all;
};
const usual = startedAt(62_000, startedAt(60_000));

describe('L9: a yield', () => {
  it('is long once in each minute', () => {
    expect([startedAt(60_000), usual, startedAt(120_000, usual)]).toEqual([
      [{ ...yielding, fromMs: 60_000, untilMs: 60_000 + yieldMs.longest }],
      [{ ...yielding, fromMs: 62_000, untilMs: 62_000 + yieldMs.usual }],
      [{ ...yielding, fromMs: 120_000, untilMs: 120_000 + yieldMs.longest }],
    ]);
  });

  it('that nobody uses is followed by 975 ms without one, for its own limit only', () => {
    const at = (nowMs) => new Yields(usual, nowMs);
    expect([62_074, 62_075].map((nowMs) => at(nowMs).current.length)).toEqual([1, 0]);
    expect([63_049, 63_050].map((nowMs) => at(nowMs).mayStart(wholeQueue))).toEqual([false, true]);
    expect([at(62_001).mayStart('a'), at(62_001).hasChanged]).toEqual([true, false]);
  });

  it('takes less than a tenth of the time if nobody ever uses it', () => {
    let [stored, yieldedMs] = [[], 0];
    for (let nowMs = 0; nowMs < 20_000; nowMs += 1) {
      if (new Yields(stored, nowMs).mayStart(wholeQueue)) stored = startedAt(nowMs, stored);
      yieldedMs += new Yields(stored, nowMs).current.length;
    }
    expect(yieldedMs).toBeLessThan(1_600);
  });

  it.each([
    ['an earlier task of other workers', 2, { rank: 49, id: '9' }, 62_010],
    ['the task that was left', 2, position, 62_075],
    ['an earlier task of the same workers', 1, { rank: 49, id: '9' }, 62_075],
  ])('ends early only for another type: %s', (_, types, taken, untilMs) => {
    const yields = new Yields(usual, 62_010);
    yields.noteTaken(types, [{ ...taken, limitKey: null }]);
    expect([yields.all[0].untilMs, yields.hasChanged]).toEqual([untilMs, untilMs === 62_010]);
    expect(new Yields(yields.all, 62_140).mayStart(wholeQueue)).toBe(untilMs === 62_010);
  });

  it('of a key ends only for a task of that key', () => {
    const yields = new Yields(startedAt(0, [], { limitKey: 'a' }), 10);
    const currentAfter = (limitKey) => {
      yields.noteTaken(2, [{ rank: 1, id: '1', limitKey }]);
      return yields.current.length;
    };
    expect(['b', null, 'a'].map(currentAfter)).toEqual([1, 1, 0]);
  });

  it('is open to twenty keys at once, and always to the whole queue', () => {
    let stored = [];
    for (let key = 0; key < 20; key += 1) stored = startedAt(0, stored, { limitKey: String(key) });
    expect(['a', wholeQueue].map((key) => new Yields(stored, 1).mayStart(key))).toEqual([false, true]);
    expect(new Yields(stored.slice(1), 1).mayStart('a')).toBe(true);
  });

  it('R15: is forgotten when the clock steps back', () => {
    expect([61_999, 62_000].map((nowMs) => new Yields(usual, nowMs).all.length)).toEqual([0, 1]);
  });

  it('takes one slot from the room of the workers that yield, until its end', () => {
    const usage = { inProgress: new Map(), buckets: new Map(), breaker: null, yields: usual, nowMs: 62_025 };
    const room = new Room({ maxInProgress: 3, perKey: { maxInProgress: 1 } }, usage);
    const tasks = ['a', null, 'b'].map((limitKey) => ({ limitKey }));
    expect([...room.lastAllowed(tasks.slice(0, 2))]).toEqual([['a', tasks[0]]]);
    expect([room.lastAllowed(tasks).get(wholeQueue), room.retryInMs]).toEqual([tasks[2], undefined]);
    room.leftFree.add(wholeQueue).add('a');
    expect([room.ofQueue, room.ofKey('a'), room.ofKey('b'), room.retryInMs]).toEqual([2, 0, 1, 50]);
  });
});

it('L9: a new yield must be stored, and goes on when the yield of another key is used', () => {
  const yields = new Yields([], 60_000);
  for (const limitKey of ['a', 'b']) yields.start({ ...yielding, limitKey });
  expect(yields.hasChanged).toBe(true);
  yields.noteTaken(2, [{ rank: 50, id: '4', limitKey: 'a' }]);
  expect(yields.current).toMatchObject([{ limitKey: 'b' }]);
});
