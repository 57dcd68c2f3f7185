import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { type DatabaseServer, openConnection } from '../data-source.js';
import { restoreMark } from '../server/schema.js';
import { type WholeTables, withWholeTables } from '../server/whole-tables.js';
import { backupFormat, type BackupLine, writeBackupFile } from './backup-file.js';

/** These tables are not copied, because each database keeps its own record of migrations and its own lock. */
export const tablesOfMigrations: ReadonlySet<string> = new Set(['migrations', 'migration_lock']);

async function* linesOf(tables: WholeTables, signal: AbortSignal): AsyncGenerator<BackupLine> {
  await tables.beginSnapshot();
  const all = await tables.list();
  if (all.some(({ table }) => table === restoreMark))
    throw new Error('A restore into this database has not finished.');
  if (!all.some(({ table }) => table === 'migrations'))
    throw new Error('Spool has never run on this database.');
  const migrations = await tables.migrations();
  const copied = all.filter(({ table }) => !tablesOfMigrations.has(table));
  // AUTO_INCREMENT counters are not part of the snapshot. They are read after the snapshot has begun, so they are above
  // every id in it.
  const nextIds: Record<string, string> = {};
  for (const { table } of copied) {
    const id = await tables.nextId(table);
    if (id !== null) nextIds[table] = id;
  }
  yield { format: backupFormat, createdAt: new Date().toISOString(), migrations, nextIds };
  for (const table of copied) {
    yield table;
    for await (const row of tables.read(table)) {
      signal.throwIfAborted();
      yield row;
    }
  }
}

/**
 * Writes a consistent snapshot of all tables while replicas keep serving. The backup is written to a temporary file,
 * and renamed when it is complete.
 */
export const backUp = async (server: DatabaseServer, file: string, signal: AbortSignal): Promise<void> => {
  if (existsSync(file)) throw new Error(`${file} exists already: name a new file.`);
  const partial = `${file}.${process.pid}.partial`;
  try {
    await withWholeTables(await openConnection(server), (tables) =>
      writeBackupFile(partial, linesOf(tables, signal)),
    );
    await rename(partial, file);
  } finally {
    await rm(partial, { force: true });
  }
};
