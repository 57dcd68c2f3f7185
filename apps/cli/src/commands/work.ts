import type { LeasedTask, Tasks } from '@spool/client';
import { followUp, type FollowUpInput } from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  durationArgument,
  exactNumbersOption,
  jsonArgument,
  subcommand,
  wholeNumberArgument,
  withKeptNumbers,
} from '../arguments.js';
import { withContext, type CommandContext, type Program } from '../context.js';
import { CommandError, endedEarly, exitCodes } from '../errors.js';
import { numbersKeptBy, type NumberOptions } from '../exact-numbers.js';
import { taskArgument } from '../input/task-text.js';
import { RepeatableOption } from '../option-checks.js';
import { escapedJson, formatTime, type Output } from '../terminal.js';
import { runWorker, type DequeueOptions } from '../work/run.js';
import { finalFailureCode } from '../work/shell-commands.js';
import { runWatchdog, watchdogCommand } from '../work/watchdog.js';

interface TakeOptions extends DequeueOptions {
  readonly wait?: number;
  readonly lease: number;
}

const printLeased = async (output: Output, task: LeasedTask): Promise<void> => {
  if (output.isJson) return await output.document(task);
  await output.details([
    ['task', task.id],
    ['token', task.leaseToken],
    ['idempotency key', task.idempotencyKey],
    ['type', task.type],
    ['thread', task.threadId],
    ['attempt', `${task.attempt} of ${task.maxAttempts}`],
    ['leased until', formatTime(task.leaseExpiresAt)],
    ['expiry', formatTime(task.expiresAt)],
    ['payload', escapedJson(task.payload)],
  ]);
};

const take = async (
  { client, output, signal }: CommandContext,
  queue: string,
  options: TakeOptions,
): Promise<void> => {
  const { type: types, worker: workerId = 'command-line', wait: waitMs, lease: keepaliveTimeoutMs } = options;
  const { tasks } = await client.tasks
    .dequeue(queue, { workerId, types, waitMs, keepaliveTimeoutMs }, { signal })
    .catch((error: unknown) => {
      if (error !== signal.reason) throw error;
      throw endedEarly(
        null,
        `Interrupted. A task may have been taken at that moment. To check, run spool tasks --worker ${workerId}`,
      );
    });
  const [task] = tasks;
  if (task === undefined) throw new CommandError(`No task of ${queue} is ready.`, exitCodes.refused);
  await printLeased(output, task);
  if (output.isLost) {
    await client.tasks.release(task.id, { leaseToken: task.leaseToken });
    const message = `${output.terminal.ending.outputFailure}\nTask ${task.id} is released: take it again.`;
    throw new CommandError(message, exitCodes.refused);
  }
  output.note(`Settle it: spool work complete ${task.id} ${task.leaseToken} (or fail, release)`);
};

const withDequeueOptions = (command: Command): Command =>
  command
    .option('--type <types...>', 'only tasks of these types')
    .option('--worker <id>', 'the name of this worker');

/** People need longer than programs, and send no keepalives meanwhile. */
const leaseOption = (): Option =>
  new Option('--lease <duration>', 'how long you have to complete, fail or release the task')
    .argParser(durationArgument)
    .default(600_000, '10m');

const runHelp = `
You can leave out the word run, unless the queue is named like a work command.

Input:
  Your command gets the payload as JSON on standard input, with each number as
  it is stored. These variables describe the task: SPOOL_TASK_ID,
  SPOOL_TASK_QUEUE, SPOOL_TASK_TYPE, SPOOL_TASK_THREAD_ID, SPOOL_TASK_ATTEMPT,
  SPOOL_TASK_LEASE_TOKEN and SPOOL_TASK_IDEMPOTENCY_KEY. Send the idempotency
  key to other systems, so that they can recognise a repeated request. Unlike
  the id, it stays the same when a dead task is restarted.

Outcome:
  Exit code 0 completes the task. Exit code ${finalFailureCode} makes the task dead at once. Any
  other exit code fails the attempt. Failed tasks do not change the exit code of
  spool work.

Result and log:
  Standard output becomes the result of the task. Output is stored as a string
  if it is not valid JSON, or if it has a number that would lose digits. Output
  that exceeds the size limit of a result is not stored. Standard error goes to
  the log of the task, and its last line goes into the error message of a failed
  attempt. If a line is too long for the log or the message, its middle is
  replaced with [... cut ...].

  A number that your command copies unchanged from the payload into the result
  or a follow-up stays exact.

Follow-ups:
  Each line that your command writes to the file $SPOOL_FOLLOW_UPS_FILE is a
  task. Spool enqueues these tasks only if your command exits with 0. If a line
  is invalid, the task dies with the error type FOLLOW_UP_REFUSED. The variable
  is not set if the worker cannot write to the system's temporary folder.

Stopping the worker:
  After Ctrl-C, running commands get 25 s to finish. A second Ctrl-C kills them,
  and returns their tasks to the queue. --until-empty keeps waiting while ready
  tasks are delayed by a limit or a breaker. To see those tasks, the API key
  needs the scope read. Without that scope, the worker stops once it has
  received no task for 5 s.

How commands are killed:
  When your command exceeds --timeout, or its task loses the lease, the worker
  sends SIGTERM to the command and to all processes that the command started.
  Processes that still run 400 ms later get SIGKILL. The worker ends background
  processes that a finished command leaves behind in the same way.

  If the worker itself is killed, or is suspended until its leases expire, a
  separate watchdog process kills the running commands. A process that detaches
  itself as a daemon is not killed. On systems other than Linux, a process also
  survives if it leaves the process group of the command.

Examples:
  spool work orders --exec ./ship.sh --concurrency 4
  spool work orders --exec './charge.sh && cat next-tasks.ndjson > "$SPOOL_FOLLOW_UPS_FILE"'`;

const takeHelp = `
The command prints the id, the lease token and the payload of the task. Pass the
id and the token to spool work complete, fail or release.

Example:
  spool work take shipping
  spool work complete 4812 90210 --result '{"sent":true}' --follow-up '{"queue":"mail","payload":{"order":2}}'`;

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

const followUpArgument = (text: string, before: readonly FollowUpInput[] = []): FollowUpInput[] => [
  ...before,
  taskArgument(followUp, text),
];

const complete = onLease<NumberOptions & { result?: unknown; followUp?: FollowUpInput[] }>(
  async (tasks, id, options) => {
    const keeps = numbersKeptBy(options);
    const completed = await tasks.complete(id, {
      leaseToken: options.leaseToken,
      result: withKeptNumbers('--result', options.result, keeps),
      followUps: withKeptNumbers('--follow-up', options.followUp, keeps),
    });
    const ids = completed.followUpIds;
    return [completed, ids === undefined ? 'completed' : `completed, followed by ${ids.join(', ')}`];
  },
);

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
export const addWork = (program: Program): void => {
  program.command(watchdogCommand, { hidden: true }).action(() => runWatchdog(program.terminal.stdin));
  const work = subcommand(
    program,
    'work',
    'Run a shell command for each task, or take and settle tasks by hand',
  );
  withDequeueOptions(work.command('run <queue>', { isDefault: true }))
    .description('Run a shell command for each task, until Ctrl-C')
    .requiredOption('--exec <command>', 'the shell command')
    .option('--concurrency <number>', 'the max number of commands that run at once', wholeNumberArgument, 1)
    .option(
      '--lookahead <number>',
      'the max number of further tasks of a thread to reserve; 0 for none',
      wholeNumberArgument,
    )
    .option('--timeout <duration>', 'end a command after this time', durationArgument)
    .addOption(new Option('--once', 'stop after one task').conflicts('concurrency'))
    .option('--until-empty', 'stop when no task is ready')
    .addOption(exactNumbersOption())
    .addHelpText('after', runHelp)
    .action(withContext(runWorker));
  withDequeueOptions(
    subcommand(work, 'take <queue>', 'Dequeue one task to work on by hand; exit with 1 if no task is ready'),
  )
    .option('--wait <duration>', 'wait this long for a task, up to 30s', durationArgument)
    .addOption(leaseOption())
    .addHelpText('after', takeHelp)
    .action(withContext(take));
  subcommand(work, 'complete <id> <token>', 'Complete a task that you took')
    .option('--result <json>', 'its result', jsonArgument)
    .addOption(
      new RepeatableOption(
        '--follow-up <json>',
        'a task to enqueue with the completion; can be repeated',
        followUpArgument,
      ),
    )
    .addOption(exactNumbersOption())
    .addHelpText(
      'after',
      `\nExample:\n  spool work complete 7 12 --follow-up '{"queue":"mail","payload":{"order":1}}'`,
    )
    .action(complete);
  subcommand(work, 'fail <id> <token>', 'Fail the attempt of a task that you took')
    .option('--message <text>', 'the error', 'Failed by hand.')
    .option('--no-retry', 'make the task dead, even if it has attempts left')
    .action(fail);
  subcommand(
    work,
    'release <id> <token>',
    'Return a task that you took to its queue, without using up an attempt',
  )
    .option('--delay <duration>', 'how long the task waits before it is ready again', durationArgument)
    .action(release);
};
