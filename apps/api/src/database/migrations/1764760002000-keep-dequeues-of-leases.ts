import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Stores in each lease a hash of the dequeue request's id, so that a repeated dequeue can find its leases. The column
 * has no index, because that would slow down every claim.
 */
export class KeepDequeuesOfLeases1764760002000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepDequeuesOfLeases1764760002000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('leases', 'dequeue_digest')))
      await runner.query('ALTER TABLE leases ADD COLUMN dequeue_digest BINARY(8) NULL');
  }
}
