import { describe, expect, it } from '@jest/globals';
import { scheduleSpecs } from '../schedule.js';
import { issuesOfSpecs, warningsOfSpecs } from './schedule-checks.js';

describe('Specifications', () => {
  const issueOf = (...specs: unknown[]): string => {
    const parsed = scheduleSpecs.safeParse(specs);
    if (!parsed.success)
      return parsed.error.issues.map(({ path, message }) => `${path.join('/')} ${message}`).join();
    return issuesOfSpecs(parsed.data)
      .map(({ path, message }) => `${path} ${message}`)
      .join();
  };

  it.each([
    [{ cron: '0 0 30 2 *' }, '/specs/0/cron This expression is never due'],
    [{ cron: '0 0 31 4,6,9,11 *' }, '/specs/0/cron This expression is never due'],
    [
      { cron: '61 * * * *' },
      '/specs/0/cron This is not a valid cron expression: Invalid value for minute: 61. An expression has',
    ],
    [
      { cron: '* * * * * * 1' },
      '/specs/0/cron This is not a valid cron expression. An expression has five fields',
    ],
    [
      { cron: '30 2 * *' },
      '/specs/0/cron This is not a valid cron expression. An expression has five fields',
    ],
    [{ cron: 'tomorrow' }, '/specs/0/cron This is not a valid cron expression'],
    [{ cron: '@reboot' }, '/specs/0/cron This is not a valid cron expression'],
    [{ cron: '2027-01-01T00:00:00' }, '/specs/0/cron This is a date'],
    [{ cron: '@daily', timeZone: 'Mars/Base' }, '/specs/0/timeZone This is not an IANA time zone'],
    [{ cron: '@daily', timeZone: '+01:00' }, '/specs/0/timeZone This is not an IANA time zone'],
    [{ cron: '0 12 * * ? *' }, 'write "0 12 * * *".'],
    [{ cron: '*/5 * * * ? *' }, 'write "*/5 * * * *".'],
    [{ cron: '0/15 8-17 ? * 2-6 *' }, 'write "*/15 8-17 * * MON-FRI".'],
    [{ cron: 'cron(5/10 10 ? * 6#3 *)' }, 'write "5-59/10 10 * * FRI#3".'],
    [{ cron: '0 12 1 * ? 2030' }, 'write "0 12 1 * *". "startAt" and "endAt" limit the years'],
    [{ cron: '30 0 12 * * ? *' }, 'write "30 0 12 * * *".'],
    [{ cron: '? * * * *' }, '"?" is allowed only on its own, in one of the two day fields'],
    [{ cron: '0 0 ?/2 * *' }, '"?" is allowed only on its own, in one of the two day fields'],
    [{ cron: '0 3 4 * *,5' }, '"*" cannot be part of a list'],
    [{ cron: '0 3 L,* * 3' }, '"*" cannot be part of a list'],
    [{ cron: '0 3 4 * +*,5' }, '"*" cannot be part of a list'],
    [{ cron: '5,*,7 3 * * *' }, '"*" cannot be part of a list'],
    [{ cron: '0 6-24/6 * * *' }, 'Invalid value for hour: 24'],
    [{ cron: '0 9:30 * * *' }, '/specs/0/cron A cron expression has no colon'],
    [{ cron: 'Jan 5 2035 10:00' }, '/specs/0/cron This is a date'],
    [{ cron: '0 0/5 14 * * ?' }, 'write "*/5 14 * * ?".'],
    [{ cron: '5/15 * * * *' }, 'write "5-59/15 * * * *".'],
    [{ cron: '0 8 ? * 2/2 *' }, 'write "0 8 * * MON-SAT/2".'],
    [{ cron: '0 0 12 * * MON *' }, 'write "0 12 * * MON".'],
    [{ cron: 'H/15 * * * *' }, '"jitterMs"'],
    [{ cron: 'CRON_TZ=Asia/Tokyo 0 9 * * *' }, 'send that as "timeZone"'],
    [{ cron: '0 12 L * * Asia/Dubai' }, 'send that as "timeZone"'],
    [{ cron: '0 0 12 * * MON America/Argentina/Buenos_Aires' }, 'send that as "timeZone"'],
    [{ cron: '@daily UTC' }, 'send that as "timeZone"'],
    [{ cron: '@every 5m' }, 'send it as "everyMs"'],
    [{ cron: 'rate(5 minutes)' }, 'send it as "everyMs"'],
    [{ cron: '@daily', timeZone: 'BST' }, 'Write "Europe/London" or "Asia/Dhaka"'],
    [{ cron: '@daily', timeZone: 'ist' }, 'Write "Asia/Kolkata" or'],
    [{ cron: '@daily', timeZone: 'CST' }, 'Write "America/Chicago" or'],
    [{ cron: '@daily', timeZone: 'AST' }, 'Write "America/Halifax" or'],
    [{ cron: '@daily', timeZone: 'ART' }, 'Write "America/Argentina/Buenos_Aires" or'],
    [{ cron: '@daily', timeZone: 'SystemV/EST5EDT' }, '/specs/0/timeZone This is not an IANA time zone'],
    [{ everyMs: 999 }, '0/everyMs'],
    [{}, '0 A spec has "cron"'],
    [{ cron: '@daily', everyMs: 1_000 }, '0/everyMs Send "cron" or "everyMs"'],
    [{ cron: '@daily', anchor: '2026-01-01T00:00:00Z' }, '0/anchor'],
    [{ everyMs: 1_000, timeZone: 'UTC' }, '0/timeZone'],
  ])('such as %j are refused', (spec, reason) => {
    expect(issueOf(spec)).toContain(reason);
  });

  it('whose times could be less than a second apart are refused', () => {
    const half = { everyMs: 2_000, anchor: '2026-01-01T00:00:00.500Z' };
    expect(issueOf(half)).toBe('');
    expect(issueOf(half, { cron: '@daily' })).toContain('/specs/0/everyMs');
    expect(issueOf({ cron: '@daily' }, { everyMs: 1_500 })).toContain('/specs/1/everyMs');
    expect(issueOf({ everyMs: 2_000 }, { cron: '* * * * * *' })).toBe('');
  });
});

describe('Warnings', () => {
  it.each([
    ['0 0 1-7 * */7', 'UTC', 'write "+*/7"'],
    ['0 0 */2 * 1', 'UTC', 'write "+1"'],
    ['0 0 9 13 * FRI', 'UTC', 'Spring requires both to match'],
    ['0 9 8-14 * TUE', 'UTC', 'write "+TUE"'],
    ['0 0 */7 * *', 'UTC', 'not every 7 days'],
    ['0 0 1 */5 *', 'UTC', 'not every 5 months'],
    ['0 0 12 ? * 2', 'UTC', 'in Quartz and AWS it is Sunday'],
    ['*/45 * * * *', 'UTC', 'not every 45 minutes'],
    ['0 */5 * * *', 'UTC', 'not every 5 hours'],
    ['@daily', 'EST', 'If you need it, use "America/New_York"'],
    ['@daily', 'Etc/GMT+5', 'is UTC-5'],
  ])('of %s in %s name the other reading', (cron, timeZone, text) => {
    expect(issuesOfSpecs([{ cron, timeZone }])).toEqual([]);
    expect(warningsOfSpecs([{ cron, timeZone }])).toEqual({
      warnings: expect.arrayContaining([expect.stringContaining(text)]),
    });
  });

  it.each([
    '@daily',
    '*/15 */6 * * *',
    '0 0 1,15 * MON',
    '0 0 1 */3 *',
    '0 0 1-7 * +MON',
    '0 0 12 ? * FRI#2',
  ])('of %s are absent', (cron) => expect(warningsOfSpecs([{ cron, timeZone: 'Europe/Kiev' }])).toEqual({}));
});
