import type { MigrationInterface, QueryRunner } from 'typeorm';

const countDecisions = 'ALTER TABLE threads ADD COLUMN decisions BIGINT UNSIGNED NOT NULL DEFAULT 0';

/**
 * Adds a counter that each decision about a thread increments. Two nodes of a cluster that decide at the same time then
 * write the same row, so the cluster detects their conflict.
 */
export class CountThreadDecisions1764640000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CountThreadDecisions1764640000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('threads', 'decisions'))) await runner.query(countDecisions);
  }
}
