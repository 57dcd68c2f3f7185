import type { SpoolClient } from '@spool/client';
import { describeCaller, type KeyOverride, type OverrideTerms, type QueueLimits } from '@spool/contracts';
import { InvalidArgumentError, Option, type Command } from 'commander';
import {
  durationArgument,
  listCommand,
  printList,
  subcommand,
  timeArgument,
  wholeNumberArgument,
  type PagingOptions,
} from '../../arguments.js';
import { type CommandContext, withContext } from '../../context.js';
import { usageError } from '../../errors.js';
import { formatTime, type Column } from '../../terminal.js';
import { ifReadable } from '../operations/side-effects.js';
import {
  describeAfterwards,
  describeLimit,
  describeOverride,
  describePerKey,
  differsFromPerKey,
} from './limit-texts.js';
import { rateArgument } from './queues-options.js';

interface TermsOptions {
  readonly reason?: string;
  readonly for?: number;
  readonly until?: string;
}

interface PauseOptions extends TermsOptions {
  readonly shorten?: true;
}

type LimitOptions = TermsOptions & Pick<QueueLimits, 'maxInProgress' | 'rate'>;

interface ListOptions extends PagingOptions {
  readonly queue?: string;
  readonly limitKey?: string;
}

export const keyArgument = (text: string): string => {
  if (text === '') throw new InvalidArgumentError('A limit key cannot be empty.');
  return text;
};

const ofBothParts = ({ pause, limits }: KeyOverride, textOf: (terms: OverrideTerms) => string): string =>
  [...new Set([pause, limits].flatMap((terms) => (terms === null ? [] : textOf(terms) || [])))].join('; ');

const endOf = ({ until }: OverrideTerms): string => (until === null ? '' : ` until ${formatTime(until)}`);

const readLimits = async (client: SpoolClient, queue: string): Promise<QueueLimits | undefined> =>
  (await ifReadable(client.queues.get(queue)))?.limits;

const columnsOf = (limitsByQueue: ReadonlyMap<string, QueueLimits | undefined>): Column<KeyOverride>[] => [
  { title: 'KEY', value: ({ limitKey }) => limitKey },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'PAUSED', value: ({ pause }) => pause && `yes${endOf(pause)}` },
  {
    title: 'LIMITS',
    value: (override) =>
      override.limits &&
      describeLimit(override.limits) +
        endOf(override.limits) +
        describeAfterwards(override, limitsByQueue.get(override.queue)),
  },
  {
    title: 'BY',
    value: (override) => ofBothParts(override, ({ setBy, setByName }) => describeCaller(setBy, setByName)),
  },
  { title: 'REASON', value: (override) => ofBothParts(override, ({ reason }) => reason ?? '') },
];

const sentenceOf = (override: KeyOverride): string =>
  `The key ${override.limitKey} of ${override.queue} is ${describeOverride(override) || 'not paused, and has no own limits'}.`;

const keyCommand = (overrides: Command, name: string, description: string): Command =>
  subcommand(overrides, name, description)
    .argument('<queue>', 'the queue')
    .argument('<key>', 'the limit key; put -- before a key that begins with a dash', keyArgument);

const withTermsOptions = (command: Command): Command =>
  command
    .option('--reason <text>', 'the reason, which everybody can read')
    .addOption(
      new Option('--for <duration>', 'how long it lasts, such as 10m')
        .argParser(durationArgument)
        .conflicts('until'),
    )
    .option('--until <time>', 'the time at which it ends automatically', timeArgument);

const termsOf = ({ reason, until, for: forMs }: TermsOptions) => ({ reason, until, forMs });

/** The clocks of a replica and of the database may differ. */
const clockToleranceMs = 10_000;

const endsLaterThanAsked = ({ until }: OverrideTerms, options: TermsOptions, nowMs: number): boolean => {
  const askedMs = options.until === undefined ? nowMs + (options.for ?? Infinity) : Date.parse(options.until);
  return (until === null ? Infinity : Date.parse(until)) > askedMs + clockToleranceMs;
};

/** The override that a command is about to replace. Only the notes need it, and JSON has none. */
const readPresent = async ({ client, output }: CommandContext, queue: string, limitKey: string) =>
  output.isJson ? undefined : (await ifReadable(client.overrides.list({ queue, limitKey })))?.items[0];

/** The end that a change has removed from a pause or from limits, if any. */
const lostEndOf = (before: OverrideTerms | null | undefined, after: OverrideTerms | null): string | null =>
  after?.until === null ? (before?.until ?? null) : null;

const addPause = (overrides: Command): void => {
  withTermsOptions(keyCommand(overrides, 'pause', 'Pause one limit key of a queue; running tasks continue'))
    .option('--shorten', 'also replace a present pause that would end later')
    .addHelpText(
      'after',
      "\nExample:\n  spool queues overrides pause orders acme --for 10m --reason 'An outage'",
    )
    .action(
      withContext(async (context, queue: string, key: string, options: PauseOptions) => {
        const { client, output } = context;
        const before = await readPresent(context, queue, key);
        const { shorten } = options;
        const override = await client.overrides.pause(queue, key, { ...termsOf(options), shorten });
        await output.result(override, sentenceOf(override));
        const end = lostEndOf(before?.pause, override.pause);
        if (end !== null)
          output.note(`The pause no longer ends by itself. To restore its end, add --shorten --until ${end}`);
        if (
          shorten !== true &&
          override.pause !== null &&
          endsLaterThanAsked(override.pause, options, await context.serverNowMs())
        )
          output.note('Nothing changed: the key already had a longer pause. Add --shorten to replace it.');
      }),
    );
};

/** Says what applies after temporary limits, unless that is the same as during them and before them. */
const noteOnEnd = (
  own: NonNullable<KeyOverride['limits']>,
  replaced: KeyOverride['limits'],
  ofQueue: QueueLimits | undefined,
): string | null => {
  if (ofQueue === undefined)
    return 'When these limits end, the "perKey" limits of the queue apply. Earlier limits of the key do not return.';
  const { perKey } = ofQueue;
  const isLost = replaced !== null && differsFromPerKey(replaced, perKey);
  if (!isLost && !differsFromPerKey(own, perKey)) return null;
  const lost = isLost ? ` The earlier limits of the key (${describeLimit(replaced)}) do not return.` : '';
  return `When these limits end, the queue's setting applies: ${describePerKey(perKey)}.${lost}`;
};

const addLimit = (overrides: Command): void => {
  withTermsOptions(
    keyCommand(overrides, 'limit', 'Set the own limits of one limit key, in place of those that it had')
      .option('--max-in-progress <number>', 'the max number of its tasks in progress', wholeNumberArgument)
      .option('--rate <rate>', 'the max rate of its task starts, such as 100/1m or 100/1m+20', rateArgument),
  )
    .addHelpText(
      'after',
      '\nWhen the limits end, "perKey" of the queue applies. Earlier limits of the key do not return.\n\nExample:\n  spool queues overrides limit orders acme --max-in-progress 1 --for 2h',
    )
    .action(
      withContext(async (context, queue: string, key: string, options: LimitOptions) => {
        const { client, output } = context;
        const { maxInProgress, rate } = options;
        if (maxInProgress === undefined && rate === undefined)
          throw usageError('Pass --max-in-progress, --rate or both. To stop the key, pause it.');
        const request = { maxInProgress, rate, ...termsOf(options) };
        const explainsEnd = !output.isJson && (options.for ?? options.until) !== undefined;
        const before = (await readPresent(context, queue, key))?.limits ?? null;
        const override = await client.overrides.setLimits(queue, key, request);
        await output.result(override, sentenceOf(override));
        const end = lostEndOf(before, override.limits);
        if (end !== null)
          output.note(`The limits no longer end by themselves. To restore their end, add --until ${end}`);
        if (!explainsEnd || override.limits === null) return;
        const note = noteOnEnd(override.limits, before, await readLimits(client, queue));
        if (note !== null) output.note(note);
      }),
    );
};

const endingCommands = [
  ['resume', 'resume', 'pause', 'Resume a limit key, which keeps its own limits'],
  ['remove-limits', 'removeLimits', 'limits', 'Remove the own limits of a limit key, which keeps its pause'],
] as const;

/** `spool queues overrides …` */
export const addOverrides = (queues: Command): void => {
  const overrides = subcommand(queues, 'overrides', 'Pause or limit one limit key, such as one customer');
  listCommand(overrides, 'list', 'List the limit keys that are paused or have their own limits')
    .option('-q, --queue <queue>', 'only in this queue')
    .option('--limit-key <key>', 'only this limit key', keyArgument)
    .action(
      withContext((context, options: ListOptions) => {
        const { client, output } = context;
        const limitsByQueue = new Map<string, QueueLimits | undefined>();
        return printList(context, columnsOf(limitsByQueue), options, async (paging) => {
          const page = await client.overrides.list({
            queue: options.queue,
            limitKey: options.limitKey,
            ...paging,
          });
          for (const { queue, limits } of output.isJson ? [] : page.items)
            if (limits !== null && limits.until !== null && !limitsByQueue.has(queue))
              limitsByQueue.set(queue, await readLimits(client, queue));
          return page;
        });
      }),
    );
  addPause(overrides);
  addLimit(overrides);
  for (const [name, method, part, description] of endingCommands)
    keyCommand(overrides, name, description)
      .option('--reason <text>', 'the reason, for the audit log')
      .action(
        withContext(async ({ client, output }, queue: string, key: string, { reason }: TermsOptions) => {
          const before = await ifReadable(client.overrides.list({ queue, limitKey: key }));
          const override = await client.overrides[method](queue, key, { reason });
          await output.result(override, sentenceOf(override));
          // Spool accepts any key, so a misspelt one would look like a success.
          if (before?.items.every((one) => one[part] === null) === true)
            output.note(
              `Nothing changed: the key had no ${part}. See: spool queues overrides list --queue ${queue}`,
            );
        }),
      );
};
