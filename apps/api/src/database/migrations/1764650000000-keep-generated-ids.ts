import type { MigrationInterface, QueryRunner } from 'typeorm';

const addIds = `
ALTER TABLE transaction_marks
  ADD COLUMN first_id BIGINT UNSIGNED NULL,
  ADD COLUMN id_step INT UNSIGNED NULL`;

/**
 * Adds the ids that a transaction generated to its commit marker, the row that proves that it committed. If the
 * response to the COMMIT is lost, Spool reads the ids from that row.
 */
export class KeepGeneratedIds1764650000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepGeneratedIds1764650000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('transaction_marks', 'first_id'))) await runner.query(addIds);
  }
}
