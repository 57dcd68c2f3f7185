import { readDatabaseConfig } from './config/config.js';
import { backUp } from './database/backup/back-up.js';
import { databaseServerOf } from './database/data-source.js';
import { messageOf } from './shared/error-message.js';

/** `node dist/backup.js <file>`: writes the database of DATABASE_URL to a new file. The exit code is 0, or 2 on failure. */
const failed = 2;

const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => interruption.abort(new Error('It was interrupted.')));

try {
  const [file, ...rest] = process.argv.slice(2);
  if (file === undefined || file.startsWith('--') || rest.length > 0)
    throw new Error('Usage: spool backup <file>');
  await backUp(databaseServerOf(readDatabaseConfig(process.env)), file, interruption.signal);
  process.stdout.write(`The backup is in ${file}.\n`);
} catch (error) {
  process.stderr.write(`No backup was made. ${messageOf(error)}\n`);
  // Exit explicitly, because a connection with a half-read result would keep the process alive.
  process.exit(failed);
}
