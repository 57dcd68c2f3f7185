/** Bundling copies the code of packages, and their licences demand that their notices come along. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { packageFoldersOf } from './bundled-packages.ts';

/** @param {string} folder of a package */
export function noticeOf(folder) {
  const manifest = /** @type {{ name: string, version: string, license?: string }} */ (
    JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'))
  );
  const texts = readdirSync(folder)
    .filter((name) => /^(licen[cs]e|notice|copying)/i.test(name))
    .map((name) => readFileSync(path.join(folder, name), 'utf8').trim());
  return [`${manifest.name} ${manifest.version} (${manifest.license ?? 'see below'})`, ...texts].join('\n\n');
}

/** Writes the notices of all bundled packages beside a bundle. @type {import('rolldown').Plugin} */
export const licenceNotices = {
  name: 'licence-notices',
  generateBundle(_options, bundle) {
    const source = packageFoldersOf(bundle)
      .map(noticeOf)
      .join(`\n\n${'-'.repeat(80)}\n\n`);
    this.emitFile({ type: 'asset', fileName: 'third-party-licences.txt', source: `${source}\n` });
  },
};
