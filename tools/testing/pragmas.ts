/** Comments such as `// @builds @spool/cli` and `// @slow <reason>`, with which a test file says how it must be run. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const supportOfPackages = /** @type {const} */ ([
  ['@spool/test-bed/support/', 'libs/test-bed/support/'],
  ['@spool/cli/test/', 'apps/cli/test/'],
]);

/**
 * @param {string} file
 * @param {'builds' | 'installs' | 'slow' | 'nightly' | 'eachServer'} name
 * @returns {string | undefined}
 */
export const pragmaOf = (file, name) =>
  new RegExp(`^// @${name} (.+)$`, 'm').exec(readFileSync(file, 'utf8'))?.[1];

/** @param {string} file @returns {string[]} */
export const importsOf = (file) =>
  readFileSync(file, 'utf8').match(/(?<=^(?:import |(?:import|export|\}) .*from )')[^']+/gm) ?? [];

/** @param {string} file @returns {string[]} the files of test code that it imports */
function supportOf(file) {
  return importsOf(file)
    .flatMap((name) => {
      if (name.startsWith('.')) return [path.resolve(path.dirname(file), name)];
      const support = supportOfPackages.find(([prefix]) => name.startsWith(prefix));
      return support === undefined ? [] : [path.join(root, name.replace(support[0], support[1]))];
    })
    .map((imported) => imported.replace(/\.js$/, '.ts'))
    .filter((imported) => !path.relative(root, imported).includes('/src/') && existsSync(imported));
}

/**
 * @param {readonly string[]} files tests
 * @returns {string[]} the Nx projects whose builds they start, themselves or through their support
 */
export function buildsOf(files) {
  const reached = new Set(files);
  for (const file of reached) for (const support of supportOf(file)) reached.add(support);
  return [...new Set([...reached].flatMap((file) => pragmaOf(file, 'builds')?.split(' ') ?? []))].sort();
}
