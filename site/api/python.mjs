import { readFileSync } from 'node:fs';
import path from 'node:path';
import { runQuietly } from '../../tools/system/processes.ts';
import { root } from '../contents.mjs';

/** @type {import('./references.mjs').Generator} */
export async function generatePython(folder) {
  const options = { cwd: path.join(root, 'site/api') };
  const venv = path.join(root, 'site/dist/python');
  const python = path.join(venv, 'bin/python');
  const names = path.join(venv, 'names.json');
  await runQuietly('python3', ['-m', 'venv', venv], options);
  await runQuietly(python, ['-m', 'pip', 'install', '--no-compile', '-r', 'requirements.txt'], options);
  await runQuietly(python, ['run_pdoc.py', path.join(root, 'sdks/python/src'), folder, names], options);
  return /** @type {import('./references.mjs').Entry[]} */ (JSON.parse(readFileSync(names, 'utf8')));
}
