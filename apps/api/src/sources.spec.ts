import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import * as contracts from '@spool/contracts';
import * as engine from '@spool/thread-engine';
import { parseSync } from '@swc/core';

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
    files: ['apps/api/src/store/leases/leases.ts'],
  },
  {
    rule: 'batches by size',
    pattern: /(?:[bB]ytes|[sS]ize) \+ [\w.]+ (?:>=?|<=) /,
    // The command line fills its batches from a stream.
    files: ['apps/cli/src/commands/enqueue/enqueue-batch.ts', 'libs/contracts/src/batches-within.ts'],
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

const statement =
  /^\s*(?:\/\*.*?\*\/\s*)?(?:SELECT|INSERT|UPDATE|DELETE|REPLACE|WITH|SET|SHOW|KILL|LOCK|ALTER|CREATE|DROP|TRUNCATE|EXPLAIN|CALL)\s+[\w(`*@'/]/;
const transactionControl = /^\s*(?:START TRANSACTION|BEGIN|COMMIT|ROLLBACK|SAVEPOINT)\b/;
const fragment = /\bNOW\(\d?\)|\bFOR UPDATE\b|\bON DUPLICATE KEY\b|\bFORCE INDEX\b|\bORDER BY \w/;

/** The texts of all string and template literals of a syntax tree. */
const literalsOf = (node: unknown): string[] => {
  if (Array.isArray(node)) return node.flatMap(literalsOf);
  if (typeof node !== 'object' || node === null) return [];
  if ('type' in node && node.type === 'StringLiteral' && 'value' in node) return [String(node.value)];
  if ('type' in node && node.type === 'TemplateElement' && 'raw' in node) return [String(node.raw)];
  return Object.values(node).flatMap(literalsOf);
};

/** The SQL texts of a source file; those of transaction control are allowed in `database/`. */
const sqlTextsOf = (file: string, code: string): string[] =>
  literalsOf(parseSync(code, { syntax: 'typescript', decorators: true })).filter(
    (text) =>
      statement.test(text) ||
      fragment.test(text) ||
      (transactionControl.test(text) && !file.startsWith('database/')),
  );

const isStore = (file: string): boolean =>
  ['store/', 'database/migrations/', 'database/server/'].some((folder) => file.startsWith(folder));

const service = 'apps/api/src/';
const outsideStore = sources
  .filter(({ file }) => file.startsWith(service))
  .map(({ file, code }) => ({ file: file.slice(service.length), code }))
  .filter(({ file }) => !isStore(file));

describe('SQL', () => {
  it.each(outsideStore)('is absent from $file', ({ file, code }) => {
    expect(sqlTextsOf(file, code)).toEqual([]);
  });

  it.each([
    "const one = 'SELECT 1';",
    'const rows = await sql.rows(`\n  SELECT id FROM tasks WHERE id = ?`);',
    'const update = `UPDATE ${table} SET size = 1`;',
    "await connection.query('SET SESSION wait_timeout = 20');",
    "await connection.query('KILL 7');",
    "await runner.query('COMMIT');",
    "const time = { createdAtMs: () => 'NOW(3)' };",
  ])('is found in %s', (code) => {
    expect(sqlTextsOf('features/queues/queues.service.ts', code)).toHaveLength(1);
  });

  it('is not found in methods of HTTP and in sentences', () => {
    const code = "const method = 'DELETE'; const text = 'Select a queue first.'; // SELECT 1";
    expect(sqlTextsOf('features/queues/queues.service.ts', code)).toEqual([]);
  });

  it('controls transactions in the database module alone', () => {
    const code = "await connection.query('COMMIT');";
    expect(sqlTextsOf('database/database.ts', code)).toEqual([]);
  });
});
