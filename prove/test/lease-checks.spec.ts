import { describe, expect, it } from '@jest/globals';
import { checkPromisedLeases } from '../src/checker/lease-checks.js';
import { makeEntry } from './simulated-service.js';

const claim = { max: 1, waitMs: 9_000, workerId: 'worker', keepaliveTimeoutMs: 5_000 };
const task = { id: 1, token: 1, queue: 'q', threadId: null, type: null, marker: 'm', attempt: 1 };

describe('R31: the check of a dequeue from 1,000 to 3,010', () => {
  it.each([
    ['accepts the wait plus the timeout', 8_000, { leaseMs: 7_000 }, []],
    ['finds a few milliseconds too many', 8_000, { leaseMs: 7_011 }, ['R31']],
    ['finds a leaseMs that ignores maxRunMs', 4_000, { leaseMs: 7_000 }, ['R31']],
    ['finds a missing leaseMs', 8_000, {}, ['R31']],
  ])('%s', (_title, leaseExpiresAtMs, terms, rules) => {
    const claimed = [{ ...task, maxAttempts: 1, enqueuedAtMs: 0, scheduledAtMs: 0, leaseExpiresAtMs }];
    const entry = makeEntry([1_000, 3_010], { queue: 'q', claim }, { claimed, ...terms });
    expect(checkPromisedLeases([entry]).map(({ rule }) => rule)).toEqual(rules);
  });
});
