import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Keeps the timeout with which a lease was granted. If it is null, a keepalive uses the timeout of the queue. */
export class KeepTimeoutsOfLeases1764760000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepTimeoutsOfLeases1764760000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('leases', 'timeout_ms')))
      await runner.query('ALTER TABLE leases ADD COLUMN timeout_ms INT UNSIGNED NULL');
  }
}
