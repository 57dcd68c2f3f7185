/** The folder of one test run, with its databases and the temporary files of its tests. */
import {
  accessSync,
  constants,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statfsSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { identifyProcess, isAlive } from '../system/processes.mjs';

const memoryFolder = '/dev/shm';
const neededBytes = 4 * 1024 ** 3;
const prefix = 'spool-test-';
const ownerFile = 'owner';

/** @returns {string} a new folder; the folders of runs that were killed are removed */
export function makeTestDirectory() {
  const parent = chooseParent();
  for (const name of readdirSync(parent).filter((entry) => entry.startsWith(prefix))) {
    const owner = readText(path.join(parent, name, ownerFile));
    if (owner !== '' && !isAlive(owner)) removeTestDirectory(path.join(parent, name));
  }
  const directory = mkdtempSync(path.join(parent, prefix));
  writeFileSync(path.join(directory, ownerFile), identifyProcess(process.pid) ?? '');
  return directory;
}

/**
 * Removes the folder and ends the servers that still run in it, such as those of a test that was killed.
 *
 * @param {string} directory
 */
export function removeTestDirectory(directory) {
  const files = readdirSync(directory, { recursive: true, encoding: 'utf8' });
  for (const file of files.filter((name) => path.basename(name) === 'server.pid')) {
    const pid = Number.parseInt(readText(path.join(directory, file)), 10);
    // Another process may have the id by now; the command line of a server contains its folder.
    if (pid > 0 && readText(`/proc/${pid}/cmdline`).includes(directory)) process.kill(pid, 'SIGKILL');
  }
  rmSync(directory, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
}

/** Databases in memory are faster, where the machine has enough of it. */
function chooseParent() {
  try {
    accessSync(memoryFolder, constants.W_OK);
    const { bavail, bsize } = statfsSync(memoryFolder);
    return bavail * bsize >= neededBytes ? memoryFolder : tmpdir();
  } catch {
    return tmpdir();
  }
}

/** @param {string} file */
function readText(file) {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
