import { describe, expect, it } from '@jest/globals';
import { parseJson } from './json.js';

describe('A JSON text', () => {
  it.each([
    '[0, 0.0, 1.10, 12e3, -1.5E-7, 0.30000000000000004]',
    '{"a":{"a":1},"b":[{"a":"\\"a\\":1e-400}"},{"a":2}]}',
  ])('such as %s is parsed', (text) => {
    expect(parseJson(text)).toEqual({ value: JSON.parse(text) });
  });

  it.each([
    ['[1,\n0.1000000000000000055]', 2, 'more digits'],
    ['123456789.123456789', 1, 'more digits'],
    ['9007199254740993', 1, 'digits'],
    ['1e-400', 1, 'too close to 0'],
    ['1e400', 1, 'too large'],
    ['{"id":{},\n"\\u0069d"\n:2}', 2, 'appears twice'],
    ['{\n"a": tru,\n"b": 1\n}', 2, 'not valid JSON'],
    ['{\n"a": 1\n"b": 1\n}', 3, 'not valid JSON'],
    ['{\n"a":\n\n', 2, 'not valid JSON'],
    ['{\n"a": 1,\n}', 2, 'trailing comma'],
    ['{\n"a": "//" // one\n}', 2, 'comments'],
  ])('such as %j is refused in line %i', (text, line, issue) => {
    expect(parseJson(text)).toEqual({ line, issue: expect.stringContaining(issue) });
  });

  it('gets an issue at any depth', () => {
    const opened = '['.repeat(100_000);
    expect(parseJson(opened)).toMatchObject({ issue: expect.stringContaining('not valid JSON') });
    expect(parseJson(`${opened}1e400${']'.repeat(100_000)}`)).toMatchObject({
      issue: expect.stringContaining('100 levels deep'),
    });
  });
});
