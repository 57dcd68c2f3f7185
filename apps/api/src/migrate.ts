import { ConfigError, readDatabaseConfig } from './config/config.js';
import { type DatabaseServer, databaseServerOf } from './database/data-source.js';
import { Database, withDatabase } from './database/database.js';
import type { MigrationLog } from './database/migration-log.js';
import { migrations } from './database/migrations/index.js';
import type { Sql } from './database/pipelined-session.js';
import { underMigrationLock } from './database/prepare-database.js';
import { migrateDown, migrateUp } from './database/run-migrations.js';
import { namingUnfitServer } from './database/server/probes.js';
import {
  finishDelaySeconds,
  finishUpgrade,
  isUpgradeFinished,
  readSchema,
  type Schema,
} from './database/server/schema.js';
import { messageOf } from './shared/error-message.js';

/**
 * `node dist/migrate.js status | up | finish | down [--dry-run]`: lists the migrations of the database of DATABASE_URL, runs those
 * that are missing, finishes an upgrade, or reverts the newest migration. The exit code is 0 when the schema matches this version, 1 when it does
 * not, and 2 when the command failed.
 */
const exitCodes = { matches: 0, differs: 1, failed: 2 } as const;
const usage = 'Usage: spool migrate status | up | finish | down [--dry-run]';

const print = (line: string): void => void process.stdout.write(`${line}\n`);

const printAside = (line: string): void => void process.stderr.write(`${line}\n`);

/** Progress goes to stderr, because scripts read the list of migrations from stdout. */
const log: MigrationLog = { info: printAside, warn: printAside };

const readSchemaAt = (server: DatabaseServer): Promise<Schema> =>
  namingUnfitServer(server, () => withDatabase(server, (database) => database.read(readSchema)));

const printSchema = ({ applied, missing, newer, isTooNew }: Schema): void => {
  for (const name of applied) print(`applied  ${name}`);
  for (const name of missing) print(`missing  ${name}`);
  for (const name of newer) print(`newer    ${name}`);
  if (isTooNew) print('The schema is too new for this version: run a newer one.');
  else if (missing.length > 0) print('Bring it up to date with: spool migrate up');
  else
    print(
      newer.length === 0
        ? 'The schema is current.'
        : 'The schema is newer than this version, but this version can run on it.',
    );
};

const up = async (server: DatabaseServer, isDry: boolean): Promise<void> => {
  if (isDry) {
    for (const name of (await readSchemaAt(server)).missing) print(`would run  ${name}`);
    return;
  }
  await underMigrationLock(server, migrateUp, log);
};

/** Returns the newest migration. Throws if it cannot be reverted. */
const readRevertible = async (sql: Sql): Promise<string> => {
  const { applied, missing, newer } = await readSchema(sql);
  const newest = applied.at(-1);
  if (newer.length > 0)
    throw new ConfigError(
      `A newer version of Spool added these migrations. Use that version to revert them first: ${newer.join(', ')}.`,
    );
  if (missing.length === 0 && (await isUpgradeFinished(sql)))
    throw new ConfigError(
      'This database can have payloads that 0.13.0 cannot read, so no migration can be reverted. To go back, restore a backup.',
    );
  if (
    newest === undefined ||
    !migrations.some(({ name, prototype }) => name === newest && 'down' in prototype)
  )
    throw new ConfigError('No migration is left that can be reverted. To go further back, restore a backup.');
  return newest;
};

const down = async (server: DatabaseServer, isDry: boolean): Promise<void> => {
  if (isDry) {
    print(
      `would revert  ${await namingUnfitServer(server, () => withDatabase(server, (database) => database.read(readRevertible)))}`,
    );
    return;
  }
  await underMigrationLock(
    server,
    async (dataSource, context) => {
      await new Database(dataSource).read(readRevertible);
      await migrateDown(dataSource, context);
    },
    log,
  );
};

const finish = (server: DatabaseServer, isDry: boolean): Promise<void> =>
  underMigrationLock(
    server,
    async (dataSource) => {
      const database = new Database(dataSource);
      if ((await database.read(readSchema)).missing.length > 0)
        throw new ConfigError('Migrations are missing. First run: spool migrate up');
      if (await database.read(isUpgradeFinished)) return printAside('The upgrade is already finished.');
      if (isDry) return print('would finish the upgrade, and stop every replica of 0.13.0');
      await database.read((sql) => sql.rows(finishUpgrade(finishDelaySeconds)));
      printAside(
        `The upgrade is finished. In ${finishDelaySeconds / 60} minutes, Spool begins to write large payloads only once.`,
      );
    },
    log,
  );

const run = async ([command, ...options]: readonly string[]): Promise<number> => {
  const isDry = options.includes('--dry-run');
  if (options.some((option) => option !== '--dry-run')) throw new ConfigError(usage);
  const server = databaseServerOf(readDatabaseConfig(process.env));
  switch (command) {
    case 'status':
      break;
    case 'up':
      await up(server, isDry);
      break;
    case 'finish':
      await finish(server, isDry);
      break;
    case 'down':
      await down(server, isDry);
      break;
    default:
      throw new ConfigError(usage);
  }
  const schema = await readSchemaAt(server);
  printSchema(schema);
  if (
    schema.missing.length === 0 &&
    !(await withDatabase(server, (database) => database.read(isUpgradeFinished)))
  )
    printAside('When you no longer need to go back to 0.13.0, finish the upgrade with: spool migrate finish');
  return schema.missing.length > 0 || schema.isTooNew ? exitCodes.differs : exitCodes.matches;
};

try {
  process.exitCode = await run(process.argv.slice(2));
} catch (error) {
  printAside(messageOf(error));
  process.exitCode = exitCodes.failed;
}
