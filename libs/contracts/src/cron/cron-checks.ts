/** Finds cron expressions that mean something else than their author is likely to expect. */
import { isSingleDate, parseExpression } from './cron.js';
import { weekdays } from './croner-text.js';

const form =
  'five fields (minute, hour, day of the month, month, day of the week), six with seconds in front, or a name such as @daily';

/** The last value of each field, from the seconds on. */
const lastValues = [59, 59, 23, 31, 12, 6];

const fieldsOf = (text: string): string[] => text.trim().split(/\s+/);

/** With the seconds, which an expression may leave out. */
const sixFieldsOf = (text: string): string[] => {
  const fields = fieldsOf(text);
  return fields.length === 5 ? ['0', ...fields] : fields;
};

const isDayField = (index: number): boolean => index === 3 || index === 5;

const hasMisplacedQuestionMark = (text: string): boolean =>
  sixFieldsOf(text).some((field, index) => field.includes('?') && (field !== '?' || !isDayField(index)));

/** Matches `TZ=` in front, and `UTC` or a name such as `Asia/Dubai` at the end. A step such as `MON/2` has a number. */
const hasTimeZone = (text: string): boolean =>
  /^\s*(?:CRON_)?TZ=|\s(?:UTC|GMT|[a-z]+\/[a-z][\w/+-]*)\s*$/i.test(text);

const findSyntaxIssue = (text: string): string | null => {
  if (hasTimeZone(text)) return 'A cron expression cannot contain a time zone: send that as "timeZone".';
  if (/^\s*(?:@every\b|rate\()/i.test(text)) return 'This is an interval: send it as "everyMs".';
  if (/^\s*\d{4}-\d{2}/.test(text)) return `This is a date: a cron expression has ${form}.`;
  if (/\b\d{4}\b/.test(text) && isSingleDate(text))
    return 'This is a date. For a single time, enqueue a task with "scheduledAt".';
  if (/(?:^|\s)H(?:[\s/(]|$)/.test(text))
    return 'Spool has no "H": write a number, and spread the runs with "jitterMs".';
  if (isSingleDate(text))
    return `A cron expression has no colon: 9:30 on each day is "30 9 * * *". It has ${form}.`;
  try {
    if (parseExpression(text).firstFrom(0) === null)
      return 'This expression is never due, because the calendar has no such day.';
  } catch (error) {
    const reason = (error instanceof Error ? error.message : String(error)).replace(/^\w+: /, '');
    // The library's own count of fields allows a year.
    const isOfCount = /space separated parts|requires exactly/.test(reason);
    const what = isOfCount ? '' : `: ${reason.replace(/\.$/, '')}`;
    return `This is not a valid cron expression${what}. An expression has ${form}.`;
  }
  if (/(?:^|[\s+])\*,|,\*(?:[\s,]|$)/.test(text))
    return '"*" cannot be part of a list, because it already means every value. Write "*" alone, or only the values.';
  if (!hasMisplacedQuestionMark(text)) return null;
  return `"?" is allowed only on its own, in one of the two day fields: write "*" for every value. An expression has ${form}.`;
};

/** Many schedulers write `5/15` for a step from a value. */
const withRanges = (field: string, index: number): string =>
  field.replaceAll(/(?<=^|,)(\d+)\//g, (_, first: string) =>
    Number(first) === 0 ? '*/' : `${first}-${lastValues[index] ?? first}/`,
  );

/** AWS and Quartz count the days of the week from 1. */
const fromQuartzField = (field: string, index: number): string => {
  if (field === '?') return '*';
  if (index !== 5) return withRanges(field, index);
  const nameOf = (day: string): string => weekdays[Number(day) - 1] ?? day;
  return field.replace(/^(\d)\//, '$1-7/').replaceAll(/(?<![#/\d])[1-7](?!\d)/g, nameOf);
};

const ifValid = (six: readonly string[]): string | null => {
  const text = (six[0] === '0' ? six.slice(1) : six).join(' ');
  return six.length === 6 && findSyntaxIssue(text) === null ? text : null;
};

/** The same times in Spool's form, of an expression that ends with a year as those of AWS and Quartz do. */
const translate = (text: string): string | null => {
  const fields = fieldsOf(text.replace(/^\s*cron\((.*)\)\s*$/i, '$1'));
  if (fields.at(-1) !== '*' && !/^\d{4}/.test(fields.at(-1) ?? '')) return null;
  const six = sixFieldsOf(fields.slice(0, -1).join(' '));
  if (six[3] === '?' || six[5] === '?') return ifValid(six.map(fromQuartzField));
  return fields.length === 7 ? ifValid(six.map(withRanges)) : null;
};

/** Why an expression is refused; null when it is not. */
export const findCronIssue = (text: string): string | null => {
  const issue = findSyntaxIssue(text);
  if (issue === null) return null;
  const meant = translate(text);
  if (meant === null) {
    const stepped = ifValid(sixFieldsOf(text).map(withRanges));
    return stepped === null ? issue : `A step must follow "*" or a range: write "${stepped}".`;
  }
  const years = /\*\)?\s*$/.test(text) ? '' : ' "startAt" and "endAt" limit the years.';
  return `This ends with a year, as in AWS and Quartz. Spool has no such field: write "${meant}".${years}`;
};

const isAnyDay = (field: string): boolean => field === '*' || field === '?';

/** Who would demand both days: a week of days with a weekday is the usual way to name, say, a first Monday. */
const readerOfBothDays = (day: string, weekday: string, hasSeconds: boolean): string | null => {
  if (day.startsWith('*') || weekday.startsWith('*'))
    return 'crontab requires both to match if either begins with "*"';
  if (hasSeconds) return 'Spring requires both to match';
  const [, first, last] = /^(\d+)-(\d+)$/.exec(day) ?? [];
  return Number(last) - Number(first) === 6 ? 'To run on one weekday of that week, both must match' : null;
};

const warnOfDays = ([, , , day = '*', , weekday = '*']: readonly string[], hasSeconds: boolean): string[] => {
  if (isAnyDay(day) || isAnyDay(weekday) || weekday.startsWith('+')) return [];
  const reader = readerOfBothDays(day, weekday, hasSeconds);
  if (reader === null) return [];
  return [
    `Spool runs this when either the day "${day}" or the weekday "${weekday}" matches. ${reader}: for that, write "+${weekday}".`,
  ];
};

const warnOfWeekdayNumbers = ([, , , day, , weekday = '*']: readonly string[]): string[] =>
  day === '?' && /(?<![#/\d])\d/.test(weekday)
    ? ['Day 1 of the week is Monday, but in Quartz and AWS it is Sunday. Names such as MON leave no doubt.']
    : [];

const steppedFields = [
  { unit: 'seconds', within: 'minute', size: 60 },
  { unit: 'minutes', within: 'hour', size: 60 },
  { unit: 'hours', within: 'day', size: 24 },
  // Months differ in length, so no step of days is even.
  { unit: 'days', within: 'month', size: 1 },
  { unit: 'months', within: 'year', size: 12 },
];

const warnOfSteps = (fields: readonly string[]): string[] =>
  steppedFields.flatMap(({ unit, within, size }, index) => {
    const step = Number(/^\*\/(\d+)$/.exec(fields[index] ?? '')?.[1] ?? 1);
    if (size % step === 0) return [];
    const drift = index < 2 ? '' : ', whose local time moves with daylight saving time';
    return [
      `"*/${step}" starts again with each ${within}, so it is not every ${step} ${unit}. For a fixed interval, use "everyMs"${drift}.`,
    ];
  });

/** Where other schedulers, or a reader, would take a valid expression for other times. */
export const findCronWarnings = (text: string): string[] => {
  const fields = sixFieldsOf(text);
  return [
    ...warnOfDays(fields, fieldsOf(text).length === 6),
    ...warnOfWeekdayNumbers(fields),
    ...warnOfSteps(fields),
  ];
};
