import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { firstFitVersions, upgradeOf } from './server-versions.ts';

it.each([
  ['mariadb', '10.5.29', '10.6.20'],
  ['mariadb', '10.6.7', '10.6.20'],
  ['mariadb', '10.9.8', '10.11.10'],
  ['mariadb', '10.11.9', '10.11.10'],
  ['mariadb', '11.1.6', '11.2.6'],
  ['mariadb', '11.4.3', '11.4.4'],
  ['mariadb', '11.5.2', '11.6.2'],
  ['mysql', '5.7.44', '8.0.21'],
  ['mysql', '8.0.20', '8.0.21'],
] as const)('%s %s needs the upgrade to %s', (kind, version, upgrade) => {
  expect(upgradeOf({ kind, version })).toBe(upgrade);
});

it.each([
  ['mariadb', '10.6.20'],
  ['mariadb', '10.11.19'],
  ['mariadb', '11.4.4'],
  ['mariadb', '11.8.2'],
  ['mariadb', '12.0.2'],
  ['mysql', '8.0.21'],
  ['mysql', '8.4.0'],
  ['mysql', '9.7.4'],
  ['mysql', '26.10.0'],
] as const)('%s %s needs no upgrade', (kind, version) => {
  expect(upgradeOf({ kind, version })).toBeUndefined();
});

it('has the same versions as the service', () => {
  const source = readFileSync(
    new URL('../../apps/api/src/database/server/versions.ts', import.meta.url),
    'utf8',
  );
  expect(source.match(/(?<=')\d+\.\d+\.\d+(?=')/g)).toEqual(Object.values(firstFitVersions).flat());
});
