/** Jest's global setup for tests that need a database. */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { findTestServers } from '../find-test-servers.ts';
import { makeTestDirectory, removeTestDirectory } from '../test-directory.ts';
import { environmentWithoutSettings } from '../test-run.ts';
import { serverAdvice, startDatabases } from '../test-servers.ts';

export const root = fileURLToPath(new URL('../../..', import.meta.url));
export const { signal } = new AbortController();

let run: { directory: string; kill: () => Promise<unknown>; environment: NodeJS.ProcessEnv } | undefined;

function replaceEnvironment(environment: NodeJS.ProcessEnv) {
  for (const name of Object.keys(process.env)) Reflect.deleteProperty(process.env, name);
  Object.assign(process.env, environment);
}

/** The setups of several projects share one set of servers. */
export default async function setUpServers() {
  if (run !== undefined) return;
  const found = await findTestServers();
  if (found.length === 0) throw new Error(serverAdvice);
  const directory = makeTestDirectory();
  // Jest skips its teardown after a failed setup and after Ctrl-C.
  process.once('exit', () => existsSync(directory) && removeTestDirectory(directory));
  process.once('SIGINT', exitInterrupted);
  const { servers, kill } = await startDatabases(found, { directory });
  run = { directory, kill, environment: { ...process.env } };
  replaceEnvironment({
    ...environmentWithoutSettings(),
    TMPDIR: directory,
    SPOOL_TEST_SERVERS: JSON.stringify(servers),
  });
}

const exitInterrupted = () => process.exit(130);

export async function stopServers() {
  if (run === undefined) return;
  const { directory, kill, environment } = run;
  run = undefined;
  replaceEnvironment(environment);
  await kill();
  removeTestDirectory(directory);
  process.off('SIGINT', exitInterrupted);
}
