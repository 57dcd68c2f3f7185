import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = { line_start: 'DATETIME(3) NULL', line_decisions: 'BIGINT UNSIGNED NULL' };

const createSlowQueues = `
CREATE TABLE IF NOT EXISTS slow_queues (
  queue_id   INT UNSIGNED NOT NULL,
  slow_since DATETIME(3) NOT NULL,
  seen_at    DATETIME(3) NOT NULL,
  read_ms    DOUBLE NOT NULL,
  PRIMARY KEY (queue_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Adds `line_start`, the position from which a thread's tasks are read, so that reads stay quick while an old snapshot
 * is open. `slow_queues` reports the queues whose reads are slow. An older replica changes `decisions` but not
 * `line_decisions`, which invalidates `line_start`. So the schema floor is not raised.
 */
export class KeepStartsOfLines1764783000000 implements MigrationInterface {
  readonly name = 'KeepStartsOfLines1764783000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [name, type] of Object.entries(columns))
      if (!(await runner.hasColumn('threads', name)))
        await runner.query(`ALTER TABLE threads ADD COLUMN ${name} ${type}`);
    await runner.query(createSlowQueues);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE IF EXISTS slow_queues');
    for (const name of Object.keys(columns))
      if (await runner.hasColumn('threads', name))
        await runner.query(`ALTER TABLE threads DROP COLUMN ${name}`);
  }
}
