import {
  exactNumbers,
  findJsonIssue,
  findNumberTextIssue,
  maxNumberCharacters,
  numbersHeader,
  PreparedJson,
  replaceNumbers,
} from '@spool/contracts';
import { JsonText, parseWith } from '../json-text.js';
import { countKeys, replaceData } from '../json-tokens.js';

interface Issue {
  readonly path: string;
  readonly message: string;
}

/** Whether a request has `Spool-Numbers: exact`. */
export const asksForExactNumbers = (headers: Headers): boolean =>
  headers
    .get(numbersHeader)
    ?.split(',')
    .every((value) => value.trim().toLowerCase() === exactNumbers) ?? false;

const findRefusedNumber = (text: string): Issue | null => {
  const messages: string[] = [];
  // Replaces the first refused number with Infinity, so that `findJsonIssue` finds its path.
  const marked = replaceNumbers(text, (number) => {
    const message = findNumberTextIssue(number);
    return message !== null && messages.push(message) === 1 ? '1e999' : '0';
  });
  const [message] = messages;
  if (message === undefined) return null;
  return { path: ['', ...(findJsonIssue(JSON.parse(marked))?.path ?? [])].join('/'), message };
};

const withoutExactNumbers = (data: string): string =>
  replaceNumbers(data, (number) => (number.length > maxNumberCharacters ? number : '0'));

/**
 * Finds faults that are visible only in a request's raw text, such as a field that appears twice. The real service
 * refuses them too.
 */
export const findTextIssue = (text: string, headers: Headers): Issue | null => {
  const isExact = asksForExactNumbers(headers);
  if (headers.has(numbersHeader) && !isExact)
    return { path: `/headers/${numbersHeader}`, message: `Spool-Numbers must be "${exactNumbers}".` };
  if (text === '') return null;
  if (countKeys(JSON.stringify(JSON.parse(text))) !== countKeys(text))
    return { path: '', message: 'A field appears twice: send each field once.' };
  const issue = findRefusedNumber(text);
  if (issue === null) return null;
  const message = `${issue.message} To keep the number as it is, send the header "Spool-Numbers: exact".`;
  return (
    findRefusedNumber(replaceData(text, withoutExactNumbers)) ?? (isExact ? null : { ...issue, message })
  );
};

/** Wraps a JSON text so that the schemas accept numbers that a double cannot hold, and keep their digits. */
export const prepareExact = (data: string): PreparedJson =>
  new PreparedJson(
    JSON.parse(withoutExactNumbers(data)),
    () => JsonText.from(new JsonText(data).parseExact()).text,
  );

/** Parses a request body into the form that the route's schema expects. */
export const parseBody = (text: string, headers: Headers): unknown => {
  if (text === '') return undefined;
  return asksForExactNumbers(headers) ? parseWith(text, prepareExact) : JSON.parse(text);
};
