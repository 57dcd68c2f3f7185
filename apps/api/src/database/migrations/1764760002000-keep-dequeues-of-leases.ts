import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Keeps a digest of the id of the dequeue that granted a lease. An index on this column would slow down every claim.
 */
export class KeepDequeuesOfLeases1764760002000 implements MigrationInterface {
  readonly name = 'KeepDequeuesOfLeases1764760002000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('leases', 'dequeue_digest')))
      await runner.query('ALTER TABLE leases ADD COLUMN dequeue_digest BINARY(8) NULL');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('leases', 'dequeue_digest'))
      await runner.query('ALTER TABLE leases DROP COLUMN dequeue_digest');
  }
}
