import { isIP } from 'node:net';
import type { Dialect } from '@spool/client/outbox';
import { usageError } from '../errors.js';
import { readTextFile } from '../input/text.js';
import { prefix, readTls, type Tls, type Warn } from './tls.js';

const dialects = new Map<string, Dialect>([
  ['mysql:', 'mysql'],
  ['mariadb:', 'mysql'],
  ['postgres:', 'postgres'],
  ['postgresql:', 'postgres'],
]);
const defaultPorts = { mysql: 3306, postgres: 5432 };

/** How to reach the application's database. */
export interface DatabaseSettings {
  readonly dialect: Dialect;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly tls: Tls | null;
}

/** No message repeats a part of the URL: a password with a wrong character can end up in any part. */
const invalidUrl = () =>
  usageError(
    `${prefix}_URL must look like postgres://user@host:5432/database or mysql://user@host:3306/database. Put the password into ${prefix}_PASSWORD, where it needs no encoding.`,
  );

const decoded = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalidUrl();
  }
};

const readSecret = async (environment: NodeJS.ProcessEnv, name: string): Promise<string> => {
  const { [name]: value = '', [`${name}_FILE`]: file = '' } = environment;
  if (file === '') return value;
  if (value !== '') throw usageError(`Set ${name} or ${name}_FILE, not both.`);
  return (await readTextFile(file)).replace(/\r?\n$/, '');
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
  if (!URL.canParse(text)) throw invalidUrl();
  const url = new URL(text);
  const dialect = dialects.get(url.protocol);
  if (dialect === undefined || url.username === '' || url.hash !== '' || !/^\/[^/@]+$/.test(url.pathname))
    throw invalidUrl();
  const host = url.hostname.replaceAll(/[[\]]/g, '');
  const tls = await readTls(environment, url, dialect, warn);
  // The driver compares the certificate with a name only.
  if (dialect === 'mysql' && tls?.verifyIdentity === true && isIP(host) !== 0)
    throw usageError(
      `With verify-identity, ${prefix}_URL must name the host of the certificate, not an IP address.`,
    );
  return {
    dialect,
    host,
    port: url.port === '' ? defaultPorts[dialect] : Number(url.port),
    user: decoded(url.username),
    password: decoded(url.password) || (await readSecret(environment, `${prefix}_PASSWORD`)),
    database: decoded(url.pathname.slice(1)),
    tls,
  };
};
