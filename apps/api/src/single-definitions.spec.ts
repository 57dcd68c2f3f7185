import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import * as contracts from '@spool/contracts';
import * as engine from '@spool/thread-engine';

const root = path.resolve(import.meta.dirname, '../../..');
const shipped = [
  'apps/admin',
  'apps/api',
  'apps/cli',
  'libs/client',
  'libs/contracts',
  'libs/nestjs',
  'libs/thread-engine',
];

const sources = shipped.flatMap((project) =>
  readdirSync(path.join(root, project, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.spec)\.tsx?$/.test(file))
    .map((file) => `${project}/src/${file}`)
    .map((file) => ({ file, code: readFileSync(path.join(root, file), 'utf8') })),
);

/** Each pattern has the usual spellings of a rule. It finds a copy, but not every rewrite. */
const rules = [
  {
    rule: 'the order of ids',
    pattern:
      /\.length - [\w.]+\.length \|\||return [\w.]+\.length - [\w.]+\.length;\s+if|(?:BigInt|Number)\([\w.]*[iI]d\) (?:[<>]=?|-) (?:BigInt|Number)\(/,
    files: ['libs/contracts/src/scalars.ts', 'libs/thread-engine/src/ordering.ts'],
  },
  {
    rule: 'the phase of a task',
    pattern: /attempt \S+ [01] \? '(?:backoff' : ')?(?:scheduled|not_due)'/,
    files: ['libs/thread-engine/src/ordering.ts'],
  },
  {
    rule: 'the key of a lease',
    pattern: /LPAD\(HEX\(|BigInt\([\w.]+\)\s*\.toString\(16\)/,
    files: ['apps/api/src/store/leases.ts'],
  },
];

describe('The sources', () => {
  it.each(rules)('define $rule in $files only', ({ pattern, files }) => {
    expect(sources.filter(({ code }) => pattern.test(code)).map(({ file }) => file)).toEqual(files);
  });

  it('order ids alike in the contracts and in the engine', () => {
    const ids = ['9', '10', '11', '9007199254740992', '9007199254740993'];
    for (const { compareTaskIds } of [contracts, engine])
      for (const [index, id] of ids.entries())
        expect(ids.map((other) => Math.sign(compareTaskIds(id, other)))).toEqual(
          ids.map((_, at) => Math.sign(index - at)),
        );
  });
});
