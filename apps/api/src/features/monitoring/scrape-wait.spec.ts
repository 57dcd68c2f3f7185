import { expect, it } from '@jest/globals';
import { scrapeWaitMsOf } from './scrape-wait.js';

it.each([
  ['10', 8_000],
  ['0.5', 400],
  ['1e99', 48_000],
  [undefined, 4_000],
  ['-1', 4_000],
  ['soon', 4_000],
])('A scrape with the timeout %s waits %d ms', (header, waitMs) => {
  expect(scrapeWaitMsOf(header)).toBe(waitMs);
});
