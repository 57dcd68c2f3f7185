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
  /** Runs a write in the application's transaction. If no transaction is given, the write commits at once. */
  write(statement: string, values: Values, transaction?: Transaction): Promise<unknown>;
}

/** A pool, a connection or a transaction. */
export interface Queryable<Result> {
  query(statement: string, values?: Values): Promise<Result>;
}

const driverOf = <Result>(
  dialect: Dialect,
  pool: Queryable<Result>,
  rowsOf: (result: Result) => unknown,
): OutboxDriver<Queryable<Result>> => ({
  dialect,
  read: async (statement) => rowsOf(await pool.query(statement)),
  write: (statement, values, transaction = pool) => transaction.query(statement, values),
});

/**
 * The driver for a pool of `mysql2/promise`. Pass `outbox.enqueue` the connection on which you began the transaction.
 */
export const mysql2Driver = (pool: Queryable<readonly unknown[]>) =>
  driverOf('mysql', pool, ([rows]) => rows);

/** The driver for a pool of `pg`. Pass `outbox.enqueue` the pool client on which you began the transaction. */
export const pgDriver = (pool: Queryable<{ readonly rows: unknown }>) =>
  driverOf('postgres', pool, ({ rows }) => rows);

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
  return driverOf(type === 'postgres' ? type : 'mysql', dataSource, (rows) => rows);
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
  write: (statement, values, transaction = prisma) => transaction.$executeRawUnsafe(statement, ...values),
});
