import { isRecord } from '../json.js';

/** The SQL of the application's database; `mysql` includes MariaDB. */
export type Dialect = 'mysql' | 'postgres';

type Values = (string | null)[];

/**
 * Runs the statements of an outbox through the application's own database library. Implement this interface for a
 * library other than mysql2, pg, TypeORM and Prisma.
 */
export interface OutboxDriver<Transaction> {
  readonly dialect: Dialect;
  /**
   * Set this to true if your library keeps a prepared statement for each SQL text, as `execute` of mysql2 does. The
   * outbox then sends changing values as parameters, so that the SQL text stays the same. Your `read` method must
   * pass its `values` on to the library. Without this option, `read` gets no values.
   */
  readonly prepares?: boolean;
  /** Returns the rows of a query, outside any transaction. */
  read(statement: string, values?: Values): Promise<unknown>;
  /**
   * Runs a write in the application's transaction. If no transaction is given, the write commits at once. Reject if
   * the given object is in no transaction, such as a pool.
   */
  write(statement: string, values: Values, transaction?: Transaction): Promise<unknown>;
}

/** A pool, a connection or a transaction. */
export interface Queryable<Result> {
  query(statement: string, values?: Values): Promise<Result>;
}

const memberOf = (holder: unknown, name: string): unknown => (isRecord(holder) ? holder[name] : undefined);

const noTransaction = (what: string, advice: string): TypeError =>
  new TypeError(`The outbox got ${what}, so a rollback would not remove the task. ${advice}`);

/** A pool is known by its members, because an application may have several pools, or a proxy of one. */
const refusePool = (given: unknown): void => {
  if (
    typeof memberOf(given, 'getConnection') === 'function' ||
    typeof memberOf(given, 'idleCount') === 'number'
  )
    throw noTransaction('a pool', 'Pass the connection on which you began the transaction.');
};

/**
 * Refuses an object that is in no transaction. It returns a promise only if it must ask the server. Otherwise the INSERT
 * is sent at once, so that a ROLLBACK of a concurrent failure cannot get ahead of it.
 */
type Check<Result> = (given: Queryable<Result>) => Promise<void> | void;

const refuseIf = (hasNoTransaction: boolean): void => {
  if (hasNoTransaction)
    throw noTransaction('a connection without a transaction', 'Begin the transaction before you enqueue.');
};

/** The flags of the MySQL protocol. Without autocommit, the INSERT itself begins a transaction. */
const [inTransactionFlag, autocommitFlag] = [1, 2];

const commitsAtOnce = (holder: unknown): boolean => {
  const status = memberOf(holder, 'serverStatus');
  return typeof status === 'number' && (status & (inTransactionFlag | autocommitFlag)) === autocommitFlag;
};

/** A connection knows only the status of its last response, and a BEGIN may be on its way. So a new response decides. */
const checkMysql2: Check<readonly unknown[]> = (given) => {
  refusePool(given);
  if (!commitsAtOnce(memberOf(given, 'connection'))) return undefined;
  return given.query('DO 0').then(([header]) => refuseIf(commitsAtOnce(header)));
};

const isIdle = (client: unknown): boolean => {
  const getStatus = memberOf(client, 'getTransactionStatus');
  return typeof getStatus === 'function' && Reflect.apply(getStatus, client, []) === 'I';
};

/** As with mysql2, a new response decides. */
const checkPg: Check<unknown> = (given) => {
  refusePool(given);
  if (!isIdle(given)) return undefined;
  return given.query('SELECT 1').then(() => refuseIf(isIdle(given)));
};

/**
 * The QueryRunner on which TypeORM would run a query of this object. With `typeorm-transactional`, the `manager` of a
 * DataSource or a repository is that of the current transaction, and the default manager queries through it too.
 */
const runnerOf = (given: unknown): unknown => {
  if (typeof memberOf(given, 'isTransactionActive') === 'boolean') return given;
  const manager = memberOf(given, 'manager') ?? given;
  const dataSource = memberOf(manager, 'dataSource') ?? memberOf(manager, 'connection');
  return memberOf(manager, 'queryRunner') ?? memberOf(memberOf(dataSource, 'manager'), 'queryRunner');
};

const refuseTypeOrmAutocommit = (given: unknown): void => {
  const isActive = memberOf(runnerOf(given), 'isTransactionActive');
  // A wrapper that has only `query` does not say whether it is in a transaction.
  if (isActive === false || (isActive === undefined && memberOf(given, 'createQueryBuilder') !== undefined))
    throw noTransaction(
      'an object of TypeORM without an active transaction',
      'Pass the manager that dataSource.transaction() gives to your callback, or a QueryRunner after startTransaction().',
    );
};

const driverOf = <Result>(
  dialect: Dialect,
  pool: Queryable<Result>,
  rowsOf: (result: Result) => unknown,
  check: Check<Result>,
): OutboxDriver<Queryable<Result>> => ({
  dialect,
  read: async (statement) => rowsOf(await pool.query(statement)),
  write: async (statement, values, transaction) => {
    const checking = transaction === undefined ? undefined : check(transaction);
    if (checking !== undefined) await checking;
    return await (transaction ?? pool).query(statement, values);
  },
});

/**
 * The driver for a pool of `mysql2/promise`. Pass `outbox.enqueue` the connection on which you began the transaction.
 */
export const mysql2Driver = (pool: Queryable<readonly unknown[]>) =>
  driverOf('mysql', pool, ([rows]) => rows, checkMysql2);

/** The driver for a pool of `pg`. Pass `outbox.enqueue` the pool client on which you began the transaction. */
export const pgDriver = (pool: Queryable<{ readonly rows: unknown }>) =>
  driverOf('postgres', pool, ({ rows }) => rows, checkPg);

/**
 * The driver for a `DataSource` of TypeORM. Pass `outbox.enqueue` the `EntityManager` or the `QueryRunner` of the
 * transaction.
 *
 * @throws {RangeError} If the database is not MySQL, MariaDB or PostgreSQL.
 */
export const typeOrmDriver = (
  dataSource: Queryable<unknown> & { readonly options: { readonly type: string } },
) => {
  const { type } = dataSource.options;
  if (type !== 'mysql' && type !== 'mariadb' && type !== 'postgres')
    throw new RangeError(`An outbox needs a DataSource of the type mysql, mariadb or postgres, not ${type}.`);
  return driverOf(type === 'postgres' ? type : 'mysql', dataSource, (rows) => rows, refuseTypeOrmAutocommit);
};

/** A PrismaClient, or the client of one of its interactive transactions. */
export interface PrismaQueryable {
  $queryRawUnsafe(statement: string, ...values: Values): Promise<unknown>;
  $executeRawUnsafe(statement: string, ...values: Values): Promise<unknown>;
}

/**
 * The driver for a `PrismaClient`, such as `prismaDriver(prisma, 'postgres')` or `prismaDriver(prisma, 'mysql')`.
 * Pass `outbox.enqueue` the client that `$transaction` gives to your callback.
 */
export const prismaDriver = (prisma: PrismaQueryable, dialect: Dialect): OutboxDriver<PrismaQueryable> => ({
  dialect,
  prepares: true,
  read: (statement, values = []) => prisma.$queryRawUnsafe(statement, ...values),
  write: async (statement, values, transaction) => {
    // Prisma takes `$connect` away from the client of a transaction.
    if (transaction !== undefined && '$connect' in transaction)
      throw noTransaction('a PrismaClient', 'Pass the client that $transaction gives to your callback.');
    return await (transaction ?? prisma).$executeRawUnsafe(statement, ...values);
  },
});
