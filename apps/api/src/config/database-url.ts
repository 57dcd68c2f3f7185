import { isIP } from 'node:net';
import {
  decodeEscapes,
  isPort,
  splitAddress,
  splitAt,
  splitDatabaseUrl,
} from '@spool/contracts/database-url';

/** A `DATABASE_URL` that cannot be used. The message is shown after the setting's name, and never quotes a value. */
export class DatabaseUrlError extends Error {
  override readonly name = 'DatabaseUrlError';
}

export interface UrlParameter {
  /** The name as it is written in the URL. */
  readonly name: string;
  /** The name in lower case and without `-` and `_`, because each database client spells the names differently. */
  readonly key: string;
  /** Null for a name without `=`. */
  readonly value: string | null;
}

/** The decoded parts of a `DATABASE_URL`. */
export interface DatabaseUrl {
  readonly host: string;
  readonly port: number;
  /** A Unix socket, which is used instead of the host and the port. */
  readonly socketPath: string | null;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly tlsParameters: readonly UrlParameter[];
  readonly ignoredParameters: readonly UrlParameter[];
}

const form = 'mysql://user:password@host:port/name';
const defaultPort = 3_306;

const schemes = new Set(['mysql', 'mysql2', 'mariadb', 'oceanbase']);
/**
 * Matches driver names that ask for TLS or SRV records. Spool ignores the driver in a scheme such as `mysql+pymysql`,
 * so it refuses these names rather than silently ignore what they ask for.
 */
const refusedDriver = /ssl|tls|srv/i;
const socketKeys = new Set(['socket', 'socketpath', 'unixsocket', 'localsocket']);
const aboutTls = /ssl|tls|cert|encrypt|(?<!in)secure|truststore|keystore|checkhostname|rejectunauthorized/i;

/** Decodes `%` escapes. Text with an invalid escape was never encoded, so it is returned unchanged. */
const decode = (text: string): string => decodeEscapes(text) ?? text;

/** Strips the quotes around a value, which `docker run --env-file` and many web forms leave in place. */
const unquote = (text: string): string => text.trim().replace(/^(["'])\s*(.*?)\s*\1$/s, '$2');

const parameterOf = (pair: string): UrlParameter => {
  const [written, value] = splitAt(pair, '=');
  const name = decode(written).trim();
  const key = name.toLowerCase().replaceAll(/[-_]/g, '');
  if (value === null) return { name, key, value };
  // A plus sign means a space, except in a password, which is usually pasted without encoding.
  return { name, key, value: decode(key === 'password' ? value : value.replaceAll('+', ' ')) };
};

/**
 * Describes a parameter for an error or warning. The name of a malformed parameter is left out, because it may really
 * be part of a password that contains `&`.
 */
export const describeParameter = ({ name, value }: UrlParameter): string =>
  value !== null && /^[\w.-]{1,64}$/.test(name) ? `the parameter ${name}` : 'a malformed parameter';

const addressOf = (written: string): { host: string; port: number } => {
  const address = written.replace(/^tcp\((.*)\)$/, '$1');
  if (address.includes(','))
    throw new DatabaseUrlError(
      'must name one host. To use several database servers, put a proxy in front of them',
    );
  const parts = splitAddress(address);
  if (parts === null || (parts.isBracketed ? isIP(decode(parts.host)) !== 6 : /[\s()]/.test(parts.host)))
    throw new DatabaseUrlError('must have a host name, an IPv4 address, or an IPv6 address in brackets');
  const port = parts.port ?? defaultPort;
  if (!isPort(port)) throw new DatabaseUrlError(`must have a port from 1 to 65535, as in ${form}`);
  return { host: decode(parts.host), port };
};

const partsOf = (text: string) => {
  const url = splitDatabaseUrl(unquote(text).replace(/^jdbc:/i, ''));
  if (url === null || !schemes.has(url.scheme) || refusedDriver.test(url.driver))
    throw new DatabaseUrlError(`must begin with mysql:// or mariadb://, as in ${form}`);
  const { path, query } = url;
  const parameters = query
    .split(/&(?:amp;)?/)
    .filter((pair) => pair !== '')
    .map(parameterOf);
  const isCut = path === null ? query.includes('@') : /@.*\//.test(path);
  if (isCut || parameters.some(({ name }) => name.includes('@')))
    throw new DatabaseUrlError(
      'has an @ after a / or a ?, so its password probably contains one of these characters. In the password, write / as %2F and ? as %3F, or put the password in SPOOL_DATABASE_PASSWORD',
    );
  if (path === null || !/^[^/]+$/.test(path))
    throw new DatabaseUrlError(`must name one database after the host, as in ${form}`);
  return { ...url, path, parameters };
};

/**
 * Detects a typo such as `?charset=utf8?ssl=true`, where the request for TLS is part of a value that would be ignored.
 */
const hidesTls = ({ value }: UrlParameter): boolean =>
  [...(value ?? '').matchAll(/[?;,#&\s]([\w-]+)=/g)].some(([, name = '']) => aboutTls.test(name));

/**
 * Parses a database URL, in any of the forms that hosting providers and other languages' drivers use. `givenPassword`
 * is used if the URL has no password before the host. Throws {@link DatabaseUrlError}.
 */
export const parseDatabaseUrl = (text: string, givenPassword: string | null = null): DatabaseUrl => {
  const { user, password, address, path, parameters } = partsOf(text);
  const unused = new Set(parameters);
  const take = (isWanted: (key: string) => boolean): string | null => {
    const parameter = parameters.findLast(({ key, value }) => isWanted(key) && Boolean(value));
    if (parameter !== undefined) unused.delete(parameter);
    return parameter?.value ?? null;
  };
  const { host, port } = addressOf(address);
  const isPath = host.startsWith('/');
  const socket = take((key) => socketKeys.has(key)) ?? (isPath ? host : null);
  if (host === '' && socket === null) throw new DatabaseUrlError(`must name a host, as in ${form}`);
  const credentials = {
    user: decode(user) || (take((key) => key === 'user' || key === 'username') ?? ''),
    password: decode(password) || (givenPassword ?? take((key) => key === 'password') ?? ''),
  };
  const ignoredParameters = [...unused].filter(({ key }) => !aboutTls.test(key));
  if (ignoredParameters.some(hidesTls))
    throw new DatabaseUrlError(
      'must separate its parameters with &. A TLS parameter is part of the value of another parameter',
    );
  return {
    host: host === '' || isPath ? 'localhost' : host,
    port,
    socketPath: socket?.replace(/^\((.*)\)$/, '$1') ?? null,
    ...credentials,
    database: decode(path),
    tlsParameters: [...unused].filter(({ key }) => aboutTls.test(key)),
    ignoredParameters,
  };
};

/** A sentence for each parameter that has no effect. */
export const parameterWarnings = ({ ignoredParameters }: DatabaseUrl): string[] =>
  [...new Set(ignoredParameters.map(describeParameter))].map(
    (parameter) => `DATABASE_URL has ${parameter}, which Spool ignores.`,
  );
