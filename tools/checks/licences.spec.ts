import { readFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { isAllowed, refusedLicences } from './licences.ts';

describe('refusedLicences', () => {
  it('allows every package of the lockfile', async () => {
    const lock = await readFile(new URL('../../package-lock.json', import.meta.url), 'utf8');
    expect(refusedLicences(JSON.parse(lock))).toEqual([]);
  });

  it('refuses a licence that is not allowed, and a missing one', () => {
    const packages = {
      '': { license: 'MIT' },
      'apps/api': { license: 'MIT' },
      'node_modules/@spool/api': { link: true },
      'node_modules/fine': { license: 'MIT', version: '1.0.0' },
      'node_modules/viral': { license: 'GPL-3.0-only', version: '2.0.0' },
      'node_modules/fine/node_modules/@some/silent': { version: '3.0.0', dev: true },
    };
    expect(refusedLicences({ packages })).toEqual([
      'viral@2.0.0: GPL-3.0-only, distributed',
      '@some/silent@3.0.0: no licence',
    ]);
  });

  it('allows more licences for packages that only build and test', () => {
    const locked = { license: 'MPL-2.0', version: '1.0.0' };
    expect(refusedLicences({ packages: { 'node_modules/tool': { ...locked, dev: true } } })).toEqual([]);
    expect(refusedLicences({ packages: { 'node_modules/part': locked } })).toHaveLength(1);
  });

  it.each([
    ['MIT', true],
    ['(MIT OR GPL-3.0-only)', true],
    ['MIT AND ISC', true],
    ['MIT AND GPL-3.0-only', false],
    ['SEE LICENSE IN LICENSE.txt', false],
  ])('evaluates the expression %s', (expression, expected) => {
    expect(isAllowed(expression, new Set(['MIT', 'ISC']))).toBe(expected);
  });
});
