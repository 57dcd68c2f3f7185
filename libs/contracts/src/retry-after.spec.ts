import { expect, it } from '@jest/globals';
import { parseRetryAfter } from './retry-after.js';

const nowMs = Date.UTC(2026, 10, 6, 8, 49, 0);

it.each([
  ['0', 0],
  ['120', 120_000],
  ['1.5', 1_500],
  ['9'.repeat(400), Number.MAX_SAFE_INTEGER],
  ['Fri, 06 Nov 2026 08:49:37 GMT', 37_000],
  ['Friday, 06-Nov-26 08:49:37 GMT', 37_000],
  ['Fri Nov  6 08:49:37 2026', 37_000],
  ['Mon Nov 16 08:49:00 2026', 864_000_000],
  ['Fri, 06 Nov 2026 08:49:60 GMT', 60_000],
  ['Thursday, 06-Nov-70 08:49:00 GMT', Date.UTC(2070, 10, 6, 8, 49, 0) - nowMs],
  ['Sunday, 06-Nov-94 08:49:37 GMT', 0],
  ['fri, 06 nov 2026 08:49:37 gmt', 37_000],
  ['Fri Nov 06 2026 08:49:37 GMT', 37_000],
  ['Fri, 06 Nov 2026 08:49:37 +0000', 37_000],
  ['-1', null],
  ['', null],
  ['in 5', null],
  ['Fri, 06 Abc 2026 08:49:37 GMT', null],
  [null, null],
])('Retry-After: %s is %s ms', (header, delayMs) => {
  expect(parseRetryAfter(header, nowMs)).toBe(delayMs);
});
