import { isDeepStrictEqual } from 'node:util';
import { SpoolProblem } from '@spool/client';
import {
  durationRule,
  hasUnexpandedVariable,
  isObject,
  type Queue,
  type QueueLimits,
  type QueuePatch,
} from '@spool/contracts';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { durationArgument, numberArgument, wholeNumberArgument } from '../../arguments.js';
import { usageError } from '../../errors.js';
import { readJsonFile } from '../../input/json.js';
import {
  isUnreadDuration,
  type Path,
  readMembers,
  unexpandedIssue,
  wholeNumbersAsText,
} from '../../input/settings.js';
import { fileError } from '../../input/text.js';

export interface QueueOptions {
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
  readonly keepDead?: number | 'forever';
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
  readonly maxLive?: number | 'none';
  readonly maxInProgress?: number | 'none';
  readonly rate?: Rate | 'none';
  readonly keyMaxInProgress?: number | 'none';
  readonly keyRate?: Rate | 'none';
}

type Rate = NonNullable<QueueLimits['rate']>;

const slotsArgument = (text: string): number | 'none' => (text === 'none' ? text : wholeNumberArgument(text));

const ttlArgument = (text: string): number | 'none' => (text === 'none' ? text : durationArgument(text));

const keepDeadArgument = (text: string): number | 'forever' =>
  text === 'forever' ? text : durationArgument(text);

export const rateArgument = (text: string): Rate => {
  const [, tasks, window, burst = '0'] = /^(\d+)\/(\w+)(?:\+(\d+))?$/.exec(text) ?? [];
  if (window === undefined)
    throw new InvalidArgumentError('Write a rate like 100/1m, or like 100/1m+20 to allow a burst.');
  return { tasks: Number(tasks), perMs: durationArgument(window), burst: Number(burst) };
};

const removableRateArgument = (text: string): Rate | 'none' => (text === 'none' ? text : rateArgument(text));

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

const withTaskOptions = (command: Command): Command =>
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
    .option(
      '--keep-dead <duration>',
      'the retention of dead tasks; forever keeps them until a restart or deletion',
      keepDeadArgument,
    )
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
    );

export const withQueueOptions = (command: Command): Command =>
  withTaskOptions(command)
    .option(
      '--max-live <number>',
      'refuse new tasks while so many are enqueued or in progress; none removes the limit',
      slotsArgument,
    )
    .option(
      '--max-in-progress <number>',
      'the max number of tasks in progress; none removes the limit',
      slotsArgument,
    )
    .option(
      '--rate <rate>',
      'the max rate of task starts, such as 100/1m, or 100/1m+20 with a burst; none removes it',
      removableRateArgument,
    )
    .option('--key-max-in-progress <number>', 'like --max-in-progress, but for each limit key', slotsArgument)
    .option('--key-rate <rate>', 'like --rate, but for each limit key', removableRateArgument)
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
  const maxLive = options.maxLive === 'none' ? null : options.maxLive;
  return merged(
    ofFile,
    definedSettings({ ...limitOf(options.maxInProgress, options.rate), maxLive, perKey }),
  );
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
    ...(options.keepDead === 'forever' ? { keepDead: true } : { deadMs: options.keepDead }),
    // The option also wins over the `keepDead` of a file.
    ...(typeof options.keepDead === 'number' && { keepDead: false }),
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
export const configure = async (
  options: QueueOptions,
  send: (configuration: QueuePatch) => Promise<Queue>,
): Promise<Queue> => {
  const { config: file } = options;
  if (file === undefined) return await send(configurationOf({}, options));
  const { value: written, lineOf } = await readJsonFile(file);
  if (!isObject(written)) throw usageError(`${file} must contain a JSON object.`);
  const resolve = (value: unknown, path: Path): unknown => {
    if (typeof value !== 'string' || !hasUnexpandedVariable(value)) return value;
    throw fileError(file, lineOf(path), `/${path.join('/')}: ${unexpandedIssue}`);
  };
  const settings = readMembers(written, { ...wholeNumbersAsText, resolve });
  const configuration = configurationOf(settings, options);
  return await send(configuration).catch((error: unknown) => {
    const issues = (error instanceof SpoolProblem ? error.errors : []).flatMap(({ path, message }) => {
      const parts = path.split('/').slice(1);
      const value = valueAt(settings, parts);
      const isOfFile = value !== undefined && isDeepStrictEqual(value, valueAt(configuration, parts));
      return isOfFile
        ? [
            `${file}: line ${lineOf(parts)}: ${path}: ${isUnreadDuration(value, parts) ? durationRule : message}`,
          ]
        : [];
    });
    throw issues.length === 0 ? error : usageError(issues.join('\n'));
  });
};
