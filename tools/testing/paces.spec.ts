import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { dropSlowerTests, hasPace, paces } from './paces.ts';

const folder = setUpFolder();

/** A tag that was written out would give its pace to this file. */
const tagged = (name, pace) => `${name} @${pace}`;

describe('A file', () => {
  it.each([
    ['without a comment', '', ['quick']],
    ['with a comment', '// @nightly It is long.', ['nightly']],
    ['with a slower test', `it('${tagged('waits', 'nightly')}')`, ['quick', 'nightly']],
    ['with a quicker test', `// @nightly It is long.\nit("${tagged('opens', 'slow')}")`, ['slow', 'nightly']],
    ['for each server', '// @eachServer It takes locks.', ['quick', 'slow']],
  ])('%s is selected by its paces', (_, text, expected) => {
    const file = path.join(folder(), 'test.ts');
    writeFileSync(file, text);
    expect(paces.filter((pace) => hasPace(file, pace))).toEqual(expected);
  });
});

describe('A run', () => {
  const lettersOf = ({ name, children = [] }) => name.charAt(0) + children.map(lettersOf).join('');

  it.each([
    ['quick', ['quick'], 'a'],
    ['quick', ['slow'], 'abCe'],
    ['quick', ['nightly'], 'abCde'],
    ['quick', ['quick', 'slow', 'nightly'], 'abCde'],
    ['nightly', ['slow'], 'bCe'],
    ['nightly', ['nightly'], 'abCde'],
  ])('of a %s file at the paces %j leaves out only slower tests', (ofFile, chosen, kept) => {
    const block = { name: tagged('C', 'nightly'), children: [{ name: 'd' }, { name: tagged('e', 'slow') }] };
    const file = { name: '', children: [{ name: 'a' }, { name: tagged('b', 'slow') }, block] };
    dropSlowerTests(file, ofFile, chosen);
    expect(lettersOf(file)).toBe(kept);
  });
});
