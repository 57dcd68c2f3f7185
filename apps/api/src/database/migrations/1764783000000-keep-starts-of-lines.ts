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
 * Adds `line_start`, a lower bound for the scheduled times of a thread's tasks. Reads start there to skip the index
 * entries of ended tasks, which pile up while an old database snapshot is open. Also creates `slow_queues`, which lists
 * the queues that such a snapshot slows down.
 *
 * Older replicas can keep running. `line_start` is used only while `line_decisions` equals the thread's change counter
 * (`decisions`), and an older replica increments only that counter.
 */
export class KeepStartsOfLines1764783000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepStartsOfLines1764783000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [name, type] of Object.entries(columns))
      if (!(await runner.hasColumn('threads', name)))
        await runner.query(`ALTER TABLE threads ADD COLUMN ${name} ${type}`);
    await runner.query(createSlowQueues);
  }
}
