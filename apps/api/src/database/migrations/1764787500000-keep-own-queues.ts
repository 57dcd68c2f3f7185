import type { MigrationInterface, QueryRunner } from 'typeorm';

const addPatterns =
  'ALTER TABLE operators ADD COLUMN own_queue_patterns VARCHAR(6000) CHARACTER SET ascii COLLATE ascii_bin NULL';

/**
 * Adds a column that saves the queue patterns that an administrator gave an operator. It is needed while the operator's
 * groups at the identity provider override those patterns.
 */
export class KeepOwnQueues1764787500000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepOwnQueues1764787500000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('operators', 'own_queue_patterns'))) await runner.query(addPatterns);
  }
}
