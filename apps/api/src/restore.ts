import { readDatabaseConfig, readEncryptionKeys } from './config/config.js';
import { restore } from './database/backup/restore.js';
import { type DatabaseServer, databaseServerOf } from './database/data-source.js';
import { withDatabase } from './database/database.js';
import { WidenSecrets1764782000000 } from './database/migrations/1764782000000-widen-secrets.js';
import { readSchema } from './database/server/schema.js';
import { describeUnreadable, surveySecrets } from './features/encryption/secret-survey.js';
import { messageOf } from './shared/error-message.js';
import { Keyring } from './shared/keyring.js';

/** `node dist/restore.js <file>`: loads a backup into the database of DATABASE_URL. The exit code is 0, or 2 on failure. */
const failed = 2;

/**
 * Returns warnings about stored secrets that cannot be decrypted. Such secrets do not fail the restore: the data is
 * complete, and the replicas may have keys that this program was not given.
 */
const warningsOfKeys = (server: DatabaseServer): Promise<string[]> =>
  withDatabase(server, async (database) => {
    const { applied } = await database.read(readSchema);
    // An older schema has no encrypted secrets, and lacks some columns that the check reads.
    if (!applied.includes(new WidenSecrets1764782000000().name)) return [];
    const keyring = new Keyring(readEncryptionKeys(process.env));
    const { unreadable } = await database.read((sql) => surveySecrets(sql, keyring));
    if (unreadable.length === 0) return [];
    return [
      ...describeUnreadable(unreadable),
      'Start Spool with the SPOOL_ENCRYPTION_KEY of the backup. Without it, these queues and channels send nothing.',
    ];
  }).catch((error: unknown) => [
    `The encryption keys were not checked: run "spool check". ${messageOf(error)}`,
  ]);

try {
  const [file, ...rest] = process.argv.slice(2);
  if (file === undefined || file.startsWith('--') || rest.length > 0)
    throw new Error('Usage: spool restore <file>');
  const server = databaseServerOf(readDatabaseConfig(process.env));
  const { createdAt, rows, skippedTables } = await restore(server, file);
  if (skippedTables.length > 0)
    process.stderr.write(`These tables are not Spool's, and were left out: ${skippedTables.join(', ')}.\n`);
  process.stdout.write(`Restored ${rows} rows as of ${createdAt}.\n`);
  for (const line of await warningsOfKeys(server)) process.stderr.write(`${line}\n`);
} catch (error) {
  process.stderr.write(`The backup was not restored. ${messageOf(error)}\n`);
  process.exitCode = failed;
}
