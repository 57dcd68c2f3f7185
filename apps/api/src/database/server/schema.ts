import { setTimeout as pause } from 'node:timers/promises';
import type { Connection, RowDataPacket } from 'mysql2/promise';
import { type DatabaseServer, openConnection } from '../data-source.js';
import { errorKindOf, errorNumberOf } from '../database-error.js';
import { reportingWhile, silentLog } from '../migration-log.js';
import { migrations } from '../migrations/index.js';
import type { Sql } from '../pipelined-session.js';
import { namingUnfitServer, probeServer } from './probes.js';
import { requireSuitableServer } from './settings.js';
import { refusalOf, type ServerIdentity } from './versions.js';

/** The schema of the database, compared with this version. */
export interface Schema {
  /** Migrations of this version that the database has. */
  readonly applied: readonly string[];
  /** Migrations of this version that the database lacks. */
  readonly missing: readonly string[];
  /** Migrations of newer versions. */
  readonly newer: readonly string[];
  /** True if this version of Spool must not serve, because a newer migration locks it out. */
  readonly isTooNew: boolean;
}

const showMigrations = `SHOW TABLES LIKE 'migrations'`;
const showFloor = `SHOW TABLES LIKE 'schema_floor'`;
const selectMigrations = 'SELECT /* scan: every migration */ name FROM migrations ORDER BY timestamp, id';

const known = migrations.map((migration) => new migration().name);

/** A migration's name ends with its timestamp. */
const timeOf = (name: string): number => Number(/\d+$/.exec(name)?.[0] ?? 0);
const newestKnown = Math.max(...known.map(timeOf));

const readApplied = async (sql: Sql): Promise<string[]> => {
  if ((await sql.rows(showMigrations)).length === 0) return [];
  return (await sql.rows<{ name: string }>(selectMigrations)).map(({ name }) => name);
};

/** The row of the schema floor, if the floor is above this version. */
export const higherFloor = ['FROM schema_floor WHERE id = 1 AND floor > ?', newestKnown] as const;

/**
 * Whether this version is too old to serve. The schema floor is the timestamp of a migration that every replica must
 * know. The table `schema_floor` must exist.
 */
export const isBelowFloor = async (sql: Sql): Promise<boolean> => {
  const [from, ...values] = higherFloor;
  return (await sql.rows(`SELECT floor ${from}`, values)).length > 0;
};

/** The migration with the table `payloads`, which 0.13.0 cannot read. */
const payloadsFloor = 1_764_813_000_000;
/** A replica that the floor has stopped can drain for five more minutes. */
export const finishDelaySeconds = 360;

/** The statement that finishes the upgrade from 0.13.0. It stops that release, and lets payloads be stored apart. */
export const finishUpgrade = (delaySeconds: number): string => `
  UPDATE schema_floor SET floor = GREATEST(floor, ${payloadsFloor}),
    payloads_from = COALESCE(payloads_from, NOW(3) + INTERVAL ${delaySeconds} SECOND) WHERE id = 1`;

export const isUpgradeFinished = async (sql: Sql): Promise<boolean> =>
  (await sql.rows(`SELECT floor FROM schema_floor WHERE id = 1 AND floor >= ${payloadsFloor}`)).length > 0;

/** The row of the schema floor, if every replica can read payloads that are stored apart. */
export const payloadsApart = ['FROM schema_floor WHERE id = 1 AND payloads_from <= NOW(3)'] as const;

export const storesPayloadsApart = async (sql: Sql): Promise<boolean> =>
  (await sql.rows(`SELECT floor ${payloadsApart[0]}`)).length > 0;

/** Reads which migrations the database has, and whether this version may serve with it. */
export const readSchema = async (sql: Sql): Promise<Schema> => {
  const [inDatabase, isTooNew] = await Promise.all([
    readApplied(sql),
    sql.rows(showFloor).then((tables) => tables.length > 0 && isBelowFloor(sql)),
  ]);
  return {
    applied: inDatabase.filter((name) => known.includes(name)),
    missing: known.filter((name) => !inDatabase.includes(name)),
    newer: inDatabase.filter((name) => !known.includes(name)),
    isTooNew,
  };
};

/** The name of a table that exists only while a restore is unfinished. */
export const restoreMark = 'unfinished_restore';

export const hasUnfinishedRestore = async (sql: Sql): Promise<boolean> =>
  (await sql.rows(`SHOW TABLES LIKE '${restoreMark}'`)).length > 0;

const createTable = `
  CREATE TABLE IF NOT EXISTS migration_lock (id TINYINT NOT NULL, PRIMARY KEY (id))
  ENGINE=InnoDB DEFAULT CHARSET=utf8mb4`;
const selectRow = 'SELECT id FROM migration_lock WHERE id = 1';
const insertRow = 'INSERT IGNORE INTO migration_lock (id) VALUES (1)';
const lockRow = `${selectRow} FOR UPDATE`;
const lockRowUnlessLocked = `${selectRow} FOR UPDATE SKIP LOCKED`;
const selectConnectionId = 'SELECT CONNECTION_ID() AS id';
const anyStatement = 'SELECT 1';
/**
 * How often the connection that holds the migration lock is pinged. This is well below wait_timeout, after which the
 * server would close the idle connection and release the lock.
 */
const keepAliveMs = 5_000;
const retryDelayMs = 100;

const noSuchTable = 1146;
const maxLooksForTable = 100;

/**
 * Inserts the lock row if needed. Retries on "no such table", because OceanBase may briefly fail to read a table that
 * another replica has just created.
 */
const insertMissingRow = async (connection: Connection): Promise<void> => {
  for (let look = 1; ; look += 1) {
    try {
      const [rows] = await connection.query<RowDataPacket[]>(selectRow);
      if (rows.length === 0) await connection.query(insertRow);
      return;
    } catch (error) {
      if (errorNumberOf(error) !== noSuchTable || look === maxLooksForTable) throw error;
      await pause(retryDelayMs);
    }
  }
};

/** A syntax error, and a feature that is not supported. */
const unknownClauses = new Set<number | null>([1064, 1235]);

/**
 * Takes the migration lock, however long that takes. It tries SKIP LOCKED first, because claims lock their rows that
 * way, and `MigrationLock.probe` later uses this lock to test that such locking works.
 */
const waitForLock = async (connection: Connection, identity: ServerIdentity): Promise<void> => {
  for (;;) {
    try {
      await connection.beginTransaction();
      const [rows] = await connection.query<RowDataPacket[]>(lockRowUnlessLocked);
      if (rows.length === 0) await connection.query(lockRow);
      return;
    } catch (error) {
      if (unknownClauses.has(errorNumberOf(error))) throw refusalOf(identity, 'does not run SKIP LOCKED');
      const kind = errorKindOf(error);
      if (kind !== 'lock-timeout' && kind !== 'deadlock') throw error;
      await connection.rollback();
      await pause(retryDelayMs);
    }
  }
};

/**
 * Keeps other replicas from migrating at the same time. It is a row lock on a connection of its own. A killed replica
 * loses the lock at once, and a frozen replica loses it after the session's wait_timeout.
 */
export class MigrationLock {
  private readonly keepAlive: NodeJS.Timeout;

  private constructor(
    private readonly connection: Connection,
    private readonly identity: ServerIdentity,
    readonly connectionId: string,
  ) {
    this.keepAlive = setInterval(
      () => void connection.query(anyStatement).catch(() => undefined),
      keepAliveMs,
    );
  }

  /**
   * Waits for the lock, however long another replica migrates. Throws if the server or its settings are unsupported.
   */
  static async acquire(server: DatabaseServer, log = silentLog): Promise<MigrationLock> {
    const connection = await namingUnfitServer(server, () => openConnection(server));
    try {
      const identity = await probeServer(connection);
      await requireSuitableServer(async (statement) => (await connection.query(statement))[0]);
      await connection.query(createTable);
      await insertMissingRow(connection);
      const [[own]] = await connection.query<RowDataPacket[]>(selectConnectionId);
      await reportingWhile(waitForLock(connection, identity), (seconds) =>
        log.info(`Waiting for another process to finish its migration or restore (${seconds} s so far).`),
      );
      return new MigrationLock(connection, identity, String(own?.['id']));
    } catch (error) {
      connection.destroy();
      throw error;
    }
  }

  /**
   * Tests that SKIP LOCKED works: a read on `other` must skip the row that this lock holds, or this method throws. Some
   * MySQL-compatible servers ignore row locks, or take none with SKIP LOCKED. They would hand out a task twice (R1).
   */
  async probe(other: Sql): Promise<void> {
    const rows = await other.rows(lockRowUnlessLocked).catch((error: unknown) => {
      if (errorKindOf(error) !== 'lock-timeout') throw error;
      throw refusalOf(this.identity, 'waits for a locked row despite SKIP LOCKED');
    });
    if (rows.length === 0) return;
    // Before blaming the server, check that we still hold the lock. Its connection may have broken, or a cluster may
    // have aborted its transaction. In those cases this statement throws, and startup is retried.
    await this.connection.query(anyStatement);
    throw refusalOf(this.identity, 'hands out a row that another connection has locked');
  }

  async release(): Promise<void> {
    clearInterval(this.keepAlive);
    await this.connection.end();
  }
}

const selectCursorKey = "SELECT secret FROM installation_keys WHERE purpose = 'cursor'";

/** Reads the secret key for the cursors of paged lists. A migration has generated the key. */
export const readCursorKey = async (sql: Sql): Promise<Buffer> => {
  const [row] = await sql.rows<{ secret: Buffer }>(selectCursorKey);
  if (row === undefined) throw new Error('The table installation_keys has no key for cursors.');
  return row.secret;
};
