import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { answerWithinMs, UnansweredCalls } from '../src/faults/unanswered-calls.js';

afterEach(() => void jest.restoreAllMocks());

/** Makes a call that fails: because its time is over, or because its connection broke. */
const fail = async (calls, { timeoutMs = answerWithinMs, isTimeOver = true } = {}) => {
  const signal = isTimeOver ? AbortSignal.abort() : new AbortController().signal;
  jest.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(signal);
  const failure = new Error('No response.');
  await expect(calls.watch('POST /a', timeoutMs, () => Promise.reject(failure))).rejects.toBe(failure);
};

describe('A call without a response', () => {
  it.each([
    ['counts if its time is over', {}, ['POST /a']],
    ['does not count if its connection broke', { isTimeOver: false }, []],
    ['does not count if its client hung up early', { timeoutMs: 50 }, []],
  ])('%s', async (_, how, expected) => {
    const calls = new UnansweredCalls();
    await fail(calls, how);
    expect(calls.unexcused).toEqual(expected);
  });

  it.each([
    ['counts before a stall', 999, 1],
    ['is excused during a stall', 1_500, 0],
    ['is excused just after a stall', 6_999, 0],
    ['counts again later', 7_000, 1],
  ])('%s', async (_, atMs, count) => {
    const calls = new UnansweredCalls();
    const now = jest.spyOn(performance, 'now').mockReturnValue(1_000);
    await calls.excuseDuring(async () => void now.mockReturnValue(2_000));
    now.mockReturnValue(atMs);
    await fail(calls);
    expect(calls.unexcused).toHaveLength(count);
  });
});
