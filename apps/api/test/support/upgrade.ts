import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase } from '@spool/test-bed/support/spool.js';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { connectDataSource } from '../../src/database/data-source.js';
import { migrations } from '../../src/database/migrations/index.js';
import { underMigrationLock } from '../../src/database/prepare-database.js';
import { migrateUp } from '../../src/database/run-migrations.js';

const insertTasks = (id: string, source = ''): string => `
  INSERT INTO finished_tasks
    (id, queue_id, thread_key, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, state, finished_at)
  SELECT ${id}, 1, UNHEX(LEFT(SHA2(RAND(), 256), 32)), 1, 1, NOW(), NOW(), 'null', 4, 1, NOW() ${source}`;

export const allIndexes = [
  'PRIMARY',
  'finished_tasks_by_end',
  'finished_tasks_by_queue',
  'finished_tasks_by_thread',
];

/** A database that lacks the indexes of finished tasks, and the sessions around its upgrade. */
class Upgrade {
  url = '';
  /** What the migrations have said. */
  said = '';
  private readonly cleanUps: (() => unknown)[] = [];
  private readonly say = (sentence: string): void => void (this.said += `${sentence}\n`);
  readonly log = { info: this.say, warn: this.say };

  async open(): Promise<void> {
    const database = await createTestDatabase();
    this.cleanUps.push(() => database.drop());
    this.url = database.url;
    this.said = '';
    const count = migrations.findIndex(({ name }) => name.startsWith('IndexFinishedTasks'));
    await this.migrateWith(migrations.slice(0, count));
  }

  async close(): Promise<void> {
    for (const cleanUp of this.cleanUps.splice(0).toReversed()) await cleanUp();
  }

  async migrateWith(list: typeof migrations): Promise<void> {
    const dataSource = await connectDataSource({ url: this.url, poolSize: 1 }, list);
    await migrateUp(dataSource, { log: this.log }).finally(() => dataSource.destroy());
  }

  migrate(url = this.url, direction = migrateUp): Promise<void> {
    return underMigrationLock({ url }, direction, this.log);
  }

  untilSaid(text: string): Promise<true> {
    return until(`the migration to say "${text}"`, () => this.said.includes(text));
  }

  async rows(statement: string): Promise<RowDataPacket[]> {
    const connection = await createConnection(this.url);
    return (await connection.query<RowDataPacket[]>(statement).finally(() => connection.end()))[0];
  }

  async indexes(): Promise<string[]> {
    const keys = await this.rows('SHOW INDEX FROM finished_tasks');
    return [...new Set(keys.map((key) => String(key['Key_name'])))].sort();
  }

  /** Enough tasks for a test to act during a build. */
  async fill(): Promise<void> {
    await this.rows(insertTasks('1'));
    for (let count = 1; count < 500_000; count *= 2)
      await this.rows(insertTasks(`id + ${count}`, 'FROM finished_tasks'));
  }

  untilBuilding(): Promise<true> {
    const select = `SELECT id FROM information_schema.processlist
      WHERE db = DATABASE() AND info LIKE 'ALTER%ADD KEY%INPLACE%' AND state = 'altering table'`;
    return until('the build', async () => (await this.rows(select)).length > 0);
  }

  /** The URL of a new user with the privileges that the manual grants. */
  async createUser(): Promise<string> {
    const url = new URL(this.url);
    url.username = `migrator_${randomBytes(4).toString('hex')}`;
    url.password = 'secret';
    const account = `'${url.username}'@'127.0.0.1'`;
    await this.rows(`CREATE USER ${account} IDENTIFIED BY 'secret'`);
    this.cleanUps.push(() => this.rows(`DROP USER ${account}`));
    await this.rows(`GRANT ALL ON ${url.pathname.slice(1)}.* TO ${account}`);
    return url.href;
  }

  async openTransaction(url = this.url): Promise<Connection> {
    const connection = await this.connect(url);
    await connection.beginTransaction();
    await connection.query('SELECT id FROM finished_tasks LIMIT 1');
    return connection;
  }

  /** Inserts tasks until the returned function is called, which returns the longest time of an insert. */
  async startWriting(rowsAtOnce = 1): Promise<() => Promise<number>> {
    const connection = await this.connect(this.url);
    const stop = new AbortController();
    const numbers = `FROM JSON_TABLE('[${'0,'.repeat(rowsAtOnce - 1)}0]', '$[*]' COLUMNS (n FOR ORDINALITY)) j`;
    const write = async (): Promise<number> => {
      let longestMs = 0;
      for (let id = 1_000_000; !stop.signal.aborted; id += rowsAtOnce) {
        const startedMs = performance.now();
        await connection.query(insertTasks(`n + ${id}`, numbers));
        longestMs = Math.max(longestMs, performance.now() - startedMs);
        await pause(10);
      }
      return longestMs;
    };
    const writing = write();
    return () => {
      stop.abort();
      return writing;
    };
  }

  private async connect(url: string): Promise<Connection> {
    const connection = await createConnection({ uri: url, allowPublicKeyRetrieval: true });
    this.cleanUps.push(() => connection.destroy());
    return connection;
  }
}

export const setUpUpgrade = (): Upgrade => {
  const upgrade = new Upgrade();
  beforeEach(() => upgrade.open());
  afterEach(() => upgrade.close());
  return upgrade;
};
