import { setTimeout as pause } from 'node:timers/promises';
import type { DataSource } from 'typeorm';
import { ConfigError } from '../config/config.js';
import { SpoolError } from '../shared/spool-error.js';
import { transientErrorKinds } from '../telemetry/transaction-kinds.js';
import { connectDataSource, type DatabaseServer } from './data-source.js';
import {
  adviceOn,
  adviceOnAccountLimit,
  DatabaseUnavailable,
  errorKindOf,
  isConnectionRefused,
  isDriverError,
  UnsuitableServer,
} from './database-error.js';
import { Database } from './database.js';
import { type MigrationLog, silentLog } from './migration-log.js';
import { migrations } from './migrations/index.js';
import { migrateUp } from './run-migrations.js';
import type { MigrationContext } from './server/online-statements.js';
import { hasUnfinishedRestore, MigrationLock, readSchema, type Schema } from './server/schema.js';

const poolSize = 2;

/**
 * Runs work with a data source that can migrate. The migration lock lets only one process do so at a time. Throws
 * before the work starts if the server lacks a feature that Spool needs.
 */
export const underMigrationLock = async <Result>(
  server: DatabaseServer,
  work: (dataSource: DataSource, context: MigrationContext) => Promise<Result>,
  log = silentLog,
): Promise<Result> => {
  const lock = await MigrationLock.acquire(server, log);
  try {
    const dataSource = await connectDataSource({ ...server, poolSize }, migrations);
    try {
      await new Database(dataSource).read((sql) => lock.probe(sql));
      return await work(dataSource, { log, lockConnectionId: lock.connectionId });
    } finally {
      await dataSource.destroy();
    }
  } finally {
    await lock.release();
  }
};

/** Which database to prepare, and how. */
export interface Preparation {
  readonly server: DatabaseServer;
  /** Whether to run missing migrations (the default) or to refuse a database that lacks some. */
  readonly migrates?: boolean;
  readonly log?: MigrationLog;
  /** Runs after the migrations while the migration lock is still held, so on one replica at a time. */
  readonly afterMigrations: (database: Database) => Promise<void>;
}

const requireCompatible = ({ newer, isTooNew }: Schema): void => {
  if (!isTooNew) return;
  throw new ConfigError(
    `The database has a schema that is too new for this version (${newer.join(', ')}): start a newer version.`,
  );
};

const requireCurrent = ({ missing }: Schema): void => {
  if (missing.length === 0) return;
  throw new ConfigError(
    `The database lacks migrations (${missing.join(', ')}), and SPOOL_MIGRATIONS is "manual": ` +
      'run spool migrate up.',
  );
};

/**
 * Runs the missing migrations, on one replica at a time. Throws if a setting is wrong, if the server lacks a feature
 * that Spool needs, or if the schema is too new.
 */
export const prepareDatabase = async (preparation: Preparation): Promise<void> => {
  const { server, migrates = true, log, afterMigrations } = preparation;
  const prepare = async (dataSource: DataSource, context: MigrationContext): Promise<void> => {
    const database = new Database(dataSource);
    if (await database.read(hasUnfinishedRestore))
      throw new ConfigError('A restore into this database has not finished: run spool restore again.');
    const schema = await database.read(readSchema);
    requireCompatible(schema);
    if (migrates) await migrateUp(dataSource, context);
    else requireCurrent(schema);
    await afterMigrations(database);
  };
  await underMigrationLock(server, prepare, log);
};

const waitDelayMs = 250;

/** How long to wait for a database, and how to report that. */
export interface DatabaseWait {
  /** How long to keep retrying. The period starts again if a single attempt runs for longer than this and fails. */
  readonly waitMs: number;
  /** Called with the reason when the wait begins, and whenever the reason changes. */
  readonly onWait: (reason: string) => void;
}

/** The original error, without the errors in which the service wrapped it. */
const rootOf = (error: unknown): unknown =>
  error instanceof SpoolError && error.cause !== undefined ? rootOf(error.cause) : error;

/** Whether an error is transient, so that a retry may succeed. */
const isTransient = (error: unknown): boolean => {
  if (error instanceof ConfigError || isConnectionRefused(error)) return false;
  return (
    error instanceof DatabaseUnavailable || transientErrorKinds.some((kind) => kind === errorKindOf(error))
  );
};

/** The error as one line. If all addresses of a host fail, Node's error has a code but no message. */
const lineOf = (error: unknown): string => {
  if (!Error.isError(error)) return String(error);
  const text = error.message === '' ? String(Reflect.get(error, 'code')) : error.message;
  return text.replaceAll(/\s+/g, ' ').replace(/\.$/, '');
};

const describe = (error: unknown): string => {
  const advice = adviceOnAccountLimit(error);
  return advice === null ? lineOf(error) : `${lineOf(error)}. ${advice}`;
};

/** Turns a database error during the start into a ConfigError, with the server's message and advice. */
const unusable = (error: unknown): unknown => {
  if (error instanceof ConfigError) return error;
  const kind = errorKindOf(error);
  // The error did not come from the database, so return it unchanged.
  if (kind === 'other' && !isDriverError(error)) return error;
  if (adviceOnAccountLimit(error) !== null)
    return new ConfigError(`The database of DATABASE_URL cannot be used: ${describe(error)}.`, {
      cause: error,
    });
  const advice =
    kind === 'refused'
      ? `${adviceOn(error)}.`
      : 'Check its address, user and password, whether it asks for TLS (SPOOL_DATABASE_TLS), and that the database exists (CREATE DATABASE spool CHARACTER SET utf8mb4).';
  const text = error instanceof UnsuitableServer ? '' : `${describe(error)}. `;
  return new ConfigError(`The database of DATABASE_URL cannot be used: ${text}${advice}`, { cause: error });
};

/**
 * Runs a startup step that needs the database. Retries after transient errors, such as when the database is not up yet,
 * drops connections or is read-only. Throws a ConfigError for a permanent error, or after `waitMs`.
 */
export const whenDatabaseWorks = async <Result>(
  work: () => Promise<Result>,
  { waitMs, onWait }: DatabaseWait,
): Promise<Result> => {
  let failingSinceMs: number | null = null;
  let reported = '';
  for (;;) {
    const startedMs = performance.now();
    try {
      return await work();
    } catch (thrown) {
      const error = rootOf(thrown);
      const nowMs = performance.now();
      if (failingSinceMs === null || nowMs - startedMs > waitMs) failingSinceMs = nowMs;
      if (!isTransient(error) || nowMs - failingSinceMs >= waitMs) throw unusable(error);
      const reason = describe(error);
      if (reason !== reported) onWait(reason);
      reported = reason;
      await pause(waitDelayMs);
    }
  }
};
