import { describe, expect, it } from '@jest/globals';
import { HexBytes, statementText } from './statement-text.js';

describe('The text of a statement', () => {
  it.each<[string, unknown, string]>([
    ['nothing', null, 'NULL'],
    ['an absent value', undefined, 'NULL'],
    ['a number', 12.5, '12.5'],
    ['an id that no float holds', 9_007_199_254_740_993n, '9007199254740993'],
    ['a truth value', true, 'true'],
    ['a text', 'it', "'it'"],
    ['a quote', "it's", String.raw`'it\'s'`],
    ['a backslash', 'a\\b', String.raw`'a\\b'`],
    ['a question mark', 'why?', "'why?'"],
    ['a double quote', '"', `'"'`],
    ['bytes', Buffer.from([0, 255]), "X'00ff'"],
    ['bytes as digits', new HexBytes('00ff'), "X'00ff'"],
    ['a time', new Date('2026-11-30T10:20:30.456Z'), "'2026-11-30 10:20:30.456'"],
    ['a list', [1n, 2n], '1, 2'],
    [
      'a list of rows',
      [
        [1, 'a'],
        [2, null],
      ],
      "(1, 'a'), (2, NULL)",
    ],
    ['a long text', 'x'.repeat(2_000), `'${'x'.repeat(2_000)}'`],
    ['a long text with quotes', "'".repeat(2_000), `_utf8mb4 X'${'27'.repeat(2_000)}'`],
  ])('writes %s', (_, value, expected) => {
    expect(statementText('SELECT ?', [value])).toBe(`SELECT ${expected}`);
  });

  it.each(["00' OR '1'='1", '0', '00\n\n', 'zz'])('refuses %j as the digits of bytes', (digits) => {
    expect(() => new HexBytes(digits)).toThrow(TypeError);
  });

  it('puts each parameter in its place', () => {
    expect(statementText('SELECT ? FROM t WHERE a = ? AND b IN (?)', [1, '?', [2, 3]])).toBe(
      "SELECT 1 FROM t WHERE a = '?' AND b IN (2, 3)",
    );
  });

  it('leaves a statement without parameters as it is', () => {
    expect(statementText("SELECT '?'", [])).toBe("SELECT '?'");
  });

  it.each<[string, string, readonly unknown[]]>([
    ['too few parameters', 'SELECT ?, ?', [1]],
    ['too many parameters', 'SELECT ?', [1, 2]],
    ['a number that is none', 'SELECT ?', [Number.NaN]],
    ['an infinite number', 'SELECT ?', [Number.POSITIVE_INFINITY]],
    ['an object', 'SELECT ?', [{}]],
    ['a function', 'SELECT ?', [() => 1]],
  ])('refuses %s', (_, statement, parameters) => {
    expect(() => statementText(statement, parameters)).toThrow(TypeError);
  });
});
