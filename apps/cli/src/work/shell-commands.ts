import { isUtf8 } from 'node:buffer';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { idempotencyKeyOf, NonRetryableError, type WorkerTask } from '@spool/client';
import { limits } from '@spool/contracts';
import {
  everyNumber,
  exactNumbersIn,
  jsonOf,
  prepare,
  type KeepsNumber,
  type NumberOptions,
} from '../exact-numbers.js';
import { parseJson } from '../input/json.js';
import { cutLine, logLines } from './error-output.js';
import { FollowUpFile } from './follow-up-file.js';
import { CommandProcesses } from './processes.js';
import type { Watchdog } from './watchdog.js';

/** The exit code with which a command declares a failure final: EX_DATAERR of sysexits.h. */
export const finalFailureCode = 65;

/**
 * The shell waits for an empty line, which comes once the watchdog knows it. A worker that is killed before that
 * leaves no command behind.
 */
const gate =
  process.platform === 'win32' ? { script: '', opener: '' } : { script: 'read -r _ || exit; ', opener: '\n' };

/** Less than the half second that a handler has after its signal. */
const killAfterMs = 400;
const lookEveryMs = 25;

const environmentOf = (task: WorkerTask, followUps: FollowUpFile): NodeJS.ProcessEnv => ({
  ...process.env,
  SPOOL_TASK_ID: task.id,
  SPOOL_TASK_QUEUE: task.queue,
  SPOOL_TASK_TYPE: task.type ?? '',
  SPOOL_TASK_THREAD_ID: task.threadId ?? '',
  SPOOL_TASK_ATTEMPT: String(task.attempt),
  SPOOL_TASK_LEASE_TOKEN: task.leaseToken,
  SPOOL_TASK_IDEMPOTENCY_KEY: idempotencyKeyOf(task),
  SPOOL_FOLLOW_UPS_FILE: followUps.path,
});

/** A number that the command copies from its payload is a stored one, and stays as it is. */
const numbersKeptFor = ({ payload }: WorkerTask, { exactNumbers }: NumberOptions): KeepsNumber => {
  if (exactNumbers === true) return everyNumber;
  const stored = exactNumbersIn(payload);
  return (number) => stored.has(number);
};

/** The output as JSON where Spool keeps that value, else as text. */
const valueOf = (text: string, keeps: KeepsNumber): unknown => {
  const parsed = parseJson(text, keeps);
  return 'value' in parsed && prepare(parsed.value).issue === null ? parsed.value : text.trimEnd();
};

/** A result that cannot be converted to JSON, so that the worker sends the reason as `resultError`. */
const missingResult = (reason: string) => ({
  toJSON: (): never => {
    throw new Error(reason);
  },
});

/** Reads the result from standard output. A command that succeeded does not fail for what it printed. */
const readResult = async (stream: Readable, keeps: KeepsNumber): Promise<unknown> => {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size <= limits.resultBytes) chunks.push(chunk);
  }
  if (size === 0) return undefined;
  const tooLarge = missingResult(
    `The output is too large: a result has at most ${limits.resultBytes} bytes.`,
  );
  if (size > limits.resultBytes) return tooLarge;
  const bytes = Buffer.concat(chunks);
  if (!isUtf8(bytes)) return missingResult('The output is not UTF-8.');
  const value = valueOf(new TextDecoder().decode(bytes), keeps);
  return Buffer.byteLength(jsonOf(value)) > limits.resultBytes ? tooLarge : value;
};

/** Sends SIGTERM, and SIGKILL to the processes that do not end by it. */
const terminate = async (processes: CommandProcesses): Promise<void> => {
  if (!processes.areRunning) return;
  const killAtMs = performance.now() + killAfterMs;
  processes.signal('SIGTERM');
  while (performance.now() < killAtMs) {
    await wait(lookEveryMs);
    if (!processes.areRunning) return;
  }
  processes.signal('SIGKILL');
};

/** Runs a shell command for each task, with the payload on standard input. No part of a task enters the command's text. */
export class ShellCommands {
  readonly #running = new Map<WorkerTask, CommandProcesses>();
  readonly #files = new Set<FollowUpFile>();
  #isKilled = false;

  constructor(
    private readonly command: string,
    private readonly watchdog: Watchdog,
    private readonly numbers: NumberOptions = {},
  ) {}

  /** The handler. Every process of the command has ended when it returns. */
  readonly handle = async (task: WorkerTask): Promise<unknown> => {
    const followUps = new FollowUpFile();
    this.#files.add(followUps);
    try {
      const keeps = numbersKeptFor(task, this.numbers);
      const result = await this.#run(task, followUps, keeps);
      await followUps.addTo(task, keeps);
      return result;
    } finally {
      this.#files.delete(followUps);
      followUps.remove();
      // A command that the program kills on its way out has not failed.
      if (this.#isKilled) await new Promise(() => undefined);
    }
  };

  /** Kills all commands before the program exits, and leaves their tasks unsettled. Returns those tasks. */
  kill(): WorkerTask[] {
    this.#isKilled = true;
    for (const processes of this.#running.values()) processes.signal('SIGKILL');
    for (const file of this.#files) file.remove();
    return [...this.#running.keys()];
  }

  async #run(task: WorkerTask, followUps: FollowUpFile, keeps: KeepsNumber): Promise<unknown> {
    this.watchdog.start();
    const child = spawn(gate.script + this.command, {
      shell: true,
      detached: true,
      env: environmentOf(task, followUps),
    });
    if (child.pid === undefined) throw ((await once(child, 'error')) as [Error])[0];
    const processes = new CommandProcesses(child.pid);
    this.watchdog.watch(child.pid, task.keepaliveTimeoutMs);
    this.#running.set(task, processes);
    // A command need not read its input.
    child.stdin.on('error', () => undefined).end(`${gate.opener}${jsonOf(task.payload)}\n`);
    try {
      const ended = Promise.all([
        readResult(child.stdout, keeps),
        logLines(child.stderr, task),
        once(child, 'close'),
      ]);
      await Promise.race([ended, once(task.signal, 'abort')]);
      task.signal.throwIfAborted();
      const [result, lastLine] = await ended;
      if (child.exitCode === 0) return result;
      const message = cutLine(
        `The command ended with ${child.exitCode ?? child.signalCode}. ${lastLine}`.trim(),
        limits.errorMessageBytes,
      );
      throw child.exitCode === finalFailureCode ? new NonRetryableError(message) : new Error(message);
    } finally {
      await terminate(processes);
      // A daemon that has left the command may still hold the other ends.
      for (const stream of child.stdio) stream?.destroy();
      this.#running.delete(task);
      this.watchdog.forget(child.pid);
    }
  }
}
