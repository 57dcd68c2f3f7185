import { ConfigError, readDatabaseConfig, readEncryptionKeys } from './config/config.js';
import { databaseServerOf } from './database/data-source.js';
import { type Database, withDatabase } from './database/database.js';
import { readSchema } from './database/server/schema.js';
import { describeSurvey, type SecretSurvey, surveySecrets } from './features/encryption/secret-survey.js';
import { messageOf } from './shared/error-message.js';
import { Keyring } from './shared/keyring.js';
import { checkConsistency } from './store/consistency/consistency-check.js';

/**
 * `node dist/check.js [--json]`: checks every row of the database of DATABASE_URL and lists inconsistencies. The exit code
 * is 0 for a consistent database, 1 for an inconsistent one or one with secrets that cannot be decrypted, and 2 when the
 * check failed.
 */
const exitCodes = { consistent: 0, inconsistent: 1, failed: 2 } as const;

/**
 * The result of the check: the inconsistencies, and how many rows of each kind were checked (`lookedAt`). `--json`
 * prints this object, so its field names are part of the output.
 */
interface Findings {
  readonly contradictions: readonly string[];
  readonly lookedAt: Readonly<Record<string, number>>;
  /** Present only if an encryption key is set, or if some secrets cannot be decrypted. */
  readonly secrets?: SecretSurvey;
}

/** Throws unless the database has the schema that this version's checks need. */
const requireSchema = async (database: Database): Promise<void> => {
  const { missing, isTooNew } = await database.read(readSchema);
  if (missing.length > 0 || isTooNew)
    throw new ConfigError('Its schema is not that of this version: run "migrate status".');
};

const checkDatabase = async (database: Database, keyring: Keyring): Promise<Findings> => {
  const lookedAt: Record<string, number> = {};
  await requireSchema(database);
  const contradictions = await checkConsistency(database, {
    onPage: (walk, rows) => {
      lookedAt[walk] = (lookedAt[walk] ?? 0) + rows;
    },
  });
  const secrets = await database.read((sql) => surveySecrets(sql, keyring));
  const involvesKeys = keyring.ids.length > 0 || secrets.unreadable.length > 0;
  return { contradictions, lookedAt, ...(involvesKeys ? { secrets } : {}) };
};

const asText = ({ contradictions, lookedAt, secrets }: Findings, keyring: Keyring): string => {
  const counts = Object.entries(lookedAt).map(([walk, rows]) => `${rows} ${walk}`);
  const sentence = counts.length === 0 ? 'There are no tasks.' : `Checked ${counts.join(', ')}.`;
  return [
    ...contradictions,
    sentence,
    contradictions.length === 0
      ? 'No inconsistencies.'
      : `Inconsistencies: ${contradictions.length}; the first twenty of each kind are listed.`,
    ...(secrets === undefined ? [] : describeSurvey(secrets, keyring)),
  ].join('\n');
};

try {
  const server = databaseServerOf(readDatabaseConfig(process.env));
  const keyring = new Keyring(readEncryptionKeys(process.env));
  const findings = await withDatabase(server, (database) => checkDatabase(database, keyring));
  process.stdout.write(
    `${process.argv.includes('--json') ? JSON.stringify(findings) : asText(findings, keyring)}\n`,
  );
  const isSound = findings.contradictions.length + (findings.secrets?.unreadable.length ?? 0) === 0;
  process.exitCode = isSound ? exitCodes.consistent : exitCodes.inconsistent;
} catch (error) {
  const reason = messageOf(error);
  process.stderr.write(`The database cannot be checked. ${reason}\n`);
  process.exitCode = exitCodes.failed;
}
