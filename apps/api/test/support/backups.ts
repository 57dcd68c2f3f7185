import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll } from '@jest/globals';
import { createTestDatabase, freshName, type TestDatabase } from '@spool/test-bed/support/spool.js';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { backUp } from '../../src/database/backup/back-up.js';

export const query = async (url: string, statement: string): Promise<RowDataPacket[]> => {
  const connection = await createConnection({ uri: url, charset: 'utf8mb4', multipleStatements: true });
  return (await connection.query<RowDataPacket[]>(statement).finally(() => connection.end()))[0];
};

export const textOf = async (file: string): Promise<string> => gunzipSync(await readFile(file)).toString();

export const rowsOf = async (file: string): Promise<string[]> =>
  (await textOf(file)).split('\n').slice(1).toSorted();

/** The databases are dropped after the last test of the file. */
export const setUpBackups = (folder: () => string) => {
  const created: TestDatabase[] = [];
  afterAll(() => Promise.all(created.map((database) => database.drop())));
  return {
    emptyDatabase: async (): Promise<TestDatabase> => {
      const database = await createTestDatabase();
      created.push(database);
      return database;
    },
    backupOf: async (url: string): Promise<string> => {
      const file = path.join(folder(), freshName('backup'));
      await backUp({ url }, file, new AbortController().signal);
      return file;
    },
  };
};
