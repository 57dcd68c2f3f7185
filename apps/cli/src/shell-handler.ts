import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { NonRetryableError, type Handler, type WorkerTask } from '@spool/client';
import { findJsonIssue, limits } from '@spool/contracts';

/** The exit code with which a command declares a failure final: EX_DATAERR of sysexits.h. */
export const finalFailureCode = 65;

/** Less than the half second that a handler has after its signal. */
const killAfterMs = 400;

/** Ends the commands that run when the program exits. Each has a process group, which Ctrl-C does not reach. */
const killers = new Set<() => void>();
process.on('exit', () => killers.forEach((kill) => kill()));

const environmentOf = (task: WorkerTask): NodeJS.ProcessEnv => ({
  ...process.env,
  SPOOL_TASK_ID: task.id,
  SPOOL_TASK_QUEUE: task.queue,
  SPOOL_TASK_TYPE: task.type ?? '',
  SPOOL_TASK_THREAD_ID: task.threadId ?? '',
  SPOOL_TASK_ATTEMPT: String(task.attempt),
  SPOOL_TASK_LEASE_TOKEN: task.leaseToken,
});

/** The output as JSON where Spool keeps that value, else as text. */
const valueOf = (text: string): unknown => {
  try {
    const value: unknown = JSON.parse(text);
    return findJsonIssue(value) === null ? value : text.trimEnd();
  } catch {
    return text.trimEnd();
  }
};

/** Reads the result from standard output. A command that succeeded does not fail for printing too much. */
const readResult = async (stream: Readable, task: WorkerTask): Promise<unknown> => {
  let text = '';
  for await (const part of stream.setEncoding('utf8'))
    if (text.length <= limits.resultBytes) text += String(part);
  if (text === '') return undefined;
  const value = valueOf(text);
  if (Math.max(text.length, Buffer.byteLength(JSON.stringify(value))) <= limits.resultBytes) return value;
  task.log(`The output is not kept: a result has at most ${limits.resultBytes} bytes.`, 'warn');
  return undefined;
};

/** Adds the lines of standard error to the task's log; returns the last one. */
const logLines = async (stream: Readable, task: WorkerTask): Promise<string> => {
  let last = '';
  let unfinished = '';
  const log = (line: string): void => {
    if (line.trim() === '') return;
    task.log(line);
    last = line;
  };
  for await (const part of stream.setEncoding('utf8')) {
    const lines = `${unfinished}${String(part)}`.split(/\r?\n/);
    unfinished = (lines.pop() ?? '').slice(0, limits.logLineBytes);
    lines.forEach(log);
  }
  log(unfinished);
  return last;
};

const signalGroup = (processId: number | undefined, name: NodeJS.Signals): void => {
  try {
    if (processId !== undefined) process.kill(-processId, name);
  } catch {
    // The group has ended.
  }
};

/** A handler that runs a shell command with the payload on standard input. No part of a task enters the command's text. */
export const shellHandler =
  (command: string): Handler =>
  async (task) => {
    const child = spawn(command, { shell: true, detached: true, env: environmentOf(task) });
    const kill = (): void => signalGroup(child.pid, 'SIGKILL');
    const terminate = (): void => {
      signalGroup(child.pid, 'SIGTERM');
      setTimeout(kill, killAfterMs);
    };
    killers.add(kill);
    task.signal.addEventListener('abort', terminate);
    // A command need not read its input.
    child.stdin.on('error', () => undefined).end(`${JSON.stringify(task.payload)}\n`);
    try {
      const [result, lastLine] = await Promise.all([
        readResult(child.stdout, task),
        logLines(child.stderr, task),
        once(child, 'close'),
      ]);
      task.signal.throwIfAborted();
      if (child.exitCode === 0) return result;
      const message = `The command ended with ${child.exitCode ?? child.signalCode}. ${lastLine}`.trim();
      throw child.exitCode === finalFailureCode ? new NonRetryableError(message) : new Error(message);
    } finally {
      killers.delete(kill);
      task.signal.removeEventListener('abort', terminate);
    }
  };
