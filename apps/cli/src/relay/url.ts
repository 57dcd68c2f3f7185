import { existsSync } from 'node:fs';
import { userInfo } from 'node:os';
import path from 'node:path';
import type { Dialect } from '@spool/client/outbox';
import { usageError } from '../errors.js';
import { isTlsParameter, prefix } from './tls.js';

/** With the names that Django's libraries for URLs use. */
const dialects = new Map<string, Dialect>([
  ['mysql', 'mysql'],
  ['mysqlgis', 'mysql'],
  ['mariadb', 'mysql'],
  ['postgres', 'postgres'],
  ['postgresql', 'postgres'],
  ['pgsql', 'postgres'],
  ['psql', 'postgres'],
  ['postgis', 'postgres'],
]);
const defaultPorts = { mysql: 3306, postgres: 5432 };

const socketParameters = ['unix_socket', 'unix_sock', 'socket'];
/** These tune the application's driver. The relay has values of its own. */
const ignoredParameters = ['charset', 'client_encoding', 'connect_timeout', 'application_name'];
const otherThanTls = new Set(['host', 'port', ...socketParameters, ...ignoredParameters]);

export interface Address {
  readonly host: string;
  readonly port: number;
  /** The file of a Unix socket, which replaces the host and the port. */
  readonly socketPath?: string;
}

export interface DatabaseUrl extends Address {
  readonly dialect: Dialect;
  readonly user: string;
  readonly password: string;
  readonly database: string;
}

/** No message repeats a part of the URL: a password with a wrong character can end up in any part. */
const invalidUrl = (): Error =>
  usageError(
    `${prefix}_URL must look like postgres://user@host:5432/database, mysql://user@host:3306/database or postgres://user@/database?host=/var/run/postgresql. Put the password into ${prefix}_PASSWORD, where it needs no encoding.`,
  );

const decoded = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalidUrl();
  }
};

/** `URL` refuses a user without a host, which is how a URL for a socket begins. */
const noHost = 'no-host.invalid';

const parse = (text: string): { readonly dialect: Dialect; readonly url: URL } => {
  const [, scheme = '', authority = '', rest = ''] =
    /^([a-z]+)(?:\+\w+)?:\/\/([^/]*)(.*)$/is.exec(text.trim()) ?? [];
  const dialect = dialects.get(scheme.toLowerCase());
  const whole = `database://${authority.replace(/(?<=^|@)(?=(?::\d*)?$)/, noHost)}${rest}`;
  if (dialect === undefined || !URL.canParse(whole)) throw invalidUrl();
  const url = new URL(whole);
  if (url.hash !== '' || !/^\/[^/@]+$/.test(url.pathname)) throw invalidUrl();
  return { dialect, url };
};

/** Linux distributions build PostgreSQL with the first folder, and all others with the second. */
const defaultSocketFolder = (): string =>
  existsSync('/var/run/postgresql') ? '/var/run/postgresql' : '/tmp';

const addressOf = (url: URL, dialect: Dialect, environment: NodeJS.ProcessEnv): Address => {
  const [inQuery, ...more] = [...socketParameters, 'host'].flatMap((name) => url.searchParams.getAll(name));
  const named = inQuery || (url.hostname === noHost ? '' : decoded(url.hostname.replaceAll(/[[\]]/g, '')));
  if (more.length > 0 || /^[^/]*,/.test(named))
    throw usageError(`${prefix}_URL must name one host or socket: that of the primary server.`);
  if (named === '' && dialect === 'mysql')
    throw usageError(`${prefix}_URL needs a host, or a socket as in ?unix_socket=/run/mysqld/mysqld.sock.`);
  const host = named || environment['PGHOST'] || defaultSocketFolder();
  const defaultPort = (named === '' && environment['PGPORT']) || defaultPorts[dialect];
  const port = Number(url.searchParams.get('port') || url.port || defaultPort);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) throw invalidUrl();
  if (!host.startsWith('/')) {
    if (socketParameters.some((name) => url.searchParams.has(name)))
      throw usageError(`The socket in ${prefix}_URL must be a path that begins with a slash.`);
    return { host, port };
  }
  const isFile = dialect === 'mysql' || /\/\.s\.PGSQL\.\d+$/.test(host);
  return { host: 'localhost', port, socketPath: isFile ? host : path.posix.join(host, `.s.PGSQL.${port}`) };
};

/** On a socket, the server can admit a process by its account. A container's user id may have no name. */
const accountName = (): string => {
  try {
    return userInfo().username;
  } catch {
    throw invalidUrl();
  }
};

/** Reads a URL as PostgreSQL's client, SQLAlchemy or Django would. Throws a usage error. */
export const readUrl = (
  text: string,
  environment: NodeJS.ProcessEnv,
): DatabaseUrl & { readonly parameters: URLSearchParams } => {
  const { dialect, url } = parse(text);
  const address = addressOf(url, dialect, environment);
  const user = decoded(url.username) || (dialect === 'postgres' && environment['PGUSER']);
  if (!user && address.socketPath === undefined) throw invalidUrl();
  // A parameter that is ignored may be the one that asks for encryption, or for another schema.
  const unknown = [...url.searchParams.keys()].findIndex(
    (name) => !otherThanTls.has(name) && !isTlsParameter(name, dialect),
  );
  if (unknown !== -1)
    throw usageError(
      `The relay does not support parameter number ${unknown + 1} of ${prefix}_URL: remove it. It follows only the parameters for the address and for TLS, such as host, unix_socket and sslmode.`,
    );
  return {
    ...address,
    dialect,
    user: user || accountName(),
    password: decoded(url.password),
    database: decoded(url.pathname.slice(1)),
    parameters: url.searchParams,
  };
};
