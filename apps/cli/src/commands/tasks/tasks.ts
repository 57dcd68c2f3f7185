import { SpoolProblem } from '@spool/client';
import {
  type Cause,
  type ChainStep,
  counted,
  describeActor,
  describeTasksAhead,
  errorSummary,
  type Explanation,
  limits,
  type NextStep,
  type PayloadEdit,
  type TaskAttempt,
  type TaskDetail,
  type TaskPhase,
  taskPhase,
  type TaskState,
  taskState,
  type TaskSummary,
} from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  durationArgument,
  listCommand,
  printList,
  reasonOf,
  subcommand,
  timeArgument,
  wholeNumberArgument,
  type PagingOptions,
} from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { CommandError, exitCodes } from '../../errors.js';
import { escapedJson, escapeText, formatTime, type Column, type ConfirmOptions } from '../../terminal.js';
import { describeTerms } from '../queues/limit-texts.js';
import { warnOfSideEffects } from '../operations/side-effects.js';
import { causeOfTask, describeHold, formatAttemptError } from './error-names.js';

const describeState = (
  task: Pick<TaskSummary, 'state' | 'phase' | 'reserved' | 'expired' | 'supersededBy'>,
): string => {
  const { state, phase, reserved, expired, supersededBy } = task;
  if (supersededBy !== undefined && (state === 'CANCELLED' || state === 'DEAD'))
    return `${state}, superseded by ${supersededBy}`;
  if (expired === true) return `${state} expired`;
  return phase === null ? state : `${state} ${reserved === true ? 'reserved' : phase}`;
};

export const keyColumn: Column<Pick<TaskSummary, 'limitKey'>> = {
  title: 'KEY',
  value: ({ limitKey }) => limitKey,
  isOptional: true,
};

/** The columns of a list of tasks. */
export const taskColumns: readonly Column<TaskSummary>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'QUEUE', value: ({ queue }) => queue },
  keyColumn,
  { title: 'THREAD', value: ({ threadId }) => threadId },
  { title: 'TYPE', value: ({ type }) => type },
  { title: 'STATE', value: describeState },
  { title: 'TRIES', value: ({ attempt, maxAttempts }) => `${attempt}/${maxAttempts}` },
  { title: 'SCHEDULED', value: ({ scheduledAt }) => formatTime(scheduledAt) },
  {
    title: 'ERROR',
    value: ({ error, rootCause = error, headline }) =>
      rootCause && (rootCause.type ?? headline ?? errorSummary(rootCause.message)),
  },
];

const attemptColumns: readonly Column<TaskAttempt>[] = [
  { title: 'TRY', value: ({ attempt }) => attempt, align: 'right' },
  { title: 'WORKER', value: ({ workerId }) => workerId },
  { title: 'STARTED', value: ({ startedAt }) => formatTime(startedAt) },
  { title: 'ENDED', value: ({ endedAt }) => formatTime(endedAt) },
  { title: 'OUTCOME', value: ({ outcome }) => outcome ?? 'running' },
  { title: 'ERROR', value: formatAttemptError },
];

const describeEdit = ({ at, actor, reason, hasHiddenChange }: PayloadEdit): string => {
  const hidden = hasHiddenChange ? ', including a hidden value' : '';
  return `${formatTime(at)} by ${describeActor(actor)}${hidden}${reason === null ? '' : `: ${reason}`}`;
};

/** Prints a task with its payload and its attempts. */
export const showTask = async ({ output, client }: CommandContext, task: TaskDetail): Promise<void> => {
  if (output.isJson) return await output.document(task);
  const { lease, restartedAs } = task;
  // The new task may be gone, or in a queue that the key does not cover.
  const next = restartedAs === undefined ? null : await client.tasks.get(restartedAs).catch(() => null);
  const [cause, reported] = [causeOfTask(task), task.error].map(
    (error) => error && `${error.type ?? ''} ${error.message}`.trim(),
  );
  await output.details([
    ['task', task.id],
    ['queue', task.queue],
    ['thread', task.threadId],
    ['type', task.type],
    ['state', task.phase === null ? task.state : `${task.state}, ${task.phase}`],
    ['expired', task.expired === true ? 'yes' : undefined],
    ['reserved', task.reserved === true ? 'yes' : undefined],
    ['possibly run', task.possiblyRun === true ? 'yes' : undefined],
    ['attempts', `${task.attempt} of ${task.maxAttempts}`],
    ['priority', task.priority],
    ['limit key', task.limitKey],
    ['idempotency key', task.idempotencyKey],
    ['refunded attempts', task.refundedAttempts],
    ['tags', task.tags?.join(', ')],
    ['scheduled', formatTime(task.scheduledAt)],
    ['expiry', formatTime(task.expiresAt)],
    ['enqueued', formatTime(task.enqueuedAt)],
    ['finished', formatTime(task.finishedAt)],
    ['worker', lease?.workerId],
    ['lease until', formatTime(lease?.expiresAt)],
    ['progress', lease?.progress === undefined ? null : escapedJson(lease.progress)],
    ['error', cause],
    ['reported as', reported === cause ? undefined : reported],
    ['join', task.joinId],
    ['final task of join', task.join?.id],
    ['follows from', task.followsFrom],
    ['follow-ups', task.followUpIds?.join(', ')],
    ['restarted from', task.restartedFrom],
    ['payload edited', task.edit && describeEdit(task.edit)],
    ['restarted as', next?.edit === undefined ? restartedAs : `${restartedAs}, with an edited payload`],
    ['superseded by', task.supersededBy],
    ['forwarded as', task.forwardedAs],
    ['died as', task.deadLetter && `${task.deadLetter.taskId} in ${task.deadLetter.queue}`],
    ['payload', escapedJson(task.payload)],
    ['result', task.result === undefined ? null : escapedJson(task.result)],
    ['result missing', task.resultError],
  ]);
  if (task.history.length === 0) return;
  await output.line('');
  await output.table(attemptColumns, task.history);
};

const withTime = (text: string, at: string | undefined): string =>
  at === undefined ? text : `${text} ${formatTime(at)}`;

/** A code of a later release is printed as it is. The type keeps a known code from getting here. */
const asCode = (code: never): string => String(code);

/** Describes when a task or a thread runs next. */
const describeNextStep = ({ code, taskId, at, ahead }: NextStep): string => {
  switch (code) {
    case 'ready':
      if (ahead !== undefined) return describeTasksAhead(ahead);
      // Spool does not say what is ahead of a task that the caller may not read.
      return taskId === undefined ? 'when a worker gets to it' : 'as soon as a worker dequeues';
    case 'at_time':
      return withTime('at', at);
    case 'after_task':
      return taskId === undefined ? 'after the task in progress' : `after task ${taskId}`;
    case 'after_resume':
      return 'when its queue or its limit key is resumed';
    case 'after_release':
      return at === undefined ? 'when its thread is released' : withTime('when the hold ends at', at);
    case 'after_probe':
      return 'as a probe, or when the breaker has closed';
    case 'after_slot':
      return `when a slot is free${ahead === undefined ? '' : `, ${describeTasksAhead(ahead)}`}`;
    case 'none':
      return 'never';
    default:
      return asCode(code);
  }
};

const describeResume = (pauses: readonly Cause[]): string => {
  const key = pauses.find(({ limitKey }) => limitKey !== undefined)?.limitKey;
  if (key === undefined) return 'when its queue is resumed';
  return pauses.some(({ limitKey }) => limitKey === undefined)
    ? `when its queue and the key ${key} are resumed`
    : `when the key ${key} is resumed`;
};

const describePause = ({ queue = '', limitKey, override }: Cause): string =>
  limitKey === undefined
    ? `The queue ${queue} is paused.`
    : `The key ${limitKey} of ${queue} is paused${override === undefined ? '' : ` ${describeTerms(override)}`}.`;

const describeOwnLimit = ({ override }: Cause): string =>
  override === undefined ? '' : ` This is its own limit, set ${describeTerms(override)}.`;

/** Describes when the task of an explanation runs, or the head of its thread. */
const describeRun = ({ state, causes, next }: Explanation): string => {
  if (state === 'IN_PROGRESS') return 'now';
  const pauses = causes.filter(({ code }) => code === 'queue_paused');
  if (next.code === 'after_resume' && pauses.length > 0) return describeResume(pauses);
  if (next.code === 'ready' && causes.some(({ code }) => code === 'no_worker_for_type'))
    return 'when a worker asks for its type';
  const waitsAsSuspect = next.code === 'after_slot' && causes.some(({ suspect }) => suspect === true);
  return waitsAsSuspect ? 'when a worker without a suspect dequeues' : describeNextStep(next);
};

/** A cause or a next step may be about the head of the thread, and not about the explained task. */
const isAboutOther = ({ taskId }: Cause | NextStep, id: string): boolean => (taskId ?? id) !== id;

export const describeCause = (cause: Cause, id: string): string => {
  const { code, taskId, workerId, queue, until, hidden, limitKey, holders = [] } = cause;
  const limited = limitKey === undefined ? `The queue ${queue ?? ''}` : `The key ${limitKey}`;
  const named = holders.map((one) => `${one.taskId} at ${one.workerId}`).join(', ');
  const subject = isAboutOther(cause, id) ? `Task ${taskId}` : 'It';
  if (hidden === true) return 'It waits for a task that you may not see.';
  switch (code) {
    case 'not_due':
      return `${subject} ${withTime('is not due before', until)}.`;
    case 'backoff':
      return `${subject} ${withTime('failed and waits until', until)}.`;
    case 'behind_in_thread':
      return `It waits behind task ${taskId ?? ''} of its thread.`;
    case 'blocking_retry':
      return `Task ${taskId ?? ''} waits for its retry, and no later task of the thread may run first.`;
    case 'thread_held':
      return `Its thread is held: ${describeHold({ ...cause, reason: cause.reason ?? '', deadTaskId: taskId })}.`;
    case 'in_progress':
      return `Task ${taskId ?? ''} is in progress at ${workerId ?? ''}${withTime(', leased until', until)}.`;
    case 'queue_paused':
      return describePause(cause);
    case 'in_progress_limit':
      if (cause.suspect === true)
        return `Task ${taskId ?? ''} is a suspect after repeated crashes, and waits for other suspects to end${named === '' ? '' : `: ${named}`}.`;
      return `${limited} is at its limit of ${cause.limit ?? ''} in progress: ${named}.${describeOwnLimit(cause)}`;
    case 'rate_limit':
      return `${limited} ${withTime('has reached its rate limit until', until)}.${describeOwnLimit(cause)}`;
    case 'breaker_open':
      return `The breaker of ${queue ?? ''} ${withTime('is open since', cause.since)}${withTime(', next probe at', until)}.`;
    case 'breaker_ramp':
      return `The breaker of ${queue ?? ''} allows ${cause.limit ?? ''} in progress ${withTime('and ramps up until', until)}.`;
    case 'less_urgent_head':
      return `It is more urgent than task ${taskId ?? ''}, which waits with priority ${cause.priority ?? ''}.`;
    case 'no_worker_seen':
      return `No worker has dequeued from ${queue ?? 'the queue'} for at least half a minute.`;
    case 'no_worker_for_type':
      return `No worker of ${queue ?? 'the queue'} asks for the type of task ${taskId ?? ''}.`;
    default:
      return `It waits for a cause that this command does not know: ${asCode(code)}.`;
  }
};

interface ItemResult {
  readonly id: string;
  readonly status: 'ok' | 'error';
  readonly detail?: string | undefined;
  readonly newId?: string | undefined;
  readonly holdsThread?: true | undefined;
}

const describeResult = ({ id, status, detail, newId, holdsThread }: ItemResult, verb: string): string => {
  if (status === 'error') return `${id} refused: ${detail ?? ''}`;
  if (holdsThread === true) return `${id} ${verb}; its death holds its thread`;
  return newId === undefined ? `${id} ${verb}` : `${id} ${verb} as ${newId}`;
};

/** Prints the result of each id of a batch. Throws a CommandError if any was refused. */
export const printResults = async (
  { output }: CommandContext,
  results: readonly ItemResult[],
  verb: string,
): Promise<void> => {
  if (output.isJson) await output.document({ results });
  else for (const result of results) await output.line(describeResult(result, verb));
  const refused = results.filter(({ status }) => status === 'error').length;
  if (refused === 0) return;
  const message = `${refused} of ${counted(results.length, 'task')} refused.`;
  throw new CommandError(message, exitCodes.refused);
};

interface TaskListOptions extends PagingOptions {
  readonly queue?: string;
  readonly state?: TaskState;
  readonly phase?: TaskPhase;
  readonly thread?: string;
  readonly type?: string;
  readonly tag?: string;
  readonly join?: string;
  readonly expired?: true;
  readonly worker?: string;
  readonly priority?: string;
  readonly limitKey?: string;
  readonly from?: string;
  readonly to?: string;
  readonly endedFrom?: string;
  readonly endedTo?: string;
}

const listHelp = `
Among millions of tasks, a search with a filter such as --type can be slow. In a
terminal, the command shows how far back it has searched. Add --queue, --thread,
--from or --to to shorten the search.

Examples:
  spool tasks --queue orders --state ENQUEUED --from -1h
  spool tasks --state COMPLETED --ended-from -1h`;

const addListCommand = (tasks: Command): void => {
  listCommand(tasks, 'list', 'List tasks, newest first')
    .option('-q, --queue <queue>', 'only in this queue')
    .addOption(new Option('-s, --state <state>', 'in this state').choices(taskState.options))
    .addOption(new Option('--phase <phase>', 'ENQUEUED and in this phase').choices(taskPhase.options))
    .option('--thread <id>', 'only in this thread')
    .option('--type <type>', 'only tasks of this type')
    .option('--tag <tag>', 'only tasks with this tag')
    .option('--join <id>', 'only tasks of this join')
    .option('--expired', 'only tasks that have expired')
    .option('--worker <id>', 'only tasks that this worker is running')
    .option('--priority <number>', 'only tasks with this priority')
    .option('--limit-key <key>', 'only tasks with this limit key')
    .option('--from <time>', 'enqueued at this time or later', timeArgument)
    .option('--to <time>', 'enqueued before this time', timeArgument)
    .option('--ended-from <time>', 'ended at this time or later', timeArgument)
    .option('--ended-to <time>', 'ended before this time', timeArgument)
    .addHelpText('after', listHelp)
    .action(
      withContext((context, options: TaskListOptions) => {
        const { queue, state, phase, thread, type, tag, worker, priority, limitKey, from, to } = options;
        const query = {
          queue,
          state,
          phase,
          threadId: thread,
          type,
          tag,
          joinId: options.join,
          expired: options.expired,
          workerId: worker,
          priority,
          limitKey,
          from,
          to,
          endedFrom: options.endedFrom,
          endedTo: options.endedTo,
        };
        return printList(context, taskColumns, options, (paging) =>
          context.client.tasks.list({ ...query, ...paging }),
        );
      }),
    );
};

const printLog = async ({ client, output }: CommandContext, id: string): Promise<void> => {
  const log = await client.tasks.logs(id);
  if (output.isJson) return await output.document(log);
  if (log.lines.length === 0) output.note('The log is empty.');
  if (log.dropped > 0) output.note(`No longer kept: ${counted(log.dropped, 'earlier line')}.`);
  for (const { at, attempt, level, message } of log.lines)
    await output.line(`${formatTime(at)}  attempt ${attempt}  ${level.padEnd(5)}  ${escapeText(message)}`);
};

const chainColumns: readonly Column<ChainStep>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'TYPE', value: ({ task }) => task?.type },
  { title: 'QUEUE', value: ({ task }) => task?.queue },
  { ...keyColumn, value: ({ task }) => task?.limitKey },
  { title: 'STATE', value: ({ task }) => (task === undefined ? 'unknown' : describeState(task)) },
  { title: 'ORIGIN', value: ({ origin }) => origin && `${origin.kind} of ${origin.id}` },
];

const printChain = async ({ client, output }: CommandContext, id: string): Promise<void> => {
  const chain = await client.tasks.chain(id);
  if (output.isJson) return await output.document(chain);
  await output.table(chainColumns, chain.steps);
  if (chain.steps.some(({ task }) => task === undefined))
    output.note('An unknown task is no longer stored, or is in a queue that you may not read.');
  const cut = chain.steps.findLast(({ continues }) => continues === true);
  if (cut !== undefined)
    output.note(`The chain is too large to show at once. For more: spool tasks chain ${cut.id}`);
};

const waitForTask = async (
  context: CommandContext,
  id: string,
  { timeout }: { timeout?: number },
): Promise<void> => {
  // A wait outlasts outages, so without a timeout it would never report a wrong address.
  if (timeout === undefined)
    await context.client.tasks.get(id).catch((error: unknown) => {
      if (!(error instanceof SpoolProblem)) throw error;
    });
  const task = await context.client.tasks.waitFor(id, {
    signal: context.signal,
    timeoutMs: timeout ?? Infinity,
  });
  await showTask(context, task);
  if (task.state !== 'COMPLETED') throw new CommandError(`Task ${id} is ${task.state}.`, exitCodes.refused);
};

const waitHelp = `
The command goes on waiting while Spool restarts. However, if Spool is
unreachable when the command starts and you have not passed --timeout, the
command exits with 3.`;

const addReadCommands = (tasks: Command): void => {
  subcommand(tasks, 'show <id>', 'Show a task in any state, with its payload and its attempts').action(
    withContext(async (context, id: string) => showTask(context, await context.client.tasks.get(id))),
  );
  subcommand(
    tasks,
    'chain <id>',
    'List the tasks before and after a task, across follow-ups, restarts and forwards',
  ).action(withContext(printChain));
  subcommand(tasks, 'logs <id>', 'Print the lines that workers logged for a task').action(
    withContext(printLog),
  );
  subcommand(
    tasks,
    'wait <id>',
    'Wait until a task has ended, and show the task; exit with 1 unless it completed',
  )
    .option('--timeout <duration>', 'exit with 3 after this time', durationArgument)
    .addHelpText('after', waitHelp)
    .action(withContext(waitForTask));
  subcommand(
    tasks,
    'explain <id>',
    'Explain why a task is not running, from the direct cause to the root cause',
  )
    .addHelpText(
      'after',
      '\nFor a ready task, the command counts up to 1,000 earlier tasks of the same limit\nkey, and says whether other keys take turns with it.',
    )
    .action(
      withContext(async ({ client, output }, id: string) => {
        const explanation = await client.tasks.explain(id);
        if (output.isJson) return await output.document(explanation);
        const { state, phase, causes, next } = explanation;
        const isOfHead = next.code !== 'after_task' && isAboutOther(next, id);
        await output.details([
          ['task', id],
          ['state', phase === null ? state : `${state}, ${phase}`],
          ...causes.map(
            (cause, index) => [index === 0 ? 'because' : 'since', describeCause(cause, id)] as const,
          ),
          [
            'it runs',
            `${isOfHead ? `after task ${next.taskId}, which runs ` : ''}${describeRun(explanation)}`,
          ],
        ]);
      }),
    );
};

interface TakeBackOptions extends ConfirmOptions {
  readonly keepAttempt?: true;
  readonly dryRun?: true;
  readonly reason?: string;
}

const addChangeCommands = (tasks: Command): void => {
  subcommand(tasks, 'reschedule <id>', 'Reschedule an ENQUEUED task')
    .argument('<time>', 'a time in ISO 8601, now, or a relative time such as +10m', timeArgument)
    .action(
      withContext(async ({ client, output }, id: string, time: string) => {
        const task = await client.tasks.reschedule(id, time);
        if (task.expiresBeforeDue === true)
          warnOfSideEffects(output, {
            action: 'reschedule',
            sideEffects: { expireBeforeDue: { count: 1, sample: [id] } },
          });
        await output.result(task, `Task ${id} is scheduled for ${formatTime(task.scheduledAt)}.`);
      }),
    );
  subcommand(tasks, 'prioritize <id>', 'Give an ENQUEUED task another priority')
    .argument('<priority>', '0 (most urgent) to 9', wholeNumberArgument)
    .action(
      withContext(async ({ client, output }, id: string, priority: number) => {
        const task = await client.tasks.setPriority(id, priority);
        await output.result(task, `Task ${id} has priority ${task.priority}.`);
      }),
    );
};

const addRemovalCommands = (tasks: Command): void => {
  subcommand(tasks, 'take-back <ids...>', 'Take up to 1,000 running tasks back from their workers')
    .option('--keep-attempt', 'do not count the attempts')
    .option('--reason <text>', 'the reason, for the audit log')
    .option('--dry-run', 'print what would happen, and change nothing')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async (context, ids: readonly string[], options: TakeBackOptions) => {
        const { keepAttempt = false, dryRun = false, reason } = options;
        if (!dryRun) await context.output.confirm(`Take ${counted(ids.length, 'task')} back?`, options);
        const { results } = await context.client.tasks.takeBackBatch({
          items: ids.map((id) => ({ id })),
          countsAttempt: !keepAttempt,
          dryRun,
          reason,
        });
        await printResults(context, results, dryRun ? 'would be taken back' : 'taken back');
      }),
    );
  subcommand(
    tasks,
    'delete <ids...>',
    'Delete up to 1,000 tasks in any state; their threads continue with the next task',
  )
    .option('--reason <text>', 'the reason, which everybody can read')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(
        async (context, ids: readonly string[], options: ConfirmOptions & { readonly reason?: string }) => {
          const typed = ids.length > limits.untypedCount ? ids.length : undefined;
          await context.output.confirm(`Delete ${counted(ids.length, 'task')} for good?`, options, typed);
          const { results } = await context.client.tasks.deleteBatch(ids, { reason: reasonOf(options) });
          await printResults(context, results, 'deleted');
        },
      ),
    );
};

/** `spool tasks …` */
export const addTasks = (program: Command): void => {
  const tasks = program.command('tasks').alias('task').description('List, show and change tasks');
  addListCommand(tasks);
  addReadCommands(tasks);
  addChangeCommands(tasks);
  addRemovalCommands(tasks);
};
