import type { DatabaseServer } from '@spool/test-bed/database-server.js';
import { type Connection, createConnection, escape, type RowDataPacket } from 'mysql2/promise';

/** The rows of each table. */
export type Tables = Record<string, Record<string, unknown>[]>;

/** A database on a private server, whose clock can stand still. */
export class StoredDatabase {
  private constructor(
    private readonly root: Connection,
    /** The address for the service. Its user is not root, because the server skips `init_connect` for root. */
    readonly url: string,
  ) {}

  static async create(server: DatabaseServer, name: string): Promise<StoredDatabase> {
    const root = await createConnection({
      uri: server.rootUrl,
      charset: 'utf8mb4',
      multipleStatements: true,
      dateStrings: true,
      supportBigNumbers: true,
      bigNumberStrings: true,
    });
    await root.query(`
      CREATE DATABASE ${name} CHARACTER SET utf8mb4;
      CREATE USER IF NOT EXISTS service@'127.0.0.1';
      GRANT ALL ON ${name}.* TO service@'127.0.0.1';
      USE ${name}`);
    return new StoredDatabase(root, `mysql://service@${new URL(server.rootUrl).host}/${name}`);
  }

  async query(statements: string): Promise<RowDataPacket[]> {
    return (await this.root.query<RowDataPacket[]>(statements))[0];
  }

  /** Fixes the time of the connections that a service opens after this call. The service has no other clock. */
  async stopClockAt(nowMs: number): Promise<void> {
    await this.query(`SET GLOBAL init_connect = 'SET timestamp = ${nowMs / 1_000}'`);
  }

  async readTables(): Promise<Tables> {
    const tables: Tables = {};
    for (const row of await this.query('SHOW TABLES')) {
      const name = String(Object.values(row)[0]);
      tables[name] = await this.query(`SELECT * FROM ${name}`);
    }
    return tables;
  }

  /** The statements that create and fill every table, on MariaDB and on MySQL. */
  async dump(): Promise<string> {
    const statements: string[] = [];
    for (const [name, rows] of Object.entries(await this.readTables())) {
      const [definition] = await this.query(`SHOW CREATE TABLE ${name}`);
      statements.push(`${String(definition?.['Create Table']).replaceAll(/\n */g, ' ')};`);
      const values = rows.map(
        (row) =>
          `(${Object.values(row)
            .map((value) => escape(value as string | number | Buffer | null))
            .join(',')})`,
      );
      if (rows.length > 0) statements.push(`INSERT INTO ${name} VALUES\n${values.join(',\n')};`);
    }
    return statements.join('\n');
  }

  /** A line for each column and for each part of an index. */
  async readSchema(): Promise<string[]> {
    // The two servers differ in their default collation.
    const rows = await this.query(`
      SELECT CONCAT_WS(' ', table_name, column_name, REGEXP_REPLACE(column_type, 'int[(][0-9]+[)]', 'int'), is_nullable,
        column_default, extra, character_set_name, collation_name LIKE '%_bin') AS line
      FROM information_schema.columns WHERE table_schema = DATABASE()`);
    const indexes = await this.query(`
      SELECT CONCAT_WS(' ', table_name, 'KEY', index_name, non_unique, seq_in_index, column_name) AS line
      FROM information_schema.statistics WHERE table_schema = DATABASE()`);
    return [...rows, ...indexes].map((row) => String(row['line'])).toSorted();
  }

  async close(): Promise<void> {
    await this.root.end();
  }
}
