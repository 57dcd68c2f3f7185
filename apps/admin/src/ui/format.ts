import { formatDuration } from '@spool/contracts';

export { formatDuration, formatRelativeTime, formatTime, formatTimeOfDay } from '@spool/contracts';

const secondMs = 1_000;

/** A minute in milliseconds. */
export const minuteMs = 60 * secondMs;

/** An hour in milliseconds. */
export const hourMs = 60 * minuteMs;

/** A day in milliseconds. */
export const dayMs = 24 * hourMs;

/** How long a pause or a silence can last. */
export const durationChoices = [
  { value: String(hourMs), label: 'an hour' },
  { value: String(4 * hourMs), label: 'four hours' },
  { value: String(dayMs), label: 'a day' },
  { value: String(7 * dayMs), label: 'a week' },
];

/** A time as the API writes it: ISO 8601 in UTC with milliseconds. */
export const isoTime = (atMs: number): string => new Date(atMs).toISOString();

/** Formats a duration in its largest unit, such as `3 min`. */
export const formatRoughDuration = (durationMs: number): string =>
  formatDuration(durationMs).split(' ').slice(0, 2).join(' ');

/** Formats a short duration: milliseconds below a second, tenths of seconds below ten. */
export const formatPreciseDuration = (ms: number): string => {
  if (ms < secondMs) return `${ms} ms`;
  return ms < 10 * secondMs ? `${(ms / secondMs).toFixed(1)} s` : formatDuration(ms);
};

const unitMs = { ms: 1, s: secondMs, min: minuteMs, h: hourMs, d: dayMs } as const;

type Unit = keyof typeof unitMs;

const unitAliases: Readonly<Record<string, Unit>> = {
  m: 'min',
  sec: 's',
  hour: 'h',
  hours: 'h',
  day: 'd',
  days: 'd',
};

/** Parses a whole number, also as the console shows it: `1,000`. Null for any other text, such as `1.000`. */
export const parseWholeNumber = (text: string): number | null =>
  /^-?(?:\d+|[1-9]\d{0,2}(?:,\d{3})+)$/.test(text.trim()) ? Number(text.replaceAll(',', '')) : null;

/** In many countries, `1.000` means a thousand. So a number of that form is no decimal. */
const decimalPattern = /^(?![1-9]\d{0,2}\.\d{3}$)\d+\.\d+$/;

const durationPattern = /^([\d.,]+)\s*([a-z]*)$/i;

const largestFirst = ['d', 'h', 'min', 's', 'ms'] as const satisfies readonly Unit[];

const isUnit = (text: string): text is Unit => Object.hasOwn(unitMs, text);

/** Formats a duration exactly, in the largest unit that divides it: `30 s`, `1 h`, `1500 ms`. */
export const formatExactDuration = (durationMs: number): string => {
  if (durationMs === 0) return '0 s';
  const unit = largestFirst.find((candidate) => durationMs % unitMs[candidate] === 0) ?? 'ms';
  return `${durationMs / unitMs[unit]} ${unit}`;
};

/** Parses a duration such as `30 s`, `1.5 h` or `7 d` into milliseconds; null when the text is not valid. */
export const parseDuration = (text: string): number | null => {
  const [, digits = '', suffix = ''] = durationPattern.exec(text.trim()) ?? [];
  const count = decimalPattern.test(digits) ? Number(digits) : parseWholeNumber(digits);
  if (count === null) return null;
  const lower = suffix.toLowerCase();
  const unit = isUnit(lower) ? lower : unitAliases[lower];
  return unit === undefined ? null : Math.round(count * unitMs[unit]);
};

/** What a field says of an end that is not in the future. */
export const passedTimeText = 'This time has passed. Choose a later one.';

/** The zone in which the console shows times. */
export type TimeZone = 'utc' | 'local';

/** Formats a time as the value of a `datetime-local` field: without an offset, in the given zone. */
export const toDateField = (at: string, zone: TimeZone): string => {
  const time = new Date(at);
  const offsetMs = zone === 'utc' ? 0 : time.getTimezoneOffset() * minuteMs;
  return isoTime(time.getTime() - offsetMs).slice(0, 19);
};

/** Parses the value of a `datetime-local` field in the given zone. */
export const fromDateField = (text: string, zone: TimeZone): string =>
  new Date(zone === 'utc' ? `${text}Z` : text).toISOString();

/** The start of a day in a zone, counted back from the present one. */
export const startOfDay = (nowMs: number, zone: TimeZone, daysAgo: number): string => {
  const now = new Date(nowMs);
  const start =
    zone === 'utc'
      ? Date.UTC(now.getUTCFullYear(), now.getUTCMonth(), now.getUTCDate() - daysAgo)
      : new Date(now.getFullYear(), now.getMonth(), now.getDate() - daysAgo);
  return new Date(start).toISOString();
};

/** An id in at most so many characters. It keeps its end, because neighbouring ids differ only there. */
export const shortenId = (id: string, characters = 8): string =>
  id.length <= characters ? id : `…${id.slice(id.length - characters + 1)}`;
