/** Comments such as `// @builds @spool/cli` and `// @slow <reason>`, with which a test file says how it must be run. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const supportOfPackages = [
  ['@spool/test-bed/support/', 'libs/test-bed/support/'],
  ['@spool/cli/test/', 'apps/cli/test/'],
] as const;

export const pragmaOf = (
  file: string,
  name: 'builds' | 'installs' | 'slow' | 'nightly' | 'eachServer',
): string | undefined => new RegExp(`^// @${name} (.+)$`, 'm').exec(readFileSync(file, 'utf8'))?.[1];

export const importsOf = (file: string): string[] =>
  readFileSync(file, 'utf8').match(/(?<=^(?:import |(?:import|export|\}) .*from )')[^']+/gm) ?? [];

/** @returns the files of test code that it imports */
function supportOf(file: string): string[] {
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
 * @param files tests
 * @returns the Nx projects whose builds they start, themselves or through their support
 */
export function buildsOf(files: readonly string[]): string[] {
  const reached = new Set(files);
  for (const file of reached) for (const support of supportOf(file)) reached.add(support);
  return [...new Set([...reached].flatMap((file) => pragmaOf(file, 'builds')?.split(' ') ?? []))].sort();
}
