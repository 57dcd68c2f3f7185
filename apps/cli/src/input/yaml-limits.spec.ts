import { describe, expect, it } from '@jest/globals';
import { checkSize } from './yaml-limits.js';
import { parseYaml } from './yaml.js';

const lists = (levels: number, inner = ''): string => `${'['.repeat(levels)}${inner}${']'.repeat(levels)}`;
const parse = (text: string) => parseYaml(text, 'f').value;

describe('The limits of a YAML text', () => {
  it.each([
    ['500,000 lines', '\r\n'.repeat(500_000), '#', 500_001],
    ['1,000,000 tokens', 'a: b\n'.repeat(250_000), 'c', 250_001],
    ['350,000 colons, commas', `[${'1, '.repeat(349_999)}`, ',', 1],
    ['2 MiB', `\na: ${'b'.repeat(2 * 1024 * 1024)}`, 'b', 2],
  ])('allow %s, and no more', (issue, largest, more, line) => {
    expect(typeof checkSize(largest)).toBe('string');
    expect(() => parse(largest + more)).toThrow(new RegExp(`^f: line ${line}: .* ${issue}`));
  });

  it.each([
    ['brackets', (levels: number) => lists(levels, '1')],
    ['dashes', (levels: number) => `${'- '.repeat(levels)}1`],
    ['keys', (levels: number) => Array.from({ length: levels }, (_, at) => `${' '.repeat(at)}a:\n`).join('')],
    ['aliases', (levels: number) => `[&a ${lists(50)}, &b ${lists(50, '*a')}, ${lists(levels - 101, '*b')}]`],
  ])('allow 120 levels of %s, and no more', (_, nested) => {
    expect(parse(nested(120))).toBeInstanceOf(Object);
    for (const levels of [121, 3_000])
      expect(() => parse(nested(levels))).toThrow(
        /^f: line \d+: The file is nested more than 120 levels deep/,
      );
  });

  it('count an alias with the size of its value', () => {
    const uses = (value: string, count: number) => `[&a ${value}${', *a'.repeat(count)}]`;
    const thousandValues = `[${'1,'.repeat(999)}]`;
    expect(parse(uses(thousandValues, 1_998))).toHaveLength(1_999);
    expect(() => parse(uses(thousandValues, 1_999))).toThrow('more than 2,000,000 keys and values');
    const mebibyte = 'a'.repeat(1024 * 1024);
    expect(parse(uses(mebibyte, 31))).toHaveLength(32);
    expect(() => parse(uses(mebibyte, 32))).toThrow('more than 32 MiB of text');
  });

  it.each([
    ['lists', (alias: string) => `[${alias}, ${alias}]`],
    ['merge keys', (alias: string) => `{ <<: [${alias}, ${alias}] }`],
  ])('refuse aliases that multiply each other through %s', (_, twice) => {
    const levels = Array.from({ length: 40 }, (_item, at) => `- &a${at + 1} ${twice(`*a${at}`)}\n`);
    expect(() => parse(`- &a0 {}\n${levels.join('')}`)).toThrow(/^f: line \d+: With its aliases written out/);
  });
});
