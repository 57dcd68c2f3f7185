/** The SQL of the application's database; `mysql` includes MariaDB. */
export type Dialect = 'mysql' | 'postgres';

type Values = (string | null)[];

/** Runs the statements of an outbox through the application's own database library. */
export interface OutboxDriver<Transaction> {
  readonly dialect: Dialect;
  /** True if the library keeps a prepared statement for each text. Only then does `read` get values. */
  readonly prepares?: boolean;
  /** Returns the rows of a query, outside any transaction. */
  read(statement: string, values?: Values): Promise<unknown>;
  /** Runs a change in a transaction of the application; without one it commits at once. */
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

/** For a pool of `mysql2/promise`. A transaction is one of its connections. */
export const mysql2Driver = (pool: Queryable<readonly unknown[]>) =>
  driverOf('mysql', pool, ([rows]) => rows);

/** For a pool of `pg`. A transaction is one of its clients. */
export const pgDriver = (pool: Queryable<{ readonly rows: unknown }>) =>
  driverOf('postgres', pool, ({ rows }) => rows);

/** For a DataSource of TypeORM. A transaction is an EntityManager or a QueryRunner. Throws a RangeError for other databases. */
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

/** For a PrismaClient. A transaction is the parameter of the callback of `$transaction`. */
export const prismaDriver = (prisma: PrismaQueryable, dialect: Dialect): OutboxDriver<PrismaQueryable> => ({
  dialect,
  prepares: true,
  read: (statement, values = []) => prisma.$queryRawUnsafe(statement, ...values),
  write: (statement, values, transaction = prisma) => transaction.$executeRawUnsafe(statement, ...values),
});
