/** `npm run set-version 1.2.3`: gives every package, library and chart that version, also in the manual's commands. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { changesForVersion } from './build/version.ts';

const [version = '', ...more] = process.argv.slice(2);
// npm, Maven and Python each write a prerelease in another way.
if (more.length > 0 || !/^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/.test(version)) {
  console.error('Give one version of three numbers: npm run set-version 1.2.3');
  process.exit(2);
}

const root = fileURLToPath(new URL('..', import.meta.url));
const changes = changesForVersion(root, version);
for (const [file, text] of changes) writeFileSync(path.join(root, file), text);
console.log(`The version is ${version}. Changed files: ${changes.size}.`);
