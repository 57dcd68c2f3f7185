import { isIP } from 'node:net';
import { usageError } from '../errors.js';
import { readTextFile } from '../input/text.js';
import { prefix, readTls, type Tls, type Warn } from './tls.js';
import { readUrl, type DatabaseUrl } from './url.js';

/** How to reach the application's database. */
export interface DatabaseSettings extends DatabaseUrl {
  readonly tls: Tls | null;
  /** Present if MySQL may ask for the password in clear text, as sign-in by token does. */
  readonly allowsCleartext?: true;
}

const readSecret = async (environment: NodeJS.ProcessEnv, name: string): Promise<string> => {
  const { [name]: value = '', [`${name}_FILE`]: file = '' } = environment;
  if (file === '') return value;
  if (value !== '') throw usageError(`Set ${name} or ${name}_FILE, not both.`);
  return (await readTextFile(file)).replace(/\r?\n$/, '');
};

export const cleartextVariable = `${prefix}_CLEARTEXT_PLUGIN`;

const allowsCleartext = (environment: NodeJS.ProcessEnv, url: DatabaseUrl, tls: Tls | null): boolean => {
  const value = environment[cleartextVariable] || 'off';
  if (value === 'off') return false;
  if (value !== 'on') throw usageError(`${cleartextVariable} must be on or off.`);
  if (url.dialect !== 'mysql')
    throw usageError(`${cleartextVariable} is only for MySQL and MariaDB: remove it.`);
  if (url.socketPath === undefined && tls?.rejectUnauthorized !== true)
    throw usageError(
      `${cleartextVariable} needs ${prefix}_TLS verify-identity or verify-ca, or a Unix socket: otherwise others could read the password.`,
    );
  return true;
};

/** Reads the settings and their files. None is an option, because `ps` shows those. Throws a usage error. */
export const readDatabaseSettings = async (
  environment: NodeJS.ProcessEnv,
  warn: Warn = () => undefined,
): Promise<DatabaseSettings> => {
  const text = await readSecret(environment, `${prefix}_URL`);
  if (text === '')
    throw usageError(
      `Set ${prefix}_URL to the database that has the outbox, such as postgres://relay@db/shop.`,
    );
  const { parameters, ...url } = readUrl(text, environment);
  const { dialect, host, socketPath } = url;
  const wanted = await readTls(environment, parameters, url, warn);
  // PostgreSQL has no TLS on a socket, and MySQL's client uses it there only on demand.
  const isPlain = socketPath !== undefined && (dialect === 'postgres' || wanted?.isOptional === true);
  const tls = isPlain ? null : wanted;
  // The driver compares the certificate with a name only.
  if (dialect === 'mysql' && tls?.verifyIdentity === true && isIP(host) !== 0)
    throw usageError(
      `With verify-identity, ${prefix}_URL must name the host of the certificate, not an IP address.`,
    );
  return {
    ...url,
    password: url.password || (await readSecret(environment, `${prefix}_PASSWORD`)),
    tls,
    ...(allowsCleartext(environment, url, tls) && { allowsCleartext: true }),
  };
};
