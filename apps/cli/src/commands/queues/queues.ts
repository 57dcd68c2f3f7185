import { counted, type QueueConfiguration, type QueuePatch } from '@spool/contracts';
import type { Command } from 'commander';
import { listCommand, printList, subcommand, type PagingOptions } from '../../arguments.js';
import { withContext } from '../../context.js';
import { type ConfirmOptions } from '../../terminal.js';
import { addPurge } from '../operations/bulk.js';
import { ifReadable } from '../operations/side-effects.js';
import { addPush } from './push.js';
import { addBreaker } from './queues-breaker.js';
import { type QueueOptions, withQueueOptions, configure } from './queues-options.js';
import { addOverrides } from './queues-overrides.js';
import { queueColumns, readActivity, readPausedKeys, showBacklog, showQueue } from './queues-show.js';

const addReadCommands = (queues: Command): void => {
  listCommand(queues, 'list', 'List the queues with their task counts').action(
    withContext(async (context, options: PagingOptions) =>
      printList(
        context,
        queueColumns(context.output.columns, await readPausedKeys(context)),
        options,
        (paging) => context.client.queues.list(paging),
      ),
    ),
  );
  subcommand(queues, 'show <queue>', 'Show the task counts and the configuration of a queue').action(
    withContext(async (context, name: string) =>
      showQueue(context, await context.client.queues.get(name), await readActivity(context, name)),
    ),
  );
  subcommand(queues, 'backlog <queue>', 'Show the limit keys with the most enqueued tasks').action(
    withContext(showBacklog),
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
        // Without any setting, `put` would keep an existing queue, so this names one default.
        const put = (configuration: QueuePatch) =>
          context.client.queues.put(
            name,
            { lookahead: 0, ...(configuration as Partial<QueueConfiguration>) },
            condition,
          );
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
      withContext(async ({ client, output }, name: string, options: { readonly reason?: string }) => {
        const before = await ifReadable(client.queues.get(name));
        // A second pause replaces the reason of the first, even with none.
        const reason = options.reason ?? before?.pauseReason ?? undefined;
        await output.result(await client.queues.pause(name, { reason }), `${name} is paused.`);
        if (before?.paused === true)
          output.note(
            `It was already paused${before.pauseReason === null ? '' : ` (${before.pauseReason})`}.`,
          );
      }),
    );
  subcommand(queues, 'resume <queue>', 'Resume a queue').action(
    withContext(async (context, name: string) => {
      const { client, output } = context;
      const before = await ifReadable(client.queues.get(name));
      const sentence = before?.paused === false ? `${name} was not paused.` : `${name} is resumed.`;
      await output.result(await client.queues.resume(name), sentence);
      const keys = (await ifReadable(readPausedKeys(context, name))) ?? [];
      if (keys.length > 0)
        output.note(
          `It still has ${counted(keys.length, 'paused key')}: spool queues overrides list --queue ${name}`,
        );
    }),
  );
  subcommand(queues, 'delete <queue>', 'Delete a queue that has no waiting, running or dead tasks')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, name: string, options: ConfirmOptions) => {
        await output.confirm(
          `Delete the queue ${name}, with its finished tasks and any holds of its own threads?`,
          options,
        );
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
  addOverrides(queues);
  addPurge(queues);
  addBreaker(queues);
  addPush(queues);
};
