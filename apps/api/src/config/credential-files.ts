import { statSync } from 'node:fs';
import { messageOf } from '../shared/error-message.js';
import { type DatabaseUrl, DatabaseUrlError, parseDatabaseUrl } from './database-url.js';
import { readSecret } from './secret-files.js';
import type { Variables } from './tracing-settings.js';

export type DatabaseCredentials = Pick<DatabaseUrl, 'user' | 'password'>;

const settings = ['DATABASE_URL', 'SPOOL_DATABASE_PASSWORD'] as const;
type Setting = (typeof settings)[number];
type Values = { DATABASE_URL: string; SPOOL_DATABASE_PASSWORD: string | null };
type Log = Record<'info' | 'warn', (sentence: string) => void>;

const addressParts = ['host', 'port', 'socketPath', 'database'] as const;

/** Whether it is safe to read this path again. It is not safe for a pipe, where a second read could block forever. */
const canBeReadAgain = (file: string): boolean =>
  file !== '' && statSync(file, { throwIfNoEntry: false })?.isFile() !== false;

/** The files from which each new connection to the database takes its user and password. */
export class CredentialFiles {
  /** This field is private at run time too, so that printing the object shows no secret. */
  readonly #values: Values;
  private readonly reported = new Map<Setting, string | null>();
  private log: Log | undefined;

  private constructor(
    private readonly files: readonly (readonly [Setting, string])[],
    { DATABASE_URL, SPOOL_DATABASE_PASSWORD }: Values,
  ) {
    this.#values = { DATABASE_URL, SPOOL_DATABASE_PASSWORD };
  }

  /**
   * Returns the credential files named by the `_FILE` variables, or null if there is none that can be read again.
   * `values` holds the initial settings, as validated at startup.
   */
  static of(variables: Variables, values: Values): CredentialFiles | null {
    const files = settings
      .map((setting) => [setting, variables[`${setting}_FILE`] ?? ''] as const)
      .filter(([, file]) => canBeReadAgain(file));
    return files.length === 0 ? null : new CredentialFiles(files, values);
  }

  /** Sets the log for changed credentials and unusable files. Each change or problem is logged only once. */
  reportTo(log: Log): void {
    this.log = log;
  }

  /**
   * Rereads the files and returns the current user and password. Never throws: an unusable file may be only half
   * written, so its last good value is used instead.
   */
  read(): DatabaseCredentials {
    const last = this.parse();
    for (const [setting, file] of this.files) {
      const problem = this.load(setting, file);
      if (problem !== null && problem !== this.reported.get(setting))
        this.log?.warn(`${setting}_FILE ${problem}. Spool keeps the last value.`);
      this.reported.set(setting, problem);
    }
    const { user, password } = this.parse();
    if (user !== last.user || password !== last.password)
      this.log?.info(
        `New connections to the database use a new ${user === last.user ? 'password' : 'user'}.`,
      );
    return { user, password };
  }

  private parse(url = this.#values.DATABASE_URL): DatabaseUrl {
    return parseDatabaseUrl(url, this.#values.SPOOL_DATABASE_PASSWORD);
  }

  /** Loads a setting from its file. Returns what is wrong with the file, or null on success. */
  private load(setting: Setting, file: string): string | null {
    try {
      const text = readSecret(file);
      if (text === '') return 'is empty';
      if (setting === 'DATABASE_URL') this.requireUsable(text);
      this.#values[setting] = text;
      return null;
    } catch (error) {
      return error instanceof DatabaseUrlError ? error.message : `cannot be read: ${messageOf(error)}`;
    }
  }

  private requireUsable(url: string): void {
    const [last, next] = [this.parse(), this.parse(url)];
    // Spool keeps connecting to the original address, which must not be sent credentials meant for another server.
    if (addressParts.some((part) => next[part] !== last[part]))
      throw new DatabaseUrlError('names another server or database, which needs a restart');
    // A JDBC URL has its credentials at the end, so a half-written file can hold a valid URL without them.
    for (const part of ['user', 'password'] as const)
      if (next[part] === '' && last[part] !== '') throw new DatabaseUrlError(`has no ${part}`);
  }
}
