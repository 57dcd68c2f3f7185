import type { Queue } from '@spool/contracts';
import type { Command } from 'commander';
import {
  durationArgument,
  numberArgument,
  listOption,
  subcommand,
  wholeNumberArgument,
} from '../../arguments.js';
import { withContext } from '../../context.js';
import { formatDuration, formatTime } from '../../terminal.js';
import { ifReadable } from '../operations/side-effects.js';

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
export const describeBreakerStatus = ({ breakerStatus }: Queue): string | null => {
  if (breakerStatus === undefined) return null;
  const { state, since, reason, nextProbeAt, rampUntil } = breakerStatus;
  if (state === 'closed')
    return rampUntil === null ? 'closed' : `closed, ramps up until ${formatTime(rampUntil)}`;
  return `open since ${formatTime(since)}${reason === null ? '' : ` (${reason})`}, next probe at ${formatTime(nextProbeAt)}`;
};

/** Describes the settings of a queue's breaker. */
export const describeBreaker = ({ breaker }: Queue): string => {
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
    .addOption(listOption('--error-type <type>', 'only this error type is a failure; can be repeated'))
    .option('--any-error-type', 'every error type is a failure')
    .addHelpText(
      'after',
      '\nExample:\n  spool queues breaker set orders --error-type TimeoutError --ramp 30s',
    )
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
export const addBreaker = (queues: Command): void => {
  const breaker = subcommand(queues, 'breaker', 'Configure, open and close the breaker of a queue');
  addBreakerSetCommand(breaker);
  for (const [verb, description] of breakerCommands)
    subcommand(breaker, `${verb} <queue>`, description)
      .option('--reason <text>', 'the reason, which everybody can read')
      .action(
        withContext(async ({ client, output }, name: string, options: { readonly reason?: string }) => {
          const before = await ifReadable(client.queues.get(name));
          const queue = await client.queues[`${verb}Breaker`](name, options);
          await output.result(
            queue,
            `The breaker of ${name} is ${describeBreakerStatus(queue) ?? 'removed'}.`,
          );
          const state = before?.breakerStatus?.state;
          if (state !== undefined && state === queue.breakerStatus?.state)
            output.note(`It was already ${state}.`);
        }),
      );
  subcommand(breaker, 'remove <queue>', 'Remove the breaker of a queue').action(
    withContext(async ({ client, output }, name: string) => {
      const before = await ifReadable(client.queues.get(name));
      const sentence =
        before?.breaker === null ? `Nothing changed: ${name} had no breaker.` : `${name} has no breaker.`;
      await output.result(await client.queues.patch(name, { breaker: null }), sentence);
    }),
  );
};
