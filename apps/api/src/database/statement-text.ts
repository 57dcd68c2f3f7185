import { sqlTime } from '../time-text.js';

/** From this length on, hexadecimal digits cost less than escaping. */
const longTextCharacters = 1_024;

const escaped = (text: string): string => text.replaceAll(/[\\']/g, String.raw`\$&`);

const isPlain = (text: string): boolean => !text.includes('\\') && !text.includes("'");

const textLiteral = (text: string): string => {
  if (isPlain(text)) return `'${text}'`;
  if (text.length < longTextCharacters) return `'${escaped(text)}'`;
  return `_utf8mb4 X'${Buffer.from(text, 'utf8').toString('hex')}'`;
};

/** A list, or rows of a list: the elements in a row are in parentheses. */
const listLiteral = (values: readonly unknown[]): string =>
  values.map((value) => (Array.isArray(value) ? `(${listLiteral(value)})` : literal(value))).join(', ');

const literal = (value: unknown): string => {
  if (value === null || value === undefined) return 'NULL';
  switch (typeof value) {
    case 'string':
      return textLiteral(value);
    case 'number':
      if (!Number.isFinite(value)) throw new TypeError(`A statement has the number ${value} as a parameter.`);
      return String(value);
    case 'bigint':
    case 'boolean':
      return String(value);
    default:
      break;
  }
  if (Buffer.isBuffer(value)) return `X'${value.toString('hex')}'`;
  if (value instanceof Date) return `'${sqlTime(value.getTime())}'`;
  if (Array.isArray(value)) return listLiteral(value);
  throw new TypeError(`A statement has a parameter of type ${typeof value}.`);
};

/**
 * A statement with its parameters in the place of each `?`: `a, b` for a list and `(a, b), (c, d)` for a list of rows.
 * The driver's own writer looks at each character of each parameter. The session's settings are those that
 * `prepareSession` makes: utf8mb4, UTC, and backslashes that escape.
 */
export const statementText = (statement: string, parameters: readonly unknown[] = []): string => {
  if (parameters.length === 0) return statement;
  const [start = '', ...rest] = statement.split('?');
  if (rest.length !== parameters.length)
    throw new TypeError(`A statement with ${rest.length} places has ${parameters.length} parameters.`);
  let text = start;
  for (const [index, piece] of rest.entries()) text += literal(parameters[index]) + piece;
  return text;
};
