// @nightly It starts many programs.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from '@jest/globals';

const root = fileURLToPath(new URL('../../..', import.meta.url));

const linesOf = (program: string, options: string[]): string[] => {
  const env = { ...process.env, SPOOL_TEST_SERVERS: undefined, SPOOL_TEST_PACE: undefined };
  return execFileSync(program, options, { cwd: root, env, encoding: 'utf8' }).trim().split('\n');
};

it('has a project of plain Jest for every spec file', () => {
  const names = ['-name', 'node_modules', '-o', '-name', 'dist', '-o', '-name', '.?*'];
  const specs = linesOf('find', ['.', '(', ...names, ')', '-prune', '-o', '-name', '*.spec.*', '-print']);
  const listed = linesOf(process.execPath, ['node_modules/jest/bin/jest.js', '--listTests']);
  expect(new Set(listed)).toEqual(new Set(specs.map((file) => path.join(root, file))));
});

it('runs no test of another project among the unit tests', () => {
  const listedWith = (option: string) =>
    linesOf(process.execPath, ['node_modules/jest/bin/jest.js', '--listTests', option, 'unit']);
  const others = new Set(listedWith('--ignoreProjects'));
  expect(listedWith('--selectProjects').filter((file) => others.has(file))).toEqual([]);
});
