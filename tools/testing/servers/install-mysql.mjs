/** Installs versions of MySQL from conda-forge, once for each user. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { runQuietly, withExclusiveLock } from '../../system/processes.mjs';

const cache = path.join(homedir(), '.cache', 'spool-ci');

/**
 * @param {string} version
 * @param {AbortSignal} signal
 * @returns {Promise<string>} the path of its `mysqld`
 */
export async function installMysql(version, signal) {
  const prefix = path.join(cache, `mysql-${version}`);
  const complete = path.join(prefix, 'complete');
  const install = async () => {
    if (existsSync(complete)) return;
    console.log(`Installing MySQL ${version} into ${prefix}`);
    rmSync(prefix, { recursive: true, force: true });
    const options = ['create', '-y', '-p', prefix, '-c', 'conda-forge', `mysql-server=${version}`];
    await runQuietly('micromamba', options, { cwd: cache, signal }).catch((error) => {
      if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT')) throw error;
      throw new Error(
        `These tests install MySQL ${version} with micromamba. Install micromamba, and put it on PATH.`,
      );
    });
    writeFileSync(complete, '');
  };
  mkdirSync(cache, { recursive: true });
  await withExclusiveLock(`${prefix}.lock`, install, { signal });
  return path.join(prefix, 'bin', 'mysqld');
}
