/** `npm run licences`: checks that every package in package-lock.json has an allowed licence. */
import { readFileSync } from 'node:fs';

interface LockedPackage {
  license?: string;
  dev?: boolean;
  link?: boolean;
  version?: string;
}

interface Lock {
  packages: Record<string, LockedPackage>;
}

/** Licences of packages that Spool distributes in its image or that users of its packages install. */
const distributable = new Set([
  '0BSD',
  'Apache-2.0',
  'BlueOak-1.0.0',
  'BSD-2-Clause',
  'BSD-3-Clause',
  'CC0-1.0',
  'ISC',
  'MIT',
  'MIT-0',
  'OFL-1.1',
  'Unlicense',
]);
/** Licences of packages that only build and test Spool. */
const forDevelopment = new Set([...distributable, 'CC-BY-4.0', 'MPL-2.0', 'Python-2.0', 'Zlib']);

const nested = /^\((.*)\)$/;

/** @param expression an SPDX expression with OR and AND; parentheses around the whole only */
export function isAllowed(expression: string, allowed: ReadonlySet<string>): boolean {
  const bare = nested.exec(expression)?.[1] ?? expression;
  return bare.split(' OR ').some((choice) => choice.split(' AND ').every((name) => allowed.has(name)));
}

/** @returns one line for each package whose licence is not allowed or missing */
export function refusedLicences({ packages }: Lock): string[] {
  return Object.entries(packages).flatMap(([place, { license, dev, link, version }]) => {
    const [, name] = /.*node_modules\/(.+)$/.exec(place) ?? [];
    if (name === undefined || link === true) return [];
    if (license !== undefined && isAllowed(license, dev === true ? forDevelopment : distributable)) return [];
    return [`${name}@${version}: ${license ?? 'no licence'}${dev === true ? '' : ', distributed'}`];
  });
}

if (import.meta.main) {
  const text = readFileSync(new URL('../../package-lock.json', import.meta.url), 'utf8');
  const refused = refusedLicences(JSON.parse(text) as Lock);
  for (const line of refused) console.error(line);
  console.log(refused.length === 0 ? 'Every licence is allowed.' : `${refused.length} are not allowed.`);
  process.exitCode = refused.length === 0 ? 0 : 1;
}
