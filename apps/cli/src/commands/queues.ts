import { isDeepStrictEqual } from 'node:util';
import { SpoolProblem } from '@spool/client';
import {
  isObject,
  type Queue,
  type QueueConfiguration,
  type QueueDetail,
  type QueueLimits,
  type QueuePatch,
  type RecentError,
  type UnhandledType,
} from '@spool/contracts';
import { InvalidArgumentError, Option, type Command } from 'commander';
import {
  durationArgument,
  listCommand,
  numberArgument,
  printList,
  repeatedArgument,
  subcommand,
  wholeNumberArgument,
  type PagingOptions,
} from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { usageError } from '../errors.js';
import { readJsonFile } from '../input/json.js';
import { readMembers, wholeNumbersAsText } from '../input/settings.js';
import {
  formatCounted,
  formatDuration,
  formatError,
  formatTime,
  type Column,
  type ConfirmOptions,
} from '../terminal.js';
import { addPurge } from './operations.js';
import { addPush, pushDetails } from './push.js';

interface BreakerOptions {
  readonly minAttempts?: number;
  readonly failureRatio?: number;
  readonly window?: number;
  readonly probeEvery?: number;
  readonly ramp?: number;
  readonly refund?: boolean;
  readonly errorType?: string[];
  readonly anyErrorType?: true;
}

/** Describes the state of a queue's breaker; null without one. */
const describeBreakerStatus = ({ breakerStatus }: Queue): string | null => {
  if (breakerStatus === undefined) return null;
  const { state, since, reason, nextProbeAt, rampUntil } = breakerStatus;
  if (state === 'closed')
    return rampUntil === null ? 'closed' : `closed, ramps up until ${formatTime(rampUntil)}`;
  return `open since ${formatTime(since)}${reason === null ? '' : ` (${reason})`}, next probe at ${formatTime(nextProbeAt)}`;
};

/** Describes the settings of a queue's breaker. */
const describeBreaker = ({ breaker }: Queue): string => {
  if (breaker === null) return 'none';
  const { failureRatio, minAttempts, windowMs, errorTypes, probeEveryMs, rampMs, refundAttempts } = breaker;
  return [
    `opens at a failure ratio of ${failureRatio} among ${minAttempts} or more attempts in ${formatDuration(windowMs)}`,
    ...(errorTypes.length === 0 ? [] : [`counts ${errorTypes.join(', ')}`]),
    `probes every ${formatDuration(probeEveryMs)}`,
    rampMs === 0 ? 'no ramp' : `ramps up for ${formatDuration(rampMs)}`,
    refundAttempts ? 'refunds attempts' : 'no refunds',
  ].join('; ');
};

const breakerSettingsOf = (options: BreakerOptions) => ({
  minAttempts: options.minAttempts,
  failureRatio: options.failureRatio,
  windowMs: options.window,
  probeEveryMs: options.probeEvery,
  rampMs: options.ramp,
  refundAttempts: options.refund,
  errorTypes: options.anyErrorType === true ? [] : options.errorType,
});

const addBreakerSetCommand = (breaker: Command): void => {
  subcommand(breaker, 'set <queue>', 'Give a queue a breaker, or change its settings')
    .option(
      '--min-attempts <number>',
      'the min number of attempts in the window before the breaker can open',
      wholeNumberArgument,
    )
    .option(
      '--failure-ratio <number>',
      'the share of attempts that must fail to open the breaker, such as 0.5',
      numberArgument,
    )
    .option('--window <duration>', 'the period in which attempts are counted', durationArgument)
    .option('--probe-every <duration>', 'the time between probes', durationArgument)
    .option('--ramp <duration>', 'the time from one task in progress to full speed', durationArgument)
    .option('--refund', 'do not count attempts that fail while the breaker is open')
    .option('--no-refund', 'count every attempt')
    .option('--error-type <type>', 'only this error type is a failure; can be repeated', repeatedArgument)
    .option('--any-error-type', 'every error type is a failure')
    .addHelpText('after', '\nExample:\n  spool queues breaker set orders --error-type HTTP_503 --ramp 30s')
    .action(
      withContext(async ({ client, output }, name: string, options: BreakerOptions) => {
        const queue = await client.queues.patch(name, { breaker: breakerSettingsOf(options) });
        await output.result(queue, `The breaker of ${name} ${describeBreaker(queue)}.`);
      }),
    );
};

const breakerCommands = [
  ['open', 'Open a breaker; the queue then runs only probe tasks until a probe completes'],
  ['close', 'Close a breaker without waiting for a probe task to complete'],
] as const;

/** `spool queues breaker …` */
const addBreaker = (queues: Command): void => {
  const breaker = subcommand(queues, 'breaker', 'Configure, open and close the breaker of a queue');
  addBreakerSetCommand(breaker);
  for (const [verb, description] of breakerCommands)
    subcommand(breaker, `${verb} <queue>`, description)
      .option('--reason <text>', 'the reason, which everybody can read')
      .action(
        withContext(async ({ client, output }, name: string, options: { readonly reason?: string }) => {
          const queue = await client.queues[`${verb}Breaker`](name, options);
          await output.result(
            queue,
            `The breaker of ${name} is ${describeBreakerStatus(queue) ?? 'removed'}.`,
          );
        }),
      );
  subcommand(breaker, 'remove <queue>', 'Remove the breaker of a queue').action(
    withContext(async ({ client, output }, name: string) =>
      output.result(await client.queues.patch(name, { breaker: null }), `${name} has no breaker.`),
    ),
  );
};

interface QueueOptions {
  readonly config?: string;
  readonly maxAttempts?: number;
  readonly backoff?: string;
  readonly backoffInitial?: number;
  readonly backoffFactor?: number;
  readonly backoffMax?: number;
  readonly backoffJitter?: number;
  readonly keepaliveTimeout?: number;
  readonly maxRun?: number;
  readonly deadLetter?: string;
  readonly forwardTo?: string;
  readonly keepCompleted?: number;
  readonly keepDead?: number;
  readonly keepCancelled?: number;
  readonly dedupWindow?: number;
  readonly ttl?: number | 'none';
  readonly onExpiry?: string;
  readonly ordering?: string;
  readonly retryOrder?: string;
  readonly onDeath?: string;
  readonly threadScope?: string;
  readonly description?: string;
  readonly inheritPriority?: boolean;
  readonly lookahead?: number;
  readonly maxInProgress?: number | 'none';
  readonly rate?: Rate | 'none';
  readonly keyMaxInProgress?: number | 'none';
  readonly keyRate?: Rate | 'none';
}

type Rate = NonNullable<QueueLimits['rate']>;

const slotsArgument = (text: string): number | 'none' => (text === 'none' ? text : wholeNumberArgument(text));

const ttlArgument = (text: string): number | 'none' => (text === 'none' ? text : durationArgument(text));

const rateArgument = (text: string): Rate | 'none' => {
  if (text === 'none') return text;
  const [, tasks, window, burst = '0'] = /^(\d+)\/(\w+)(?:\+(\d+))?$/.exec(text) ?? [];
  if (window === undefined)
    throw new InvalidArgumentError('Write a rate like 100/1m, or like 100/1m+20 to allow a burst.');
  return { tasks: Number(tasks), perMs: durationArgument(window), burst: Number(burst) };
};

const withRetryOptions = (command: Command): Command =>
  command
    .option('--max-attempts <number>', 'the max number of attempts of a task', wholeNumberArgument)
    .addOption(
      new Option('--backoff <type>', 'how the delay between retries grows').choices(['fixed', 'exponential']),
    )
    .option('--backoff-initial <duration>', 'the delay before the first retry', durationArgument)
    .option('--backoff-factor <number>', 'the factor of an exponential delay', numberArgument)
    .option('--backoff-max <duration>', 'the longest delay', durationArgument)
    .option('--backoff-jitter <number>', 'the random part of the delay, 0 to 1', numberArgument);

const withQueueOptions = (command: Command): Command =>
  withRetryOptions(
    command.option(
      '--config <file>',
      'a JSON file with settings as in the REST API; other options override the file',
    ),
  )
    .option('--keepalive-timeout <duration>', 'how long a lease lasts without a keepalive', durationArgument)
    .option(
      '--max-run <duration>',
      'the max duration of an attempt, even with keepalives; 0 for no limit',
      durationArgument,
    )
    .addOption(
      new Option('--dead-letter <mode>', 'what happens to dead tasks').choices([
        'retain',
        'forward',
        'discard',
      ]),
    )
    .option('--forward-to <queue>', 'with --dead-letter forward: the queue that receives dead tasks')
    .option('--keep-completed <duration>', 'the retention of completed tasks', durationArgument)
    .option('--keep-dead <duration>', 'the retention of dead tasks', durationArgument)
    .option('--keep-cancelled <duration>', 'the retention of cancelled tasks', durationArgument)
    .option('--dedup-window <duration>', 'how long Spool remembers a dedup key', durationArgument)
    .option('--ttl <duration>', 'the time to live of new tasks; none removes it', ttlArgument)
    .addOption(
      new Option('--on-expiry <effect>', 'what happens to an expired task').choices(['die', 'cancel']),
    )
    .addOption(new Option('--ordering <ordering>', 'the order of tasks').choices(['scheduled', 'fair']))
    .addOption(
      new Option(
        '--retry-order <order>',
        'whether later tasks of a thread may run before a retry (compete) or must wait (block)',
      ).choices(['compete', 'block']),
    )
    .addOption(
      new Option(
        '--on-death <effect>',
        'whether a thread continues (advance) or stops (hold) when a task dies',
      ).choices(['advance', 'hold']),
    )
    .addOption(
      new Option(
        '--thread-scope <scope>',
        'whether threads span all queues (installation) or only this queue',
      ).choices(['installation', 'queue']),
    )
    .option('--inherit-priority', 'the next task of a thread gets the most urgent priority in the thread')
    .option('--no-inherit-priority', 'the next task of a thread keeps its own priority')
    .option(
      '--lookahead <number>',
      'how many further tasks of a thread a worker may reserve',
      wholeNumberArgument,
    )
    .option(
      '--max-in-progress <number>',
      'the max number of tasks in progress; none removes the limit',
      slotsArgument,
    )
    .option(
      '--rate <rate>',
      'the max rate of task starts, such as 100/1m, or 100/1m+20 with a burst; none removes it',
      rateArgument,
    )
    .option('--key-max-in-progress <number>', 'like --max-in-progress, but for each limit key', slotsArgument)
    .option('--key-rate <rate>', 'like --rate, but for each limit key', rateArgument)
    .option('--description <text>', 'the purpose of the queue');

type Settings = Record<string, unknown>;

/** The settings that are not undefined; undefined without any. */
const definedSettings = (settings: Settings): Settings | undefined => {
  const entries = Object.entries(settings).filter(([, value]) => value !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
};

const merged = (base: unknown, changes: Settings | undefined): unknown =>
  changes === undefined ? base : { ...(isObject(base) ? base : {}), ...changes };

const limitsOf = (ofFile: unknown, options: QueueOptions): unknown => {
  const limitOf = (slots: unknown, rate: unknown): Settings => ({
    maxInProgress: slots === 'none' ? null : slots,
    rate: rate === 'none' ? null : rate,
  });
  const perKey = merged(
    isObject(ofFile) ? ofFile['perKey'] : undefined,
    definedSettings(limitOf(options.keyMaxInProgress, options.keyRate)),
  );
  return merged(ofFile, definedSettings({ ...limitOf(options.maxInProgress, options.rate), perKey }));
};

/** The settings of the file and of the options, as in the REST API. */
const configurationOf = (file: Settings, options: QueueOptions): QueuePatch => {
  const backoff = {
    type: options.backoff,
    initialMs: options.backoffInitial,
    factor: options.backoffFactor,
    maxMs: options.backoffMax,
    jitter: options.backoffJitter,
  };
  const deadLetter = { mode: options.deadLetter, queue: options.forwardTo };
  const retention = {
    completedMs: options.keepCompleted,
    deadMs: options.keepDead,
    cancelledMs: options.keepCancelled,
  };
  const settings = {
    maxAttempts: options.maxAttempts,
    backoff: merged(file['backoff'], definedSettings(backoff)),
    keepaliveTimeoutMs: options.keepaliveTimeout,
    maxRunMs: options.maxRun,
    deadLetter: merged(file['deadLetter'], definedSettings(deadLetter)),
    retention: merged(file['retention'], definedSettings(retention)),
    dedupWindowMs: options.dedupWindow,
    ttlMs: options.ttl === 'none' ? null : options.ttl,
    onExpiry: options.onExpiry,
    ordering: options.ordering,
    retryOrder: options.retryOrder,
    onDeath: options.onDeath,
    inheritPriority: options.inheritPriority,
    lookahead: options.lookahead,
    limits: limitsOf(file['limits'], options),
    threadScope: options.threadScope,
    description: options.description,
  };
  return { ...file, ...definedSettings(settings) };
};

const valueAt = (root: unknown, path: readonly string[]): unknown =>
  path.reduce(
    (value, name): unknown =>
      typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined,
    root,
  );

/** Sends the configuration, which the service validates as a whole. A refused setting of the file is a usage error. */
const configure = async (
  options: QueueOptions,
  send: (configuration: QueuePatch) => Promise<Queue>,
): Promise<Queue> => {
  const { config: file } = options;
  if (file === undefined) return await send(configurationOf({}, options));
  const { value: written, lineOf } = await readJsonFile(file);
  if (!isObject(written)) throw usageError(`${file} must contain a JSON object.`);
  const settings = readMembers(written, wholeNumbersAsText);
  const configuration = configurationOf(settings, options);
  return await send(configuration).catch((error: unknown) => {
    const issues = (error instanceof SpoolProblem ? error.errors : []).flatMap(({ path, message }) => {
      const parts = path.split('/').slice(1);
      const value = valueAt(settings, parts);
      const isOfFile = value !== undefined && isDeepStrictEqual(value, valueAt(configuration, parts));
      return isOfFile ? [`${file}: line ${lineOf(parts)}: ${path}: ${message}`] : [];
    });
    throw issues.length === 0 ? error : usageError(issues.join('\n'));
  });
};

/** A narrower terminal has no room for the time of the oldest ready task. */
const wideColumns = 110;

const queueColumns = (room: number | null): readonly Column<Queue>[] => [
  { title: 'QUEUE', value: ({ name }) => name },
  ...(['ready', 'scheduled', 'backoff', 'waiting', 'inProgress', 'dead', 'completed'] as const).map(
    (count): Column<Queue> => ({
      title: count === 'inProgress' ? 'RUNNING' : count.toUpperCase(),
      value: ({ counts }) => counts[count],
      align: 'right',
    }),
  ),
  ...(room !== null && room < wideColumns
    ? []
    : [{ title: 'OLDEST READY', value: ({ oldestReadyAt }: Queue) => formatTime(oldestReadyAt) }]),
  { title: 'PAUSED', value: ({ paused, pauseReason }) => (paused ? (pauseReason ?? 'yes') : '') },
];

const describeBackoff = ({
  type,
  initialMs,
  factor,
  maxMs,
  jitter,
}: QueueConfiguration['backoff']): string => {
  const growth = type === 'fixed' ? 'always' : `times ${factor} each, ${formatDuration(maxMs)} at most;`;
  return `${formatDuration(initialMs)} ${growth} jitter ${jitter}`;
};

const describeLimit = ({ maxInProgress, rate }: QueueLimits = {}): string =>
  [
    ...(maxInProgress === undefined ? [] : [`${maxInProgress} in progress`]),
    ...(rate === undefined ? [] : [`${rate.tasks} in ${formatDuration(rate.perMs)}, burst ${rate.burst}`]),
  ].join('; ') || 'none';

const describeUnhandled = (types: readonly UnhandledType[]): string =>
  types.map(({ type, ready }) => `${type ?? 'tasks without a type'} (${ready} ready)`).join(', ');

const describeRecentError = ({ error, count, lastAt, taskId }: RecentError): string =>
  `${formatError(error.type, error.message)} (${formatCounted(count, 'attempt')}, last of task ${taskId} at ${formatTime(lastAt)})`;

/** An older service does not have the route. */
const readRecentErrors = async (
  { client, output }: CommandContext,
  queue: string,
): Promise<RecentError[]> => {
  try {
    return output.isJson ? [] : (await client.problems.recentErrors({ queue })).items;
  } catch (error) {
    if (error instanceof SpoolProblem && error.status === 404) return [];
    throw error;
  }
};

const showQueue = async (
  { output }: CommandContext,
  queue: Queue & Partial<Pick<QueueDetail, 'unhandledTypes'>>,
  errors: readonly RecentError[] = [],
): Promise<void> => {
  if (output.isJson) return await output.document(queue);
  const { counts, deadLetter, unhandledTypes = [] } = queue;
  await output.details([
    ['queue', queue.name],
    ['description', queue.description],
    ['paused', queue.paused ? (queue.pauseReason ?? 'yes') : 'no'],
    ['breaker state', describeBreakerStatus(queue)],
    ['enqueued', counts.ready + counts.scheduled + counts.backoff + counts.waiting],
    ['  ready', counts.ready],
    ['  scheduled', counts.scheduled],
    ['  in backoff', counts.backoff],
    ['  waiting', counts.waiting],
    ['in progress', counts.inProgress],
    ['dead', counts.dead],
    ['completed', counts.completed],
    ['oldest ready', formatTime(queue.oldestReadyAt)],
    ...(unhandledTypes.length === 0
      ? []
      : [['types without a worker', describeUnhandled(unhandledTypes)] as const]),
    ...errors.map((one) => ['recent error', describeRecentError(one)] as const),
    ['attempts', queue.maxAttempts],
    ['backoff', describeBackoff(queue.backoff)],
    ['keepalive timeout', formatDuration(queue.keepaliveTimeoutMs)],
    ['longest run', queue.maxRunMs === 0 ? 'unbounded' : formatDuration(queue.maxRunMs)],
    [
      'dead letter',
      deadLetter.queue === undefined ? deadLetter.mode : `${deadLetter.mode} to ${deadLetter.queue}`,
    ],
    ['keeps completed', formatDuration(queue.retention.completedMs)],
    ['keeps dead', formatDuration(queue.retention.deadMs)],
    ['keeps cancelled', formatDuration(queue.retention.cancelledMs ?? queue.retention.deadMs)],
    ['dedup window', formatDuration(queue.dedupWindowMs)],
    // An older service has neither setting.
    ['time to live', typeof queue.ttlMs === 'number' ? formatDuration(queue.ttlMs) : 'none'],
    ['on expiry', queue.onExpiry],
    ['ordering', queue.ordering],
    ['retry order', queue.retryOrder],
    ['on death', queue.onDeath],
    ['inherits priority', queue.inheritPriority ? 'yes' : 'no'],
    ['lookahead', queue.lookahead],
    ['limit', describeLimit(queue.limits)],
    ['limit of a key', describeLimit(queue.limits.perKey)],
    ['breaker', describeBreaker(queue)],
    ...pushDetails(queue),
    ['thread scope', queue.threadScope],
    ['version', queue.version],
    ['changed', formatTime(queue.updatedAt)],
  ]);
};

const addReadCommands = (queues: Command): void => {
  listCommand(queues, 'list', 'List the queues with their task counts').action(
    withContext((context, options: PagingOptions) =>
      printList(context, queueColumns(context.output.columns), options, (paging) =>
        context.client.queues.list(paging),
      ),
    ),
  );
  subcommand(queues, 'show <queue>', 'Show the task counts and the configuration of a queue').action(
    withContext(async (context, name: string) =>
      showQueue(context, await context.client.queues.get(name), await readRecentErrors(context, name)),
    ),
  );
};

const addConfigurationCommands = (queues: Command): void => {
  withQueueOptions(subcommand(queues, 'create <queue>', 'Create a queue'))
    .option('--replace', 'replace the whole configuration of an existing queue')
    .addHelpText(
      'after',
      '\nExample:\n  spool queues create orders --max-attempts 3 --backoff fixed --backoff-initial 10s',
    )
    .action(
      withContext(async (context, name: string, options: QueueOptions & { readonly replace?: true }) => {
        const condition = options.replace === true ? {} : { condition: { onlyCreate: true } as const };
        const put = (configuration: QueuePatch) =>
          context.client.queues.put(name, configuration as Partial<QueueConfiguration>, condition);
        await showQueue(context, await configure(options, put));
      }),
    );
  withQueueOptions(subcommand(queues, 'set <queue>', 'Change settings of a queue'))
    .addHelpText('after', '\nExample:\n  spool queues set orders --keepalive-timeout 5m')
    .action(
      withContext(async (context, name: string, options: QueueOptions) =>
        showQueue(
          context,
          await configure(options, (configuration) => context.client.queues.patch(name, configuration)),
        ),
      ),
    );
};

const addControlCommands = (queues: Command): void => {
  subcommand(queues, 'pause <queue>', 'Pause a queue; running tasks continue')
    .option('--reason <text>', 'the reason, which everybody can read')
    .action(
      withContext(async ({ client, output }, name: string, options: { readonly reason?: string }) =>
        output.result(await client.queues.pause(name, options), `${name} is paused.`),
      ),
    );
  subcommand(queues, 'resume <queue>', 'Resume a queue').action(
    withContext(async ({ client, output }, name: string) =>
      output.result(await client.queues.resume(name), `${name} is resumed.`),
    ),
  );
  subcommand(queues, 'delete <queue>', 'Delete a queue that has no waiting, running or dead tasks')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, name: string, options: ConfirmOptions) => {
        await output.confirm(`Delete the queue ${name} and its configuration?`, options);
        await client.queues.delete(name);
        await output.result({ queue: name, deleted: true }, `${name} is deleted.`);
      }),
    );
};

/** `spool queues …` */
export const addQueues = (program: Command): void => {
  const queues = program.command('queues').alias('queue').description('List, show and configure queues');
  addReadCommands(queues);
  addConfigurationCommands(queues);
  addControlCommands(queues);
  addPurge(queues);
  addBreaker(queues);
  addPush(queues);
};
