import { existsSync } from 'node:fs';
import { userInfo } from 'node:os';
import path from 'node:path';
import type { Dialect } from '@spool/client/outbox';
import { decodeEscapes, isPort, splitAddress, splitDatabaseUrl } from '@spool/contracts/database-url';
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
  const plain = decodeEscapes(text);
  if (plain === null) throw invalidUrl();
  return plain;
};

/** The URL standard ignores tabs and line breaks, and at the end an empty fragment and control characters. */
const withoutIgnored = (text: string): string =>
  text
    .trim()
    .replaceAll(/[\t\n\r]/g, '')
    .replace(/#?[^!-\uFFFF]*$/, '');

/** The relay follows the URL standard more closely than the service, because the application reads the same URL. */
const parse = (given: string) => {
  const text = withoutIgnored(given);
  const url = splitDatabaseUrl(text);
  if (url === null || text.includes('#')) throw invalidUrl();
  const dialect = dialects.get(url.scheme);
  const address = splitAddress(url.address);
  if (dialect === undefined || address === null) throw invalidUrl();
  // `URL` normalises an IPv6 address and the path, and decodes the parameters. It needs a host, and without the `#` it
  // would trim the last parameter.
  const location = `database://${address.host === '' ? 'socket' : ''}${url.address}/${url.path ?? ''}?${url.query}#`;
  if (!URL.canParse(location)) throw invalidUrl();
  const { hostname, pathname, searchParams } = new URL(location);
  if (!/^\/[^/@]+$/.test(pathname)) throw invalidUrl();
  const host = address.isBracketed ? hostname.slice(1, -1) : address.host;
  return { ...url, dialect, host, port: address.port, database: pathname.slice(1), searchParams };
};

/** Linux distributions build PostgreSQL with the first folder, and all others with the second. */
const defaultSocketFolder = (): string =>
  existsSync('/var/run/postgresql') ? '/var/run/postgresql' : '/tmp';

const addressOf = (url: ReturnType<typeof parse>, environment: NodeJS.ProcessEnv): Address => {
  const { dialect } = url;
  const [inQuery, ...more] = [...socketParameters, 'host'].flatMap((name) => url.searchParams.getAll(name));
  const named = inQuery || decoded(url.host);
  if (more.length > 0 || /^[^/]*,/.test(named))
    throw usageError(`${prefix}_URL must name one host or socket: that of the primary server.`);
  if (named === '' && dialect === 'mysql')
    throw usageError(`${prefix}_URL needs a host, or a socket as in ?unix_socket=/run/mysqld/mysqld.sock.`);
  const host = named || environment['PGHOST'] || defaultSocketFolder();
  const defaultPort = (named === '' && environment['PGPORT']) || defaultPorts[dialect];
  const port = Number(url.searchParams.get('port') || (url.port ?? defaultPort));
  if (!isPort(port)) throw invalidUrl();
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
  const url = parse(text);
  const { dialect } = url;
  const address = addressOf(url, environment);
  const user = decoded(url.user) || (dialect === 'postgres' && environment['PGUSER']);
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
    database: decoded(url.database),
    parameters: url.searchParams,
  };
};
