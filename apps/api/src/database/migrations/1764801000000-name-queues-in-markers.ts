import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Adds the queues that a transaction has woken to its commit marker (ADR 51). Older replicas can keep running. They
 * leave the column NULL, which stands for any queue.
 */
export class NameQueuesInMarkers1764801000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'NameQueuesInMarkers1764801000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('transaction_marks', 'queue_ids')))
      await runner.query(
        'ALTER TABLE transaction_marks ADD COLUMN queue_ids VARCHAR(255) CHARACTER SET ascii NULL',
      );
  }
}
