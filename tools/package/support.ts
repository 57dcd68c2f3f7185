// @builds package
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from '@jest/globals';
import { codeOf } from '@spool/test-bed/support/manual.js';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** A user's shell has none of the variables with which npm, Nx and the test run pass on the settings of this repository. */
export const userEnvironment = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) =>
      !/^(npm_config_(ignore_scripts|local_prefix)|npm_(package|lifecycle)_.*|NX_.*|SPOOL_TEST_.*|NODE_OPTIONS)$/i.test(
        name,
      ),
  ),
);

/** Runs a command and returns its output; rejects with the output when it fails. */
export const run = async (cwd: string, program: string, ...options: string[]): Promise<string> => {
  try {
    return (await promisify(execFile)(program, options, { cwd, env: userEnvironment })).stdout;
  } catch (error) {
    const output: unknown = error instanceof Object && 'stdout' in error ? error.stdout : '';
    throw new Error(`${String(error)}\n${String(output)}`, { cause: error });
  }
};

/** An empty project, in a path with a space. */
export const makeProject = (): string => {
  const folder = path.join(mkdtempSync(path.join(tmpdir(), 'spool-user-')), 'my shop');
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
  return folder;
};

/** Runs the command of the manual that installs `example`, with `source` in its place. */
export const installAsInManual = async (folder: string, example: RegExp, source: string): Promise<void> => {
  const [command, ...others] = codeOf('docs/install.md', 'sh')
    .split('\n')
    .filter((line) => example.test(line));
  if (command === undefined || others.length > 0)
    throw new Error(`docs/install.md has not exactly one command with ${String(example)}.`);
  await run(folder, 'sh', '-c', `${command.replace(example, () => '"$1"')} --prefer-offline`, 'sh', source);
};

/** Packs all packages. The result finds a tarball by its name without the version, such as `spool-client`. */
export const packAll = async (): Promise<(name: string) => string> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'spool-tarballs-'));
  await run(root, process.execPath, 'tools/package/pack.ts', folder);
  const files = readdirSync(folder);
  return (name) => path.join(folder, files.find((file) => new RegExp(`^${name}-\\d`).test(file)) ?? name);
};

/** Checks that an installed package has the licence, and every file that one of its pages links to. */
export const expectLicenceAndLinks = (folder: string, name: string): void => {
  const installed = path.join(folder, 'node_modules', name);
  expect(readFileSync(path.join(installed, 'LICENSE'), 'utf8')).toContain('MIT License');
  const targets = readdirSync(installed, { recursive: true, encoding: 'utf8' })
    .filter((file) => /^(?!dist\/|node_modules\/).*\.md$/.test(file))
    .flatMap((page) =>
      (
        readFileSync(path.join(installed, page), 'utf8')
          .replaceAll(/^ *```.*?^ *```$/gms, '')
          .match(/(?<=\]\(|^\[[^\]\n]+\]: )[^\s:#)]+(?=[\s#)])/gm) ?? []
      ).map((link) => path.join(path.dirname(page), link)),
    );
  expect(targets.filter((file) => file.startsWith('..') || !existsSync(path.join(installed, file)))).toEqual(
    [],
  );
};
