import type { Socket } from 'node:net';
import { isNativeError } from 'node:util/types';
import { type Connection, type ConnectionOptions, createConnection } from 'mysql2/promise';
import { DataSource, type DataSourceOptions, getMetadataArgsStorage } from 'typeorm';
import { type Config, ConfigError } from '../config/config.js';
import { databaseTlsOf } from '../config/database-tls.js';
import { parseDatabaseUrl } from '../config/database-url.js';
import {
  connectionOptionsOf,
  connectSocket,
  type DatabaseServer,
  mayUseCleartext,
  tlsOf,
} from './connection-options.js';
import { isServerError } from './database-error.js';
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
import { statementText } from './statement-text.js';
import driver, { type Connection as DriverConnection } from 'mysql2';

export type { DatabaseServer };

/** A server, and how many connections to hold. */
export interface PoolSettings extends DatabaseServer {
  readonly poolSize: number;
}

const connectTimeoutMs = 5_000;
const idleTimeoutMs = 10_000;

/** The database that the settings name. */
export const databaseServerOf = (config: Config): DatabaseServer => ({
  url: config.databaseUrl,
  password: config.databasePassword,
  credentialFiles: config.databaseCredentialFiles,
  tls: databaseTlsOf(parseDatabaseUrl(config.databaseUrl), config),
  allowsCleartext: config.databaseAllowsCleartext,
});

/** The server of a data source that has the options of {@link dataSourceOptions}. */
export const serverOf = ({ options }: DataSource): DatabaseServer => (options as SpoolOptions).server;

const offersNoTls = (error: unknown): boolean =>
  isNativeError(error) && Reflect.get(error, 'code') === 'HANDSHAKE_NO_SSL_SUPPORT';

/** The advice for a connection that fails because of TLS; null for any other error. */
const tlsAdviceOn = (error: Error): string | null => {
  const code: unknown = Reflect.get(error, 'code');
  if (offersNoTls(error))
    return 'It offers no TLS: give it a certificate, or set SPOOL_DATABASE_TLS=off and remove the TLS options from DATABASE_URL.';
  if (/insecure transport/i.test(error.message))
    return 'It accepts only encrypted connections: set SPOOL_DATABASE_TLS.';
  // A connection that is lost during the handshake has the same code; that is temporary.
  if (code !== 'HANDSHAKE_SSL_ERROR' || !/certificate/i.test(error.message)) return null;
  if (/altnames|does not match/i.test(error.message))
    return 'Its certificate is for another name: write that name in DATABASE_URL, or lower the TLS mode to verify-ca in both DATABASE_URL and SPOOL_DATABASE_TLS.';
  return 'SPOOL_DATABASE_TLS_CA must hold the authority that signed the certificate of the database.';
};

/** A ConfigError that says how to fix the settings of TLS; null for any other error. */
export const tlsErrorOf = (error: unknown): ConfigError | null => {
  if (!isNativeError(error)) return null;
  const advice = tlsAdviceOn(error);
  if (advice === null) return null;
  return new ConfigError(
    `The database of DATABASE_URL cannot be used with these settings of TLS: ${error.message.replace(/\.$/, '')}. ${advice}`,
    { cause: error },
  );
};

const cleartextErrorOf = (error: unknown): ConfigError | null =>
  isNativeError(error) && Reflect.get(error, 'code') === 'MYSQL_CLEAR_PASSWORD_NOT_ENABLED'
    ? new ConfigError(
        'The database of DATABASE_URL asks for the password in clear text, as sign-in by token does. If you expect that, set SPOOL_DATABASE_CLEARTEXT_PLUGIN=on, and use SPOOL_DATABASE_TLS=verify-identity or a Unix socket.',
        { cause: error },
      )
    : null;

const withoutTls = <Server extends DatabaseServer>(server: Server): Server => ({
  ...server,
  tls: { mode: 'off' },
});

const connect = async (server: DatabaseServer, connectTimeout: number): Promise<Connection> => {
  try {
    return await createConnection({
      ...connectionOptionsOf(server),
      stream: socketOpenerOf(server),
      enableCleartextPlugin: mayUseCleartext(server),
      connectTimeout,
    });
  } catch (error) {
    if (offersNoTls(error) && tlsOf(server).mode === 'preferred')
      return await connect(withoutTls(server), connectTimeout);
    throw tlsErrorOf(error) ?? cleartextErrorOf(error) ?? error;
  }
};

/**
 * Opens a connection outside any pool and prepares its session. Each step may take `timeoutMs`. Throws a ConfigError where
 * the settings of TLS prevent it.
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

/** Ends the transaction and says goodbye, without which the server would count and log an aborted connection. */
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
  // The connection may break between two statements, or while it closes. The work learns of that from its statement.
  connection.on('error', () => undefined);
  try {
    const rows = async <Row>(sql: string, values: readonly unknown[] = []): Promise<Row[]> =>
      (await connection.query({ sql, timeout: timeoutMs }, [...values]))[0] as Row[];
    for (const statement of beginningOfBriefRead) await rows(statement);
    const result = await work(rows).catch(async (error: unknown) => {
      // A small max_join_size refuses even SHOW VARIABLES. Few servers have one, so the others get no further statement.
      if (!(error instanceof Error && 'code' in error && error.code === 'ER_TOO_BIG_SELECT')) throw error;
      await rows(allowBigSelects);
      return await work(rows);
    });
    void closePolitely(connection, timeoutMs);
    return result;
  } catch (error) {
    // Further statements of the work may still wait for a table, and the caller must not open its next connection yet.
    if (isServerError(error)) await closePolitely(connection, timeoutMs);
    else connection.destroy();
    throw error;
  }
};

/** The sockets of connections, by the configuration object of each connection. */
const sockets = new WeakMap<object, Socket>();

/** Opens the socket of a connection: mysql2's `stream` option. mysql2 keeps the sockets that it opens to itself. */
const socketOpenerOf =
  ({ credentialFiles }: DatabaseServer) =>
  ({ config }: { readonly config: ConnectionOptions }): Socket => {
    // mysql2 has no other hook ahead of the handshake. Each connection has its own copy of the configuration.
    Object.assign(config, credentialFiles?.read());
    const socket = connectSocket(config);
    sockets.set(config, socket);
    return socket;
  };

/** The socket of a pooled connection. */
export const socketOf = ({ config }: DriverConnection): Socket | undefined => sockets.get(config);

/** Drops the data that is still to be sent. The driver then fails the waiting statement, as if the server had gone. */
export const resetSocket = (connection: DriverConnection): void => {
  const socket = socketOf(connection);
  if (socket === undefined || socket.writableEnded || socket.destroyed) return;
  // Only TCP has a reset.
  if (connection.config.socketPath === undefined) socket.resetAndDestroy();
  else socket.destroy();
};

/** Ends a pooled connection at once. A statement that is under way gets neither a response nor an error. */
export const resetConnection = (connection: DriverConnection): void => {
  // Before the driver ends the connection: an ending socket cannot be reset and would stay open.
  resetSocket(connection);
  connection.destroy();
};

/** Each file of `store/` declares its entities when it is loaded, which is before any of them is used. */
const declaredEntities = () => getMetadataArgsStorage().tables.map(({ target }) => target);

type SpoolOptions = DataSourceOptions & { readonly serverType: ServerType; readonly server: DatabaseServer };

/** TypeORM has its own name for the user. */
const credentialsOf = (server: DatabaseServer) => {
  const { user, ...options } = connectionOptionsOf(server);
  return { ...options, username: user };
};

/** The options of a data source for a server of a type. */
export const dataSourceOptions = (
  { kind, isClustered }: ServerType,
  { poolSize, ...server }: PoolSettings,
  migrations: readonly Migration[] = [],
): SpoolOptions => ({
  type: traitsOf[kind].driver,
  serverType: { kind, isClustered },
  server,
  // TypeORM would look for the package by its name, which a bundle does not have.
  driver,
  ...credentialsOf(server),
  poolSize,
  timezone: 'Z',
  charset: 'utf8mb4',
  supportBigNumbers: true,
  bigNumberStrings: true,
  // After a statement that is aborted, a cluster's node runs the rest of the packet outside any transaction (ADR 34).
  multipleStatements: !isClustered,
  connectTimeout: connectTimeoutMs,
  synchronize: false,
  logging: false,
  entities: declaredEntities(),
  migrations: [...migrations],
  extra: {
    maxIdle: Math.max(1, poolSize - 1),
    idleTimeout: idleTimeoutMs,
    stream: socketOpenerOf(server),
    enableCleartextPlugin: mayUseCleartext(server),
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
    // Where TLS is only preferred, the pool does what this connection did.
    const isEncrypted = Boolean(connection.config.ssl);
    return dataSourceOptions(
      await readServerType(connection),
      isEncrypted ? settings : withoutTls(settings),
      migrations,
    );
  } finally {
    await connection.end();
  }
};

/** Connects a data source; `migrations` are those that it can run. */
export const connectDataSource = async (
  settings: PoolSettings,
  migrations: readonly Migration[] = [],
): Promise<DataSource> => await openDataSource(await readDataSourceOptions(settings, migrations));

/** Connects a data source, or leaves nothing open. */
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

/** The type of the server of a data source that has the options of {@link dataSourceOptions}. */
export const serverTypeOf = ({ options }: Pick<DataSource, 'options'>): ServerType =>
  (options as SpoolOptions).serverType;

/** Whether several statements may travel to its server in one packet. */
export const isPipelinedOn = (dataSource: DataSource): boolean => {
  const { kind, isClustered } = serverTypeOf(dataSource);
  return traitsOf[kind].isPipelined && !isClustered;
};
