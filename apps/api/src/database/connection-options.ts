import { connect, type Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import driver, { type ConnectionOptions, type SslOptions } from 'mysql2';
import type { CredentialFiles } from '../config/credential-files.js';
import { type DatabaseTls, databaseTlsOf, protectsPassword } from '../config/database-tls.js';
import { parseDatabaseUrl } from '../config/database-url.js';

/** Where the database is, and how connections to it are protected. */
export interface DatabaseServer {
  /** `mysql://user:password@host:port/name`, or another form of `DATABASE_URL`. */
  readonly url: string;
  /** Applies when the URL has none. */
  readonly password?: string | null;
  /** Their user and password take the place of the above. */
  readonly credentialFiles?: CredentialFiles | null;
  /** Absent: what the URL asks for. */
  readonly tls?: DatabaseTls;
  /** Whether the server may ask for the password in clear text, as sign-in by token does. */
  readonly allowsCleartext?: boolean;
}

export const tlsOf = ({ url, tls }: DatabaseServer): DatabaseTls =>
  tls ?? databaseTlsOf(parseDatabaseUrl(url));

/** The driver's types omit its profiles. */
const amazonRdsAuthorities = (): string[] => {
  const profiles = Reflect.get(driver, 'ConnectionConfig') as {
    getSSLProfile(name: string): { ca: string[] };
  };
  return profiles.getSSLProfile('Amazon RDS').ca;
};

const sslOptionsOf = ({ mode, trustsAmazonRds = false, ca, ...rest }: DatabaseTls): SslOptions => {
  const given = { ...rest, ca: ca ?? (trustsAmazonRds ? amazonRdsAuthorities() : undefined) };
  return {
    minVersion: 'TLSv1.2',
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
    rejectUnauthorized: mode === 'verify-ca' || mode === 'verify-identity',
    verifyIdentity: mode === 'verify-identity',
  };
};

let shared: { readonly tls: DatabaseTls; readonly options: SslOptions } | undefined;

/**
 * The driver builds one TLS context for each object of options. With a large bundle of authorities, that blocks the event
 * loop for tens of milliseconds, so all connections with equal settings get the same object.
 */
const sharedSslOptionsOf = (tls: DatabaseTls): SslOptions => {
  if (shared === undefined || !isDeepStrictEqual(shared.tls, tls))
    shared = { tls, options: sslOptionsOf(tls) };
  return shared.options;
};

/** The driver would send the password over any connection, also to whoever has intercepted it. */
export const mayUseCleartext = (server: DatabaseServer): boolean =>
  server.allowsCleartext === true && protectsPassword(parseDatabaseUrl(server.url), tlsOf(server));

/** What every connection gets. The libraries never see the URL, because each would read it in its own way. */
export const connectionOptionsOf = (server: DatabaseServer) => {
  const { host, port, socketPath, user, password, database } = parseDatabaseUrl(server.url, server.password);
  const tls = tlsOf(server);
  return {
    host,
    port,
    user,
    password,
    database,
    ...(socketPath === null ? {} : { socketPath }),
    ...(tls.mode === 'off' ? {} : { ssl: sharedSslOptionsOf(tls) }),
  };
};

/** Opens the socket of a connection. */
export const connectSocket = ({ host = 'localhost', port = 3306, socketPath }: ConnectionOptions): Socket => {
  if (socketPath === undefined) return connect({ host, port, noDelay: true, keepAlive: true });
  return connect({ path: socketPath }).once('error', (error: NodeJS.ErrnoException) => {
    // A stopped server has removed its socket, and a busy one takes no more connections. Both pass, like a closed port.
    if (error.code === 'ENOENT' || error.code === 'EAGAIN') error.code = 'ECONNREFUSED';
  });
};
