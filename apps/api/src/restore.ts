import { readDatabaseConfig } from './config/config.js';
import { restore } from './database/backup/restore.js';
import { databaseServerOf } from './database/data-source.js';
import { messageOf } from './shared/error-message.js';

/** `node dist/restore.js <file>`: loads a backup into the database of DATABASE_URL. The exit code is 0, or 2 on failure. */
const failed = 2;

try {
  const [file, ...rest] = process.argv.slice(2);
  if (file === undefined || rest.length > 0) throw new Error('Usage: spool restore <file>');
  const { createdAt, rows, skippedTables } = await restore(
    databaseServerOf(readDatabaseConfig(process.env)),
    file,
  );
  if (skippedTables.length > 0)
    process.stderr.write(`These tables are not Spool's, and were left out: ${skippedTables.join(', ')}.\n`);
  process.stdout.write(`Restored ${rows} rows as of ${createdAt}.\n`);
} catch (error) {
  process.stderr.write(`The backup was not restored. ${messageOf(error)}\n`);
  process.exitCode = failed;
}
