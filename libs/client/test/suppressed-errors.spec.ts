import { describe, expect, it } from '@jest/globals';
import { errorHeadline } from '@spool/contracts';
import { NonRetryableError, PauseLimitKeyError, printableError, RetryAfterError } from '../src/index.js';
import { failureOf, HandlerTimeoutError } from '../src/worker/errors.js';
import { settlementOf } from '../src/worker/settlement.js';

/** What `using` throws, as TypeScript builds it for an older target, if the body and then each disposal fail. */
const using = (...errors: unknown[]) =>
  errors.reduce((suppressed, error) =>
    Object.assign(new Error('An error was suppressed during disposal.'), {
      name: 'SuppressedError',
      error,
      suppressed,
    }),
  );

const closing = () => new TypeError('The file is not closed.', { cause: new Error('The disk is full.') });

describe('A SuppressedError', () => {
  it('is stored and logged with all its reasons, and the first is the root cause', () => {
    const thrown = using(new RangeError('Declined.'), closing(), new Error('The lock is lost.'));
    const { error } = failureOf(thrown);
    for (const text of [error.stack, JSON.stringify(printableError(thrown))])
      for (const reason of ['Declined.', 'not closed', 'disk is full', 'lock is lost'])
        expect(text).toContain(reason);
    expect(errorHeadline(error)).toContain('Declined.');
  });

  it('shows no data of its errors', () => {
    const thrown = using({ password: 'hunter2' }, Object.assign(closing(), { token: 'hunter2' }));
    expect(JSON.stringify([failureOf(thrown), printableError(thrown)])).not.toContain('hunter2');
  });

  it.each([
    [[new Error('No.'), closing()], { retryable: true }],
    [[new NonRetryableError('No.'), closing(), closing()], { retryable: false }],
    [[new Error('No.'), new NonRetryableError('No.')], { retryable: false }],
    [[new RetryAfterError(9), new NonRetryableError('No.')], { retryable: true, retryAfterMs: 9 }],
  ])('leaves the retry to its errors (%#)', (errors, decision) => {
    expect(settlementOf({ kind: 'threw', thrown: using(...errors) }, null)).toMatchObject({
      failure: decision,
    });
  });

  it('keeps a pause, and a death after a timeout', () => {
    const ending = (error: Error) => ({ kind: 'threw', thrown: using(error, closing()) }) as const;
    const pause = new PauseLimitKeyError(1_000);
    expect(settlementOf(ending(pause), null)).toMatchObject({ kind: 'release', pause });
    expect(settlementOf(ending(new NonRetryableError('No.')), new HandlerTimeoutError(1))).toMatchObject({
      failure: { retryable: false },
    });
  });

  it('may contain itself', () => {
    const thrown = using(1, 2);
    expect(failureOf(Object.assign(thrown, { error: thrown, suppressed: thrown })).retryable).toBe(true);
  });
});
