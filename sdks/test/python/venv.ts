import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { run } from '../java/maven.js';

export const pythonRoot = inRepository('sdks/python');
const python = process.env['SPOOL_TEST_PYTHON'] ?? 'python3';
export const hasOldestLibraries = process.env['SPOOL_TEST_OLDEST_LIBRARIES'] === '1';
/** A later file replaces the versions of an earlier one. */
const requirements = ['requirements-dev.txt', ...(hasOldestLibraries ? ['requirements-oldest.txt'] : [])];
const variant = createHash('sha256')
  .update([python, ...requirements].join(' '))
  .digest('hex');
const venv = inRepository(`node_modules/.cache/python-sdk/${variant.slice(0, 8)}`);

// Pip compiles nothing here, so each start of Python would otherwise compile all that it imports.
delete process.env['PYTHONDONTWRITEBYTECODE'];

export const inVenv = (program: string): string => path.join(venv, 'bin', program);

/** Creates the virtual environment of all Python tests, with the pinned tools and a link to the library. */
export const pythonEnvironment = async (): Promise<void> => {
  const hash = createHash('sha256').update(venv);
  for (const file of ['pyproject.toml', ...requirements])
    hash.update(readFileSync(path.join(pythonRoot, file)));
  const stamp = path.join(venv, hash.digest('hex'));
  if (existsSync(stamp)) return;
  await run(pythonRoot, [python, '-m', 'venv', '--clear', venv]);
  const install = [inVenv('pip'), 'install', '--disable-pip-version-check', '--no-compile', '--no-deps'];
  for (const file of requirements) await run(pythonRoot, [...install, '-r', file]);
  await run(pythonRoot, [...install, '--no-build-isolation', '-e', '.']);
  writeFileSync(stamp, '');
};
