import { describe, expect, it } from '@jest/globals';
import { parseYaml } from './yaml.js';

describe('A YAML text', () => {
  it.each([
    [
      "[1.10, 12e3, -5, .5, '01234', NO, 2027-03-04, 9:30]",
      [1.1, 12_000, -5, 0.5, '01234', 'NO', '2027-03-04', '9:30'],
    ],
    ['{ 007: a, 1.10: b, null: c }', { '007': 'a', '1.10': 'b', null: 'c' }],
    ['a: &a { x: 1, y: 1 }\nb: { y: 2, <<: *a }', { a: { x: 1, y: 1 }, b: { x: 1, y: 2 } }],
    ['---\n# none\n---\na: 1\n---\n', { a: 1 }],
    ['a: 1\rb: 2\r', { a: 1, b: 2 }],
    ['', null],
  ])('such as %j is parsed', (text, value) => {
    expect(parseYaml(text, 'f').value).toEqual(value);
  });

  it('merges the first source over the others, and finds the latest anchor of a name', () => {
    const text = 'a: &a { x: 1, y: &n 1.0 }\nb: &b { x: 2, z: &n 2.0 }\nc: { <<: [*a, *b], n: *n }';
    const { value, sourceOf } = parseYaml(text, 'f');
    expect(value).toHaveProperty('c', { x: 1, y: 1, z: 2, n: 2 });
    expect([sourceOf(['c', 'y']), sourceOf(['c', 'n'])]).toEqual(['1.0', '2.0']);
  });

  it('of version 1.1 is refused with a list of pairs', () => {
    expect(() => parseYaml('%YAML 1.1\n---\n!!pairs [a: 1]', 'f')).toThrow(
      'f: line 3: JSON has no such value',
    );
  });

  it.each([
    ['zip: 01234', "Quote it to keep it as text: '01234'"],
    ['phone: +4930123456', 'Quote it'],
    ['code: 0x1F', 'Quote it'],
    ['size: .inf', 'Quote it'],
    ['loop: &a [*a, *a]', 'contains itself'],
    ['first: 2', 'appears twice'],
    ['<<: 1', 'takes a mapping'],
    ['b: *typo', 'no anchor &typo'],
    ['cron: */5 * * * *', 'Put the cron expression in quotes'],
    ['cron: @daily', 'Put the cron expression in quotes'],
    ['b: !Ref queue', 'Remove the tag'],
    ['b: !!binary aGk=', 'Remove the tag'],
    ['// the queues\nb: 1', 'YAML comments begin with #'],
    ['```yaml\nb: 1', 'Markdown code fence'],
    ['b:\u00a01\nc: 2', 'no-break space'],
    ['---\nb: 1', 'second document'],
  ])('with %j is refused with its line and the remedy', (text, issue) => {
    const parse = () => parseYaml(`first: 1\n${text}\n`, 'f');
    expect(parse).toThrow(/^f: line 2: .*$/);
    expect(parse).toThrow(issue);
  });

  it.each(['\n// note\n{"a":1}', '{"a":\n1 // note\n}', '{"url":"http://a",\n/* note */ "b":1}'])(
    'that is JSON with a comment, such as %j, is refused',
    (text) => {
      expect(() => parseYaml(text, 'f')).toThrow(/^f: line 2: YAML comments begin with #/);
    },
  );

  it('has the line of a part, also behind an alias', () => {
    const { lineOf } = parseYaml('a: &list\n  - 1\n  - b: 2\nc: *list\n', 'f');
    expect([lineOf(['a', 1, 'b']), lineOf(['c', '0']), lineOf(['c', 7])]).toEqual([3, 2, 4]);
  });
});
