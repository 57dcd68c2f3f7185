import { setTimeout as pause } from 'node:timers/promises';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';

const pollMs = 100;
const longestWaitMs = 300_000;

/** A connection beside Spool that prepares tables and reads what they cost. Its own writes stay out of the binary log. */
export class DatabaseGauge {
  private constructor(private readonly connection: Connection) {}

  static async use<Result>(url: string, work: (gauge: DatabaseGauge) => Promise<Result>): Promise<Result> {
    const connection = await createConnection({ uri: url });
    try {
      await connection.query("SET SESSION sql_log_bin = 0, time_zone = '+00:00'");
      return await work(new DatabaseGauge(connection));
    } finally {
      await connection.end();
    }
  }

  async query(statement: string, ...values: (string | number)[]): Promise<RowDataPacket[]> {
    return (await this.connection.query<RowDataPacket[]>(statement, values))[0];
  }

  async sum(column: string, statement: string, ...values: string[]): Promise<number> {
    return (await this.query(statement, ...values)).reduce((sum, row) => sum + Number(row[column]), 0);
  }

  status(name: string): Promise<number> {
    return this.sum('Value', 'SHOW GLOBAL STATUS LIKE ?', name);
  }

  logBytes(): Promise<number> {
    return this.sum('File_size', 'SHOW BINARY LOGS');
  }

  /** The leaf pages of all indexes. The size of a small table's file would mostly show the steps in which it grows. */
  async tableBytes(table: string): Promise<number> {
    await this.query('ANALYZE TABLE ??', table);
    return await this.sum(
      'bytes',
      `SELECT stat_value * @@innodb_page_size AS bytes FROM mysql.innodb_index_stats
      WHERE database_name = DATABASE() AND table_name = ? AND stat_name = 'n_leaf_pages'`,
      table,
    );
  }

  /** Waits until a statement returns no row. */
  async untilNone(statement: string): Promise<void> {
    const deadlineMs = performance.now() + longestWaitMs;
    while ((await this.query(statement)).length > 0) {
      if (performance.now() > deadlineMs) throw new Error(`This still returns rows: ${statement}`);
      await pause(pollMs);
    }
  }
}
