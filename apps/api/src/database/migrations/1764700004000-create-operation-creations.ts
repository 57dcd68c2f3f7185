import type { MigrationInterface, QueryRunner } from 'typeorm';

/** This table has one row, which serves as a lock for the creation of operations. */
const createOperationCreations = `
CREATE TABLE IF NOT EXISTS operation_creations (
  id    TINYINT NOT NULL,
  count BIGINT UNSIGNED NOT NULL,
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin`;

/** Lets operations be created one at a time. */
export class CreateOperationCreations1764700004000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateOperationCreations1764700004000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createOperationCreations);
    await runner.query('INSERT IGNORE INTO operation_creations (id, count) VALUES (1, 0)');
  }
}
