/** Child processes, locks between processes, and signals that stop this process. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { linkSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { errorCode, identifyProcess, isAlive, readText } from './process-identity.ts';

const killAfterMs = 5_000;
const lockPollMs = 100;

const stopSignals: NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * One AbortSignal for all signals that stop this process. npm forwards a signal that the terminal has already sent, so
 * one Ctrl-C arrives twice; signals after the first have no effect.
 *
 * @returns `exitCode` is 128 plus the number of the first signal
 */
export function listenForStop(): { signal: AbortSignal; exitCode: () => number } {
  const controller = new AbortController();
  let exitCode = 0;
  for (const name of stopSignals) {
    process.on(name, () => {
      if (controller.signal.aborted) return;
      exitCode = 128 + constants.signals[name];
      controller.abort();
    });
  }
  return { signal: controller.signal, exitCode: () => exitCode };
}

/**
 * Runs a command and hides its output unless it fails.
 *
 * @param context the signal ends the command
 * @throws an error with the whole output when the command fails
 */
export function runQuietly(
  command: string,
  options: string[],
  { cwd, signal }: { cwd: string; signal?: AbortSignal },
): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, options, { cwd, signal, stdio: ['ignore', 'pipe', 'pipe'] });
    const chunks: Buffer[] = [];
    const collect = (chunk: Buffer) => chunks.push(chunk);
    child.stdout.on('data', collect);
    child.stderr.on('data', collect);
    child.once('error', reject);
    child.once('close', (code, endedBy) => {
      const output = Buffer.concat(chunks).toString();
      if (code === 0) resolve();
      else reject(new Error(`${output}\n${command} ${options.join(' ')} failed (${code ?? endedBy}).`));
    });
  });
}

/**
 * Runs a command that writes to the output of this process. The signal ends the command and all its children.
 *
 * @returns the exit code; 1 when the command did not start or was ended by a signal
 */
export function runVisibly(
  command: string,
  options: string[],
  {
    cwd,
    environment = process.env,
    signal,
  }: { cwd: string; environment?: NodeJS.ProcessEnv; signal: AbortSignal },
): Promise<number> {
  if (signal.aborted) return Promise.resolve(1);
  return new Promise((resolve) => {
    // A process group of its own, so that its children can be ended too.
    const child = spawn(command, options, {
      cwd,
      env: environment,
      stdio: ['ignore', 'inherit', 'inherit'],
      detached: true,
    });
    let killTimer: NodeJS.Timeout | undefined;
    const signalGroup = (name: NodeJS.Signals) => {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, name);
      } catch {
        // The group has already ended.
      }
    };
    const stop = () => {
      signalGroup('SIGTERM');
      killTimer = setTimeout(() => signalGroup('SIGKILL'), killAfterMs);
    };
    const finish = (code: number) => {
      clearTimeout(killTimer);
      signal.removeEventListener('abort', stop);
      resolve(code);
    };
    signal.addEventListener('abort', stop, { once: true });
    child.once('error', (error) => {
      console.error(`${command}: ${error.message}`);
      finish(1);
    });
    child.once('exit', (code) => finish(code ?? 1));
  });
}

/** Links a complete file into place, so that a reader never sees a lock without a holder. */
function tryLock(file: string, holder: string) {
  const complete = `${file}.${randomBytes(6).toString('hex')}`;
  writeFileSync(complete, holder, { mode: 0o600 });
  try {
    linkSync(complete, file);
    return true;
  } catch (error) {
    if (errorCode(error) === 'EEXIST') return false;
    throw error;
  } finally {
    rmSync(complete, { force: true });
  }
}

/**
 * Removes the lock of a dead holder. Another process may have removed and taken the lock since it was read; that lock
 * is put back.
 */
function removeStaleLock(file: string, deadHolder: string) {
  const aside = `${file}.${randomBytes(6).toString('hex')}`;
  try {
    renameSync(file, aside);
  } catch {
    return;
  }
  if (readText(aside) === deadHolder) rmSync(aside, { force: true });
  else renameSync(aside, file);
}

interface LockOptions {
  /** Called once when another process holds the lock. */
  onWait?: () => void;
  /** Ends the wait. */
  signal?: AbortSignal;
}

/**
 * Runs `action` while no other process runs one under the same file. The lock of a process that died is ignored.
 *
 * @param file the lock file; its folder is created
 * @throws the reason of the signal when it ends the wait
 */
export async function withExclusiveLock<Result>(
  file: string,
  action: () => Promise<Result>,
  { onWait = () => {}, signal }: LockOptions = {},
): Promise<Result> {
  const holder = identifyProcess(process.pid) ?? String(process.pid);
  mkdirSync(path.dirname(file), { recursive: true });
  let hasWaited = false;
  while (!tryLock(file, holder)) {
    const current = readText(file);
    if (current !== '' && !isAlive(current)) {
      removeStaleLock(file, current);
      continue;
    }
    if (!hasWaited) onWait();
    hasWaited = true;
    await wait(lockPollMs, undefined, { signal });
  }
  try {
    return await action();
  } finally {
    rmSync(file, { force: true });
  }
}
