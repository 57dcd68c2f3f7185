import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  { table: 'queues', column: 'paused_at' },
  { table: 'leases', column: 'heard_at' },
] as const;

/** Records when a queue was paused, and when a worker last extended a lease. */
export class KeepTimesOfPausesAndKeepalives1764710001000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepTimesOfPausesAndKeepalives1764710001000';

  async up(runner: QueryRunner): Promise<void> {
    for (const { table, column } of columns)
      if (!(await runner.hasColumn(table, column)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${column} DATETIME(3) NULL`);
  }
}
