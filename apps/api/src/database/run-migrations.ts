import { setTimeout as pause } from 'node:timers/promises';
import type { Connection as DriverConnection } from 'mysql2';
import { type DataSource, MigrationExecutor, type QueryRunner } from 'typeorm';
import { resetConnection, serverOf, serverTypeOf } from './data-source.js';
import { ConnectionSilent, errorNumberOf } from './database-error.js';
import { LivenessProbe } from './liveness.js';
import { type MigrationLog, reportingWhile, secondsSince, silentLog } from './migration-log.js';
import { createBaseline } from './migrations/oceanbase-baseline.js';
import { findRunningChange, findUnfinishedIndex } from './server/migration-obstacles.js';
import type { Query } from './server/process-list.js';
import { type MigrationContext, OnlineStatements } from './server/online-statements.js';
import { finishUpgrade } from './server/schema.js';
import { prepareSession } from './server/settings.js';

const unobserved: MigrationContext = { log: silentLog };

/**
 * The timeouts for detecting a dead connection during a migration. They are longer than those of API calls, because an
 * index build slows the server down and no API caller is waiting.
 */
const probeTimeouts = { silenceMs: 10_000, probeMs: 15_000 };
const lookIntervalMs = 500;

/** The errors that say that a column or an index exists already, or has been dropped already. */
const alreadyDone = new Set<number | null>([1060, 1061, 1091]);

interface Session {
  readonly executor: MigrationExecutor;
  readonly runner: QueryRunner;
  readonly log: MigrationLog;
}

/** Sends every statement of the runner through {@link OnlineStatements}, so that migrations need not opt in. */
const prepareRunner = async (runner: QueryRunner, given: MigrationContext): Promise<Session> => {
  const { dataSource } = runner;
  const type = serverTypeOf(dataSource);
  const query = runner.query.bind(runner);
  const session = await prepareSession((statement) => query(statement), type);
  const executor = new MigrationExecutor(dataSource, runner);
  executor.transaction = 'none';
  // Do not log migrations on an empty database. They block nobody, and their log lines would bury the initial
  // credentials that Spool prints on its first start.
  const log = (await executor.getExecutedMigrations()).length === 0 ? silentLog : given.log;
  const statements = await OnlineStatements.open(query, type, { ...given, log });
  // Watch for a dead connection, because a firewall may drop one that is silent during a long index build.
  const probe = new LivenessProbe(serverOf(dataSource), probeTimeouts);
  runner.query = (statement: string, parameters?: unknown[], isStructured?: true) =>
    statements.run(statement, (text) =>
      probe.waitFor(session, isStructured ? query(text, parameters, true) : query(text, parameters)),
    );
  return { executor, runner, log };
};

/**
 * Gives `work` a TypeORM migration executor. It uses one connection with Spool's session settings, and no transaction.
 */
const withSession = async (
  dataSource: DataSource,
  context: MigrationContext,
  work: (session: Session) => Promise<void>,
): Promise<void> => {
  const runner = dataSource.createQueryRunner();
  const connection = (await runner.connect()) as DriverConnection;
  try {
    await work(await prepareRunner(runner, context));
    // Restore the usual lock timeouts, because the rest of startup continues to use this connection.
    await prepareSession((statement) => runner.query(statement), serverTypeOf(dataSource));
  } catch (error) {
    if (error instanceof ConnectionSilent) resetConnection(connection);
    throw error;
  } finally {
    await runner.release();
  }
};

/**
 * Waits for a schema change that an interrupted run has left running. A migration inspects the schema to see what is
 * left to do, so that change must end first.
 */
const awaitEarlierChange = async ({ runner, log }: Session): Promise<void> => {
  const query: Query = (statement) => runner.query(statement);
  const find = serverTypeOf(runner.dataSource).kind === 'oceanbase' ? findUnfinishedIndex : findRunningChange;
  let change = await find(query);
  if (change === null) return;
  const report = (): void => log.info(`Waiting for an earlier change of the schema to end: ${change}.`);
  const untilEnded = async (): Promise<void> => {
    while ((change = await find(query)) !== null) await pause(lookIntervalMs);
  };
  report();
  await reportingWhile(untilEnded(), report);
};

const runStep = async (title: string, log: MigrationLog, step: () => Promise<unknown>): Promise<void> => {
  const startedMs = performance.now();
  log.info(`${title}.`);
  try {
    await step();
  } catch (error) {
    // An interrupted migration may have left a statement running that has just made this change. Such a statement is
    // invisible if it runs as another database user. Retry once, so that the step sees the new schema.
    if (!alreadyDone.has(errorNumberOf(error))) throw error;
    await step();
  }
  log.info(`${title} took ${secondsSince(startedMs)} s.`);
};

/** Runs the missing migrations. An interrupted migration continues where it stopped. */
export const migrateUp = (dataSource: DataSource, context = unobserved): Promise<void> =>
  withSession(dataSource, context, async (session) => {
    const { executor, runner, log } = session;
    const isNew = (await executor.getExecutedMigrations()).length === 0;
    if (serverTypeOf(dataSource).kind === 'oceanbase') await createBaseline(runner);
    const pending = await executor.getPendingMigrations();
    if (pending.length > 0) await awaitEarlierChange(session);
    for (const migration of pending)
      await runStep(`Running the migration ${migration.name}`, log, () =>
        executor.executeMigration(migration),
      );
    // No earlier release has served from a new database. A restore may have run only the migrations of its backup.
    if (isNew && (await runner.hasTable('payloads'))) await runner.query(finishUpgrade(0));
  });

/** Reverts the newest migration; the data of its tables is lost. */
export const migrateDown = (dataSource: DataSource, context = unobserved): Promise<void> =>
  withSession(dataSource, context, async (session) => {
    await awaitEarlierChange(session);
    await runStep('Reverting the newest migration', session.log, () => session.executor.undoLastMigration());
  });
