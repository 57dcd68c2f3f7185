import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { SpoolClient, SpoolConnectionError } from '@spool/client';
import type { Command } from 'commander';
import { CommandError, exitCodes, interruption, messageOf, usageError } from './errors.js';
import { Output } from './terminal.js';

interface GlobalOptions {
  readonly url?: string;
  readonly apiKeyFile?: string;
  readonly json?: true;
}

type Environment = Readonly<Record<string, string | undefined>>;

interface Credentials {
  readonly url: string;
  readonly apiKey: string;
}

const defaultUrl = 'http://127.0.0.1:3000';
const withoutSlash = (url: string): string => url.replace(/\/+$/, '');

/** Reads a file that the command line names. Throws a usage error if it cannot be read. */
export const readTextFile = (file: string): Promise<string> =>
  readFile(file, 'utf8').catch((error: unknown) => {
    throw usageError(`${file} cannot be read: ${messageOf(error)}`);
  });

const isCredentials = (value: unknown): value is Credentials =>
  typeof value === 'object' &&
  value !== null &&
  'url' in value &&
  typeof value.url === 'string' &&
  'apiKey' in value &&
  typeof value.apiKey === 'string';

/** The credentials that the first start wrote into the data directory; null if there are none. */
const readFirstCredentials = async (environment: Environment): Promise<Credentials | null> => {
  const file = path.join(environment['SPOOL_DATA_DIR'] ?? '.data', 'first-credentials.json');
  try {
    const parsed: unknown = JSON.parse(await readFile(file, 'utf8'));
    return isCredentials(parsed) ? parsed : null;
  } catch {
    return null;
  }
};

const checkUrl = (url: string): string => {
  const parsed = URL.canParse(url) ? new URL(url) : null;
  if (parsed === null || !/^https?:$/.test(parsed.protocol))
    throw usageError(`"${url}" is no address of Spool: give one such as ${defaultUrl}.`);
  return withoutSlash(url);
};

/**
 * Finds the address and the key. Options precede the environment, which precedes the first credentials. Their key is
 * sent to their own address only.
 */
const readSettings = async (options: GlobalOptions, environment: Environment) => {
  const first = await readFirstCredentials(environment);
  const url = checkUrl(options.url ?? environment['SPOOL_URL'] ?? first?.url ?? defaultUrl);
  if (options.apiKeyFile !== undefined)
    return { url, apiKey: (await readTextFile(options.apiKeyFile)).trim() };
  const firstKey = first !== null && withoutSlash(first.url) === url ? first.apiKey : undefined;
  return { url, apiKey: environment['SPOOL_API_KEY'] ?? firstKey };
};

/** The context of a running command. */
export interface CommandContext {
  readonly client: SpoolClient;
  readonly url: string;
  readonly output: Output;
  /** Fires on Ctrl-C. */
  readonly signal: AbortSignal;
}

/** Makes the action of a command from a function of a context, the arguments and the options. */
export const withContext =
  <Given extends readonly unknown[]>(run: (context: CommandContext, ...given: Given) => Promise<void>) =>
  async (...given: readonly [...Given, Command]): Promise<void> => {
    // Commander passes the arguments, the options and, last, the command.
    const command = given.at(-1) as Command;
    const options = command.optsWithGlobals<GlobalOptions>();
    const { url, apiKey } = await readSettings(options, process.env);
    // A person waits for the command: an enqueue gives up as early as a read.
    const client = new SpoolClient({ url, apiKey, retry: { retries: 4 } });
    const output = new Output(options.json === true);
    try {
      const context = { client, url, output, signal: interruption.signal };
      // To TypeScript, a slice of a tuple is an array.
      await run(context, ...(given.slice(0, -1) as unknown as Given));
    } catch (error) {
      if (!(error instanceof SpoolConnectionError)) throw error;
      const message = `Spool cannot be reached at ${url}. Does it run there?`;
      throw new CommandError(message, exitCodes.unreachable);
    }
  };
