/**
 * OceanBase refuses some statements of the early migrations, and would rebuild a table to partition it. So an empty
 * database gets the resulting schema directly, which is called the baseline. Later migrations run as on every server.
 */
import { randomBytes } from 'node:crypto';
import type { QueryRunner } from 'typeorm';
import { UnsuitableServer } from '../database-error.js';
import { migrations } from './index.js';
import { partitionedBy, partitionKeys, tables } from './oceanbase-tables.js';

const lastOfBaseline = 1_764_773_000_000;

/** The migrations that the baseline replaces, as rows for the table `migrations`. */
export const baselineMigrations = migrations
  .map((migration) => new migration().name)
  .map((name) => [Number(name.slice(-13)), name] as const)
  .filter(([time]) => time <= lastOfBaseline);

/**
 * A table option for tables with INT ids. Each restart of OceanBase skips the cached AUTO_INCREMENT values, so the
 * default cache of a million would use up the range of an INT.
 */
const smallCache = 'AUTO_INCREMENT_CACHE_SIZE = 100';

const createTable = (name: string, columns: string): string => {
  const key = partitionKeys[name];
  return `CREATE TABLE IF NOT EXISTS ${name} (${columns}) DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_bin
    ${/ INT( UNSIGNED)? NOT NULL AUTO_INCREMENT/.test(columns) ? smallCache : ''} ${key === undefined ? '' : partitionedBy(key)}`;
};

const firstRows = [
  'INSERT IGNORE INTO error_group_folds (id) VALUES (1)',
  'INSERT IGNORE INTO operation_creations (id, count) VALUES (1, 0)',
  'INSERT IGNORE INTO schema_floor (id, floor) VALUES (1, 1764630000000)',
];
const insertCursorKey = "INSERT IGNORE INTO installation_keys (purpose, secret) VALUES ('cursor', ?)";

const hasMigrations = async (runner: QueryRunner): Promise<boolean> => {
  const isAny = async (statement: string): Promise<boolean> => {
    const rows: unknown = await runner.query(statement);
    return Array.isArray(rows) && rows.length > 0;
  };
  return (await isAny("SHOW TABLES LIKE 'migrations'")) && (await isAny('SELECT id FROM migrations LIMIT 1'));
};

/**
 * Throws if a table uses the AUTO_INCREMENT mode NOORDER, in which each node counts on its own. Ids and lease tokens
 * must increase across the whole cluster.
 */
const requireOrderedIds = async (runner: QueryRunner): Promise<void> => {
  for (const table of ['tasks', 'leases', 'operations', 'audit_log']) {
    const definition: unknown = await runner.query(`SHOW CREATE TABLE ${table}`);
    if (JSON.stringify(definition).includes('NOORDER'))
      throw new UnsuitableServer(
        `The table ${table} has AUTO_INCREMENT_MODE = 'NOORDER': set default_auto_increment_mode to 'order', and create the database again`,
      );
  }
};

/**
 * Creates the baseline schema, unless the database already has it. The table `migrations` is filled last, so after an
 * interruption the next call finishes the work. Throws {@link UnsuitableServer} if a table's ids would not be ordered.
 */
export const createBaseline = async (runner: QueryRunner): Promise<void> => {
  if (await hasMigrations(runner)) return await requireOrderedIds(runner);
  for (const [name, columns] of Object.entries(tables)) await runner.query(createTable(name, columns));
  await requireOrderedIds(runner);
  for (const statement of firstRows) await runner.query(statement);
  await runner.query(insertCursorKey, [randomBytes(32)]);
  await runner.query('INSERT INTO migrations (timestamp, name) VALUES ?', [baselineMigrations]);
};
