import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * The state of each queue's breaker. A transaction increments `turns` whenever it locks the row, because a Galera
 * cluster detects conflicts only on rows that were written.
 */
const createBreakers = `
CREATE TABLE IF NOT EXISTS breakers (
  queue_id INT UNSIGNED NOT NULL,
  state    TEXT CHARACTER SET utf8mb4 NULL,
  turns    BIGINT UNSIGNED NOT NULL DEFAULT 0,
  PRIMARY KEY (queue_id)
) ENGINE=InnoDB`;

const taskTables = ['tasks', 'dead_tasks', 'finished_tasks'];

/** Adds the state of circuit breakers, and a count of the attempts that a breaker gave back to each task (ADR 37). */
export class CreateBreakers1764751001000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateBreakers1764751001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createBreakers);
    for (const table of taskTables)
      if (!(await runner.hasColumn(table, 'refunded_attempts')))
        await runner.query(
          `ALTER TABLE ${table} ADD COLUMN refunded_attempts SMALLINT UNSIGNED NOT NULL DEFAULT 0`,
        );
  }
}
