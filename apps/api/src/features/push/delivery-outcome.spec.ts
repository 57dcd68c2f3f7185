import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { outcomeOf, retryAfterMsOf } from './delivery-outcome.js';

const nowMs = Date.parse('2026-12-01T00:00:00Z');
const answered = (status: number, body: string | Buffer, { durationMs = 0, ...more } = {}) =>
  outcomeOf(
    {
      kind: 'answered',
      status,
      headers: {},
      body: Buffer.from(body),
      isWhole: true,
      hasEnded: true,
      ...more,
    },
    { nowMs, durationMs },
  );

describe('The response of a receiver', () => {
  it.each([
    ['{ "sum": 3 }', '{"sum":3}'],
    ['null', 'null'],
    ['OK', undefined],
    ['{"id":12345678901234567890}', '{"id":12345678901234567890}'],
    ['{"result": [1e400, 19.90]}', '{"result":[1e400,19.90]}'],
    ['[19.90]', '[19.9]'],
    [`{"payload":[${'1,'.repeat(1_000)}1]}`, `{"payload":[${'1,'.repeat(1_000)}1]}`],
    ['1e400,"a":1', undefined],
    ['1'.repeat(limits.numberCharacters + 1), undefined],
    ['{"a":1,"a":2}', undefined],
    [Buffer.from([0x22, 0xff, 0x22]), undefined],
    ['['.repeat(101) + ']'.repeat(101), undefined],
    [JSON.stringify('x'.repeat(limits.resultBytes - 2)), JSON.stringify('x'.repeat(limits.resultBytes - 2))],
    [JSON.stringify('x'.repeat(limits.resultBytes - 1)), undefined],
  ])('completes, with a result only if a worker could send it (%#)', (body, result) => {
    const { resultError: _reason, ...outcome } = answered(201, body);
    expect(outcome).toEqual({ kind: 'completed', result, mayStillRun: false });
  });

  it.each([
    ['JSON that is too large', JSON.stringify('x'.repeat(limits.resultBytes)), {}, true],
    ['JSON with NaN', '{"mean": NaN}', {}, true],
    ['JSON that broke off', '{"sum"', { isWhole: false }, true],
    ['a wrong body of the type JSON', 'NaN', { headers: { 'content-type': 'application/json' } }, true],
    ['an empty body of the type JSON', '', { headers: { 'content-type': 'application/json' } }, false],
    ['an acknowledgement', 'OK', {}, false],
    ['a long page', '<html>', { isWhole: false }, false],
  ])('says why the result is missing only if the body was meant as one: %s', (_, body, more, isMissing) => {
    const reason = expect.stringContaining('65,535 bytes');
    const resultError = isMissing ? reason : undefined;
    expect(answered(200, body, more)).toEqual({ kind: 'completed', resultError, mayStillRun: false });
  });

  it('fails without the password of a URL in its body', () => {
    expect(answered(500, 'Cannot reach mysql://app:s3cret@db')).toMatchObject({
      error: { message: 'Cannot reach mysql://app:***@db' },
    });
  });

  it('has no result where its body broke off', () => {
    expect(answered(200, '12', { isWhole: false, hasEnded: false })).toEqual({
      kind: 'completed',
      result: undefined,
      mayStillRun: true,
    });
  });

  it.each([
    ...[302, 401, 429, 500].map((status) => [status, 20_000, false]),
    ...[502, 504, 520, 522, 524, 598, 599].map((status) => [status, 0, true]),
    [503, 999, false],
    [503, 1_000, true],
    [408, 999, false],
    [408, 1_000, true],
  ])('%d after %d ms is retried, and its handler may still run: %p', (status, durationMs, mayStillRun) => {
    expect(answered(status, `${'x'.repeat(1_023)}ü`, { durationMs })).toMatchObject({
      error: { type: `HTTP_${status}`, message: 'x'.repeat(1_023) },
      retryable: true,
      mayStillRun,
    });
  });

  it('is the handler’s own where it has Spool-Retry', () => {
    expect(answered(502, '', { headers: { 'spool-retry': 'later' } })).toMatchObject({
      retryable: true,
      mayStillRun: false,
    });
  });

  it('has a date in Retry-After that counts by its own clock', () => {
    const headers = { date: 'Tue, 01 Dec 2020 00:00:00 GMT', 'retry-after': 'Tue, 01 Dec 2020 00:02:00 GMT' };
    expect(answered(503, '', { headers })).toMatchObject({ retryAfterMs: 120_000 });
  });

  it.each([
    ['120', 120_000],
    ['0', undefined],
    ['0.9', undefined],
    ['1', 1_000],
    ['Tuesday, 01-Dec-26 00:01:00 GMT', 60_000],
    ['Tue Dec  1 00:01:00 2026', 60_000],
    ['Tue, 01 Dec 2026 00:00:00 GMT', undefined],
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

describe('A request to pause the limit key', () => {
  const pauseMsOf = (headers: object, status = 429, more = {}) => {
    const outcome = answered(status, '', { headers: { 'spool-pause': 'limit-key', ...headers }, ...more });
    return 'pauseMs' in outcome ? outcome.pauseMs : undefined;
  };

  it.each([
    ['8', 8_000],
    ['2.5', 2_500],
    ['Tue, 01 Dec 2026 00:01:00 GMT', 60_000],
    ['9'.repeat(400), limits.longestWorkerPauseMs],
    ...[undefined, '', '0', '-5', 'soon', 'Mon, 30 Nov 2026 00:00:00 GMT'].map((bad) => [bad, 1_000]),
  ])('lasts from a second to an hour (%#)', (retryAfter, pauseMs) => {
    expect(pauseMsOf({ 'retry-after': retryAfter })).toBe(pauseMs);
  });

  it('ignores the case of its value', () => {
    expect(pauseMsOf({ 'spool-pause': 'Limit-Key' })).toBe(1_000);
  });

  it.each([undefined, '', 'true', 'globex', 'limit-key, queue'])('is not made by the value %s', (value) => {
    expect(pauseMsOf({ 'spool-pause': value, 'retry-after': '8' })).toBeUndefined();
  });

  it('needs a whole 429 that allows a retry', () => {
    expect(pauseMsOf({}, 200)).toBeUndefined();
    expect(pauseMsOf({}, 503)).toBeUndefined();
    expect(pauseMsOf({}, 429, { hasEnded: false })).toBeUndefined();
    expect(pauseMsOf({ 'spool-retry': 'never' })).toBeUndefined();
  });
});
