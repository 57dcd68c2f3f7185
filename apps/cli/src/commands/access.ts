import {
  type ApiKey,
  auditAction,
  type AuditAction,
  auditedTaskOf,
  type AuditEntry,
  auditTargetName,
  describeActor,
  isObject,
  type Operator,
  permission,
  type Permission,
  role,
  type Role,
} from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  durationArgument,
  listCommand,
  printList,
  readAll,
  subcommand,
  timeArgument,
  type PagingOptions,
} from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { CommandError, exitCodes } from '../errors.js';
import { readTextFile } from '../input/text.js';
import { formatTime, type Column, type ConfirmOptions } from '../terminal.js';

const keyColumns: readonly Column<ApiKey>[] = [
  { title: 'ID', value: ({ id }) => id },
  { title: 'NAME', value: ({ name }) => name },
  { title: 'SCOPES', value: ({ scopes }) => scopes.join(',') },
  { title: 'QUEUES', value: ({ queues }) => queues.join(',') },
  { title: 'CREATED', value: ({ createdAt }) => formatTime(createdAt) },
  { title: 'EXPIRES', value: ({ expiresAt }) => formatTime(expiresAt) },
  { title: 'OLD SECRET UNTIL', value: ({ previousSecretEndsAt }) => formatTime(previousSecretEndsAt) },
  { title: 'LAST USED', value: ({ lastUsedAt }) => formatTime(lastUsedAt) },
];

interface NewKeyOptions {
  readonly scope: Permission[];
  readonly queue?: string[];
  readonly expires?: string;
  readonly sharedThreads: boolean;
}

const addKeyCreation = (keys: Command): void => {
  subcommand(keys, 'create <name>', 'Create an API key, and print it once')
    .addOption(
      new Option('--scope <scopes...>', 'the permissions of the key')
        .choices(permission.options)
        .makeOptionMandatory(),
    )
    .option('--queue <patterns...>', 'limit it to these queues; * matches any characters (default: all)')
    .option('--expires <time>', 'the time at which the key expires', timeArgument)
    .option('--no-shared-threads', 'forbid the key to use threads that span queues')
    .addHelpText(
      'after',
      "\nExample:\n  spool keys create shop --scope enqueue read --queue 'shop-*' --expires +90d",
    )
    .action(
      withContext(async ({ client, output }, name: string, options: NewKeyOptions) => {
        const { scope, queue, expires, sharedThreads } = options;
        const key = { name, scopes: scope, queues: queue, expiresAt: expires, sharesThreads: sharedThreads };
        const created = await client.apiKeys.create(key);
        output.note('The key is shown only once:');
        await output.secret(
          created,
          created.key,
          `The key exists. Get a new secret: spool keys rotate ${created.id} --overlap 0`,
        );
      }),
    );
};

/** `spool keys …` */
export const addKeys = (program: Command): void => {
  const keys = program.command('keys').alias('key').description('Manage API keys');
  listCommand(keys, 'list', 'List API keys, without their secrets').action(
    withContext((context, options: PagingOptions) =>
      printList(context, keyColumns, options, (paging) => context.client.apiKeys.list(paging)),
    ),
  );
  addKeyCreation(keys);
  subcommand(
    keys,
    'rotate <id>',
    'Give an API key a new secret, and print it once; the old secret stays valid for the time of --overlap',
  )
    .option('--overlap <duration>', 'how long the old secret works; 0 ends it at once', durationArgument)
    .action(
      withContext(async ({ client, output }, id: string, { overlap }: { readonly overlap?: number }) => {
        const rotated = await client.apiKeys.rotate(id, { overlapMs: overlap });
        output.note('The key is shown only once:');
        await output.secret(
          rotated,
          rotated.key,
          `The key is rotated, and its new secret is lost. Get another: spool keys rotate ${id}`,
        );
      }),
    );
  subcommand(keys, 'revoke <id>', 'Revoke an API key; every replica refuses the key within a second')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, id: string, options: ConfirmOptions) => {
        await output.confirm(`Revoke the key ${id}? Its calls are refused from then on.`, options);
        await client.apiKeys.delete(id);
        await output.result({ id, revoked: true }, `The key ${id} is revoked.`);
      }),
    );
};

const operatorColumns: readonly Column<Operator>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'NAME', value: ({ username }) => username },
  { title: 'ROLE', value: (operator) => operator.role },
  { title: 'QUEUES', value: ({ queues }) => queues.join(',') },
  { title: 'SOURCE', value: ({ source }) => source },
  { title: 'ENABLED', value: ({ enabled }) => (enabled ? 'yes' : 'no') },
  { title: 'CREATED', value: ({ createdAt }) => formatTime(createdAt) },
  { title: 'LAST SIGNED IN', value: ({ lastSignedInAt }) => formatTime(lastSignedInAt) },
];

interface OperatorOptions {
  readonly role?: Role;
  readonly queues?: string[];
  readonly passwordFile?: string;
}

const withOperatorOptions = (command: Command): Command =>
  command
    .addOption(
      new Option(
        '--role <role>',
        'a viewer may read, an operator may also intervene, an admin may do everything',
      ).choices(role.options),
    )
    .option('--queues <patterns...>', 'limit the operator to these queues; * matches any characters')
    .option('--password-file <file>', 'a file that contains the password');

/** The changes that the options name. A password is read from a file: other users can see arguments. */
const changesOf = async ({ role: newRole, queues, passwordFile }: OperatorOptions) => {
  const text = passwordFile === undefined ? undefined : await readTextFile(passwordFile);
  return { role: newRole, queues, password: text?.replace(/[\r\n]+$/, '') };
};

const findByName = async ({ client }: CommandContext, username: string): Promise<Operator> => {
  const operators = await readAll((paging) => client.operators.list(paging));
  const found = operators.find((operator) => operator.username === username);
  if (found !== undefined) return found;
  throw new CommandError(
    `There is no operator "${username}": spool operators lists them.`,
    exitCodes.refused,
  );
};

const addOperatorChanges = (operators: Command): void => {
  withOperatorOptions(
    subcommand(operators, 'create <name>', 'Create an operator who signs in with a password'),
  )
    .addHelpText(
      'after',
      '\nThe default role is viewer. Without --password-file a password is generated and shown once.',
    )
    .action(
      withContext(async ({ client, output }, username: string, options: OperatorOptions) => {
        const changes = await changesOf(options);
        const operator = { ...changes, username, role: changes.role ?? 'viewer' };
        const created = await client.operators.create(operator);
        const { password } = created;
        if (password === undefined) return await output.result(created, `${username} may sign in.`);
        output.note('The password is shown only once:');
        await output.secret(
          created,
          password,
          `The operator exists. Set a password: spool operators set ${username} --password-file <file>`,
        );
      }),
    );
  withOperatorOptions(
    subcommand(operators, 'set <name>', 'Change an operator’s role, queues or password'),
  ).action(
    withContext(async (context, username: string, options: OperatorOptions) => {
      const { id } = await findByName(context, username);
      const changed = await context.client.operators.update(id, await changesOf(options));
      await context.output.result(changed, `${username} is changed.`);
    }),
  );
  for (const [name, enabled, description] of [
    ['disable', false, 'Disable an operator, and sign the operator out'],
    ['enable', true, 'Allow a disabled operator to sign in again'],
  ] as const) {
    operators
      .command(`${name} <name>`)
      .description(description)
      .action(
        withContext(async (context, username: string) => {
          const { id } = await findByName(context, username);
          const changed = await context.client.operators.update(id, { enabled });
          await context.output.result(changed, `${username} ${enabled ? 'may' : 'may not'} sign in.`);
        }),
      );
  }
};

/** `spool operators …` */
export const addOperators = (program: Command): void => {
  const operators = program.command('operators').alias('operator').description('Manage operators');
  listCommand(operators, 'list', 'List operators by name').action(
    withContext((context, options: PagingOptions) =>
      printList(context, operatorColumns, options, (paging) => context.client.operators.list(paging)),
    ),
  );
  addOperatorChanges(operators);
  subcommand(operators, 'delete <name>', 'Delete an operator, and sign the operator out')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async (context, username: string, options: ConfirmOptions) => {
        const { id } = await findByName(context, username);
        await context.output.confirm(`Delete the operator ${username}?`, options);
        await context.client.operators.delete(id);
        await context.output.result({ id, username, deleted: true }, `${username} is deleted.`);
      }),
    );
};

/** The target of a change of one limit key is its queue, which has its own column. */
const describeTarget = (entry: AuditEntry): string => {
  const { action, target, after } = entry;
  const limitKey = action.startsWith('limit-key.') && isObject(after) ? after['limitKey'] : undefined;
  if (typeof limitKey === 'string') return `limit key ${limitKey}`;
  const taskId = auditedTaskOf(entry);
  if (taskId !== null) return `task ${taskId}, operation ${target.id}`;
  return target.id === null ? target.type : `${target.type} ${auditTargetName(entry)}`;
};

const auditColumns: readonly Column<AuditEntry>[] = [
  { title: 'AT', value: ({ at }) => formatTime(at) },
  { title: 'WHO', value: ({ actor }) => describeActor(actor) },
  { title: 'DID', value: ({ action }) => action },
  { title: 'TO', value: describeTarget },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'REASON', value: ({ reason }) => reason },
  { title: 'FROM', value: ({ address }) => address },
];

interface AuditOptions extends PagingOptions {
  readonly actor?: string;
  readonly action?: AuditAction;
  readonly target?: string;
  readonly from?: string;
  readonly to?: string;
}

/** `spool audit` */
export const addAudit = (program: Command): void => {
  listCommand(program, 'audit', 'List the audit log, newest first; --json includes the changes of each entry')
    .option('--actor <actor>', 'only entries of this actor: a name, operator:NAME, key:ID or system')
    .addOption(
      new Option(
        '--action <action>',
        'with exactly this action; the console saves with queue.put and schedule.put',
      ).choices(auditAction.options),
    )
    .option('--target <target>', 'with this whole name or id, such as orders, queue:orders or task:4812')
    .option('--from <time>', 'at this time or later', timeArgument)
    .option('--to <time>', 'before this time', timeArgument)
    .action(
      withContext((context, options: AuditOptions) => {
        const { actor, action, target, from, to } = options;
        const query = { actor, action, target, from, to };
        return printList(context, auditColumns, options, (paging) =>
          context.client.audit.list({ ...query, ...paging }),
        );
      }),
    );
};
