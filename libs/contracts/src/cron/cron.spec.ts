import { expect, it } from '@jest/globals';
import { cronTimesOf } from './cron.js';

// Stored schedules must keep their times, and croner 11.2 reads each of these differently.
it.each([
  ['15 3 4 * *,5', '2027-03-20T03:15Z'],
  ['0 3 *,9-14 * 5', '2027-03-20T03:00Z'],
  ['0 3 L,* * 3', '2027-03-24T03:00Z'],
  ['2035-02-30T10:00', '2035-03-02T10:00Z'],
])('keeps the next time of %s', (cron, next) => {
  expect(cronTimesOf({ cron, timeZone: 'UTC' })(Date.parse('2027-03-20T00:00Z'))).toBe(Date.parse(next));
});
