/** Finds cron expressions that mean something else than their author is likely to expect. */
import { isSingleDate, parseExpression } from './cron.js';

const form =
  'five fields (minute, hour, day of the month, month, day of the week), six with seconds in front, or a name such as @daily';

const weekdays = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];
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

const findSyntaxIssue = (text: string): string | null => {
  if (/^\s*(?:CRON_)?TZ=/i.test(text)) return 'An expression has no zone in it: send that as "timeZone".';
  if (/^\s*(?:@every\b|rate\()/i.test(text)) return 'This is an interval: send it as "everyMs".';
  if (/^\s*\d{4}-\d{2}/.test(text)) return `This is a date: a cron expression has ${form}.`;
  if (isSingleDate(text))
    return `A cron expression has no colon and no date: 9:30 on each day is "30 9 * * *". It has ${form}.`;
  try {
    if (parseExpression(text).firstFrom(0) === null)
      return 'This time never comes: no such day is in the calendar.';
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^\w+: /, '') : String(error);
    return `This is no cron expression: ${reason} It has ${form}.`;
  }
  if (!hasMisplacedQuestionMark(text)) return null;
  return `"?" stands only alone in a field of days: write "*" for every value. An expression has ${form}.`;
};

/** AWS and Quartz count the days of the week from 1, and write `5/15` for a step from a value. */
const fromQuartzField = (field: string, index: number): string => {
  if (field === '?') return '*';
  if (index === 5)
    return field.replaceAll(/(?<![#/\d])[1-7](?!\d)/g, (day) => weekdays[Number(day) - 1] ?? day);
  return field.replaceAll(/(?<=^|,)(\d+)\//g, (_, first: string) =>
    Number(first) === 0 ? '*/' : `${first}-${lastValues[index] ?? first}/`,
  );
};

/** The same times in Spool's form, of an expression that ends with a year as those of AWS and Quartz do. */
const translate = (text: string): string | null => {
  const fields = fieldsOf(text.replace(/^\s*cron\((.*)\)\s*$/i, '$1'));
  if (fields.at(-1) !== '*' && !/^\d{4}/.test(fields.at(-1) ?? '')) return null;
  const six = sixFieldsOf(fields.slice(0, -1).join(' '));
  if (six.length !== 6 || (six[3] !== '?' && six[5] !== '?')) return null;
  const translated = six.map(fromQuartzField);
  const meant = (translated[0] === '0' ? translated.slice(1) : translated).join(' ');
  return findSyntaxIssue(meant) === null ? meant : null;
};

/** Why an expression is refused; null when it is not. */
export const findCronIssue = (text: string): string | null => {
  const issue = findSyntaxIssue(text);
  const meant = issue === null ? null : translate(text);
  if (meant === null) return issue;
  const years = /\*\)?\s*$/.test(text) ? '' : ' "startAt" and "endAt" limit the years.';
  return `This ends with a year, as in AWS and Quartz. Spool has no such field: write "${meant}".${years}`;
};

const isAnyDay = (field: string): boolean => field === '*' || field === '?';

const warnOfDays = ([, , , day = '*', , weekday = '*']: readonly string[]): string[] => {
  if (isAnyDay(day) || isAnyDay(weekday) || weekday.startsWith('+')) return [];
  if (!day.startsWith('*') && !weekday.startsWith('*')) return [];
  return [
    `Either of the days "${day}" and "${weekday}" suffices. crontab demands both where one begins with "*": ` +
      `for that, write "+${weekday}".`,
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
];

const warnOfSteps = (fields: readonly string[]): string[] =>
  steppedFields.flatMap(({ unit, within, size }, index) => {
    const step = Number(/^\*\/(\d+)$/.exec(fields[index] ?? '')?.[1] ?? 1);
    if (size % step === 0) return [];
    return [
      `"*/${step}" starts again with each ${within}, so it is not every ${step} ${unit}. "everyMs" is.`,
    ];
  });

/** Where other schedulers, or a reader, would take a valid expression for other times. */
export const findCronWarnings = (text: string): string[] => {
  const fields = sixFieldsOf(text);
  return [...warnOfDays(fields), ...warnOfWeekdayNumbers(fields), ...warnOfSteps(fields)];
};
