import type { MigrationInterface, QueryRunner } from 'typeorm';

const tableOptions = 'ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin';

/**
 * Version numbers from which `/v1/events` detects the rare changes that do not affect the task counters. There is one
 * row for each kind of change and queue. `queue_id` is 0 for a change that belongs to no queue.
 */
const createChangeMarks = `
CREATE TABLE IF NOT EXISTS change_marks (
  kind     VARCHAR(20) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  queue_id INT UNSIGNED NOT NULL,
  version  BIGINT NOT NULL,
  PRIMARY KEY (kind, queue_id)
) ${tableOptions}`;

/** Records when a counter row last changed. The database sets the column itself, so it costs no extra statement. */
const addTouchedAt = `
ALTER TABLE counters ADD COLUMN touched_at DATETIME(6) NOT NULL
  DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6)`;

/** Adds the versions from which `/v1/events` detects changes. */
export class CreateChangeMarks1764487000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateChangeMarks1764487000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createChangeMarks);
    if (!(await runner.hasColumn('counters', 'touched_at'))) await runner.query(addTouchedAt);
  }
}
