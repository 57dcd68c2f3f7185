import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { SpoolClient, SpoolConnectionError } from '@spool/client';
import { Command } from 'commander';
import { CommandError, exitCodes, messageOf, usageError } from './errors.js';
import { Output, type Terminal } from './terminal.js';

/** An installation by name. It names the file of its key, so that no copy of a secret is made. */
export interface Profile {
  readonly name: string;
  readonly url: string;
  readonly apiKeyFile?: string | undefined;
  /** Whether it applies where no address and no profile is given. */
  readonly isDefault?: boolean | undefined;
}

const profilesFile = ({ environment }: Terminal): string =>
  path.join(environment['XDG_CONFIG_HOME'] || path.join(homedir(), '.config'), 'spool', 'profiles.json');

const isProfile = (value: unknown): value is Profile =>
  typeof value === 'object' &&
  value !== null &&
  ['name', 'url'].every((member) => typeof Reflect.get(value, member) === 'string') &&
  (!('apiKeyFile' in value) || typeof value.apiKeyFile === 'string');

/** The user's profiles. Throws a usage error for a corrupt file. */
export const readProfiles = async (terminal: Terminal): Promise<Profile[]> => {
  const file = profilesFile(terminal);
  if (!existsSync(file)) return [];
  try {
    const parsed: unknown = JSON.parse(await readFile(file, 'utf8'));
    if (Array.isArray(parsed) && parsed.every(isProfile)) return parsed;
    throw new Error('it is no list of objects with "name" and "url"');
  } catch (error) {
    throw usageError(`${file} cannot be read (${messageOf(error)}): correct or delete it.`);
  }
};

/** Replaces the user's profiles, whole or not at all. */
export const writeProfiles = async (terminal: Terminal, profiles: readonly Profile[]): Promise<void> => {
  const file = profilesFile(terminal);
  const draft = `${file}.${process.pid}`;
  await mkdir(path.dirname(file), { recursive: true });
  await writeFile(draft, `${JSON.stringify(profiles, null, 2)}\n`, { mode: 0o600 });
  await rename(draft, file);
};

/** The profile of a name. Throws a usage error where there is none. */
export const profileNamed = (profiles: readonly Profile[], name: string): Profile => {
  const profile = profiles.find((one) => one.name === name);
  if (profile === undefined) throw usageError(`There is no profile "${name}": spool profiles lists them.`);
  return profile;
};

/** The options that every command takes. */
export interface GlobalOptions {
  readonly profile?: string;
  readonly url?: string;
  readonly apiKeyFile?: string;
  readonly json?: true;
}

/** The root of all commands, for one run. */
export class Program extends Command {
  constructor(readonly terminal: Terminal) {
    super('spool');
  }
}

const terminalOf = (command: Command): Terminal => {
  if (command instanceof Program) return command.terminal;
  if (command.parent === null) throw new Error(`${command.name()} is no command of the program.`);
  return terminalOf(command.parent);
};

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
const readFirstCredentials = async ({ environment }: Terminal): Promise<Credentials | null> => {
  const file = path.join(environment['SPOOL_DATA_DIR'] ?? '.data', 'first-credentials.json');
  try {
    const parsed: unknown = JSON.parse(await readFile(file, 'utf8'));
    return isCredentials(parsed) ? parsed : null;
  } catch {
    return null;
  }
};

/** An address without its last slash. Throws a usage error for an invalid one. */
export const checkUrl = (url: string): string => {
  const parsed = URL.canParse(url) ? new URL(url) : null;
  if (parsed === null || !/^https?:$/.test(parsed.protocol))
    throw usageError(`"${url}" is no address of Spool: give one such as ${defaultUrl}.`);
  return withoutSlash(url);
};

/**
 * Finds the address and the key: from options, a named profile, the environment, the default profile, or the first
 * credentials, in this order. A stored key is sent to its own address only.
 */
export const readSettings = async (options: GlobalOptions, terminal: Terminal) => {
  const { environment } = terminal;
  const profiles = await readProfiles(terminal);
  const name = options.profile ?? environment['SPOOL_PROFILE'];
  const named = name === undefined ? undefined : profileNamed(profiles, name);
  const byDefault = profiles.find(({ isDefault }) => isDefault === true);
  const first = (await readFirstCredentials(terminal)) ?? undefined;
  const url = checkUrl(
    options.url ?? named?.url ?? environment['SPOOL_URL'] ?? byDefault?.url ?? first?.url ?? defaultUrl,
  );
  const ofThisUrl = <Stored extends { readonly url: string }>(stored: Stored | undefined) =>
    stored !== undefined && withoutSlash(stored.url) === url ? stored : undefined;
  const readKey = async (file: string | undefined) =>
    file === undefined ? undefined : (await readTextFile(file)).trim();
  const apiKey =
    (await readKey(options.apiKeyFile ?? ofThisUrl(named)?.apiKeyFile)) ??
    environment['SPOOL_API_KEY'] ??
    (await readKey(ofThisUrl(byDefault)?.apiKeyFile)) ??
    ofThisUrl(first)?.apiKey;
  return { url, apiKey };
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
    const terminal = terminalOf(command);
    const { url, apiKey } = await readSettings(options, terminal);
    // A person waits for the command: an enqueue gives up as early as a read.
    const client = new SpoolClient({ url, apiKey, retry: { retries: 4 } });
    const output = new Output(terminal, options.json === true);
    try {
      const context = { client, url, output, signal: terminal.signal };
      // To TypeScript, a slice of a tuple is an array.
      const values: readonly unknown[] = given.slice(0, -1);
      await run(context, ...(values as Given));
    } catch (error) {
      if (!(error instanceof SpoolConnectionError)) throw error;
      const message = `Spool cannot be reached at ${url}. Does it run there?`;
      throw new CommandError(message, exitCodes.unreachable);
    }
  };
