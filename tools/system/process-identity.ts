/**
 * Tells a process from a later one with the same id. After a crash, and in a container whose processes have the same few
 * ids at every start, an id alone may belong to another program. Linux has the facts in `/proc`, and macOS in `ps`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';

const hasProcessFiles = existsSync('/proc/self/stat');

/**
 * The code of a system error, such as `EEXIST`. Under Jest a system error comes from another realm and is no instance
 * of `Error`, so the class is not checked.
 *
 * @param {unknown} error
 * @returns {unknown}
 */
export const errorCode = (error) =>
  typeof error === 'object' && error !== null && 'code' in error ? error.code : undefined;

/**
 * @param {string} file
 * @returns {string} empty when the file cannot be read
 */
export function readText(file) {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return '';
  }
}

/** @param {number} pid */
function acceptsSignals(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return errorCode(error) === 'EPERM';
  }
}

/** @param {number} pid */
function countThreads(pid) {
  try {
    return readdirSync(`/proc/${pid}/task`).length;
  } catch {
    return 0;
  }
}

/**
 * @param {number} pid
 * @param {string[]} columns
 * @param {NodeJS.ProcessEnv} [variables]
 * @returns {string} empty when `ps` is missing or does not find the process
 */
function askPs(pid, columns, variables) {
  const options = ['-ww', ...columns.flatMap((column) => ['-o', `${column}=`]), '-p', String(pid)];
  const { stdout } = spawnSync('ps', options, { encoding: 'utf8', env: { ...process.env, ...variables } });
  return (stdout ?? '').trim();
}

/** @param {number} pid */
function identifyByFiles(pid) {
  const stat = readText(`/proc/${pid}/stat`);
  // A hardened system hides the processes of other users. Such a process is none that Spool could read before.
  if (stat === '') return `${pid}:hidden`;
  // The name of the command, in parentheses, may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state, startTicks] = [fields[0], fields[19]];
  // A zombie holds its files and ports until its last thread has ended.
  if (state === 'X' || (state === 'Z' && countThreads(pid) <= 1)) return undefined;
  return `${pid}:${startTicks}:${readText('/proc/sys/kernel/random/boot_id')}`;
}

/** @param {number} pid */
function identifyByPs(pid) {
  // `ps` prints "Ss Mon Jan  4 14:55:21 2027" in the language and the zone of its caller, and a laptop changes zones.
  const [state = '', ...start] = askPs(pid, ['state', 'lstart'], { LC_ALL: 'C', TZ: 'UTC' }).split(/\s+/);
  if (state.startsWith('Z')) return undefined;
  return start.length === 0 ? String(pid) : `${pid}:${start.join('-')}`;
}

/**
 * A text with the id of a process and its start time. Where the system does not tell the time, the text is the id.
 *
 * @param {number} pid
 * @returns {string | undefined} undefined when the process does not exist or is a zombie
 */
export function identifyProcess(pid) {
  if (!acceptsSignals(pid)) return undefined;
  return hasProcessFiles ? identifyByFiles(pid) : identifyByPs(pid);
}

/**
 * @param {string} identity a result of `identifyProcess`
 * @returns {'running' | 'ended' | 'unknown'} `unknown` when some process has the id, and one of the start times is missing
 */
export function stateOfProcess(identity) {
  const pid = Number.parseInt(identity, 10);
  const current = identifyProcess(pid);
  if (current === undefined) return 'ended';
  if ([current, identity].includes(String(pid))) return 'unknown';
  return current === identity ? 'running' : 'ended';
}

/**
 * Whether a process may still run. That is no reason to send it a signal: the id may be another program's.
 *
 * @param {string} identity a result of `identifyProcess`
 */
export const isAlive = (identity) => stateOfProcess(identity) !== 'ended';

/**
 * `isAlive` for a loop that saw the process a moment ago. No system uses an id again so soon, so the loop need not start
 * `ps` several times a second.
 *
 * @param {string} identity a result of `identifyProcess`
 */
export const isStillAlive = (identity) =>
  hasProcessFiles ? isAlive(identity) : acceptsSignals(Number.parseInt(identity, 10));

/**
 * @param {number} pid
 * @returns {{ parent: number, command: string } | undefined} undefined where the system does not tell
 */
export function describeProcess(pid) {
  if (!hasProcessFiles) {
    const [, parent, command] = /^(\d+) +(.*)/s.exec(askPs(pid, ['ppid', 'args'])) ?? [];
    return command === undefined ? undefined : { parent: Number(parent), command };
  }
  const parent = /^PPid:\s*(\d+)/m.exec(readText(`/proc/${pid}/status`))?.[1];
  const command = readText(`/proc/${pid}/cmdline`).replaceAll('\0', ' ').trim();
  return parent === undefined ? undefined : { parent: Number(parent), command };
}
