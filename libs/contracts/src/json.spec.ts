import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { isPlainNumber, looksPlain } from './json.js';

const looks = (number: string): boolean => looksPlain(`[${number}]`, 1, number.length + 1);

it.each(['0', '10', '-7', '19.9', '-0.5', '0.000001', '999999999999999'])('%s looks plain', (number) => {
  expect([looks(number), isPlainNumber(number)]).toEqual([true, true]);
});

it.each(['-0', '0.0', '19.90', '1e3', '1E3', '0.0000001', '-0.0000001', '9007199254740993'])(
  '%s does not look plain',
  (number) => {
    expect([looks(number), isPlainNumber(number)]).toEqual([false, false]);
  },
);

it('every number that looks plain is plain', async () => {
  const numbers = fc.stringMatching(/^-?(0|[1-9]\d{0,16})(\.0{0,8}\d{1,12})?(e-?\d)?$/);
  const property = fc.property(numbers, (number) => {
    expect(looks(number) && !isPlainNumber(number)).toBe(false);
  });
  await fc.assert(property, { numRuns: 5_000 });
});
