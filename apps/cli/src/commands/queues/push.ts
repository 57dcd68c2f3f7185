import { SpoolProblem } from '@spool/client';
import { hasUnexpandedVariable, type PushSecret, type Queue } from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  durationArgument,
  exactNumbersOption,
  jsonArgument,
  listOption,
  subcommand,
  wholeNumberArgument,
  withKeptNumbers,
} from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { CommandError, exitCodes, usageError } from '../../errors.js';
import { numbersKeptBy, type NumberOptions } from '../../exact-numbers.js';
import { unexpandedIssue } from '../../input/settings.js';
import { decode, fileError, unreadableFile } from '../../input/text.js';
import { formatDuration, formatError, formatTime, type ConfirmOptions, type Detail } from '../../terminal.js';
import { openSource } from '../enqueue/enqueue-input.js';

interface PushOptions {
  readonly to?: string;
  readonly toFile?: string;
  readonly secretFile?: string;
  readonly timeout?: number;
  readonly grace?: number;
  readonly concurrency?: number;
  readonly header?: string[];
  readonly headerFile?: string;
  readonly removeHeader?: string[];
}

/** The push of a queue as lines of a detail view; none without one. */
export const pushDetails = ({ push }: Queue): Detail[] =>
  push
    ? [
        ['pushes to', push.url],
        ['  timeout', formatDuration(push.timeoutMs)],
        ['  grace', formatDuration(push.graceMs)],
        ['  concurrency', `${push.concurrency} per replica`],
        ['  headers', Object.keys(push.headers ?? {}).join(', ')],
      ]
    : [];

const maxFileCharacters = 128 * 1024;

/** The lines of a file, or of standard input for `-`, that are not empty. Throws a usage error without any. */
const readLines = async ({ output }: CommandContext, file: string) => {
  const name = file === '-' ? 'standard input' : file;
  const { bytes } = await openSource(file, output.terminal);
  let whole = '';
  try {
    for await (const part of decode(bytes)) {
      whole += part;
      if (whole.length > maxFileCharacters) throw new Error('it is larger than 128 KiB.');
    }
  } catch (error) {
    throw output.terminal.signal.aborted ? error : unreadableFile(name, error);
  }
  const lines = whole.split(/\r\n?|\n/).flatMap((text, index) => {
    const refuse = (issue: string) => fileError(name, index + 1, issue);
    if (hasUnexpandedVariable(text)) throw refuse(unexpandedIssue);
    return text.trim() === '' ? [] : { text: text.trim(), refuse };
  });
  if (lines.length === 0) throw usageError(`${name} is empty.`);
  return lines;
};

const readValue = async (
  context: CommandContext,
  file: string | undefined,
  what: string,
): Promise<string | undefined> => {
  if (file === undefined) return undefined;
  const [first, second] = await readLines(context, file);
  if (second !== undefined) throw second.refuse(`The file must contain only the ${what}, on one line.`);
  return first?.text;
};

/** No message repeats a header's value, which can be a secret. */
const readHeaders = async (context: CommandContext, { header = [], headerFile }: PushOptions) => {
  const lines = [
    ...(headerFile === undefined ? [] : await readLines(context, headerFile)),
    ...header.map((text) => ({ text, refuse: (issue: string) => usageError(`--header: ${issue}`) })),
  ];
  const headers = new Map<string, string>();
  for (const { text, refuse } of lines) {
    const colon = text.indexOf(':');
    if (colon === -1) throw refuse('Write a header as its name, a colon and its value.');
    const name = text.slice(0, colon).trim();
    if (headers.has(name)) throw refuse(`"${name}" is given twice.`);
    headers.set(name, text.slice(colon + 1).trim());
  }
  return headers;
};

/** The names of the stored headers; null for a key that may change a queue but not read it. */
const storedHeaderNames = async ({ client }: CommandContext, queue: string): Promise<string[] | null> => {
  try {
    return Object.keys((await client.queues.get(queue)).push?.headers ?? {});
  } catch (error) {
    if (error instanceof SpoolProblem && error.code === 'forbidden') return null;
    throw error;
  }
};

/** A patch matches names exactly, and HTTP ignores their case. So the stored spelling of each name is removed. */
const headersPatchOf = async (context: CommandContext, queue: string, options: PushOptions) => {
  const { removeHeader = [] } = options;
  const given = await readHeaders(context, options);
  if (given.size + removeHeader.length === 0) return undefined;
  const stored = (await storedHeaderNames(context, queue)) ?? removeHeader;
  const storedAs = (name: string) => stored.filter((other) => other.toLowerCase() === name.toLowerCase());
  const unknown = removeHeader.find((name) => storedAs(name).length === 0);
  if (unknown !== undefined) throw usageError(`${queue} has no header "${unknown}".`);
  const removed = [...removeHeader, ...given.keys()].flatMap(storedAs);
  return Object.fromEntries<string | null>([...removed.map((name) => [name, null] as const), ...given]);
};

const setPush = async (context: CommandContext, name: string, options: PushOptions): Promise<void> => {
  const { client, output } = context;
  if ([options.toFile, options.secretFile, options.headerFile].filter((file) => file === '-').length > 1)
    throw usageError('Only one of --to-file, --secret-file and --header-file can read standard input.');
  const push = {
    url: options.to ?? (await readValue(context, options.toFile, 'address')),
    secret: await readValue(context, options.secretFile, 'secret'),
    timeoutMs: options.timeout,
    graceMs: options.grace,
    concurrency: options.concurrency,
    headers: await headersPatchOf(context, name, options),
  };
  const queue = await client.queues.patch(name, { push }).catch((error: unknown) => {
    const lacksUrl =
      error instanceof SpoolProblem &&
      error.errors.some(({ path, message }) => path === '/push/url' && !message.includes('decrypted'));
    throw lacksUrl && push.url === undefined
      ? usageError(`${name} does not push yet: give its address with --to or --to-file.`)
      : error;
  });
  await (output.isJson ? output.document(queue) : output.details([['queue', name], ...pushDetails(queue)]));
};

const setExamples = `
Settings and headers that you leave out are kept. Other users of a machine can
see arguments, so give secrets in a file. Without --secret-file a new push gets
a random secret, which its receiver does not have yet.

Examples:
  echo "whsec_$(openssl rand -base64 32)" > secret.txt
  spool queues push set orders --to https://shop.example/tasks --secret-file secret.txt
  echo "Authorization: Bearer $TOKEN" | spool queues push set orders --header-file -`;

const addSetCommand = (push: Command): void => {
  subcommand(push, 'set <queue>', 'Turn on push delivery for a queue, or change its push settings')
    .option('--to <url>', 'the URL to which Spool posts tasks')
    .addOption(
      new Option('--to-file <file>', 'a file with that address; - is standard input').conflicts('to'),
    )
    .option('--secret-file <file>', 'a file with the signing secret; - is standard input')
    .option('--timeout <duration>', 'how long Spool waits for the response to a request', durationArgument)
    .option(
      '--grace <duration>',
      'after a request without a response, how long the thread waits in case the handler still runs',
      durationArgument,
    )
    .option(
      '--concurrency <number>',
      'the max number of concurrent requests per replica',
      wholeNumberArgument,
    )
    .addOption(listOption('--header <header>', 'a header to send, such as "X-Shop: 7"; can be repeated'))
    .option('--header-file <file>', 'a file with one header per line; - is standard input')
    .addOption(listOption('--remove-header <name>', 'remove a header; can be repeated'))
    .addHelpText('after', setExamples)
    .action(withContext(setPush));
};

/** `command` prints the secret again. */
export const printSigningSecret = async (
  { output }: CommandContext,
  command: string,
  found: PushSecret,
): Promise<void> => {
  await output.secret(found, found.secret, `Read it with: ${command}`);
  if (found.previousUntil !== null)
    output.note(`Spool also signs with the previous secret until ${formatTime(found.previousUntil)}.`);
};

const printSecret = (context: CommandContext, name: string, found: PushSecret): Promise<void> =>
  printSigningSecret(context, `spool queues push secret ${name}`, found);

const addSecretCommands = (push: Command): void => {
  subcommand(push, 'secret <queue>', 'Print the secret that signs push requests').action(
    withContext(async (context, name: string) =>
      printSecret(context, name, await context.client.queues.pushSecret(name)),
    ),
  );
  subcommand(
    push,
    'rotate <queue>',
    'Replace the signing secret of a push queue; Spool signs with both secrets for a day',
  )
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async (context, name: string, options: ConfirmOptions) => {
        await context.output.confirm(
          `Rotate the secret of ${name}? The receiver must switch to the new secret within a day.`,
          options,
        );
        await printSecret(context, name, await context.client.queues.rotatePushSecret(name));
      }),
    );
};

const testPush = async (
  { client, output }: CommandContext,
  name: string,
  options: NumberOptions & { readonly payload?: unknown },
): Promise<void> => {
  const payload = withKeptNumbers('--payload', options.payload, numbersKeptBy(options));
  const test = await client.queues.testPush(name, { payload });
  const { delivered, status, body, error, durationMs } = test;
  if (output.isJson) await output.document(test);
  else
    await output.details([
      ['delivered', delivered ? 'yes' : 'no'],
      ['status', status],
      ['took', `${durationMs}ms`],
      ['body', body],
      ['error', status === null && error !== null ? formatError(error.type, error.message) : null],
    ]);
  if (!delivered) throw new CommandError('The test request was not delivered.', exitCodes.refused);
};

/** `spool queues push …` */
export const addPush = (queues: Command): void => {
  const push = subcommand(queues, 'push', 'Deliver the tasks of a queue as HTTP requests');
  addSetCommand(push);
  addSecretCommands(push);
  subcommand(push, 'test <queue>', 'Send a test push request; exit with 1 unless the response is 2xx')
    .option('--payload <json>', 'the payload of its task', jsonArgument)
    .addOption(exactNumbersOption())
    .action(withContext(testPush));
  subcommand(push, 'remove <queue>', 'Turn off push delivery; the tasks then wait for a worker')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, name: string, options: ConfirmOptions) => {
        await output.confirm(
          `Turn off push delivery for ${name}, and delete its headers and its secret?`,
          options,
        );
        await output.result(await client.queues.patch(name, { push: null }), `${name} does not push.`);
      }),
    );
};
