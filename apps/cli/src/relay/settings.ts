import { isIP } from 'node:net';
import type { Dialect } from '@spool/client/outbox';
import { usageError } from '../errors.js';
import { readTextFile } from '../input/text.js';

const prefix = 'SPOOL_OUTBOX_DATABASE';

/** From the weakest to the strictest. */
const tlsModes = ['off', 'required', 'verify-ca', 'verify-identity'] as const;
type TlsMode = (typeof tlsModes)[number];

/** The names of PostgreSQL and MySQL. */
const otherModeNames = new Map<string, TlsMode>([
  ['disable', 'off'],
  ['disabled', 'off'],
  ['require', 'required'],
  ['verify-full', 'verify-identity'],
]);

const dialects = new Map<string, Dialect>([
  ['mysql:', 'mysql'],
  ['mariadb:', 'mysql'],
  ['postgres:', 'postgres'],
  ['postgresql:', 'postgres'],
]);
const defaultPorts = { mysql: 3306, postgres: 5432 };

interface Tls {
  readonly rejectUnauthorized: boolean;
  readonly verifyIdentity: boolean;
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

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

const tlsModeOf = (text: string, origin: string): TlsMode => {
  const name = text.toLowerCase().replace('_', '-');
  const mode = otherModeNames.get(name) ?? tlsModes.find((known) => known === name);
  if (mode === undefined) throw usageError(`${origin} must be one of ${tlsModes.join(', ')}.`);
  return mode;
};

const readTls = async (environment: NodeJS.ProcessEnv, url: URL): Promise<Tls | null> => {
  const modes = new Set([tlsModeOf(environment[`${prefix}_TLS`] || 'off', `${prefix}_TLS`)]);
  for (const [name, value] of url.searchParams) {
    // A parameter that is ignored may be the one that asks for encryption.
    if (!/^ssl-?mode$/i.test(name))
      throw usageError(`${prefix}_URL can have only the parameter sslmode or ssl-mode: remove the others.`);
    modes.add(tlsModeOf(value, `The parameter ${name} of ${prefix}_URL`));
  }
  const mode = tlsModes.findLast((known) => modes.has(known));
  const files: { ca?: string; cert?: string; key?: string } = {};
  for (const part of ['ca', 'cert', 'key'] as const) {
    const name = `${prefix}_TLS_${part.toUpperCase()}`;
    const file = environment[name];
    if (!file) continue;
    if (mode === 'off' || (mode === 'required' && part === 'ca'))
      throw usageError(`${name} has no effect: set ${prefix}_TLS to verify-identity or verify-ca.`);
    files[part] = await readTextFile(file);
    if (!files[part].includes('-----BEGIN ')) throw usageError(`${name} must name a PEM file.`);
  }
  if ('cert' in files !== 'key' in files)
    throw usageError(`Set both ${prefix}_TLS_CERT and ${prefix}_TLS_KEY.`);
  if (mode === 'off') return null;
  return { rejectUnauthorized: mode !== 'required', verifyIdentity: mode === 'verify-identity', ...files };
};

/** Reads the settings and their files. None is an option, because `ps` shows those. Throws a usage error. */
export const readDatabaseSettings = async (environment: NodeJS.ProcessEnv): Promise<DatabaseSettings> => {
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
  const tls = await readTls(environment, url);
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
