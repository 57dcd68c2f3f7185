import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { outcomeOf, retryAfterMsOf } from './delivery-outcome.js';

const nowMs = Date.parse('2026-12-01T00:00:00Z');
const answered = (status: number, body: string | Buffer, more = {}) =>
  outcomeOf(
    { kind: 'answered', status, headers: {}, body: Buffer.from(body), isWhole: true, ...more },
    nowMs,
  );

describe('The response of a receiver', () => {
  it.each([
    ['{ "sum": 3 }', '{"sum":3}'],
    ['null', 'null'],
    ['OK', undefined],
    ['{"id":12345678901234567890}', undefined],
    ['{"a":1,"a":2}', undefined],
    [Buffer.from([0x22, 0xff, 0x22]), undefined],
    ['['.repeat(101) + ']'.repeat(101), undefined],
    [JSON.stringify('x'.repeat(limits.resultBytes - 2)), JSON.stringify('x'.repeat(limits.resultBytes - 2))],
    [JSON.stringify('x'.repeat(limits.resultBytes - 1)), undefined],
  ])('completes, with a result only if a worker could send it (%#)', async (body, result) => {
    expect(await answered(201, body)).toEqual({ kind: 'completed', result });
  });

  it('has no result where its body broke off', async () => {
    expect(await answered(200, '12', { isWhole: false })).toEqual({ kind: 'completed', result: undefined });
  });

  it.each([
    [302, false],
    [401, false],
    [503, false],
    [502, true],
    [504, true],
  ])('%d is retried, and its handler may still run: %p', async (status, mayStillRun) => {
    expect(await answered(status, `${'x'.repeat(1_023)}ü`)).toMatchObject({
      error: { type: `HTTP_${status}`, message: 'x'.repeat(1_023) },
      retryable: true,
      mayStillRun,
    });
  });

  it.each([
    ['120', 120_000],
    ['0', 0],
    ['1.5', 1_500],
    ['99999999999999999999', limits.pushRetryAfterMs],
    ['Tue, 01 Dec 2026 00:01:00 GMT', 60_000],
    ['Mon, 30 Nov 2026 00:00:00 GMT', undefined],
    ['-5', undefined],
    ['12abc', undefined],
    ['', undefined],
  ])('Retry-After "%s" is a delay of %p', (header, delayMs) => {
    expect(retryAfterMsOf(header, nowMs)).toBe(delayMs);
  });
});
