import { createHash } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { isThreadKey, leaseKeyOf, taskIdOfLeaseKey } from '../leases/leases.js';
import { threadKeyOf } from './threads.js';

describe('A thread’s key', () => {
  it('is the SHA-256 of scope and id, cut to 16 bytes, with the top bit 1', () => {
    const hash = createHash('sha256').update('0\0customer-42').digest('hex').slice(0, 32);
    const key = threadKeyOf(0, 'customer-42');
    expect(key).toMatch(/^[89a-f][0-9a-f]{31}$/);
    expect(key.slice(2)).toBe(hash.slice(2));
  });

  it('differs for ids that differ in a byte', () => {
    const ids = ['Order-1', 'order-1', 'order-1 ', 'order-1\u00a0', 'órder-1', 'o\u0301rder-1'];
    expect(new Set(ids.map((id) => threadKeyOf(0, id))).size).toBe(ids.length);
  });

  it('differs for scopes, also where scope and id have the same text together', () => {
    expect(threadKeyOf(1, '2')).not.toBe(threadKeyOf(12, ''));
    expect(threadKeyOf(0, 'a')).not.toBe(threadKeyOf(7, 'a'));
  });
});

describe('A lease’s key', () => {
  const largestId = '9223372036854775807';

  it('is the thread’s key for every member', () => {
    const key = threadKeyOf(0, 'customer-42');
    expect(leaseKeyOf('1', key)).toBe(key);
    expect(leaseKeyOf('2', key)).toBe(key);
    expect(isThreadKey(key)).toBe(true);
  });

  it('is the id of a task without a thread, which no thread’s key can be', () => {
    expect(leaseKeyOf('255', null)).toBe('000000000000000000000000000000ff');
    for (const id of ['1', largestId]) {
      const key = leaseKeyOf(id, null);
      expect(key).toHaveLength(32);
      expect(isThreadKey(key)).toBe(false);
      expect(taskIdOfLeaseKey(key)).toBe(id);
    }
  });

  it('belongs to no task beyond the largest id', () => {
    expect(taskIdOfLeaseKey('7fffffffffffffffffffffffffffffff')).toBeNull();
  });
});
