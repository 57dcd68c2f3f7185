import { inspect, types } from 'node:util';
import { expect, it } from '@jest/globals';
import { printableError } from './printable-error.js';

class QuotaError extends Error {
  readonly code = 'QUOTA';
  readonly #left = 3;

  get left() {
    return this.#left;
  }

  describe() {
    return `${this.#left} left`;
  }
}

it('adds the messages to the JSON of an error, and changes nothing else', () => {
  const error = new QuotaError('Exceeded.', { cause: new Error('429') });
  const printable = printableError(error) as QuotaError;

  expect(JSON.parse(JSON.stringify(printable))).toEqual({
    message: 'Exceeded.',
    code: 'QUOTA',
    causes: ['Error: 429'],
  });
  expect(printable).toBeInstanceOf(QuotaError);
  expect([printable.left, printable.describe(), printable.stack]).toEqual([3, '3 left', error.stack]);
  expect(inspect(printable)).toBe(inspect(error));
  expect(types.isNativeError(printable)).toBe(true);
  expect(structuredClone(printable).message).toBe('Exceeded.');
  expect(JSON.stringify(error)).toBe('{"code":"QUOTA"}');
});

it('lists only the text of a cause that is no error, because a logger could not redact its data', () => {
  const row = new (class User {
    password = 'hunter2';
  })();
  const error = new AggregateError(['gone', row, { password: row.password }, null], 'Failed.', {
    cause: { message: 'Taken.', password: row.password },
  });
  expect(JSON.parse(JSON.stringify(printableError(error))).causes).toEqual(['Taken.', 'gone']);
});

it('lists at most ten causes, also of a cycle', () => {
  const error = new AggregateError(Array.from({ length: 30 }, () => new Error('One.')));
  error.errors.unshift(error);
  expect(JSON.parse(JSON.stringify(printableError(error))).causes).toHaveLength(10);
});

it.each([undefined, 'text', { message: 1 }, Object.assign(new Error('Hidden.'), { toJSON: () => 'Own.' })])(
  'returns %p as it is',
  (value) => {
    expect(printableError(value)).toBe(value);
  },
);
