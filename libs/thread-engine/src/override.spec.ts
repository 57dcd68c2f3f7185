import { describe, expect, it } from '@jest/globals';
import { longerPause, overrideAt, pauseAfterWorker } from './override.js';
import { Room } from './room.js';

const nowMs = 100_000;
const perHour = { tasks: 1, perMs: 3_600_000, burst: 0 };
const endless = { untilMs: Infinity };

const roomWith = (override, { perKey, overridden = 'limits' } = {}) => {
  const room = new Room(
    { perKey },
    { inProgress: new Map(), buckets: new Map(), breaker: null, nowMs },
    overridden,
  );
  room.addOverride('a', { stored: { pause: null, limits: null, ...override }, atMs: nowMs });
  return room;
};

describe('An override', () => {
  it('loses each part at the end of that part', () => {
    const override = { pause: { untilMs: 10 }, limits: { maxInProgress: 1, untilMs: 20 } };
    expect([9, 10, 19, 20].map((atMs) => overrideAt(override, atMs))).toEqual([
      override,
      { ...override, pause: null },
      { ...override, pause: null },
      { pause: null, limits: null },
    ]);
  });

  it('L10: keeps the pause that ends later', () => {
    const [short, long, same] = [{ untilMs: 1 }, { untilMs: 2 }, { untilMs: 2, reason: 'new' }];
    expect([
      longerPause(null, short),
      longerPause(long, short),
      longerPause(short, long),
      longerPause(long, same),
    ]).toEqual([short, long, long, same]);
  });
});

describe('The room of a queue with overrides', () => {
  const tasks = ['a', 'b', 'a', null].map((limitKey) => ({ limitKey }));

  it('L10: refuses a paused key, and asks once for each override', () => {
    const room = roomWith({ pause: endless }, { overridden: 'pauses' });
    expect([room.admit(tasks), room.keysWithoutOverride(tasks), room.keysWithoutBucket(tasks)]).toEqual([
      [tasks[1], tasks[3]],
      ['b'],
      [],
    ]);
    room.addOverriddenKeys(new Set(['a']));
    expect(room.keysWithoutOverride(tasks)).toEqual([]);
    room.forgetOverrides();
    expect([room.keysWithoutOverride(tasks), new Room({}).keysWithoutOverride(tasks)]).toEqual([
      ['a', 'b', 'a'],
      [],
    ]);
  });

  it('L11: replaces only the limits that a key has of its own, and only under the lock of the limits', () => {
    const [limits, perKey] = [
      { maxInProgress: 9, ...endless },
      { maxInProgress: 2, rate: { ...perHour, burst: 5 } },
    ];
    const room = roomWith({ limits }, { perKey });
    expect([room.ofKey('a'), room.ofKey('b')]).toEqual([5, 2]);
    expect(roomWith({ limits: { rate: perHour, ...endless } }, { perKey }).limitOf('a')).toEqual({
      ...perKey,
      rate: perHour,
    });
    expect(roomWith({ limits }, { overridden: 'pauses' }).ofKey('a')).toBe(Infinity);
    expect(roomWith({ limits }).keysWithoutBucket(tasks)).toEqual(['a', 'b', 'a']);
  });

  it.each([
    [undefined, nowMs + 5_000],
    [{ rate: { ...perHour, perMs: 60_000 } }, nowMs + 60_000],
  ])(
    'L7: names the next token after the end of an own rate, with the perKey limits %j',
    (perKey, freeAtMs) => {
      const room = roomWith({ limits: { rate: perHour, untilMs: nowMs + 5_000 } }, { perKey });
      room.addBucket('a', { missingTokens: 1, atMs: nowMs });
      expect(room.rateFreeAtMsOf('a')).toBe(freeAtMs);
    },
  );

  it.each([
    [{ pause: endless }, Infinity],
    [{ pause: { untilMs: nowMs + 2_000 } }, nowMs + 2_000],
    [{ pause: { untilMs: nowMs + 1_999 } }, null],
    [{ limits: { rate: perHour, ...endless } }, nowMs + 3_600_000],
    [{ limits: { rate: perHour, untilMs: nowMs + 5_000 } }, nowMs + 5_000],
    [{ limits: { maxInProgress: 1, ...endless } }, null],
  ])('knows how long a key with %j certainly waits', (override, untilMs) => {
    const room = roomWith(override);
    room.addBucket('a', { missingTokens: 1, atMs: nowMs });
    expect(room.longWaitUntilMsOf('a')).toBe(untilMs);
  });
});

describe('L12: the pause after a worker has asked for one', () => {
  const asked = (forMs) => ({ untilMs: nowMs + forMs, setBy: 'worker' });

  it('is the requested pause if the key has none', () => {
    expect(pauseAfterWorker(null, asked(1_000), nowMs)).toEqual(asked(1_000));
  });

  it.each([
    [4_000, 3_000, true],
    [4_000, 3_001, false],
    [60_000, 54_000, true],
    [60_000, 54_001, false],
    [4_000, 60_000, false],
    [4_000, Infinity, false],
  ])('changes only the end, if at all: %i ms asked for, %d ms left', (forMs, leftMs, isExtended) => {
    const present = { untilMs: nowMs + leftMs, setBy: 'operator' };
    const pause = pauseAfterWorker(present, asked(forMs), nowMs);
    expect(pause).toEqual({ untilMs: nowMs + (isExtended ? forMs : leftMs), setBy: 'operator' });
    expect(pause !== present).toBe(isExtended);
  });
});
