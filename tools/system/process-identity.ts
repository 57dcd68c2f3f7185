/**
 * Tells a process from a later one with the same id. After a crash, and in a container whose processes have the same few
 * ids at every start, an id alone may belong to another program. Linux has the facts in `/proc`, and macOS in `ps`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';

const hasProcessFiles = existsSync('/proc/self/stat');

/** The code of a system error, such as `EEXIST`. */
export const errorCode = (error: unknown): unknown =>
  Error.isError(error) && 'code' in error ? error.code : undefined;

/** @returns empty when the file cannot be read */
export function readText(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return '';
  }
}

function acceptsSignals(pid: number) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return errorCode(error) === 'EPERM';
  }
}

function countThreads(pid: number) {
  try {
    return readdirSync(`/proc/${pid}/task`).length;
  } catch {
    return 0;
  }
}

/** @returns empty when `ps` is missing or does not find the process */
function askPs(pid: number, columns: string[], variables?: NodeJS.ProcessEnv): string {
  const options = ['-ww', ...columns.flatMap((column) => ['-o', `${column}=`]), '-p', String(pid)];
  const { stdout } = spawnSync('ps', options, { encoding: 'utf8', env: { ...process.env, ...variables } });
  return (stdout ?? '').trim();
}

function identifyByFiles(pid: number) {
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

function identifyByPs(pid: number) {
  // `ps` prints "Ss Mon Jan  4 14:55:21 2027" in the language and the zone of its caller, and a laptop changes zones.
  const [state = '', ...start] = askPs(pid, ['state', 'lstart'], { LC_ALL: 'C', TZ: 'UTC' }).split(/\s+/);
  if (state.startsWith('Z')) return undefined;
  return start.length === 0 ? String(pid) : `${pid}:${start.join('-')}`;
}

/**
 * A text with the id of a process and its start time. Where the system does not tell the time, the text is the id.
 *
 * @returns undefined when the process does not exist or is a zombie
 */
export function identifyProcess(pid: number): string | undefined {
  if (!acceptsSignals(pid)) return undefined;
  return hasProcessFiles ? identifyByFiles(pid) : identifyByPs(pid);
}

/**
 * @param identity a result of `identifyProcess`
 * @returns `unknown` when some process has the id, and one of the start times is missing
 */
export function stateOfProcess(identity: string): 'running' | 'ended' | 'unknown' {
  const pid = Number.parseInt(identity, 10);
  const current = identifyProcess(pid);
  if (current === undefined) return 'ended';
  if ([current, identity].includes(String(pid))) return 'unknown';
  return current === identity ? 'running' : 'ended';
}

/**
 * Whether a process may still run. That is no reason to send it a signal: the id may be another program's.
 *
 * @param identity a result of `identifyProcess`
 */
export const isAlive = (identity: string) => stateOfProcess(identity) !== 'ended';

/**
 * `isAlive` for a loop that saw the process a moment ago. No system uses an id again so soon, so the loop need not start
 * `ps` several times a second.
 *
 * @param identity a result of `identifyProcess`
 */
export const isStillAlive = (identity: string) =>
  hasProcessFiles ? isAlive(identity) : acceptsSignals(Number.parseInt(identity, 10));

/** @returns undefined where the system does not tell */
export function describeProcess(pid: number): { parent: number; command: string } | undefined {
  if (!hasProcessFiles) {
    const [, parent, command] = /^(\d+) +(.*)/s.exec(askPs(pid, ['ppid', 'args'])) ?? [];
    return command === undefined ? undefined : { parent: Number(parent), command };
  }
  const parent = /^PPid:\s*(\d+)/m.exec(readText(`/proc/${pid}/status`))?.[1];
  const command = readText(`/proc/${pid}/cmdline`).replaceAll('\0', ' ').trim();
  return parent === undefined ? undefined : { parent: Number(parent), command };
}
