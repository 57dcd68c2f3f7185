import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Keeps the timeout with which a lease was given. A lease without one renews by the timeout of its queue. */
export class KeepTimeoutsOfLeases1764760000000 implements MigrationInterface {
  readonly name = 'KeepTimeoutsOfLeases1764760000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('leases', 'timeout_ms')))
      await runner.query('ALTER TABLE leases ADD COLUMN timeout_ms INT UNSIGNED NULL');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('leases', 'timeout_ms'))
      await runner.query('ALTER TABLE leases DROP COLUMN timeout_ms');
  }
}
