import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { NonRetryableError, Worker, type Handler, type Tasks, type WorkerTask } from '@spool/client';
import { findJsonIssue, limits } from '@spool/contracts';
import { Option, type Command } from 'commander';
import { durationArgument, jsonArgument, subcommand, wholeNumberArgument } from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { CommandError, exitCodes, messageOf, usageError } from '../errors.js';
import { escapedJson, formatTime, type Output } from '../terminal.js';

/** The exit code with which a command declares a failure final: EX_DATAERR of sysexits.h. */
const finalFailureCode = 65;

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
const shellHandler =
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

interface DequeueOptions {
  readonly type?: string[];
  readonly worker?: string;
}

interface RunOptions extends DequeueOptions {
  readonly exec: string;
  readonly concurrency: number;
  readonly timeout?: number;
  readonly once?: true;
  readonly untilEmpty?: true;
}

const makeWorker = ({ client }: CommandContext, queue: string, options: RunOptions): Worker => {
  const { type: types, concurrency, timeout, worker } = options;
  const handle = shellHandler(options.exec);
  try {
    return new Worker({
      client,
      queue,
      concurrency,
      prefetch: 0,
      handlers: types === undefined ? handle : Object.fromEntries(types.map((type) => [type, handle])),
      ...(timeout === undefined ? {} : { timeoutMs: timeout }),
      ...(worker === undefined ? {} : { workerId: worker }),
    });
  } catch (error) {
    throw usageError(messageOf(error));
  }
};

const printEvents = (worker: Worker, output: Output): void => {
  const print = (id: string, outcome: string) =>
    output.isJson ? output.jsonLine({ id, outcome }) : output.line(`${id} ${outcome}`);
  worker.on('settled', ({ task, outcome }) => print(task.id, outcome));
  worker.on('leaseLost', ({ task }) => print(task.id, 'lost'));
  worker.on('failed', ({ task, error }) => output.problem(`Task ${task.id}: ${error.message}`));
  worker.on('error', ({ error, during }) => output.problem(`While ${during}: ${error.message}`));
};

const run = async (context: CommandContext, queue: string, options: RunOptions): Promise<void> => {
  context.signal.throwIfAborted();
  const worker = makeWorker(context, queue, options);
  printEvents(worker, context.output);
  const stopped = new Promise<void>((resolve) => {
    const stop = (): void => resolve(worker.stop());
    context.signal.addEventListener('abort', stop);
    if (options.untilEmpty === true) worker.on('idle', stop);
    if (options.once === true)
      for (const end of ['completed', 'failed', 'leaseLost'] as const) worker.on(end, stop);
  });
  await worker.start();
  await stopped;
};

interface TakeOptions extends DequeueOptions {
  readonly wait?: number;
  readonly lease: number;
}

const take = async (
  { client, output, signal }: CommandContext,
  queue: string,
  options: TakeOptions,
): Promise<void> => {
  const { type: types, worker: workerId = 'command-line', wait: waitMs, lease: keepaliveTimeoutMs } = options;
  const [task] = (
    await client.tasks.dequeue(queue, { workerId, types, waitMs, keepaliveTimeoutMs }, { signal })
  ).tasks;
  if (task === undefined) throw new CommandError(`No task of ${queue} is ready.`, exitCodes.refused);
  if (output.isJson) return await output.document(task);
  await output.details([
    ['task', task.id],
    ['token', task.leaseToken],
    ['type', task.type],
    ['thread', task.threadId],
    ['attempt', `${task.attempt} of ${task.maxAttempts}`],
    ['leased until', formatTime(task.leaseExpiresAt)],
    ['payload', escapedJson(task.payload)],
  ]);
  output.note(`Settle it: spool work complete ${task.id} ${task.leaseToken} (or fail, release)`);
};

const withDequeueOptions = (command: Command): Command =>
  command
    .option('--type <types...>', 'only tasks of these types')
    .option('--worker <id>', 'the name of this worker');

/** People need longer than programs, and send no keepalives meanwhile. */
const leaseOption = (): Option =>
  new Option('--lease <duration>', 'the time to settle it')
    .argParser(durationArgument)
    .default(600_000, '10m');

const runHelp = `
The command gets the payload as JSON on standard input, and SPOOL_TASK_ID, SPOOL_TASK_QUEUE, SPOOL_TASK_TYPE,
SPOOL_TASK_THREAD_ID, SPOOL_TASK_ATTEMPT and SPOOL_TASK_LEASE_TOKEN. Its standard error is the log of the task.
Exit code 0 completes the task with its standard output, ${finalFailureCode} fails it for good, any other fails the attempt.

Example:
  spool work orders --exec ./ship.sh --concurrency 4`;

/** Makes the action of a command on one lease. `send` returns the response, and a word for people. */
const onLease = <Options>(
  send: (
    tasks: Tasks,
    id: string,
    given: Options & { leaseToken: string },
  ) => Promise<[response: object, word: string]>,
) =>
  withContext(async ({ client, output }, id: string, leaseToken: string, options: Options) => {
    const [response, word] = await send(client.tasks, id, { ...options, leaseToken });
    await output.result(response, `${id} ${word}`);
  });

const complete = onLease<{ result?: unknown }>(async (tasks, id, request) => [
  await tasks.complete(id, request),
  'completed',
]);

const fail = onLease<{ message: string; retry: boolean }>(
  async (tasks, id, { leaseToken, message, retry }) => {
    const failed = await tasks.fail(id, { leaseToken, error: { message }, retryable: retry });
    return [failed, failed.outcome];
  },
);

const release = onLease<{ delay?: number }>(async (tasks, id, { leaseToken, delay }) => [
  await tasks.release(id, { leaseToken, delayMs: delay }),
  'released',
]);

/** Adds `spool work`. */
export const addWork = (program: Command): void => {
  const work = subcommand(
    program,
    'work',
    'Run a shell command for each task, or take and settle tasks by hand',
  );
  withDequeueOptions(work.command('run <queue>', { isDefault: true }))
    .description('Run a shell command for each task, until Ctrl-C')
    .requiredOption('--exec <command>', 'the shell command')
    .option('--concurrency <number>', 'commands at once', wholeNumberArgument, 1)
    .option('--timeout <duration>', 'end a command after this time', durationArgument)
    .addOption(new Option('--once', 'stop after one task').conflicts('concurrency'))
    .option('--until-empty', 'stop when no task is ready')
    .addHelpText('after', runHelp)
    .action(withContext(run));
  withDequeueOptions(subcommand(work, 'take <queue>', 'Take one task; exit with 1 if none is ready'))
    .option('--wait <duration>', 'wait for one, up to 30s', durationArgument)
    .addOption(leaseOption())
    .action(withContext(take));
  subcommand(work, 'complete <id> <token>', 'Complete a task')
    .option('--result <json>', 'its result', jsonArgument)
    .action(complete);
  subcommand(work, 'fail <id> <token>', 'Fail an attempt')
    .option('--message <text>', 'the error', 'Failed by hand.')
    .option('--no-retry', 'let the task die')
    .action(fail);
  subcommand(work, 'release <id> <token>', 'Hand a task back; the attempt is not counted')
    .option('--delay <duration>', 'until it is ready again', durationArgument)
    .action(release);
};
