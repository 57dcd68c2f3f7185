/** Checks that the programs of Spool refuse a real server that is too old. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { startDisposableDatabase } from '../../private-database/disposable-database.ts';
import { upgradeOf } from '../../private-database/server-versions.ts';
import { makeTestDirectory, removeTestDirectory } from '../test-directory.ts';

export interface Counts {
  passed: number;
  failed: number;
}

const programs = { 'a start': ['main.js'], 'spool migrate up': ['migrate.js', 'up'] };
/** A start that is not refused would serve for ever. */
const timeoutMs = 60_000;

/**
 * Each program must fail with one line that names the version and its upgrade, and must create no table.
 *
 * @param root the repository, with a build
 */
export async function checkRefusal(
  root: string,
  mysql: { version: string; binary: string },
): Promise<Counts> {
  const server = { ...mysql, kind: 'mysql' as const, environment: process.env };
  const expected = [`MySQL ${server.version}`, `Install MySQL ${upgradeOf(server)} or newer`];
  const directory = makeTestDirectory();
  try {
    const database = await startDisposableDatabase(server, { directory });
    const env = { PATH: process.env['PATH'], DATABASE_URL: database.url, SPOOL_DATA_DIR: directory };
    const results = Object.entries(programs).map(([name, [file = '', ...options]]) => {
      const command = [path.join(root, 'apps/api/dist', file), ...options];
      const ended = spawnSync(process.execPath, command, { env, encoding: 'utf8', timeout: timeoutMs });
      const output = `${ended.stdout}${ended.stderr}`.trim();
      const tables = readdirSync(path.join(directory, 'data-mysql', 'spool'));
      const isClear = !output.includes('\n') && expected.every((text) => output.includes(text));
      const isPassed = ended.status !== 0 && isClear && tables.length === 0;
      console.log(
        `${isPassed ? 'PASS' : 'FAIL'} ${name} (exit ${ended.status}, ${tables.length} tables): ${output}`,
      );
      return isPassed;
    });
    await database.kill();
    const passed = results.filter(Boolean).length;
    return { passed, failed: results.length - passed };
  } finally {
    removeTestDirectory(directory);
  }
}
