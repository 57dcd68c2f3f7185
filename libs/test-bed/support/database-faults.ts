import { setTimeout as pause } from 'node:timers/promises';
import { createConnection } from 'mysql2/promise';
import { Notifier } from '@spool/api/core/transaction/notifier.js';
import { QueueStatsRecorder } from '@spool/api/core/statistics/stats-recorder.js';
import { type TaskTransaction, TaskTransactions } from '@spool/api/core/transaction/task-transactions.js';
import type { Database } from '@spool/api/database/database.js';
import { times } from '@spool/api/shared/timers.js';
import type { TransactionPurpose } from '@spool/api/telemetry/transaction-kinds.js';
import { NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { makeSignal, until } from './eventually.js';
import type { TestSpool } from './spool.js';

/** An installation or a store. */
interface WithDatabase {
  readonly database: Database;
}

/** Changes rows without any rule; returns their number. */
export const byHand = (
  { database }: WithDatabase,
  statement: string,
  parameters: readonly unknown[] = [],
): Promise<number> => database.write(async (sql) => (await sql.change(statement, parameters)).affectedRows);

/** Reads rows past the service. */
export const readRows = <Row>(
  { database }: WithDatabase,
  statement: string,
  parameters: readonly unknown[] = [],
) => database.read((sql) => sql.rows<Row>(statement, parameters));

/** Counts the rows of a table, or those of `table WHERE …`. */
export const countRows = async (
  installation: WithDatabase,
  from: string,
  parameters: readonly unknown[] = [],
): Promise<number> => {
  const [row] = await readRows<{ count: string }>(
    installation,
    `SELECT COUNT(*) AS count FROM ${from}`,
    parameters,
  );
  return Number(row?.count);
};

interface Queryable {
  query(...given: [statement: string | object, ...rest: unknown[]]): unknown;
}

/** Calls `listener` with a connection whenever a replica borrows it. */
const onEveryUse = (
  { dataSource: { driver } }: Database,
  listener: (connection: Queryable) => void,
): void => {
  const borrow: () => Promise<Queryable> = driver.obtainMasterConnection.bind(driver);
  driver.obtainMasterConnection = async () => {
    const connection = await borrow();
    listener(connection);
    return connection;
  };
};

/** Runs a statement on every connection of a replica before each use. */
export const prepareEveryUse = (database: Database, statement: string): void => {
  onEveryUse(database, (connection) => void connection.query(statement));
};

const textOf = (statement: string | object): string =>
  typeof statement === 'string' ? statement : String(Reflect.get(statement, 'sql'));

/** Counts the matching statements that a replica sends from now on. */
export const countStatements = (database: Database, pattern = /^/): (() => number) => {
  let count = 0;
  const seen = new WeakSet<object>();
  onEveryUse(database, (connection) => {
    if (seen.has(connection)) return;
    seen.add(connection);
    const query = connection.query.bind(connection);
    connection.query = (...given: Parameters<Queryable['query']>) => {
      if (pattern.test(textOf(given[0]))) count += 1;
      return query(...given);
    };
  });
  return () => count;
};

/** Only OceanBase keeps the white space before a statement. */
const selectBlocked = `
  SELECT COUNT(*) AS waiting FROM information_schema.processlist
  WHERE db = DATABASE() AND id <> CONNECTION_ID() AND TRIM(TRIM(LEADING '\\n' FROM info)) LIKE ?`;

/** A session that blocks the service. */
export interface OutsideSession {
  /** Waits until this number of statements with this beginning wait for this session. */
  untilBlocked(beginning: string, statements?: number): Promise<void>;
  /** Rolls back and ends the session. */
  end(): Promise<void>;
}

/** Runs a statement in a transaction of another session and leaves it open. */
export const holdOpen = async (
  { databaseUrl }: Pick<TestSpool, 'databaseUrl'>,
  statement: string,
  parameters: readonly (string | number | Buffer)[],
): Promise<OutsideSession> => {
  const session = await createConnection({ uri: databaseUrl });
  // The isolation level of the service: an INSERT … SELECT locks only its new rows.
  await session.query('SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED');
  await session.beginTransaction();
  await session.query(statement, [...parameters]);
  return {
    untilBlocked: async (beginning, statements = 1) => {
      await until(`${statements} that begin with ${beginning}`, async () => {
        const [rows] = await session.query(selectBlocked, [`${beginning}%`]);
        const [row] = rows as { waiting: number | string }[];
        return Number(row?.waiting) >= statements;
      });
    },
    end: async () => {
      await session.rollback();
      await session.end();
    },
  };
};

/** A proxy that resets some connections at their first statement. `isReset` gets the number of a connection, from 1. */
export const startResettingProxy = async (
  databaseUrl: string,
  isReset: (connection: number) => boolean,
  port = 0,
) => {
  const proxy = Object.assign(await NetworkProxy.start(databaseUrl, undefined, port), { hasReset: false });
  proxy.hooksOf = ({ client }) => {
    if (!isReset(proxy.connections)) return {};
    let packets = 0;
    return {
      toServer: (bytes, pass) => {
        // The first packet signs in.
        if ((packets += 1) === 1) return pass(bytes);
        proxy.hasReset = true;
        client.resetAndDestroy();
      },
    };
  };
  return proxy;
};

/** Transactions that stop before their commit, with their locks, until they are thawed. */
export class FrozenTransactions extends TaskTransactions {
  readonly freeze = makeSignal();
  readonly thaw = makeSignal();

  constructor(spool: TestSpool) {
    super(spool.database, spool.application.app.get(Notifier), spool.application.app.get(QueueStatsRecorder));
  }

  override run<Result>(
    purpose: TransactionPurpose,
    work: (transaction: TaskTransaction) => Promise<Result>,
  ): Promise<Result> {
    return super.run(purpose, async (transaction) => {
      const result = await work(transaction);
      this.freeze.send();
      const thawed = this.thaw.received.then(() => true);
      // Spool rolls back a transaction that sends nothing, and on a busy machine a test can take longer than that.
      while (!(await Promise.race([thawed, pause(times.maxIdleMs / 4, false)])))
        await transaction.sql.rows('SELECT 1');
      return result;
    });
  }
}
