/** Builds what `npm run package -- --all` adds to the npm tarballs. Each build starts from a clean copy of its source. */
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, mkdtempDisposableSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { importFromService } from '../build/built-service.ts';
import { runQuietly } from '../system/processes.ts';

interface Build {
  root: string;
  version: string;
  destination: string;
  signal: AbortSignal;
}

const tools = [
  { title: 'Python 3.15 or newer with pip, for the wheel', command: ['python3', '-m', 'pip', '--version'] },
  { title: 'a JDK 25 or newer, for the Java libraries', command: ['jar', '--version'] },
  { title: 'Maven 3.10 or newer, for the Java libraries', command: ['mvn', '--version'] },
  { title: 'Helm, for the chart', command: ['helm', 'version'] },
];

/** Throws an error that names every missing tool, so that nobody waits for a build to learn of the next. */
export function requireTools() {
  const missing = tools
    .filter(({ command: [program = '', ...options] }) => spawnSync(program, options).status !== 0)
    .map(({ title, command }) => `  - ${title} (\`${command.join(' ')}\` fails)`);
  if (missing.length === 0) return;
  throw new Error(
    `--all needs these tools on the PATH:\n${missing.join('\n')}\nWithout --all, the npm packages need only Node.`,
  );
}

/** Runs `work` in a temporary copy of a folder, without the leftovers of earlier builds. */
async function inCopyOf(source: string, work: (copy: string) => Promise<void>) {
  using copy = mkdtempDisposableSync(path.join(tmpdir(), 'spool-source-'));
  const filter = (file: string) =>
    !/^(\..+|target|dist|__pycache__)$/.test(path.basename(path.relative(source, file)));
  cpSync(source, copy.path, { recursive: true, filter });
  await work(copy.path);
}

const buildWheel = ({ root, destination, signal }: Build) =>
  inCopyOf(path.join(root, 'sdks/python'), (cwd) =>
    runQuietly('python3', ['-m', 'pip', 'wheel', '--no-deps', '--wheel-dir', destination, '.'], {
      cwd,
      signal,
    }),
  );

const buildMavenRepository = ({ root, version, destination, signal }: Build) =>
  inCopyOf(path.join(root, 'sdks/java'), async (cwd) => {
    // Only this property outranks a company's repository in `settings.xml`. Maven decodes an encoded path as Latin-1.
    const repository = `-DaltReleaseDeploymentRepository=packages::file://${path.join(destination, 'maven')}`;
    const options = ['--batch-mode', '--quiet', '-Dmaven.test.skip', '-Dmaven.install.skip', repository];
    await runQuietly('mvn', [...options, 'deploy'], { cwd, signal });
    // A release on GitHub has only files, so the folder is there as an archive too.
    const archive = ['--create', '--no-manifest', '--file', `spool-maven-${version}.zip`, 'maven'];
    await runQuietly('jar', archive, { cwd: destination, signal });
  });

const buildChart = ({ root, version, destination, signal }: Build) =>
  inCopyOf(path.join(root, 'docker/helm/spool'), async (cwd) => {
    await runQuietly('helm', ['package', '.'], { cwd, signal });
    // Helm gives the chart the same file name as npm gives the server.
    cpSync(path.join(cwd, `spool-${version}.tgz`), path.join(destination, `spool-chart-${version}.tgz`));
  });

async function writeOpenApi({ version, destination }: Build) {
  const { openApiDocument } = (await importFromService('http/openapi.js')) as {
    openApiDocument: () => object;
  };
  const text = `${JSON.stringify(openApiDocument(), null, 2)}\n`;
  writeFileSync(path.join(destination, `spool-openapi-${version}.json`), text);
}

/** Writes the format of `sha256sum`. The folder `maven` has Maven's own checksums. */
function writeChecksums(folder: string) {
  const names = readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? entry.name : [],
  );
  const lineOf = (name: string) => `${hash('sha256', readFileSync(path.join(folder, name)))}  ${name}\n`;
  writeFileSync(path.join(folder, 'SHA256SUMS'), names.sort().map(lineOf).join(''));
}

/** Adds the other packages to the npm tarballs in `destination`, and then the checksums of all. */
export async function addOtherPackages(build: Build) {
  for (const add of [buildWheel, buildChart, writeOpenApi, buildMavenRepository]) await add(build);
  writeChecksums(build.destination);
}
