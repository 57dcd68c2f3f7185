// @nightly It starts a database server of its own, and waits for each stall to be noticed.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { forAllTests, freshName, startSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { connectDataSource, withPlainConnection } from '../../../src/database/data-source.js';
import { errorKindOf } from '../../../src/database/database-error.js';
import { Database } from '../../../src/database/database.js';
import { LivenessProbe } from '../../../src/database/liveness.js';

const server = forAllTests(
  () => DatabaseServer.start(),
  (started) => started.close(),
);

/** A database with a table `notes` and a user of its own, whose threads on the server can be counted. */
interface Stage {
  readonly url: string;
  /** Runs statements as root over one more connection, which stays open until `unlock`. */
  hold(...statements: string[]): Promise<void>;
  readonly unlock: () => void;
  /** The threads of the user, also those whose client has left. */
  threads(): Promise<{ ids: unknown[]; waiting: number }>;
}

const onStage = async (work: (stage: Stage) => Promise<void>): Promise<void> => {
  const name = freshName('locked').replace('-', '_');
  const root = await createConnection(server().url);
  await root.query(`CREATE DATABASE ${name}`);
  await root.query(`CREATE TABLE ${name}.notes (id INT PRIMARY KEY)`);
  await root.query(`CREATE USER ${name}@'127.0.0.1' IDENTIFIED BY 'secret'`);
  await root.query(`GRANT ALL PRIVILEGES ON ${name}.* TO ${name}@'127.0.0.1'`);
  const { host } = new URL(server().url);
  const holders: Connection[] = [];
  const unlock = (): void => {
    for (const holder of holders.splice(0)) holder.destroy();
  };
  try {
    await work({
      url: `mysql://${name}:secret@${host}/${name}`,
      hold: async (...statements) => {
        const holder = await createConnection(server().url);
        holders.push(holder);
        for (const statement of [
          '/*M! SET max_statement_time = 0 */ /*!50708 DO 0 */',
          `USE ${name}`,
          ...statements,
        ])
          await holder.query(statement);
      },
      unlock,
      threads: async () => {
        const [rows] = await root.query<RowDataPacket[]>('SHOW PROCESSLIST');
        const own = rows.filter((row) => row['User'] === name);
        return {
          ids: own.map((row) => row['Id']),
          waiting: own.filter((row) => String(row['State']).startsWith('Waiting')).length,
        };
      },
    });
  } finally {
    unlock();
    await root.end();
  }
};

const withPool = async (url: string, work: (database: Database) => Promise<void>): Promise<void> => {
  const dataSource = await connectDataSource({ url, poolSize: 8 });
  try {
    await work(
      new Database(dataSource, undefined, new LivenessProbe({ url }, { silenceMs: 50, probeMs: 10_000 })),
    );
  } finally {
    await dataSource.destroy();
  }
};

/** Counts the threads that were there at the previous count too, since the server takes a moment to close a connection. */
const counterOf = (stage: Stage): (() => Promise<number>) => {
  let earlier: unknown[] = [];
  return async () => {
    const { ids } = await stage.threads();
    const lasting = ids.filter((id) => earlier.includes(id));
    earlier = ids;
    return lasting.length;
  };
};

const untilWaiting = (stage: Stage, count: number): Promise<true> =>
  until(`${count} waiting threads`, async () => (await stage.threads()).waiting === count);

describe('A wait for a locked table', () => {
  it('of a plain connection is ended by the server', () =>
    onStage(async (stage) => {
      await stage.hold('LOCK TABLES notes WRITE');
      const reading = withPlainConnection(stage, 10_000, (rows) =>
        Promise.all([rows('SELECT id FROM notes'), rows('SELECT COUNT(*) FROM notes')]),
      );
      expect(await reading.catch(errorKindOf)).toBe('lock-timeout');
      expect((await stage.threads()).waiting).toBe(0);
    }));

  it('ends on the server when its connection is discarded, and its packet has no effect', () =>
    onStage((stage) =>
      withPool(stage.url, async (database) => {
        await stage.hold('LOCK TABLES notes WRITE');
        await database.pool.use(async (connection) => {
          connection.query('INSERT INTO notes VALUES (1)').catch(() => undefined);
          await untilWaiting(stage, 1);
          connection.discard();
        });
        await untilWaiting(stage, 0).finally(stage.unlock);
        expect(await database.read((sql) => sql.rows('SELECT id FROM notes'))).toEqual([]);
      }),
    ));

  it('ends on the server when a proxy cuts its connection', () =>
    onStage(async (stage) => {
      const proxy = await NetworkProxy.start(stage.url);
      const database = new Database(await connectDataSource({ url: proxy.url, poolSize: 1 }));
      try {
        await stage.hold('LOCK TABLES notes WRITE');
        const reading = database.pool.use((connection) => connection.query('SELECT id FROM notes'));
        await untilWaiting(stage, 1);
        proxy.reset();
        expect(await reading.catch(errorKindOf)).toBe('connection-lost');
        await untilWaiting(stage, 0);
      } finally {
        await database.dataSource.destroy();
        proxy.close();
      }
    }));

  it('of many writes is probed over one connection, and the writes succeed afterwards', () =>
    onStage((stage) =>
      withPool(stage.url, async (database) => {
        await stage.hold('LOCK TABLES notes WRITE');
        const ids = [1, 2, 3, 4, 5, 6, 7, 8];
        const writes = ids.map((id) =>
          database.pool.use((one) => one.query('INSERT INTO notes VALUES (?)', [id])),
        );
        const counts: number[] = [];
        try {
          await untilWaiting(stage, ids.length);
          while (counts.length < 500) counts.push((await stage.threads()).ids.length);
        } finally {
          stage.unlock();
        }
        await Promise.all(writes);
        // The server may still be closing the probe's last connection.
        expect(Math.max(...counts)).toBeLessThanOrEqual(ids.length + 2);
        expect(await database.read((sql) => sql.rows('SELECT id FROM notes'))).toHaveLength(ids.length);
      }),
    ));
});

/** The number that the manual gives. */
const connectionsBesidePool = 6;

/** Sends writes and reads without waiting for them, until the replica has been stalled for several probes. */
const mostThreadsDuringStall = async (spool: TestSpool, stage: Stage, queue: string): Promise<number> => {
  const calls: Promise<unknown>[] = [];
  const count = counterOf(stage);
  let most = 0;
  for (let stalledRounds = 0; stalledRounds < 30 && calls.length < 1_000;) {
    calls.push(
      spool.call('POST', `/v1/queues/${queue}/tasks`, { payload: 1 }),
      spool.call('PUT', `/v1/queues/${freshName('queue')}`, {}),
      spool.call('GET', `/v1/queues/${queue}`),
      spool.call('GET', '/health/ready'),
    );
    await pause(250);
    most = Math.max(most, await count());
    if (spool.database.stalledSinceMs !== null) stalledRounds += 1;
  }
  stage.unlock();
  await Promise.all(calls);
  expect(calls.length).toBeLessThan(1_000);
  return most;
};

describe('A replica keeps to its number of connections, and recovers,', () => {
  it.each<[string, (stage: Stage) => Promise<void>]>([
    [
      'while OPTIMIZE TABLE waits behind a snapshot',
      async (stage) => {
        await stage.hold('START TRANSACTION', 'SELECT COUNT(*) FROM transaction_marks');
        stage.hold('OPTIMIZE TABLE transaction_marks').catch(() => undefined);
      },
    ],
    ['under the global read lock', (stage) => stage.hold('FLUSH TABLES WITH READ LOCK')],
  ])('%s', (_, lock) =>
    onStage(async (stage) => {
      const spool = await startSpool({ environment: { DATABASE_URL: stage.url, SPOOL_LOG_LEVEL: 'fatal' } });
      try {
        const tasks = new TaskCalls(spool.call);
        const queue = await tasks.makeQueue();
        await lock(stage);
        const most = await mostThreadsDuringStall(spool, stage, queue);
        expect(most).toBeLessThanOrEqual(spool.config.databasePoolSize + connectionsBesidePool);
        await until('the stall has ended', () => spool.database.stalledSinceMs === null);
        await tasks.enqueue(queue);
        await expectConsistent(spool);
      } finally {
        stage.unlock();
        await spool.close();
      }
    }),
  );
});

describe('A plain connection', () => {
  it('means the same, and locks no row, whatever the settings of the server are', () =>
    onStage(async (stage) => {
      const words = String.raw`it's \ "quoted"`;
      const settings = {
        sql_mode: "'ANSI,NO_BACKSLASH_ESCAPES'",
        time_zone: "'-07:00'",
        sql_select_limit: '1',
        ...(server().kind === 'mysql' ? { max_execution_time: '50' } : { max_statement_time: '0.05' }),
      };
      const setAll = (valueOf: (value: string) => string): string[] =>
        Object.entries(settings).map(([name, value]) => `SET GLOBAL ${name} = ${valueOf(value)}`);
      await stage.hold('INSERT INTO notes VALUES (1), (2)', 'START TRANSACTION', 'DELETE FROM notes');
      await stage.hold(...setAll(String), 'SET GLOBAL TRANSACTION ISOLATION LEVEL SERIALIZABLE');
      try {
        const read = await withPlainConnection(stage, 10_000, (rows) =>
          rows('SELECT ? AS words, NOW() = UTC_TIMESTAMP() AS is_utc FROM notes WHERE SLEEP(0.1) = 0', [
            words,
          ]),
        );
        expect(read).toEqual([1, 2].map(() => ({ words, is_utc: 1 })));
      } finally {
        await stage.hold(
          ...setAll(() => 'DEFAULT'),
          'SET GLOBAL TRANSACTION ISOLATION LEVEL REPEATABLE READ',
        );
      }
    }));
});
