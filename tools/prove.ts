/** `npm run prove`: tests Spool's guarantees under faults. Prepares packages and build, then runs the program in `prove/`. */
import './system/system-check.cjs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatDocument, prepareProject } from './build/prepare.ts';
import { findTestServers } from './testing/find-test-servers.ts';
import { listenForStop, runVisibly } from './system/processes.ts';
import { readGivenSeed } from './testing/seed.ts';
import { makeTestDirectory, removeTestDirectory } from './testing/test-directory.ts';
import { preparedFolders, prepareServer } from './testing/test-servers.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const project = path.join(root, 'prove');
const seed = readGivenSeed();
/** A `--seed` of the command line comes later, and so it wins. */
const options = [...(seed === undefined ? [] : ['--seed', String(seed)]), ...process.argv.slice(2)];
const stop = listenForStop();
const { signal } = stop;

await prepareProject(root, project, { signal, hasOwnPackages: false });
const directory = makeTestDirectory();
try {
  const servers = await findTestServers();
  const kinds = process.env['SPOOL_PROVE_SERVERS'] ?? servers.map(({ kind }) => kind).join(',');
  for (const server of servers.filter(({ kind }) => kinds.includes(kind)))
    await prepareServer(server, directory);
  const program = ['--enable-source-maps', path.join(project, 'dist', 'main.js'), ...options];
  const environment = {
    ...process.env,
    ...preparedFolders(directory),
    TMPDIR: directory,
    SPOOL_PROVE_SERVERS: kinds,
  };
  const code = await runVisibly(process.execPath, program, { cwd: root, environment, signal });
  await formatDocument(root, path.join('docs', 'reliability.md'), signal);
  process.exitCode = signal.aborted ? stop.exitCode() : code;
} finally {
  removeTestDirectory(directory);
}
