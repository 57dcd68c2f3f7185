import type { MigrationInterface, QueryRunner } from 'typeorm';

/** `log` is the whole bounded log of a task, as JSON. */
const createTaskLogs = `
CREATE TABLE IF NOT EXISTS task_logs (
  task_id BIGINT NOT NULL,
  log     MEDIUMTEXT NOT NULL,
  PRIMARY KEY (task_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Keeps the lines that workers log for their tasks. */
export class CreateTaskLogs1764753001000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateTaskLogs1764753001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createTaskLogs);
  }
}
