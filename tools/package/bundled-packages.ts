/** Records which packages have code, styles or fonts in a bundle. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const recordName = 'bundled-packages.json';

/** @param {import('rolldown').OutputBundle} bundle */
export function packageFoldersOf(bundle) {
  const modules = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
  const folders = modules.flatMap((id) => /^\/.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id)?.[0] ?? []);
  return [...new Set(folders)].sort();
}

/** @type {import('rolldown').Plugin} */
export const recordPackages = {
  name: 'record-packages',
  generateBundle(_options, bundle) {
    const places = packageFoldersOf(bundle).map((folder) => path.relative(root, folder));
    this.emitFile({ type: 'asset', fileName: recordName, source: JSON.stringify(places) });
  },
};
