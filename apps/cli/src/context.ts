import { existsSync } from 'node:fs';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import {
  SpoolClient,
  SpoolConnectionError,
  SpoolProblem,
  SpoolTimeoutError,
  type CallMiddleware,
  type Logger,
} from '@spool/client';
import { isObject } from '@spool/contracts';
import { withSettingsFile } from '@spool/launcher/settings-file';
import { Command } from 'commander';
import {
  CommandError,
  endedEarly,
  exitCodes,
  isOutcomeUnknown,
  messageOf,
  reasonOf,
  usageError,
} from './errors.js';
import { parsingExactly } from './exact-numbers.js';
import { readJsonFile } from './input/json.js';
import { readTextFile } from './input/text.js';
import { resolveRelative, serverTimeOf } from './server-time.js';
import { Output, type Terminal } from './terminal.js';

/** The directory of the package, from the sources and from the bundle. */
export const packageRoot = new URL('..', import.meta.url);

/** An installation by name. It names the file of its key, so that no copy of a secret is made. */
export interface Profile {
  readonly name: string;
  readonly url: string;
  readonly apiKeyFile?: string | undefined;
  /** Whether it applies where no address and no profile is given. */
  readonly isDefault?: boolean | undefined;
}

/** The user of a container may have no home. */
const homeDirectory = (): string => {
  try {
    return homedir();
  } catch {
    return '/';
  }
};

const profilesFile = ({ environment }: Terminal): string =>
  path.join(
    environment['XDG_CONFIG_HOME'] || path.join(homeDirectory(), '.config'),
    'spool',
    'profiles.json',
  );

const isProfile = (value: unknown): value is Profile =>
  isObject(value) &&
  ['name', 'url'].every((member) => typeof value[member] === 'string') &&
  (!('apiKeyFile' in value) || typeof value['apiKeyFile'] === 'string');

/** The user's profiles. Throws a usage error for a corrupt file. */
export const readProfiles = async (terminal: Terminal): Promise<Profile[]> => {
  const file = profilesFile(terminal);
  if (!existsSync(file)) return [];
  const { value: parsed } = await readJsonFile(file).catch((error: unknown) => {
    throw usageError(`${messageOf(error)}\nCorrect or delete this file of profiles.`);
  });
  if (Array.isArray(parsed) && parsed.every(isProfile)) return parsed;
  throw usageError(`${file} is not a list of objects with "name" and "url": correct or delete it.`);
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
  readonly envFile?: string;
  readonly json?: true;
}

/** The environment with the settings of `--env-file` or `spool.env`. Throws a usage error for a wrong file. */
export const environmentOf = ({ envFile }: GlobalOptions, { environment }: Terminal): NodeJS.ProcessEnv => {
  try {
    return withSettingsFile(environment, { directory: process.cwd(), file: envFile });
  } catch (error) {
    throw usageError(messageOf(error));
  }
};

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

/** A key that no header can carry would look like a failed connection. */
const checkKey = (text: string, origin: string): string => {
  const key = text.trim();
  if (/^[!-~]*$/.test(key)) return key;
  throw usageError(`${origin} must contain only the API key, on one line.`);
};

/** Reads the API key of a file. Throws a usage error if the file has anything else. */
export const readKeyFile = async (file: string): Promise<string> => checkKey(await readTextFile(file), file);

const isCredentials = (value: unknown): value is Credentials =>
  isObject(value) && typeof value['url'] === 'string' && typeof value['apiKey'] === 'string';

/** The credentials that the first start wrote into the data directory; null if there are none. */
const readFirstCredentials = async (environment: NodeJS.ProcessEnv): Promise<Credentials | null> => {
  const file = path.join(environment['SPOOL_DATA_DIR'] ?? '.data', 'first-credentials.json');
  const { value: parsed } = await readJsonFile(file).catch(() => ({ value: null }));
  return isCredentials(parsed) ? parsed : null;
};

/** An address without its last slash. Throws a usage error for an invalid one. */
export const checkUrl = (url: string): string => {
  const parsed = URL.canParse(url) ? new URL(url) : null;
  if (parsed === null || !/^https?:$/.test(parsed.protocol))
    throw usageError(`"${url}" is not an http or https URL: give an address such as ${defaultUrl}.`);
  return withoutSlash(url);
};

/**
 * Finds the address and the key: from options, a named profile, the environment, the default profile, or the first
 * credentials, in this order. A stored key is sent to its own address only.
 */
export const readSettings = async (options: GlobalOptions, terminal: Terminal) => {
  const environment = environmentOf(options, terminal);
  const profiles = await readProfiles(terminal);
  const name = options.profile ?? (environment['SPOOL_PROFILE'] || undefined);
  const named = name === undefined ? undefined : profileNamed(profiles, name);
  const byDefault = profiles.find(({ isDefault }) => isDefault === true);
  const first = (await readFirstCredentials(environment)) ?? undefined;
  const url = checkUrl(
    options.url ?? named?.url ?? environment['SPOOL_URL'] ?? byDefault?.url ?? first?.url ?? defaultUrl,
  );
  const ofThisUrl = <Stored extends { readonly url: string }>(stored: Stored | undefined) =>
    stored !== undefined && withoutSlash(stored.url) === url ? stored : undefined;
  const readKey = async (file: string | undefined) =>
    file === undefined ? undefined : await readKeyFile(file);
  const variable = environment['SPOOL_API_KEY'];
  const apiKey =
    (await readKey(options.apiKeyFile ?? ofThisUrl(named)?.apiKeyFile)) ??
    (variable === undefined ? undefined : checkKey(variable, 'SPOOL_API_KEY')) ??
    (await readKey(environment['SPOOL_API_KEY_FILE'] || undefined)) ??
    (await readKey(ofThisUrl(byDefault)?.apiKeyFile)) ??
    ofThisUrl(first)?.apiKey;
  return { url, apiKey };
};

/** The context of a running command. */
export interface CommandContext {
  readonly client: SpoolClient;
  /** For calls whose responses have payloads that the command does not read. Keeping their numbers would parse each three times. */
  readonly plainClient: SpoolClient;
  /** A further client, whose calls pass a middleware. */
  readonly clientWith: (middleware: CallMiddleware) => SpoolClient;
  readonly url: string;
  /** The API key as Spool names it in holds and operations. */
  readonly callerName: string;
  readonly serverNowMs: () => Promise<number>;
  readonly output: Output;
  /** Fires on Ctrl-C. */
  readonly signal: AbortSignal;
}

/** A gateway may send `Retry-After: 0`, or more than a timer can wait. */
const minDelayMs = 1_000;
const maxDelayMs = 3_600_000;

/** Makes a call. Over the rate limit it has no effect, and is made again after the delay in `Retry-After`. */
export const whenAllowed = async <Result>(
  { signal }: CommandContext,
  call: () => Promise<Result>,
): Promise<Result> => {
  for (;;) {
    signal.throwIfAborted();
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof SpoolProblem) || error.code !== 'rate_limited') throw error;
      const delayMs = Math.min(Math.max(error.retryAfterMs ?? 0, minDelayMs), maxDelayMs);
      await wait(delayMs, undefined, { signal }).catch(() => undefined);
    }
  }
};

/** The client refuses an argument that no path can carry: an empty one, `.` and `..`. */
const isInvalidPath = (error: unknown): error is TypeError =>
  error instanceof TypeError && /^"\w+" (is missing from|cannot be)/.test(error.message);

const ignore = (): void => undefined;

/** Prints the warnings of the client, such as that of ignored exact numbers, but not its retries. */
const loggerOf = (output: Output): Logger => ({
  debug: ignore,
  info: ignore,
  warn: (fields, message) => ('err' in fields ? undefined : output.warning(message)),
  error: ignore,
});

/** Makes the action of a command from a function of a context, the arguments and the options. */
export const withContext =
  <Given extends readonly unknown[]>(run: (context: CommandContext, ...given: Given) => Promise<void>) =>
  async (...given: readonly [...Given, Command]): Promise<void> => {
    // Commander passes the arguments, the options and, last, the command.
    const command = given.at(-1) as Command;
    const options = command.optsWithGlobals<GlobalOptions>();
    const terminal = terminalOf(command);
    const { url, apiKey } = await readSettings(options, terminal);
    const output = new Output(terminal, options.json === true);
    // A person waits for the command: an enqueue gives up as early as a read.
    const common = { url, apiKey, retry: { retries: 4 }, logger: loggerOf(output) };
    const clientWith = (middleware: CallMiddleware) =>
      new SpoolClient({ ...common, json: 'text', middleware: [middleware, parsingExactly] });
    let mayHaveChanged = false;
    const noteChange: CallMiddleware = (call, next) => {
      mayHaveChanged = call.method !== 'GET';
      return next();
    };
    const client = clientWith(noteChange);
    const plainClient = new SpoolClient({ ...common, middleware: [noteChange] });
    try {
      const serverNowMs = serverTimeOf(url, terminal.signal);
      const callerName = `key:${apiKey?.split('_')[1]}`;
      const context = {
        client,
        plainClient,
        clientWith,
        url,
        callerName,
        serverNowMs,
        output,
        signal: terminal.signal,
      };
      const values = await resolveRelative(command, given.slice(0, -1), serverNowMs);
      // To TypeScript, a slice of a tuple is an array.
      await run(context, ...(values as Given));
    } catch (error) {
      if (isInvalidPath(error)) throw usageError(error.message);
      const isUnknown = mayHaveChanged && isOutcomeUnknown(error);
      const effect = isUnknown
        ? ' It is unknown whether the command took effect: check before you repeat it.'
        : '';
      if (error instanceof SpoolConnectionError)
        throw new CommandError(
          `Spool cannot be reached at ${url}${reasonOf(error)}. Is it running at that address?${effect}`,
          exitCodes.unreachable,
        );
      throw isUnknown && error instanceof SpoolTimeoutError ? endedEarly(error, effect.trim()) : error;
    }
  };
