import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  ['queues', 'keeps_dead_beyond_ms'],
  ['schedules', 'catches_up_beyond_ms'],
] as const;

/**
 * Adds the settings `retention.keepDead` and `catchUpBeyondWindow`, which are off for stored queues and schedules. They
 * are columns, because a replica that does not know a member of `configuration` refuses every patch of that row.
 */
export class KeepMissedWork1764802000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepMissedWork1764802000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column] of columns)
      if (!(await runner.hasColumn(table, column)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${column} BIGINT NULL`);
  }
}
