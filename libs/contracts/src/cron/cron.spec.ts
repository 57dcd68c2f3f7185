import { expect, it } from '@jest/globals';
import { cronTimesOf } from './cron.js';

// Stored schedules must keep their times, and croner by itself moves or refuses most of these.
it.each([
  ['15 3 4 * *,5', '2027-03-20T03:15Z'],
  ['0 3 *,9-14 * 5', '2027-03-20T03:00Z'],
  ['0 3 L,* * 3', '2027-03-24T03:00Z'],
  ['0 3 *,L * 3', '2027-03-24T03:00Z'],
  ['0 3 ?,L,4 * 3', '2027-03-20T03:00Z'],
  ['0 3 4 * +*,5', '2027-04-04T03:00Z'],
  ['5-60/10 * * * *', '2027-03-20T00:05Z'],
  ['0 7-24/5 * * *', '2027-03-20T07:00Z'],
  ['0 0 1 FEB-13/3 *', '2027-05-01T00:00Z'],
  ['0 0 * * TUE-8/4', '2027-03-23T00:00Z'],
  ['2035-02-30T10:00+01:00', '2035-03-02T09:00Z'],
  ['2035-02-30T10:00', '2035-03-02T10:00Z'],
])('keeps the next time of %s', (cron, next) => {
  expect(cronTimesOf({ cron, timeZone: 'UTC' })(Date.parse('2027-03-20T00:00Z'))).toBe(Date.parse(next));
});
