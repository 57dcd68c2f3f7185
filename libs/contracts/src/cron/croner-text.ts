/** Spells an expression so that croner gives the times that Spool has always given it. The stored text stays as it is. */

export const weekdays = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];
const months = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];

const valueOf = (word: string): number => {
  const name = word.toUpperCase();
  if (weekdays.includes(name)) return weekdays.indexOf(name);
  return months.includes(name) ? months.indexOf(name) + 1 : Number(word);
};

/** croner refuses the minutes `5-60/10` for their end, although no step reaches it. */
const withReachedEnds = (text: string): string =>
  text.replaceAll(/\b(\w+)-(\d+)\/(\d+)/g, (range, first: string, end: string, step: string) => {
    const overhang = (Number(end) - valueOf(first)) % Number(step);
    return overhang > 0 ? `${first}-${Number(end) - overhang}/${step}` : range;
  });

/** croner lets a day field that begins with `*,` switch off the rule that either day field may match. */
const withListsOfDays = (text: string): string =>
  text
    // Beside the last day alone, `*` does switch that rule off.
    .replaceAll(/(?<=\s)(?:L,)*[*?](?:,L)*(?=\s)/gi, '*')
    .replaceAll(/(?<=[\s+])[*?],/g, '*/1,');

/** croner reads the `SUN` that ends a range as 7, which would make `0-SUN` the whole week. */
const withSingleSunday = (text: string): string => text.replaceAll(/\b0+-sun\b/gi, '0-0');

export const cronerExpression = (text: string): string =>
  withSingleSunday(withListsOfDays(withReachedEnds(text)));

/** croner refuses 30 February, which counts on into March. */
export const cronerDate = (text: string): string =>
  text.replace(/^\s*(\d{4}-\d\d-\d\d)/, (_, day: string) => new Date(day).toISOString().slice(0, day.length));
