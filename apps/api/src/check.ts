import { ConfigError, readDatabaseConfig } from './config/config.js';
import { databaseServerOf } from './database/data-source.js';
import { type Database, withDatabase } from './database/database.js';
import { readSchema } from './database/server/schema.js';
import { checkConsistency } from './store/consistency-check.js';

/**
 * `node dist/check.js [--json]`: checks every row of the database of DATABASE_URL and lists inconsistencies. The exit code
 * is 0 for a consistent database, 1 for an inconsistent one, and 2 when the check failed.
 */
const exitCodes = { consistent: 0, inconsistent: 1, failed: 2 } as const;

/** The inconsistencies, and the number of checked rows of each kind. `--json` prints these names. */
interface Findings {
  readonly contradictions: readonly string[];
  readonly lookedAt: Readonly<Record<string, number>>;
}

/** The check of this version needs its own schema. */
const requireSchema = async (database: Database): Promise<void> => {
  const { missing, isTooNew } = await database.read(readSchema);
  if (missing.length > 0 || isTooNew)
    throw new ConfigError('Its schema is not that of this version: run "migrate status".');
};

const checkDatabase = async (database: Database): Promise<Findings> => {
  const lookedAt: Record<string, number> = {};
  await requireSchema(database);
  const contradictions = await checkConsistency(database, {
    onPage: (walk, rows) => {
      lookedAt[walk] = (lookedAt[walk] ?? 0) + rows;
    },
  });
  return { contradictions, lookedAt };
};

const asText = ({ contradictions, lookedAt }: Findings): string => {
  const counts = Object.entries(lookedAt).map(([walk, rows]) => `${rows} ${walk}`);
  const sentence = counts.length === 0 ? 'There are no tasks.' : `Checked ${counts.join(', ')}.`;
  return [
    ...contradictions,
    sentence,
    contradictions.length === 0
      ? 'No inconsistencies.'
      : `Inconsistencies: ${contradictions.length}; the first twenty of each kind are listed.`,
  ].join('\n');
};

try {
  const findings = await withDatabase(databaseServerOf(readDatabaseConfig(process.env)), checkDatabase);
  process.stdout.write(`${process.argv.includes('--json') ? JSON.stringify(findings) : asText(findings)}\n`);
  process.exitCode = findings.contradictions.length === 0 ? exitCodes.consistent : exitCodes.inconsistent;
} catch (error) {
  const reason = error instanceof Error ? error.message : String(error);
  process.stderr.write(`The database cannot be checked. ${reason}\n`);
  process.exitCode = exitCodes.failed;
}
