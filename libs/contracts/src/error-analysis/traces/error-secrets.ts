/** Masks what libraries add to their errors without being asked: credentials in URLs, and the values of SQL statements. */
import { parseTrace } from './parse-trace.js';
import { maskPathTokens } from './path-tokens.js';
import { maskUrlPasswords } from './url-passwords.js';

/**
 * A parameter of a query, also in a relative URL. Each is matched by itself, because a blank in one value must not
 * reveal the next. HTML and JSON escape the `&`, and PHP escapes slashes. Chinese and Japanese texts have no blank after
 * a URL. OAuth puts tokens behind a `#`, and JDBC a password behind a `;`.
 */
const queryParameter =
  /((?:(?<=\S)\?|&(?:amp;)?|\\u0026|#(?=\w{0,20}token=)|;(?=[Pp]assword=))[\w.%$~:+[\]-]{1,100}=)((?:[^\s&"<>`\\\u3000-\u303f\uff00-\uffef]|\\\/)*)/g;
/** What follows a URL without a blank: the position in a stack frame, quotes, brackets and punctuation. */
const afterUrl = /(?::\d{1,7}:\d{1,7})?[')\]},.:;]{0,8}$/;

const maskParameter = (_whole: string, start: string, value: string): string => {
  const end = afterUrl.exec(value)?.[0] ?? '';
  // A bracket that the value has opened belongs to the value.
  return `${start}***${/[([{]/.test(value) ? end.replace(/^[)\]}]/, '') : end}`;
};

/** Values can have line breaks, so they reach up to the next frame or cause of a trace. */
const endOfMessage = String.raw`(?=\n(?: {2,}|\t)at |\n {0,20}(?:Caused by|\[?cause\]?): |$)`;
const ofSqlAlchemy = /\[parameters: .*/g;
const ofDrizzle = new RegExp(String.raw`((?:\n|\\n) {0,20}params: )[^]*?${endOfMessage}`, 'g');
/** The row ends with the last `).` of a line. */
const ofPostgres = new RegExp(
  String.raw`([Ff]ailing row contains \()[^]*?(?:\)\.(?!.*?\)\.)|${endOfMessage})`,
  'g',
);

/**
 * Replaces with `***` the passwords, path tokens and query values of URLs, and the values that SQLAlchemy, Drizzle and
 * PostgreSQL append to a failed statement. A value that a library writes into its own sentence stays.
 */
export const textWithoutSecrets = (text: string): string =>
  maskPathTokens(
    maskUrlPasswords(text.includes('Failed query: ') ? text.replaceAll(ofDrizzle, '$1***') : text),
  )
    .replaceAll(ofSqlAlchemy, '[parameters: ***]')
    .replaceAll(ofPostgres, '$1***).')
    .replaceAll(queryParameter, maskParameter);

/** The same for a stack trace. Its lines of source code stay as they are, because they decide the error group. */
export const stackWithoutSecrets = (stack: string): string => {
  if (textWithoutSecrets(stack) === stack) return stack;
  const frames = parseTrace(stack).errors.flatMap((error) => error.frames);
  const sourceLines = new Set(frames.flatMap(({ source, lines }) => (source === '' ? [] : lines.slice(1))));
  const lines = stack.split('\n');
  const parts: string[] = [];
  let start = 0;
  for (const end of [...[...sourceLines].toSorted((left, right) => left - right), lines.length]) {
    if (end > start) parts.push(textWithoutSecrets(lines.slice(start, end).join('\n')));
    parts.push(...lines.slice(end, end + 1));
    start = end + 1;
  }
  return parts.join('\n');
};
