import { firstIdAfterLoss } from '@spool/thread-engine';
import { connectDataSource, type DatabaseServer, openConnection } from '../data-source.js';
import { migrations } from '../migrations/index.js';
import { underMigrationLock } from '../prepare-database.js';
import { migrateUp } from '../run-migrations.js';
import { tablesWithHeldIds } from '../server/held-ids.js';
import { restoreMark } from '../server/schema.js';
import { type WholeTables, withWholeTables } from '../server/whole-tables.js';
import { tablesOfMigrations } from './back-up.js';
import {
  type BackupHead,
  type BackupRow,
  type BackupTable,
  readBackupFile,
  verifyBackupFile,
} from './backup-file.js';

/** What a restore has written. */
export interface Restored {
  readonly createdAt: string;
  readonly rows: number;
  /** Tables in the backup that were not restored, because they are not part of Spool's schema. */
  readonly skippedTables: readonly string[];
}

const insertCharacters = 500_000;

/**
 * Runs one step of the restore on a new connection. A single connection would sit idle during the migrations, and the
 * server would close it.
 */
const onTables = async <Result>(server: DatabaseServer, work: (tables: WholeTables) => Promise<Result>) =>
  await withWholeTables(await openConnection(server), work);

/**
 * Marks the database as being restored. The database must be empty, except for tables left by an unfinished restore,
 * which are dropped.
 */
const begin = async (tables: WholeTables): Promise<void> => {
  const names = (await tables.list()).map(({ table }) => table).filter((name) => name !== 'migration_lock');
  if (names.length > 0 && !names.includes(restoreMark))
    throw new Error(
      'The database has tables already, and a restore overwrites nothing. Name an empty database in DATABASE_URL, ' +
        'or stop Spool and rename the folder of the private database, .data/database.',
    );
  await tables.createRestoreMark();
  for (const name of names) if (name !== restoreMark) await tables.drop(name);
};

/** Recreates the backup's schema in this server's dialect, by running the migrations listed in the backup's header. */
const createSchema = async (server: DatabaseServer, head: BackupHead): Promise<void> => {
  const applied = migrations.filter((migration) => head.migrations.includes(new migration().name));
  const dataSource = await connectDataSource({ ...server, poolSize: 2 }, applied);
  try {
    await migrateUp(dataSource);
  } finally {
    await dataSource.destroy();
  }
};

async function* batchesOf(file: string): AsyncGenerator<readonly [BackupTable, BackupRow[]]> {
  let table: BackupTable | undefined;
  let rows: BackupRow[] = [];
  let characters = 0;
  for await (const line of readBackupFile(file)) {
    if ('format' in line) continue;
    if (table !== undefined && rows.length > 0 && ('table' in line || characters > insertCharacters)) {
      yield [table, rows];
      rows = [];
      characters = 0;
    }
    if ('table' in line) {
      table = line;
      continue;
    }
    rows.push(line);
    for (const value of line) characters += 1 + (value?.length ?? 0);
  }
  if (table !== undefined && rows.length > 0) yield [table, rows];
}

const load = async (tables: WholeTables, file: string, head: BackupHead): Promise<Restored> => {
  const own = (await tables.list()).map(({ table }) => table).filter((name) => !tablesOfMigrations.has(name));
  for (const name of own) await tables.clear(name);
  const skipped = new Set<string>();
  let count = 0;
  for await (const [table, rows] of batchesOf(file)) {
    if (own.includes(table.table)) {
      await tables.insert(table, rows);
      count += rows.length;
    } else skipped.add(table.table);
  }
  for (const name of own) {
    const nextId = BigInt(head.nextIds[name] ?? 1);
    if (tablesWithHeldIds.includes(name)) await tables.setNextId(name, firstIdAfterLoss(nextId, Date.now()));
    else if (nextId > 1n) await tables.setNextId(name, nextId);
  }
  await tables.drop(restoreMark);
  return { createdAt: head.createdAt, rows: count, skippedTables: [...skipped] };
};

/**
 * Loads a backup into an empty database, with the schema that the backup had. The file is verified before the first
 * change. Replicas refuse to start on the database until the restore has finished.
 */
export const restore = async (server: DatabaseServer, file: string): Promise<Restored> => {
  const head = await verifyBackupFile(file);
  const known = migrations.map((migration) => new migration().name);
  const newer = head.migrations.filter((name) => !known.includes(name));
  if (newer.length > 0)
    throw new Error(`The backup has a newer schema (${newer.join(', ')}): restore it with a newer version.`);
  return await underMigrationLock(server, async () => {
    await onTables(server, begin);
    await createSchema(server, head);
    return await onTables(server, (tables) => load(tables, file, head));
  });
};
