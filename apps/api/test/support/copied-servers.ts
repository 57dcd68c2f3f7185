import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { createConnection } from 'mysql2/promise';

/** Runs statements in a database of a server, and returns the rows of the last one. */
export const runOn = async (server: DatabaseServer, database: string, ...statements: string[]) => {
  const connection = await createConnection({
    uri: server.rootUrl + database,
    bigNumberStrings: true,
    supportBigNumbers: true,
  });
  try {
    let rows;
    for (const statement of statements) [rows] = await connection.query(statement);
    return rows;
  } finally {
    await connection.end();
  }
};

/** The statements that rebuild a database as it is now, counters included. They stand in for replication on any server. */
export const dumpOf = async (server: DatabaseServer, database: string): Promise<string[]> => {
  const connection = await createConnection({
    uri: server.rootUrl + database,
    bigNumberStrings: true,
    supportBigNumbers: true,
    dateStrings: true,
    rowsAsArray: true,
  });
  try {
    await connection.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
    const statements = [
      `DROP DATABASE IF EXISTS ${database}`,
      `CREATE DATABASE ${database}`,
      `USE ${database}`,
    ];
    for (const [table] of (await connection.query('SHOW TABLES'))[0]) {
      const [[[, create]]] = await connection.query(`SHOW CREATE TABLE ${table}`);
      const [rows] = await connection.query(`SELECT * FROM ${table}`);
      statements.push(
        create,
        ...(rows.length === 0 ? [] : [connection.format(`INSERT INTO ${table} VALUES ?`, [rows])]),
      );
    }
    return statements;
  } finally {
    await connection.end();
  }
};

/** Two servers of the kind that the tests run on. */
export const startTwoServers = async (testUrl: string): Promise<DatabaseServer[]> => {
  const [[{ version }]] = await createConnection(testUrl).then(async (connection) => {
    const response = await connection.query('SELECT VERSION() AS version');
    await connection.end();
    return response;
  });
  const kind = /mariadb/i.test(version) ? 'mariadb' : 'mysql';
  return await Promise.all([1, 2].map(() => DatabaseServer.start(kind)));
};
