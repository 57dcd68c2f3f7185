/**
 * Bundles the built programs of the API with their packages, for the tests that start them (ADR 44). Node takes twice
 * as long to load the same code from its two thousand files. What ships is not bundled.
 */
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const programs = ['main', 'check', 'migrate', 'reset-admin'];

/** @type {import('rolldown').Plugin} */
const keepLocations = {
  name: 'keep-locations',
  resolveId: {
    // A native package loads its library from its own folder.
    filter: { id: /^@node-rs\// },
    async handler(name, importer) {
      const found = await this.resolve(name, importer);
      return found && { id: found.id, external: 'absolute' };
    },
  },
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code, file) => code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(file).href)),
  },
};

/**
 * Writes `<program>.mjs` for each program into a folder.
 *
 * @param {string} root the repository
 * @param {string} folder
 */
export async function bundlePrograms(root, folder) {
  // A fresh clone has no packages yet when this module is loaded.
  const { rolldown } = await import('rolldown');
  const bundle = await rolldown({
    input: programs.map((name) => path.join(root, 'apps', 'api', 'dist', `${name}.js`)),
    platform: 'node',
    plugins: [keepLocations],
    // Nest imports its optional packages only where they are used.
    checks: { unresolvedImport: false },
  });
  const names = { entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' };
  await bundle.write({ dir: folder, keepNames: true, ...names });
  await bundle.close();
}
