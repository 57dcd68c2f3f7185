import { readDatabaseConfig } from './config/config.js';
import { databaseServerOf } from './database/data-source.js';
import { withDatabase } from './database/database.js';
import { resetAdmin } from './features/access/first-credentials.js';
import { messageOf } from './shared/error-message.js';

/**
 * `node dist/reset-admin.js [username]`: gives an operator (by default `admin`) the administrator role and a new
 * password, and prints the password. It works on the database of DATABASE_URL.
 */
const [username = 'admin', ...rest] = process.argv.slice(2);

try {
  if (username.startsWith('--') || rest.length > 0) throw new Error('Usage: spool reset-admin [username]');
  const { password, isNew } = await withDatabase(
    databaseServerOf(readDatabaseConfig(process.env)),
    (database) => resetAdmin(database, username),
  );
  const effect = isNew
    ? 'There was no operator of that name, so it was created.'
    : 'Its sessions have ended.';
  process.stdout.write(`Sign in as "${username}" with the password ${password}\n${effect}\n`);
} catch (error) {
  process.stderr.write(`${messageOf(error)}\n`);
  process.exitCode = 2;
}
