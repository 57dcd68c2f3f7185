/** The files of a stand-in for the base image, which needs no registry of images: a minimal Debian, and Node. */
import { existsSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { withExclusiveLock } from '../../system/processes.ts';
import { outputOf } from './commands.ts';

const debian = 'bookworm';
const node = '26.10.0';

export const standInName = `Debian ${debian} with Node ${node}`;

/** @returns the root of its file system, which later runs use again */
export async function installStandIn(signal: AbortSignal): Promise<string> {
  const folder = path.join(homedir(), '.cache', 'spool-ci', `image-${debian}-${node}`);
  const files = path.join(folder, 'files');
  const complete = path.join(folder, 'complete');
  const install = async () => {
    if (existsSync(complete)) return;
    for (const program of ['debootstrap', 'micromamba']) await outputOf([program, '--version'], signal);
    console.log(`Installing ${standInName} into ${folder}`);
    rmSync(folder, { recursive: true, force: true });
    // Without a namespace, an interrupted debootstrap leaves /proc mounted in the folder.
    await outputOf(['unshare', '--mount', 'debootstrap', '--variant=minbase', debian, files], signal);
    const prefix = path.join(files, 'opt/node');
    await outputOf(
      ['micromamba', 'create', '-y', '--always-copy', '-p', prefix, '-c', 'conda-forge', `nodejs=${node}`],
      signal,
    );
    for (const name of ['node', 'npm', 'npx'])
      symlinkSync(`/opt/node/bin/${name}`, path.join(files, 'usr/local/bin', name));
    await outputOf(['chroot', files, '/usr/sbin/useradd', '--uid', '1000', '--create-home', 'node'], signal);
    // Each container is a full copy of these files.
    for (const unused of [
      'dev',
      'var/cache/apt',
      'var/lib/apt/lists',
      'usr/share/doc',
      'usr/share/locale',
      'opt/node/include',
    ])
      rmSync(path.join(files, unused), { recursive: true, force: true });
    writeFileSync(complete, '');
  };
  await withExclusiveLock(`${folder}.lock`, install, { signal });
  return files;
}
