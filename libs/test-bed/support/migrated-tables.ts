/** Gives a test its tables in a fifth of the time that the migrations take. */
import { randomBytes } from 'node:crypto';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { prepareDatabase } from '@spool/api/database/prepare-database.js';

/** For each server, the statements that create what the migrations have left there. */
const dumps = new Map<string, string>();

const dump = async (connection: Connection): Promise<string> => {
  const read = async (sql: string) =>
    (await connection.query<RowDataPacket[]>({ sql, rowsAsArray: true }))[0];
  const statements: string[] = [];
  for (const { 0: table } of await read('SHOW TABLES')) {
    statements.push((await read(`SHOW CREATE TABLE ${table}`))[0][1]);
    const rows = await read(`SELECT * FROM ${table}`);
    if (rows.length > 0) statements.push(connection.format(`INSERT INTO ${table} VALUES ?`, [rows]));
  }
  return statements.join(';\n');
};

/** The first database of a process runs the real migrations, and each later database gets a copy of their result. */
export const createMigratedTables = async (url: string): Promise<void> => {
  const { host } = new URL(url);
  const known = dumps.get(host);
  if (known === undefined) await prepareDatabase({ server: { url }, afterMigrations: async () => undefined });
  const connection = await createConnection({ uri: url, multipleStatements: true, dateStrings: true });
  try {
    if (known === undefined) dumps.set(host, await dump(connection));
    else await connection.query(known);
    // A migration draws this key, which two installations never share.
    await connection.query('UPDATE installation_keys SET secret = ?', [randomBytes(32)]);
  } finally {
    await connection.end();
  }
};
