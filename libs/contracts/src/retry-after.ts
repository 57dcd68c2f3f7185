const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];

/** The forms of RFC 9110, section 5.6.7. `Date.parse` reads the last in local time, and takes `1.5` for a date. */
const dateForms = [
  /^\w+, (?<day>\d\d?)[ -](?<month>\w{3})[ -](?<year>\d\d|\d{4}) (?<time>\d\d:\d\d:\d\d) (?:GMT|UTC|\+0000)$/,
  /^\w{3} (?<month>\w{3}) +(?<day>\d\d?) (?<time>\d\d:\d\d:\d\d) (?<year>\d{4})$/,
];

/** A year of two digits is at most 50 years ahead. */
const fullYearOf = (digits: string, nowMs: number): number => {
  if (digits.length === 4) return Number(digits);
  const latest = new Date(nowMs).getUTCFullYear() + 50;
  return latest - ((latest - Number(digits)) % 100);
};

/** Some servers write other forms. With a zone, `Date.parse` reads them alike on every machine. */
const parseLooseDate = (text: string): number | null => {
  const atMs = /^[a-z]{3}.* GMT$/i.test(text) ? Date.parse(text) : Number.NaN;
  return Number.isNaN(atMs) ? null : atMs;
};

/** The time of an HTTP date, such as the header `Date`; null if it is unreadable. */
export const parseHttpDate = (text: string, nowMs: number): number | null => {
  const parts = dateForms.map((form) => form.exec(text)?.groups).find((groups) => groups !== undefined);
  if (parts === undefined) return parseLooseDate(text);
  const { day, month = '', year = '', time = '' } = parts;
  if (!months.includes(month.toLowerCase())) return null;
  return Date.UTC(
    fullYearOf(year, nowMs),
    months.indexOf(month.toLowerCase()),
    Number(day),
    ...time.split(':').map(Number),
  );
};

/** Parses a `Retry-After` header, in seconds or as an HTTP date, to milliseconds, which are not rounded; null if absent or unreadable. */
export const parseRetryAfter = (header: string | null, nowMs: number): number | null => {
  if (header === null) return null;
  if (/^\d+(\.\d+)?$/.test(header)) return Math.min(Number(header) * 1_000, Number.MAX_SAFE_INTEGER);
  const atMs = parseHttpDate(header, nowMs);
  return atMs === null ? null : Math.max(0, atMs - nowMs);
};
