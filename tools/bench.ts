/**
 * `npm run bench`: measures Spool and its peers. Prepares packages and build, starts the databases, then runs the program
 * in `bench/`.
 */
import './system/system-check.cjs';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { formatDocument, prepareProject } from './build/prepare.ts';
import type { PrivateDatabase } from './private-database/database-handle.ts';
import { startDisposableDatabase } from './private-database/disposable-database.ts';
import { findTestServers } from './testing/find-test-servers.ts';
import { listenForStop, runVisibly } from './system/processes.ts';
import { startSeekdb } from './testing/seekdb/server.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const project = path.join(root, 'bench');
/** The delay stands in for the round trip to a standby. Commits that wait together share it, as they do there. */
const withBinaryLog = ['--log-bin=binlog', '--sync-binlog=1', '--binlog-group-commit-sync-delay=2000'];
/** MySQL resizes its buffer pool by whole chunks, and the workload large-key-tables needs a small pool. */
const withSmallChunks = ['--innodb-buffer-pool-chunk-size=16M'];
const { side } = parseArgs({ options: { side: { type: 'string' } }, strict: false }).values;
/** The name of a side ends with the name of its server. */
const isNamed = (name: string) =>
  String(side)
    .split(',')
    .some((one) => one.endsWith(name));
const isNeeded = (name: string) => side === undefined || isNamed(name);
const stop = listenForStop();
const { signal } = stop;

await prepareProject(root, project, { signal, hasOwnPackages: true });
// On a disk, unlike the databases of the tests: the cost of a commit is measured.
const directory = mkdtempSync(path.join(tmpdir(), 'spool-bench-databases-'));
const databases = new Map<string, PrivateDatabase>();
const start = async (name: string, startIn: (place: { directory: string }) => Promise<PrivateDatabase>) =>
  databases.set(name, await startIn({ directory: path.join(directory, name) }));
try {
  for (const server of await findTestServers()) {
    if (isNeeded(server.kind)) await start(server.kind, (place) => startDisposableDatabase(server, place));
    if (server.kind === 'mysql' && isNeeded('mysql-binlog'))
      await start('mysql-binlog', (place) =>
        startDisposableDatabase(server, { ...place, options: [...withBinaryLog, ...withSmallChunks] }),
      );
  }
  if (isNamed('oceanbase')) await start('oceanbase', startSeekdb);
  const servers = [...databases].map(([name, { kind, version, rootUrl, pid }]) => ({
    name,
    kind,
    version,
    rootUrl,
    pid,
  }));
  const program = ['--enable-source-maps', path.join(project, 'dist', 'main.js'), ...process.argv.slice(2)];
  const environment = { ...process.env, SPOOL_BENCH_SERVERS: JSON.stringify(servers) };
  const code = await runVisibly(process.execPath, program, { cwd: root, environment, signal });
  for (const page of ['README.md', 'docs/performance.md', 'bench/results.md'])
    await formatDocument(root, page, signal);
  process.exitCode = signal.aborted ? stop.exitCode() : code;
} finally {
  await Promise.all([...databases.values()].map((database) => database.stop()));
  rmSync(directory, { recursive: true, force: true });
}
