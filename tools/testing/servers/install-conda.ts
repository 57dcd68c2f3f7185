/** Installs programs from conda-forge, once for each user. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { runQuietly, withExclusiveLock } from '../../system/processes.ts';

const cache = path.join(homedir(), '.cache', 'spool-ci');

/**
 * @param wanted the folder's name must change with the packages
 * @returns the folder of the programs
 */
async function installPackages(
  { title, folder, packages }: { title: string; folder: string; packages: string[] },
  signal: AbortSignal,
): Promise<string> {
  const prefix = path.join(cache, folder);
  const complete = path.join(prefix, 'complete');
  const install = async () => {
    if (existsSync(complete)) return;
    console.log(`Installing ${title} into ${prefix}`);
    rmSync(prefix, { recursive: true, force: true });
    const options = ['create', '-y', '-p', prefix, '-c', 'conda-forge', ...packages];
    await runQuietly('micromamba', options, { cwd: cache, signal }).catch((error) => {
      if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT')) throw error;
      throw new Error(
        `These tests install ${title} with micromamba. Install micromamba, and put it on PATH.`,
      );
    });
    writeFileSync(complete, '');
  };
  mkdirSync(cache, { recursive: true });
  await withExclusiveLock(`${prefix}.lock`, install, { signal });
  return path.join(prefix, 'bin');
}

/** @returns the path of its `mysqld` */
export async function installMysql(version: string, signal: AbortSignal): Promise<string> {
  const wanted = {
    title: `MySQL ${version}`,
    folder: `mysql-${version}`,
    packages: [`mysql-server=${version}`],
  };
  return path.join(await installPackages(wanted, signal), 'mysqld');
}

/** @returns the folder of the control plane's programs, `kubectl` and `helm` */
export function installKubernetes(signal: AbortSignal = new AbortController().signal): Promise<string> {
  const [kubernetes, etcd, helm] = ['1.34.3', '3.4.16', '4.2.0'];
  const packages = [
    `kubernetes-server=${kubernetes}`,
    `kubernetes-client=${kubernetes}`,
    `etcd=${etcd}`,
    `kubernetes-helm=${helm}`,
  ];
  const folder = `kubernetes-${kubernetes}-etcd-${etcd}-helm-${helm}`;
  return installPackages({ title: `Kubernetes ${kubernetes}`, folder, packages }, signal);
}
