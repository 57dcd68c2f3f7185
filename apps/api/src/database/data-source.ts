import type { Socket } from 'node:net';
import { whenServerOffersNoTls } from '@spool/contracts/database-url';
import { type Connection, type ConnectionOptions, createConnection } from 'mysql2/promise';
import { DataSource, type DataSourceOptions, getMetadataArgsStorage } from 'typeorm';
import { type Config, ConfigError } from '../config/config.js';
import { databaseTlsOf } from '../config/database-tls.js';
import { parseDatabaseUrl } from '../config/database-url.js';
import {
  authenticationOf,
  connectionOptionsOf,
  connectSocket,
  type DatabaseServer,
  tlsOf,
} from './connection-options.js';
import { isServerError, isUntrustedCertificate } from './database-error.js';
import { allowBigSelects, traitsOf } from './server/kinds.js';
import {
  beginningOfBriefRead,
  prepareSession,
  readServerKind,
  readServerType,
  type ServerType,
} from './server/settings.js';
import type { Migration } from './migrations/index.js';
import type { Sql } from './pipelined-session.js';
import { PoolConnections } from './pool-connections.js';
import { statementText } from './statement-text.js';
import driver, { type Connection as DriverConnection, type Pool, type PoolOptions } from 'mysql2';

export type { DatabaseServer };

/** A database server and the size of its connection pool. */
export interface PoolSettings extends DatabaseServer {
  readonly poolSize: number;
}

const connectTimeoutMs = 5_000;
const idleTimeoutMs = 10_000;

/** Extracts the database connection settings from the configuration. */
export const databaseServerOf = (config: Config): DatabaseServer => ({
  url: config.databaseUrl,
  password: config.databasePassword,
  credentialFiles: config.databaseCredentialFiles,
  tls: databaseTlsOf(parseDatabaseUrl(config.databaseUrl), config),
  allowsCleartext: config.databaseAllowsCleartext,
});

/** The server settings of a data source that was created with {@link dataSourceOptions}. */
export const serverOf = ({ options }: DataSource): DatabaseServer => (options as SpoolOptions).server;

const offersNoTls = (error: unknown): boolean =>
  Error.isError(error) && Reflect.get(error, 'code') === 'HANDSHAKE_NO_SSL_SUPPORT';

/** The advice for a connection that fails because of TLS; null for any other error. */
const tlsAdviceOn = (error: Error): string | null => {
  if (offersNoTls(error))
    return 'It offers no TLS: give it a certificate, or set SPOOL_DATABASE_TLS=off and remove the TLS options from DATABASE_URL.';
  if (/insecure transport/i.test(error.message))
    return 'It accepts only encrypted connections: set SPOOL_DATABASE_TLS.';
  if (!isUntrustedCertificate(error)) return null;
  if (/altnames|does not match/i.test(error.message))
    return 'Its certificate is for another name: write that name in DATABASE_URL, or lower the TLS mode to verify-ca in both DATABASE_URL and SPOOL_DATABASE_TLS.';
  return 'SPOOL_DATABASE_TLS_CA must hold the authority that signed the certificate of the database.';
};

/** A ConfigError that says how to fix the TLS settings; null for any other error. */
export const tlsErrorOf = (error: unknown): ConfigError | null => {
  if (!Error.isError(error)) return null;
  const advice = tlsAdviceOn(error);
  if (advice === null) return null;
  return new ConfigError(
    `The database of DATABASE_URL cannot be used with these settings of TLS: ${error.message.replace(/\.$/, '')}. ${advice}`,
    { cause: error },
  );
};

const cleartextErrorOf = (error: unknown): ConfigError | null =>
  Error.isError(error) && Reflect.get(error, 'code') === 'MYSQL_CLEAR_PASSWORD_NOT_ENABLED'
    ? new ConfigError(
        'The database of DATABASE_URL asks for the password in clear text, as sign-in by token does. If you expect that, set SPOOL_DATABASE_CLEARTEXT_PLUGIN=on, and use SPOOL_DATABASE_TLS=verify-identity or a Unix socket.',
        { cause: error },
      )
    : null;

/**
 * The listener for errors between statements or during the close. If a connection breaks, its next statement fails. The
 * driver itself listens only for the first error, so a second would end the process.
 */
const ignoreError = (): void => undefined;

/** A pool of mysql2 that knows its connections. */
export type DriverPool = Pool & { readonly connections: PoolConnections };

const createPool = (options: PoolOptions): DriverPool => {
  const pool = driver
    .createPool(options)
    .on('connection', (connection) => connection.on('error', ignoreError));
  return Object.assign(pool, { connections: new PoolConnections(pool) });
};

const connect = async (server: DatabaseServer, connectTimeout: number): Promise<Connection> => {
  try {
    const connection = await createConnection({
      ...connectionOptionsOf(server),
      stream: socketOpenerOf(server),
      ...authenticationOf(server),
      connectTimeout,
    });
    return connection.on('error', ignoreError);
  } catch (error) {
    throw tlsErrorOf(error) ?? cleartextErrorOf(error) ?? error;
  }
};

/**
 * Opens a connection outside any pool and prepares its session. Each step may take `timeoutMs`. Throws a ConfigError if
 * the TLS settings prevent the connection.
 */
export const openConnection = async (
  server: DatabaseServer,
  timeoutMs = connectTimeoutMs,
): Promise<Connection> => {
  const connection = await connect(server, timeoutMs);
  try {
    const query = async (sql: string): Promise<unknown> =>
      (await connection.query({ sql, timeout: timeoutMs }))[0];
    await prepareSession(query, { kind: await readServerKind(query), isClustered: false });
    return connection;
  } catch (error) {
    connection.destroy();
    throw error;
  }
};

/** Rolls back and closes the connection properly. Otherwise the server would count and log an aborted connection. */
const closePolitely = async (connection: Connection, timeoutMs: number): Promise<void> => {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => (timer = setTimeout(reject, timeoutMs)));
  try {
    await Promise.race([connection.query('ROLLBACK').then(() => connection.end()), late]);
  } catch {
    connection.destroy();
  } finally {
    clearTimeout(timer);
  }
};

/**
 * Runs reads over a new connection outside any pool. They run in a transaction, so that a proxy that splits reads from
 * writes sends them to the primary. Each step may take `timeoutMs`. A wait for a locked table fails after a second.
 */
export const withPlainConnection = async <Result>(
  server: DatabaseServer,
  timeoutMs: number,
  work: (rows: Sql['rows']) => Promise<Result>,
): Promise<Result> => {
  const connection = await connect(server, timeoutMs);
  try {
    const rows = async <Row>(sql: string, values: readonly unknown[] = []): Promise<Row[]> =>
      (await connection.query({ sql, timeout: timeoutMs }, [...values]))[0] as Row[];
    for (const statement of beginningOfBriefRead) await rows(statement);
    const result = await work(rows).catch(async (error: unknown) => {
      // A small max_join_size refuses even SHOW VARIABLES. Few servers have such a limit, so it is lifted only after
      // this error, which saves a statement on all other servers.
      if (!(error instanceof Error && 'code' in error && error.code === 'ER_TOO_BIG_SELECT')) throw error;
      await rows(allowBigSelects);
      return await work(rows);
    });
    void closePolitely(connection, timeoutMs);
    return result;
  } catch (error) {
    // Other statements of the work may still wait for a table. Wait for the close, so that the caller does not open its
    // next connection while this one is still busy.
    if (isServerError(error)) await closePolitely(connection, timeoutMs);
    else connection.destroy();
    throw error;
  }
};

/** A map from each connection's config object to its socket. */
const sockets = new WeakMap<object, Socket>();

/**
 * Returns mysql2's `stream` option, a function that opens a connection's socket. Spool needs access to the socket, and
 * mysql2 does not expose the sockets that it opens itself.
 */
const socketOpenerOf =
  (server: DatabaseServer) =>
  ({ config }: { readonly config: ConnectionOptions }): Socket => {
    // The current credentials are set here, because mysql2 has no other hook before the handshake. Each connection has
    // its own copy of the configuration.
    Object.assign(config, server.credentialFiles?.read());
    const socket = connectSocket(config);
    // Each connection decides for itself, because a failover can lead to a server with other settings.
    if (tlsOf(server).mode === 'preferred')
      whenServerOffersNoTls(socket, () => Object.assign(config, { ssl: false }));
    sockets.set(config, socket);
    return socket;
  };

export const socketOf = ({ config }: DriverConnection): Socket | undefined => sockets.get(config);

/** Resets the socket and drops unsent data. The driver then fails the waiting statement, as if the server had gone. */
export const resetSocket = (connection: DriverConnection): void => {
  const socket = socketOf(connection);
  if (socket === undefined || socket.writableEnded || socket.destroyed) return;
  // A Unix socket cannot be reset, only closed.
  if (connection.config.socketPath === undefined) socket.resetAndDestroy();
  else socket.destroy();
};

/** Ends a pooled connection at once. A statement that is under way gets neither a response nor an error. */
export const resetConnection = (connection: DriverConnection): void => {
  // Reset the socket first. Once the driver has begun to end the socket, it cannot be reset and would stay open.
  resetSocket(connection);
  connection.destroy();
};

/** All entities. Each file of `store/` declares its entities when it is imported, which is before they are used. */
const declaredEntities = () => getMetadataArgsStorage().tables.map(({ target }) => target);

type SpoolOptions = DataSourceOptions & { readonly serverType: ServerType; readonly server: DatabaseServer };

/** The connection options for TypeORM, which expects `username` instead of `user`. */
const credentialsOf = (server: DatabaseServer) => {
  const { user, ...options } = connectionOptionsOf(server);
  return { ...options, username: user };
};

export const dataSourceOptions = (
  { kind, isClustered }: ServerType,
  { poolSize, ...server }: PoolSettings,
  migrations: readonly Migration[] = [],
): SpoolOptions => ({
  type: traitsOf[kind].driver,
  serverType: { kind, isClustered },
  server,
  // Pass the driver explicitly. TypeORM would load it by package name, which fails in a bundle.
  driver: { createPool },
  ...credentialsOf(server),
  poolSize,
  timezone: 'Z',
  charset: 'utf8mb4',
  supportBigNumbers: true,
  bigNumberStrings: true,
  // Off in a Galera cluster: if a statement is aborted, the node runs the packet's remaining statements outside any
  // transaction (ADR 34).
  multipleStatements: !isClustered,
  connectTimeout: connectTimeoutMs,
  synchronize: false,
  logging: false,
  entities: declaredEntities(),
  migrations: [...migrations],
  extra: {
    maxIdle: Math.max(1, poolSize - 1),
    idleTimeout: idleTimeoutMs,
    // Else the server counts and logs each idle connection that the pool closes as aborted.
    gracefulEnd: true,
    stream: socketOpenerOf(server),
    ...authenticationOf(server),
    // Else the driver captures the stack of every query.
    trace: false,
    queryFormat: (statement: string, parameters?: readonly unknown[]) =>
      statementText(traitsOf[kind].translate(statement), parameters),
  },
});

/** Detects the server's type and returns the options of a data source for it. */
export const readDataSourceOptions = async (
  settings: PoolSettings,
  migrations: readonly Migration[] = [],
): Promise<DataSourceOptions> => {
  const connection = await openConnection(settings);
  try {
    return dataSourceOptions(await readServerType(connection), settings, migrations);
  } finally {
    await connection.end();
  }
};

/** Connects a data source that can run the given migrations. */
export const connectDataSource = async (
  settings: PoolSettings,
  migrations: readonly Migration[] = [],
): Promise<DataSource> => await openDataSource(await readDataSourceOptions(settings, migrations));

/** Connects a data source. If that fails, no connection is left open. */
export const openDataSource = async (options: DataSourceOptions): Promise<DataSource> => {
  const dataSource = new DataSource(options);
  try {
    return await dataSource.initialize();
  } catch (error) {
    // TypeORM leaves its pool open when its first query fails, and the pool's timer keeps the process alive.
    await dataSource.driver.disconnect().catch(() => undefined);
    throw error;
  }
};

/** The server type of a data source that was created with {@link dataSourceOptions}. */
export const serverTypeOf = ({ options }: Pick<DataSource, 'options'>): ServerType =>
  (options as SpoolOptions).serverType;

/** Whether the data source may send several statements in one packet. */
export const isPipelinedOn = (dataSource: DataSource): boolean => {
  const { kind, isClustered } = serverTypeOf(dataSource);
  return traitsOf[kind].isPipelined && !isClustered;
};
