import { afterAll, beforeAll } from '@jest/globals';
import { queueConfiguration } from '@spool/contracts';
import type { DataSource } from 'typeorm';
import { changeTasks, promotedFor } from '@spool/api/core/change/change-tasks.js';
import { arrivalOf, insertPlaced, placeTasks } from '@spool/api/core/change/insert.js';
import type { ClaimedTask } from '@spool/api/core/claim/lease-tasks.js';
import { type Claim, claimTasks } from '@spool/api/core/claim/claim.js';
import { loadLockedTasks, type Outcome } from '@spool/api/core/change/locked-tasks.js';
import { Notifier } from '@spool/api/core/transaction/notifier.js';
import { QueueStatsRecorder } from '@spool/api/core/statistics/stats-recorder.js';
import { TaskTransactions } from '@spool/api/core/transaction/task-transactions.js';
import { connectDataSource } from '@spool/api/database/data-source.js';
import { Database } from '@spool/api/database/database.js';
import { prepareDatabase } from '@spool/api/database/prepare-database.js';
import { systemCaller } from '@spool/api/shared/caller.js';
import { createQueue, lockQueueShared } from '@spool/api/store/queues/queues.js';
import { createMigratedDatabase, type TestDatabase } from './spool.js';

/** A task that a test enqueues. */
export interface PlainTask {
  readonly thread?: string;
  readonly scheduledAtMs?: number;
  readonly maxAttempts?: number;
}

/** The parts of an open store. */
interface OpenParts {
  readonly testDatabase: TestDatabase;
  readonly dataSource: DataSource;
  readonly database: Database;
  readonly transactions: TaskTransactions;
}

/** The tables and their transitions, without HTTP. */
export class BareStore {
  private parts: OpenParts | undefined;

  private get open(): OpenParts {
    if (this.parts === undefined) throw new Error('The store is open only while the tests run.');
    return this.parts;
  }

  get database(): Database {
    return this.open.database;
  }

  get transactions(): TaskTransactions {
    return this.open.transactions;
  }

  get databaseUrl(): string {
    return this.open.testDatabase.url;
  }

  /** Migrates a new database with the queue `orders`, and connects to it. */
  async start(): Promise<void> {
    const testDatabase = await createMigratedDatabase();
    const { url } = testDatabase;
    await prepareDatabase({
      server: { url },
      afterMigrations: (database) => database.write((sql) => createQueue(sql, 'orders', configuration())),
    });
    const dataSource = await connectDataSource({ url, poolSize: 4 });
    const database = new Database(dataSource);
    const transactions = new TaskTransactions(database, new Notifier(), new QueueStatsRecorder(database));
    this.parts = { testDatabase, dataSource, database, transactions };
  }

  /** Adds a queue. */
  async addQueue(name: string, settings: Parameters<typeof configuration>[0] = {}): Promise<void> {
    await this.database.write((sql) => createQueue(sql, name, configuration(settings)));
  }

  /** Deletes every task and thread, but no queue. */
  async empty(): Promise<void> {
    await this.database.write(async (sql) => {
      for (const table of emptiedTables) await sql.change(`DELETE FROM ${table}`);
    });
  }

  /** Enqueues tasks in order; returns their ids. */
  async enqueue(tasks: readonly PlainTask[], queueName = 'orders'): Promise<string[]> {
    const inserted = await this.transactions.run({ kind: 'other' }, async (transaction) => {
      const { sql } = transaction;
      const queue = await lockQueueShared(sql, queueName);
      if (queue === null) throw new Error(`There is no queue ${queueName}.`);
      const arrivals = tasks.map(({ thread: threadId, scheduledAtMs: scheduledAt, maxAttempts = 5 }) =>
        arrivalOf(queue, { payload: '{"plain":true}', threadId, scheduledAt, maxAttempts }),
      );
      return await insertPlaced(transaction, await placeTasks(transaction, arrivals), { needsIds: false });
    });
    return [...(await inserted.all())];
  }

  /** Claims up to `max` tasks. */
  async take(max: number, queueName = 'orders'): Promise<readonly ClaimedTask[]> {
    const request = { max, workerId: 'worker-1', keepaliveTimeoutMs: null };
    const claim = await this.transactions.run({ kind: 'other' }, (transaction) =>
      claimTasks(transaction, [{ queueName, requests: [request] }]),
    );
    return sharesOf(claim)[0] ?? [];
  }

  /** Applies outcomes to live tasks; returns each task's promoted head. */
  async settle(outcomes: readonly Outcome[]): Promise<(string | undefined)[]> {
    return await this.transactions.run({ kind: 'other' }, async (transaction) => {
      const ids = outcomes.map(({ id }) => id);
      const locked = await loadLockedTasks(transaction, ids, { areLeased: true });
      const promotions = await changeTasks(transaction, locked, outcomes);
      return outcomes.map(({ id }) => {
        const task = locked.tasks.get(id);
        return task === undefined ? undefined : promotedFor(promotions, task, systemCaller).promoted;
      });
    });
  }

  /** Completes tasks; returns the promoted heads. */
  complete(ids: readonly string[]): Promise<(string | undefined)[]> {
    return this.settle(ids.map((id): Outcome => ({ kind: 'completed', id, result: null })));
  }

  /** Changes rows without any rule; returns their number. */
  async byHand(statement: string, parameters: readonly unknown[] = []): Promise<number> {
    return await this.database.write(async (sql) => (await sql.change(statement, parameters)).affectedRows);
  }

  /** Disconnects, and drops the database. */
  async close(): Promise<void> {
    await this.parts?.dataSource.destroy();
    await this.parts?.testDatabase.drop();
  }
}

/** The tasks of each request of committed claims. */
export const sharesOf = (claims: readonly Claim[]): (readonly ClaimedTask[])[] =>
  claims.flatMap((claim) => claim.shares());

/** One store for all tests of a file. */
export const setUpStore = (): BareStore => {
  const store = new BareStore();
  beforeAll(() => store.start());
  afterAll(() => store.close());
  return store;
};

const emptiedTables = [
  'schedules',
  'schedule_runs',
  'threads',
  'tasks',
  'leases',
  'dead_tasks',
  'finished_tasks',
  'failed_attempts',
  'counters',
  'joins',
  'join_counts',
  'expiry_checks',
  'operations',
  'operation_tasks',
  'operation_counts',
  'error_groups',
  'error_group_threads',
  'error_group_hours',
  'error_group_changes',
];

const configuration = (settings: Parameters<typeof queueConfiguration.parse>[0] = {}) =>
  queueConfiguration.parse(settings);
