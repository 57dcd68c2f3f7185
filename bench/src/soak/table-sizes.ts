import { createConnection, type RowDataPacket } from 'mysql2/promise';

export interface TableSize {
  readonly table: string;
  readonly rows: number;
  readonly bytes: number;
}

/** Counts the rows and reads the sizes of the files, because the server's statistics are only estimates. */
export const readTableSizes = async (url: string): Promise<TableSize[]> => {
  const connection = await createConnection({ uri: url });
  const select = async (sql: string, ...values: string[]) =>
    (await connection.query<RowDataPacket[]>(sql, values))[0];
  try {
    const isMariaDb = (await select("SELECT 1 FROM DUAL WHERE VERSION() LIKE '%MariaDB%'")).length > 0;
    const files = await select(
      "SELECT SUBSTRING_INDEX(name, '/', -1) AS name, file_size AS bytes FROM ?? WHERE SUBSTRING_INDEX(name, '/', 1) = DATABASE()",
      `information_schema.${isMariaDb ? 'innodb_sys_tablespaces' : 'innodb_tablespaces'}`,
    );
    if (files.length === 0) throw new Error('The server lists no file of a table.');
    return await Promise.all(
      files.map(async (file) => {
        const table = String(file['name']);
        const [counted] = await select('SELECT COUNT(*) AS count FROM ??', table);
        return { table, rows: Number(counted?.['count']), bytes: Number(file['bytes']) };
      }),
    );
  } finally {
    await connection.end();
  }
};
