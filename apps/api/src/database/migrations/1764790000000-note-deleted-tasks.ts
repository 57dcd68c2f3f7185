import type { MigrationInterface, QueryRunner } from 'typeorm';

const createDeletedTasks = `
CREATE TABLE IF NOT EXISTS deleted_tasks (
  task_id    BIGINT NOT NULL,
  queue_id   INT UNSIGNED NOT NULL,
  deleted_at DATETIME(3) NOT NULL,
  PRIMARY KEY (task_id),
  KEY deleted_tasks_by_age (deleted_at),
  KEY deleted_tasks_by_queue (queue_id, deleted_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const hasSampleIndex = async (runner: QueryRunner): Promise<boolean> => {
  const keys = (await runner.query('SHOW INDEX FROM error_groups')) as readonly {
    readonly Key_name: string;
  }[];
  return keys.some((key) => key.Key_name === 'error_groups_by_sample');
};

/**
 * Records the ids of recently deleted tasks, so that no replica writes their error messages back to the database (R8).
 * Older replicas ignore these records.
 */
export class NoteDeletedTasks1764790000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'NoteDeletedTasks1764790000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createDeletedTasks);
    if (!(await runner.hasColumn('recent_attempts', 'erased_at')))
      await runner.query('ALTER TABLE recent_attempts ADD COLUMN erased_at DATETIME(3) NULL');
    if (!(await hasSampleIndex(runner)))
      await runner.query('ALTER TABLE error_groups ADD KEY error_groups_by_sample (sample_task_id)');
  }
}
