import { describe, expect, it, jest } from '@jest/globals';
import { idempotencyKeyOf, withDates } from './index.js';
import { createTestTask } from './testing/memory-spool.js';

// The module warns once in its life, so this file needs modules that no other test has used.
describe('The idempotency key of a task', () => {
  it('is derived with one warning if the server sends none, but not for a test task', () => {
    const warning = jest.spyOn(process, 'emitWarning').mockReturnValue();
    const old = { id: '7', enqueuedAt: '2026-11-30T01:02:03.004Z' };
    expect(idempotencyKeyOf(createTestTask({ ...old, payload: 1 }))).toBe('task_7_1796000523004');
    expect(idempotencyKeyOf(createTestTask({ idempotencyKey: 'given', payload: 1 }))).toBe('given');
    expect(warning).not.toHaveBeenCalled();

    expect(idempotencyKeyOf(old)).toBe('task_7_1796000523004');
    expect(idempotencyKeyOf(withDates({ ...old, id: '8' }))).toBe('task_8_1796000523004');
    expect(warning.mock.calls).toEqual([[expect.stringContaining('Upgrade Spool'), { type: 'SpoolClient' }]]);
    warning.mockRestore();
  });
});
