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
 * What keeps reads quick under an old snapshot, and reports it. A decision of an older replica changes `decisions` alone,
 * which makes the start of that line void. So the floor stays.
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
