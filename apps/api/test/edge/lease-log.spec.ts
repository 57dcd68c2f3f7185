import { describe, expect, it } from '@jest/globals';
import { LeaseLog } from '../support/traffic.js';

const member = (leaseToken: string, startedAtMs: number, expiresAtMs: number) => ({
  id: `1${leaseToken}`,
  threadId: 'customer-42',
  leaseToken,
  startedAtMs,
  expiresAtMs,
});

const longAgo = 1_000;
const farAway = Number.MAX_SAFE_INTEGER;

describe('The lease log', () => {
  it('reports nothing when each lease begins after the previous one', () => {
    const log = new LeaseLog();
    log.noteTaken(member('1', longAgo, longAgo + 10));
    log.noteTaken(member('2', longAgo + 10, farAway));
    log.noteEnding('2');
    log.noteTaken(member('3', Date.now(), farAway));
    log.noteDeleting('13');
    log.noteTaken(member('4', Date.now(), farAway));
    expect(log.violations()).toEqual([]);
  });

  it('ends a lease at a deletion that precedes its report', () => {
    const log = new LeaseLog();
    log.noteDeleting('11');
    log.noteTaken(member('1', Date.now(), farAway));
    log.noteTaken(member('2', Date.now() + 1, farAway));
    expect(log.violations()).toEqual([]);
  });

  it('reports two leases that overlap', () => {
    const log = new LeaseLog();
    log.noteTaken(member('1', longAgo, longAgo + 10));
    log.noteTaken(member('2', longAgo + 9, farAway));
    expect(log.violations()).toEqual([expect.stringContaining('token 2 began at 1009')]);
  });

  it('reports a token that is smaller than an earlier one', () => {
    const log = new LeaseLog();
    log.noteTaken(member('10', longAgo, longAgo + 10));
    log.noteTaken(member('9', longAgo + 20, longAgo + 30));
    expect(log.violations()).toHaveLength(1);
  });

  it('reports a repeated token', () => {
    const log = new LeaseLog();
    log.noteTaken(member('1', longAgo, longAgo + 10));
    expect(() => log.noteTaken(member('1', longAgo + 20, farAway))).toThrow('was repeated');
  });
});
