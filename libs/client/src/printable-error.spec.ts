import { inspect, types } from 'node:util';
import { expect, it } from '@jest/globals';
import { printableError } from './printable-error.js';

class QuotaError extends Error {
  readonly code = 'QUOTA';
  readonly apiKey = 'hunter2';
  readonly response = { status: 429, data: 'hunter2' };

  toJSON() {
    return { apiKey: this.apiKey };
  }

  [inspect.custom]() {
    return this.apiKey;
  }
}

it('keeps the type, the message, the codes, the stack and the causes of an error, and nothing else', () => {
  const cause = new AggregateError(['gone', { reason: 'Taken.', password: 'hunter2' }], 'All failed.');
  const error = new QuotaError('Exceeded.', { cause });
  const printable = printableError(error);

  expect(JSON.parse(JSON.stringify(printable))).toEqual({
    type: 'QuotaError',
    message: 'Exceeded.',
    code: 'QUOTA',
    status: 429,
    stack: error.stack,
    cause: {
      type: 'AggregateError',
      message: 'All failed.',
      stack: cause.stack,
      errors: ['gone', { reason: 'Taken.', password: '[left out]' }],
    },
  });
  expect(types.isNativeError(printable)).toBe(true);
  expect(inspect(printable, { depth: 9 })).toMatch(/Exceeded.*QUOTA.*Taken/s);
  expect(inspect(printable, { depth: 9, showHidden: true })).not.toContain('hunter2');
  expect(printableError(printable)).toBe(printable);
});

it('ends in a cycle of causes, and in a long list of them', () => {
  const error = new AggregateError(Array.from({ length: 6_000 }, () => new Error('One.')));
  error.cause = error;
  const { cause, errors } = printableError(error);
  expect([cause, errors.length, errors.at(-1)]).toEqual(['[left out]', 51, '[left out]']);
});

it.each([undefined, null, 'text', 7])('returns %p as it is', (value) => {
  expect(printableError(value)).toBe(value);
});
