import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Stops every replica older than 0.12.0, whose newest migration is 1764801000000. Only those replicas need
 * `rate_buckets.yields`, and a value in `error_group_changes.message`.
 */
export class RaiseFloor1764803000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'RaiseFloor1764803000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('UPDATE schema_floor SET floor = 1764801000000 WHERE floor < 1764801000000');
    await runner.query("ALTER TABLE error_group_changes ALTER COLUMN message SET DEFAULT ''");
    if (await runner.hasColumn('rate_buckets', 'yields'))
      await runner.query('ALTER TABLE rate_buckets DROP COLUMN yields');
  }
}
