import { createConnection } from 'mysql2/promise';
import { Notifier } from '../../src/core/notifier.js';
import {
  QueueStatsRecorder,
  type TaskTransaction,
  TaskTransactions,
} from '../../src/core/task-transactions.js';
import type { Database, TransactionPurpose } from '../../src/database/database.js';
import { until } from './eventually.js';
import type { TestSpool } from './spool.js';

interface Queryable {
  query(...given: [statement: string | object, ...rest: unknown[]]): unknown;
}

/** Calls `listener` with a connection whenever a replica borrows it. */
const onEveryUse = ({ dataSource }: Database, listener: (connection: Queryable) => void): void => {
  const createQueryRunner = dataSource.createQueryRunner.bind(dataSource);
  dataSource.createQueryRunner = (mode) => {
    const runner = createQueryRunner(mode);
    const connect: () => Promise<Queryable> = runner.connect.bind(runner);
    runner.connect = async () => {
      const connection = await connect();
      listener(connection);
      return connection;
    };
    return runner;
  };
};

/** Runs a statement on every connection of a replica before each use. */
export const prepareEveryUse = (database: Database, statement: string): void => {
  onEveryUse(database, (connection) => void connection.query(statement));
};

/** Takes all connections of a replica at once, and releases them. Never resolves when one is missing. */
export const holdEveryConnection = async (database: Database, poolSize: number): Promise<void> => {
  let arrived = 0;
  let noteAll: () => void = () => undefined;
  const all = new Promise<void>((resolve) => (noteAll = resolve));
  const hold = async (): Promise<void> => {
    arrived += 1;
    if (arrived === poolSize) noteAll();
    await all;
  };
  await Promise.all(Array.from({ length: poolSize }, () => database.write(hold)));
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

/** Transactions that stop before their commit, with their locks, until they are thawed. */
export class FrozenTransactions extends TaskTransactions {
  private readonly frozen: Promise<void>;
  private readonly thawed: Promise<void>;
  private noteFrozen: () => void = () => undefined;
  private noteThawed: () => void = () => undefined;

  /** Uses the connections of a replica. */
  constructor(spool: TestSpool) {
    const { app } = spool.application;
    super(spool.database, app.get(Notifier), app.get(QueueStatsRecorder));
    this.frozen = new Promise((resolve) => (this.noteFrozen = resolve));
    this.thawed = new Promise((resolve) => (this.noteThawed = resolve));
  }

  override run<Result>(
    purpose: TransactionPurpose,
    work: (transaction: TaskTransaction) => Promise<Result>,
  ): Promise<Result> {
    return super.run(purpose, async (transaction) => {
      const result = await work(transaction);
      this.noteFrozen();
      await this.thawed;
      return result;
    });
  }

  /** Waits until a transaction has stopped before its commit. */
  untilFrozen(): Promise<void> {
    return this.frozen;
  }

  /** Lets the transactions commit. */
  thaw(): void {
    this.noteThawed();
  }
}

const selectBlocked = `
  SELECT COUNT(*) AS waiting FROM information_schema.processlist
  WHERE db = DATABASE() AND id <> CONNECTION_ID() AND info LIKE ?`;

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
