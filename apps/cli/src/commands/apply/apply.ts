import { counted } from '@spool/contracts';
import type { Command } from 'commander';
import { readAll, subcommand } from '../../arguments.js';
import { whenAllowed, withContext, type CommandContext } from '../../context.js';
import { CommandError, endedEarly, isOutcomeUnknown } from '../../errors.js';
import { readTextFile } from '../../input/text.js';
import { type ConfirmOptions } from '../../terminal.js';
import { ApplyCheck, unchanged } from './apply-check.js';
import { ApplyFile } from './apply-file.js';
import { linesOf, type Step } from './changes.js';
import { QueueApply, readQueues } from '../queues/queues-apply.js';
import { ScheduleApply } from '../schedules/schedules-apply.js';
import { readSchedules } from '../schedules/schedules-file.js';

interface ApplyOptions extends ConfirmOptions {
  readonly prune?: true;
  readonly dryRun?: true;
}

/** The steps that give Spool what the file has, in their order. Throws a usage error with every issue. */
const planSteps = async (context: CommandContext, file: ApplyFile, prune: boolean): Promise<Step[]> => {
  const { client } = context;
  const [wantedQueues, wantedSchedules] = [readQueues(file), readSchedules(file)];
  const check = new ApplyCheck(context);
  for (const warning of file.warnings) check.warn(warning);
  check.issues.push(...file.issues);
  check.refuseAny();
  const currentQueues = await readAll((paging) => whenAllowed(context, () => client.queues.list(paging)));
  const currentSchedules = await readAll((paging) =>
    whenAllowed(context, () => client.schedules.list(paging)),
  );
  // A section that the file lacks is not the file's to prune.
  const queues = new QueueApply(context, wantedQueues, currentQueues, prune && file.has('queues'));
  const schedules = new ScheduleApply(context, check, currentSchedules, queues.result);
  const steps = [
    ...(await queues.planPuts(check)),
    ...(await schedules.plan(wantedSchedules, prune && file.has('schedules'))),
    ...(await queues.planDeletions(check)),
  ];
  check.refuseAny();
  return steps;
};

/** Throws a CommandError that says how far it came. */
const runSteps = async (context: CommandContext, steps: readonly Step[]): Promise<void> => {
  const { signal, output } = context;
  const { ending } = output.terminal;
  const all = counted(steps.length, 'change');
  for (const [index, { kind, name, run }] of steps.entries()) {
    const describe = (state: string): string =>
      `Applied: ${index} of ${all}. The change of ${kind} ${name} ${state}. Apply the file again to continue.`;
    ending.describe = () => describe('may have been applied');
    await whenAllowed(context, run).catch((error: unknown) => {
      const state = isOutcomeUnknown(error) ? 'may have been applied' : 'was not applied';
      throw endedEarly(error === signal.reason ? null : error, describe(state));
    });
  }
  ending.describe = () => `Applied: ${all}. The whole file is done.`;
};

const applying =
  (sections: readonly ('queues' | 'schedules')[]) =>
  async (context: CommandContext, path: string, options: ApplyOptions): Promise<void> => {
    const { output, signal } = context;
    output.terminal.ending.describe = () => unchanged;
    const file = new ApplyFile(await readTextFile(path), path, sections, output.terminal.environment);
    const steps = await planSteps(context, file, options.prune === true).catch((error: unknown) => {
      throw error instanceof CommandError
        ? error
        : endedEarly(error === signal.reason ? null : error, unchanged);
    });
    const namesKinds = sections.length > 1;
    for (const step of steps)
      for (const line of linesOf(step, namesKinds ? `${step.kind} ${step.name}` : step.name))
        output.note(line);
    const isDryRun = options.dryRun === true;
    const all = counted(steps.length, 'change');
    if (steps.length > 0 && !isDryRun) {
      await output.confirm(`Apply ${all}?`, options);
      await runSteps(context, steps);
    }
    const changes = steps.map(({ kind, name, change, settings }) => ({
      ...(namesKinds && { kind }),
      name,
      change,
      settings,
    }));
    await output.result(
      { changes, applied: !isDryRun },
      `${all} ${isDryRun ? 'would be applied' : 'applied'}.`,
    );
  };

const scheduleExample = [
  '  schedules:',
  '    nightly-report:',
  '      queue: reports',
  '      task: { type: report, payload: { format: pdf } }',
  "      specs: [{ cron: '30 2 * * *', timeZone: Europe/Berlin }]",
];

const help = `
The command first asks Spool to validate every change. It then prints the
differences, and asks for confirmation. For a new queue or schedule, it prints
the settings that differ from the defaults. Secrets and the payload of a new
schedule appear as (given). A dry run needs only the scope read.

A setting that the file leaves out is reset to its default. However, a paused
schedule stays paused, and a push queue keeps its secrets. If someone else
changes a queue or schedule while the command runs, Spool refuses your change.

--prune applies to every queue that your API key may access, including the
queues of other teams. It deletes queues only if the file has a queues section,
and schedules only if the file has a schedules section.`;

const fileHelp = `
The file:
  The file is one YAML or JSON document in UTF-8, without duplicate keys. JSON
  cannot have comments or trailing commas. YAML can use anchors and merge keys.
  Define anchors under a top-level key that begins with x-, which is ignored.
  Without quotes, YAML reads Orders #1 as Orders, and 1.10 as 1.1. The command
  warns about such values. It shows the first 100 issues and 100 warnings.

  A setting can be a duration such as 30s instead of milliseconds, a number
  instead of a string, a count as a string, or one tag instead of a list. Values
  inside a payload are never converted, but 19.90 becomes 19.9 unless the
  schedule has exactNumbers: true next to its task.

Secrets of push queues:
  Only the form { env: NAME } reads a variable. The command refuses \${NAME},
  except in single quotes or in a payload. Without single quotes, it also
  refuses a new secret that is only $NAME or $(NAME) in capitals, alone or after
  Bearer. A push block without headers keeps the stored headers, and headers: {}
  removes them.

  Without the scope admin for every queue, the command shows each secret as a
  change, and cannot check in advance whether a push URL is allowed. If your key
  is limited to some queues, Spool refuses a file with secrets. Write (hidden)
  instead, to keep the stored secrets.

Limits:
  A file can have 16 MiB and 500,000 lines, which is room for 5,000 schedules of
  40 lines each. One queue or schedule can have 10,000 values outside its
  payload. Split a larger installation into several files, and apply those
  without --prune.

A newer Spool:
  The command refuses to change a queue or a schedule that has a setting or a
  value that it does not know. Upgrade the command.`;

const withOptions = (command: Command, example: readonly string[]): Command =>
  command
    .option('--dry-run', 'show the differences, and change nothing')
    .option('-y, --yes', 'do not ask for confirmation')
    .addHelpText('after', help)
    .addHelpText('after', ['\nExample of a file, with the settings of the REST API:', ...example].join('\n'));

/** `spool apply` */
export const addApply = (program: Command): void => {
  const command = subcommand(
    program,
    'apply <file>',
    'Create and change queues and schedules to match a YAML file',
  ).option(
    '--prune',
    'delete the schedules and empty queues that are missing from their section of the file',
  );
  withOptions(command, ['  queues:', '    reports: { maxAttempts: 3 }', ...scheduleExample])
    .addHelpText('after', fileHelp)
    .action(withContext(applying(['queues', 'schedules'])));
};

/** `spool schedules apply` */
export const addScheduleApply = (schedules: Command): void => {
  const command = subcommand(
    schedules,
    'apply <file>',
    'Create and change schedules to match a YAML file',
  ).option(
    '--prune',
    'delete the schedules that are not in the file, in every queue that the API key may access',
  );
  withOptions(command, scheduleExample)
    .addHelpText('after', '\nspool apply --help has the rules and the limits of the file.')
    .action(withContext(applying(['schedules'])));
};
