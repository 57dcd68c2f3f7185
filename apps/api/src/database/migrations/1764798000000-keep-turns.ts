import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Adds the record by which task types take turns at a limit (L9). Older replicas can keep running, and ignore it. */
export class KeepTurns1764798000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepTurns1764798000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('rate_buckets', 'turns')))
      await runner.query('ALTER TABLE rate_buckets ADD COLUMN turns MEDIUMTEXT CHARACTER SET utf8mb4 NULL');
  }
}
