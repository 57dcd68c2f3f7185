/**
 * `npm run package`: writes the npm tarballs to `dist/packages`, or to the folder that it is given. With `--all`, it adds
 * the other packages and the checksums.
 */
import '../system/system-check.cjs';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  readdirSync,
  realpathSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { prepareBuild } from '../build/prepare.ts';
import { listenForStop, runQuietly } from '../system/processes.ts';
import { embedClient, withEmbeddedClient } from './embed-client.ts';
import { addOtherPackages, requireTools } from './other-packages.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const projects = ['.', 'libs/client', 'libs/nestjs', 'apps/cli'];
/** These name projects and tools of the repository, which an installation does not have. */
const unshipped = new Set(['scripts', 'devDependencies', 'workspaces', 'overrides', 'nx', '@spool/source']);

function readManifest(project: string) {
  const text = readFileSync(path.join(root, project, 'package.json'), 'utf8');
  return JSON.parse(text, (name, value: unknown) => (unshipped.has(name) ? undefined : value)) as {
    version: string;
    files: string[];
    dependencies?: object;
  };
}

const inlineLink = /\[([^\]\n]+)\]\(([^\s:#)]+)(?:#[^\s)]*)?\)/g;
const linkDefinition = /^\[([^\]\n]+)\]: ([^\s:#]+)(?:[# ].*)?\n/gm;

/**
 * A link to a file that the package does not have becomes its text, with the file's place in the repository.
 *
 * @param folder the contents of the tarball
 */
function replaceOutsideLinks(folder: string, project: string) {
  const pages = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.md') && !name.startsWith('dist/'),
  );
  for (const page of pages) {
    const replacementOf = (link: string, label: string, target: string): string => {
      const file = path.join(path.dirname(page), target);
      if (!file.startsWith('..') && existsSync(path.join(folder, file))) return link;
      return `${label} (\`${path.join(project, file)}\` in the repository)`;
    };
    let text = readFileSync(path.join(folder, page), 'utf8').replaceAll(inlineLink, replacementOf);
    for (const [definition, label = '', target = ''] of text.matchAll(linkDefinition)) {
      const link = `[${label}]`;
      const replacement = replacementOf(link, label, target);
      if (replacement !== link) text = text.replace(definition, '').replaceAll(link, replacement);
    }
    writeFileSync(path.join(folder, page), text);
  }
}

async function pack(project: string, { destination, signal }: { destination: string; signal: AbortSignal }) {
  let manifest = readManifest(project);
  using temporary = mkdtempDisposableSync(path.join(tmpdir(), 'spool-package-'));
  const folder = temporary.path;
  for (const name of [...manifest.files, 'README.md'])
    cpSync(path.join(root, project, name), path.join(folder, name), { recursive: true });
  cpSync(path.join(root, 'LICENSE'), path.join(folder, 'LICENSE'));
  replaceOutsideLinks(folder, project);
  if (project === 'libs/nestjs') {
    await embedClient(folder, path.join(root, 'libs/client'));
    manifest = withEmbeddedClient(manifest, readManifest('libs/client'));
  }
  writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  await runQuietly('npm', ['pack', '--pack-destination', destination], { cwd: folder, signal });
}

/** Builds in an empty folder, so that the checksums cover no older or foreign file of the destination. */
async function packInto({
  destination,
  signal,
  hasAll,
}: {
  destination: string;
  signal: AbortSignal;
  hasAll: boolean;
}) {
  using temporary = mkdtempDisposableSync(path.join(tmpdir(), 'spool-packages-'));
  const folder = temporary.path;
  const build = { root, version: readManifest('.').version, destination: folder, signal };
  await Promise.all(projects.map((project) => pack(project, build)));
  if (hasAll) await addOtherPackages(build);
  // Node does not copy a folder onto a symbolic link.
  cpSync(folder, realpathSync(destination), { recursive: true });
}

try {
  const { signal } = listenForStop();
  const { values, positionals } = parseArgs({
    options: { all: { type: 'boolean' } },
    allowPositionals: true,
  });
  const destination = path.resolve(positionals[0] ?? path.join(root, 'dist', 'packages'));
  const hasAll = values.all === true;
  if (hasAll) requireTools();
  await prepareBuild(root, { signal });
  mkdirSync(destination, { recursive: true });
  await packInto({ destination, signal, hasAll });
  for (const name of readdirSync(destination)) console.log(path.relative('.', path.join(destination, name)));
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
