/** `npm run package`: writes the tarballs of all packages to `dist/packages`, or to the folder that it is given. */
import '../system-check.mjs';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { prepareBuild } from '../prepare.mjs';
import { listenForStop, runQuietly } from '../processes.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const projects = ['.', 'libs/client', 'libs/nestjs', 'apps/cli'];
/** These name projects and tools of the repository, which an installation does not have. */
const unshipped = new Set(['scripts', 'devDependencies', 'workspaces', 'overrides', 'nx', '@spool/source']);

/**
 * @param {string} project
 * @param {{ destination: string, signal: AbortSignal }} options
 */
async function pack(project, { destination, signal }) {
  const text = readFileSync(path.join(root, project, 'package.json'), 'utf8');
  const manifest = /** @type {{ files: string[] }} */ (
    JSON.parse(text, (name, /** @type {unknown} */ value) => (unshipped.has(name) ? undefined : value))
  );
  const folder = mkdtempSync(path.join(tmpdir(), 'spool-package-'));
  try {
    for (const name of [...manifest.files, 'README.md'])
      cpSync(path.join(root, project, name), path.join(folder, name), { recursive: true });
    cpSync(path.join(root, 'LICENSE'), path.join(folder, 'LICENSE'));
    writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
    await runQuietly('npm', ['pack', '--pack-destination', destination], { cwd: folder, signal });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

try {
  const { signal } = listenForStop();
  const destination = path.resolve(process.argv[2] ?? path.join(root, 'dist', 'packages'));
  await prepareBuild(root, { signal });
  mkdirSync(destination, { recursive: true });
  await Promise.all(projects.map((project) => pack(project, { destination, signal })));
  for (const name of readdirSync(destination)) console.log(path.relative('.', path.join(destination, name)));
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
