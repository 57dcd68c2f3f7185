import { describe, expect, it } from '@jest/globals';
import type { DatabaseErrorKind } from '../telemetry/transaction-kinds.js';
import { type RetryDecision, RetryPolicy } from './database.js';

const decisionsOf = (kinds: readonly DatabaseErrorKind[], jitter = 1): RetryDecision[] => {
  const policy = new RetryPolicy();
  return kinds.map((kind) => policy.next(kind, jitter));
};

const times = (count: number, kind: DatabaseErrorKind): DatabaseErrorKind[] =>
  Array.from({ length: count }, () => kind);

describe('RetryPolicy', () => {
  it('retries a deadlock with growing delays of up to 200 ms and gives up after twenty', () => {
    const decisions = decisionsOf(times(20, 'deadlock'));
    expect(decisions.slice(0, 3)).toEqual([
      { action: 'retry', delayMs: 10 },
      { action: 'retry', delayMs: 20 },
      { action: 'retry', delayMs: 30 },
    ]);
    expect(decisions[18]).toEqual({ action: 'retry', delayMs: 190 });
    expect(decisions[19]).toEqual({ action: 'unavailable' });
  });

  it('spreads transactions that collided', () => {
    expect(decisionsOf(['deadlock'], 0)).toEqual([{ action: 'retry', delayMs: 0 }]);
    expect(decisionsOf(['deadlock'], 0.5)).toEqual([{ action: 'retry', delayMs: 5 }]);
  });

  it('retries once after a lock timeout', () => {
    expect(decisionsOf(['lock-timeout', 'lock-timeout'])).toEqual([
      { action: 'retry', delayMs: 0 },
      { action: 'unavailable' },
    ]);
  });

  it('does not retry after a lock timeout where each caller is tried alone then', () => {
    const decision = new RetryPolicy(1).next('lock-timeout', 0);
    expect(decision).toEqual({ action: 'unavailable' });
  });

  it('retries twice after a lost connection, and not at all where none can be made', () => {
    expect(decisionsOf(times(3, 'connection-lost'))).toEqual([
      { action: 'retry', delayMs: 50 },
      { action: 'retry', delayMs: 100 },
      { action: 'unavailable' },
    ]);
    expect(decisionsOf(['unreachable'])).toEqual([{ action: 'unavailable' }]);
    expect(decisionsOf(['cannot-write'])).toEqual([{ action: 'unavailable' }]);
    expect(decisionsOf(['read-only'])).toEqual([{ action: 'unavailable' }]);
  });

  it('retries a statement that was interrupted twice', () => {
    expect(decisionsOf(times(3, 'interrupted'))).toEqual([
      { action: 'retry', delayMs: 0 },
      { action: 'retry', delayMs: 0 },
      { action: 'unavailable' },
    ]);
  });

  it('does not retry what the database refuses for good', () => {
    expect(decisionsOf(['refused'])).toEqual([{ action: 'refuse' }]);
  });

  it('counts each kind by itself', () => {
    const decisions = decisionsOf(['lock-timeout', 'deadlock', 'connection-lost', 'lock-timeout']);
    expect(decisions.map(({ action }) => action)).toEqual(['retry', 'retry', 'retry', 'unavailable']);
  });

  it.each<DatabaseErrorKind>(['duplicate-key', 'other'])('leaves %s to the caller', (kind) => {
    expect(decisionsOf([kind])).toEqual([{ action: 'rethrow' }]);
  });
});
