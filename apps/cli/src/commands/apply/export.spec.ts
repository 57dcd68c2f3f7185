import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { parseYaml } from '../../input/yaml.js';
import { toYaml } from './export.js';

const readBack = (value: unknown): unknown => parseYaml(toYaml({ value }), 'file.yaml').value;

it.each([
  '01234',
  '+4930123456',
  '0x10',
  '*/5 * * * *',
  '@daily',
  'no',
  '1e3',
  '~',
  '',
  ' a ',
  'a\r\nb\n',
  '\u2028\ufeff\u0085',
])('an export keeps the text %j, as a value and as a name', (text) => {
  expect(readBack({ [text]: text })).toEqual({ value: { [text]: text } });
});

it('an export keeps a member that is named like a merge key', () => {
  expect(readBack({ '<<': { a: 1 } })).toEqual({ value: { '<<': { a: 1 } } });
});

it('an export keeps any JSON', async () => {
  const leaf = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.integer(),
    fc.constantFrom(null, true, 0.1, 1e-7, 6.022e23),
  );
  const json = fc.dictionary(fc.string(), fc.oneof(leaf, fc.array(leaf)));
  const property = fc.property(json, (value) => {
    expect(JSON.stringify(readBack(value))).toBe(JSON.stringify({ value }));
  });
  await fc.assert(property);
});
