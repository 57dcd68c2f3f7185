import { sqlTime } from '../shared/time.js';

/** From this length on, writing a text in hexadecimal is quicker than escaping it. */
const longTextCharacters = 1_024;

const hexadecimalForm = /^[0-9a-f]*$/;

/** A binary parameter that is already in hexadecimal digits. A Buffer would need decoding and then encoding again. */
export class HexBytes {
  /**
   * Throws a TypeError unless `digits` are pairs of lower-case hexadecimal digits, because they enter the SQL
   * unescaped.
   */
  constructor(readonly digits: string) {
    if (digits.length % 2 !== 0 || !hexadecimalForm.test(digits))
      throw new TypeError('A statement has a key that is not hexadecimal.');
  }
}

const escaped = (text: string): string => text.replaceAll(/[\\']/g, String.raw`\$&`);

const isPlain = (text: string): boolean => !text.includes('\\') && !text.includes("'");

const textLiteral = (text: string): string => {
  if (isPlain(text)) return `'${text}'`;
  if (text.length < longTextCharacters) return `'${escaped(text)}'`;
  return `_utf8mb4 X'${Buffer.from(text, 'utf8').toString('hex')}'`;
};

/** Writes a list as `a, b`, and a list of rows as `(a, b), (c, d)`. */
const listLiteral = (values: readonly unknown[]): string => {
  let text = '';
  for (const value of values) {
    if (text !== '') text += ', ';
    text += Array.isArray(value) ? `(${listLiteral(value)})` : literal(value);
  }
  return text;
};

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
  if (value instanceof HexBytes) return `X'${value.digits}'`;
  if (Buffer.isBuffer(value)) return `X'${value.toString('hex')}'`;
  if (value instanceof Date) return `'${sqlTime(value.getTime())}'`;
  if (Array.isArray(value)) return listLiteral(value);
  throw new TypeError(`A statement has a parameter of type ${typeof value}.`);
};

/**
 * Replaces each `?` of a statement with its parameter. A list becomes `a, b`, and a list of rows `(a, b), (c, d)`. The
 * driver's own formatter is slower, because it looks at each character of each parameter. The escaping relies on the
 * settings of `prepareSession`: utf8mb4, UTC, and backslash escapes.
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
