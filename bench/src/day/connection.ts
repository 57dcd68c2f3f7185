import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';

export const withConnection = async <Result>(
  url: string,
  use: (connection: Connection) => Promise<Result>,
): Promise<Result> => {
  const connection = await createConnection({ uri: url, timezone: 'Z' });
  try {
    return await use(connection);
  } finally {
    await connection.end();
  }
};

/** The first column of each row. */
export const readColumn = async (
  connection: Connection,
  sql: string,
  values: unknown[] = [],
): Promise<string[]> => {
  const [rows] = await connection.query<RowDataPacket[]>({ sql, rowsAsArray: true }, values);
  return rows.map((row) => String(row[0]));
};

export const readNumber = async (connection: Connection, sql: string, values?: unknown[]): Promise<number> =>
  Number((await readColumn(connection, sql, values))[0]);

/** The sum of the server's status variables whose names match a pattern of LIKE. */
export const readStatus = (connection: Connection, pattern: string): Promise<number> =>
  connection
    .query<RowDataPacket[]>('SHOW GLOBAL STATUS LIKE ?', [pattern])
    .then(([rows]) => rows.reduce((sum, row) => sum + Number(row['Value']), 0));
