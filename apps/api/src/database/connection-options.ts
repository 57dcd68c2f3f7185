import { connect, type Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import amazonRds from 'aws-ssl-profiles';
import type { ConnectionOptions, SslOptions } from 'mysql2';
import type { CredentialFiles } from '../config/credential-files.js';
import { type DatabaseTls, databaseTlsOf, protectsPassword } from '../config/database-tls.js';
import { parseDatabaseUrl } from '../config/database-url.js';

/** Where the database is, and how connections to it are protected. */
export interface DatabaseServer {
  /** `mysql://user:password@host:port/name`, or another form of `DATABASE_URL`. */
  readonly url: string;
  /** Used if the URL has no password. */
  readonly password?: string | null;
  /** The user and password from these files override `url` and `password`. */
  readonly credentialFiles?: CredentialFiles | null;
  /** Defaults to the TLS settings of the URL. */
  readonly tls?: DatabaseTls;
  /** Whether the server may ask for the password in clear text, as sign-in by token does. */
  readonly allowsCleartext?: boolean;
}

export const tlsOf = ({ url, tls }: DatabaseServer): DatabaseTls =>
  tls ?? databaseTlsOf(parseDatabaseUrl(url));

const sslOptionsOf = ({ mode, trustsAmazonRds = false, ca, ...rest }: DatabaseTls): SslOptions => {
  const given = { ...rest, ca: ca ?? (trustsAmazonRds ? amazonRds.ca : undefined) };
  return {
    minVersion: 'TLSv1.2',
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
    rejectUnauthorized: mode === 'verify-ca' || mode === 'verify-identity',
    verifyIdentity: mode === 'verify-identity',
  };
};

let shared: { readonly tls: DatabaseTls; readonly options: SslOptions } | undefined;

/**
 * Reuses one options object for equal TLS settings. The driver builds a TLS context for each distinct object, which
 * blocks the event loop for tens of milliseconds with a large CA bundle. The driver may also resume an earlier TLS
 * session, but verifies the certificate again once the server has loaded a new one.
 */
const sharedSslOptionsOf = (tls: DatabaseTls): SslOptions => {
  if (shared === undefined || !isDeepStrictEqual(shared.tls, tls))
    shared = { tls, options: sslOptionsOf(tls) };
  return shared.options;
};

/** How the driver may send the password. */
export const authenticationOf = (server: DatabaseServer) => ({
  // Without this check, the driver would send the password in clear text over any connection, even an intercepted one.
  enableCleartextPlugin:
    server.allowsCleartext === true && protectsPassword(parseDatabaseUrl(server.url), tlsOf(server)),
  // Without TLS, MySQL's default authentication encrypts the password with a key that the driver must request.
  allowPublicKeyRetrieval: true,
});

/**
 * The options of every connection. TypeORM and the driver never get the URL, because each would parse it differently.
 */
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

export const connectSocket = ({ host = 'localhost', port = 3306, socketPath }: ConnectionOptions): Socket => {
  if (socketPath === undefined) return connect({ host, port, noDelay: true, keepAlive: true });
  return connect({ path: socketPath }).once('error', (error: NodeJS.ErrnoException) => {
    // ENOENT means that the server has stopped and removed its socket file, and EAGAIN that it is too busy to accept
    // connections. Both are transient, so report them like a closed port.
    if (error.code === 'ENOENT' || error.code === 'EAGAIN') error.code = 'ECONNREFUSED';
  });
};
