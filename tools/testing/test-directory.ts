/** The folder of one test run, with its databases and the temporary files of its tests. */
import { randomUUID } from 'node:crypto';
import {
  accessSync,
  constants,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  statfsSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describeProcess, identifyProcess, isAlive, readText } from '../system/process-identity.ts';

const memoryFolder = '/dev/shm';
const neededBytes = 4 * 1024 ** 3;
const prefix = 'spool-test-';
const ownerFile = 'owner';

/** @returns a new folder; the folders of runs that were killed are removed */
export function makeTestDirectory(): string {
  const parent = chooseParent();
  for (const name of readdirSync(parent).filter((entry) => entry.startsWith(prefix))) {
    const owner = readText(path.join(parent, name, ownerFile));
    if (owner !== '' && !isAlive(owner)) removeTestDirectory(path.join(parent, name));
  }
  const directory = mkdtempSync(path.join(parent, prefix));
  writeFileSync(path.join(directory, ownerFile), identifyProcess(process.pid) ?? '');
  return directory;
}

/** Removes the folder and ends the servers that still run in it, such as those of a test that was killed. */
export function removeTestDirectory(directory: string) {
  const files = readdirSync(directory, { recursive: true, encoding: 'utf8' });
  for (const file of files.filter((name) => path.basename(name) === 'server.pid')) {
    const pid = Number.parseInt(readText(path.join(directory, file)), 10);
    // Another process may have the id by now; the command line of a server contains its folder.
    if (pid > 0 && describeProcess(pid)?.command.includes(directory) === true) process.kill(pid, 'SIGKILL');
  }
  rmSync(directory, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
}

/**
 * Databases in memory are faster, where the machine has enough of it. The path has no link in it, as the temporary
 * folder of macOS has, because programs report the real paths of their files.
 */
function chooseParent() {
  const parent = [...(hasRoom(memoryFolder) ? [memoryFolder] : []), tmpdir(), '/var/tmp'].find(runsPrograms);
  if (parent === undefined)
    console.warn(
      `Some tests will fail, because ${tmpdir()} is missing, read-only or mounted with noexec. Set TMPDIR to another folder.`,
    );
  return realpathSync(parent ?? tmpdir());
}

function hasRoom(folder: string) {
  try {
    const { bavail, bsize } = statfsSync(folder);
    return bavail * bsize >= neededBytes;
  } catch {
    return false;
  }
}

/** Docker mounts `/dev/shm` with `noexec`, and hardened systems mount `/tmp` so. */
function runsPrograms(folder: string) {
  const probe = path.join(folder, `spool-probe-${randomUUID()}`);
  try {
    writeFileSync(probe, '', { mode: 0o700, flag: 'wx' });
  } catch {
    return false;
  }
  try {
    accessSync(probe, constants.X_OK);
    return true;
  } catch {
    return false;
  } finally {
    rmSync(probe, { force: true });
  }
}
