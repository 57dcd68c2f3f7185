/** Records which packages have code, styles or fonts in a bundle. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { OutputBundle, Plugin } from 'rolldown';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** A file beside a bundle. It lists the bundled packages by their keys in package-lock.json. */
export const recordName = 'bundled-packages.json';

/** The absolute folders of the packages in a bundle. */
export function packageFoldersOf(bundle: OutputBundle) {
  const modules = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
  const folders = modules.flatMap((id) => /^\/.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id)?.[0] ?? []);
  return [...new Set(folders)].sort();
}

export const recordPackages: Plugin = {
  name: 'record-packages',
  generateBundle(_options, bundle) {
    const places = packageFoldersOf(bundle).map((folder) => path.relative(root, folder));
    this.emitFile({ type: 'asset', fileName: recordName, source: JSON.stringify(places) });
  },
};
