/** Finds and replaces the tokens of a valid JSON text. A reviver of `JSON.parse` gets no source text of an object. */
import { findNumberTextIssue, isPlainNumber, looksPlain, replaceNumbers } from '@spool/contracts';

const string = /"[^"\\]*(?:\\.[^"\\]*)*"/.source;
const tokens = new RegExp(`${string}|[{[]\\s*[}\\]]|[{}[\\],:]|\\s+`, 'g');

/** Whether a request or response field holds the application's own data. */
export const isDataName = (name: string): boolean =>
  name === 'payload' || name === 'result' || name === 'progress';

/**
 * Whether a field is a map with arbitrary keys. Its entries must not be mistaken for application data: for example, a
 * push may have a header called `result`.
 */
export const isMapName = (name: string): boolean =>
  name === 'headers' || name === 'before' || name === 'after';

/** The numbers of a text that only an exact request keeps. */
export const exactNumbersIn = (text: string): string[] => {
  const numbers: string[] = [];
  replaceNumbers(
    text,
    (number) => {
      if (!isPlainNumber(number)) numbers.push(number);
      return number;
    },
    looksPlain,
  );
  return numbers;
};

/** Counts the keys of all objects in a JSON text, including nested objects. */
export const countKeys = (text: string): number =>
  text.match(tokens)?.filter((token) => token === ':').length ?? 0;

const zero = /^-?[0.]+(?:e|$)/i;
const exceedsDouble = (number: string): boolean => findNumberTextIssue(number) !== null && !zero.test(number);

/**
 * Matches a number with at least 16 digits, counting the decimal point. The character class is written out 16 times,
 * because V8 then scans a text several times as fast as with `{16}`.
 */
const manyDigits = new RegExp(`${'[\\d.]'.repeat(16)}[\\d.eE+-]*`, 'g');
const longExponent = /[eE][\d+-]\d\d+(?![^\s,\]}])/;

/**
 * Whether a text may contain a number that a double cannot hold. The check runs on every response, so it favours speed:
 * digits inside a string can give a false positive. Numbers with up to 15 digits and a two-digit exponent always fit.
 */
export const mayExceedDouble = (text: string): boolean => {
  manyDigits.lastIndex = 0;
  for (let match = manyDigits.exec(text); match !== null; match = manyDigits.exec(text))
    if (text[match.index - 1] !== '"' && exceedsDouble(match[0])) return true;
  return longExponent.test(text);
};

/** Makes a string of each number that a double cannot hold. */
export const quoteLongNumbers = (text: string): string =>
  replaceNumbers(text, (number) => (exceedsDouble(number) ? `"${number}"` : number));

/** Replaces the value of each `payload`, `result` and `progress` field. It does not search inside those values. */
export const replaceData = (text: string, replace: (value: string) => string): string => {
  const marks = new RegExp(`(${string})(\\s*:)?|[{}[\\],]`, 'g');
  const endOfValue = (): number => {
    for (let depth = 0, match = marks.exec(text); match !== null; match = marks.exec(text)) {
      const [mark] = match;
      if (depth === 0 && (mark === ',' || mark === '}')) return match.index;
      if (mark === '{' || mark === '[') depth += 1;
      else if (mark === '}' || mark === ']') depth -= 1;
    }
    throw new SyntaxError('The JSON text ends within a value.');
  };
  let replaced = '';
  let end = 0;
  for (let match = marks.exec(text); match !== null; match = marks.exec(text)) {
    const [, key = '', colon] = match;
    if (colon === undefined) continue;
    const name = key.includes('\\') ? String(JSON.parse(key)) : key.slice(1, -1);
    if (isMapName(name)) endOfValue();
    if (!isDataName(name)) continue;
    const start = marks.lastIndex;
    replaced += text.slice(end, start);
    end = endOfValue();
    replaced += replace(text.slice(start, end).trim());
  }
  return replaced + text.slice(end);
};

/** Reformats a JSON text with the same white space that `JSON.stringify` would produce for `indent`. */
export const layOut = (text: string, indent: number): string => {
  let depth = 0;
  const newLine = (change: number): string => {
    depth += change;
    return indent > 0 ? `\n${' '.repeat(depth * indent)}` : '';
  };
  return text.replace(tokens, (token) => {
    if (token.startsWith('"')) return token;
    if (token === '{' || token === '[') return token + newLine(1);
    if (token === '}' || token === ']') return newLine(-1) + token;
    if (token === ',') return token + newLine(0);
    return token === ':' && indent > 0 ? ': ' : token.replace(/\s+/, '');
  });
};
