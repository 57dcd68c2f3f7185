import type { MigrationInterface, QueryRunner } from 'typeorm';

const createAuditedTasks = `
CREATE TABLE IF NOT EXISTS audited_tasks (
  task_id      BIGINT NOT NULL,
  operation_id BIGINT NOT NULL,
  at           DATETIME(3) NOT NULL,
  PRIMARY KEY (task_id, operation_id),
  KEY audited_tasks_by_time (at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const hasQueueIndex = async (runner: QueryRunner): Promise<boolean> =>
  ((await runner.query('SHOW INDEX FROM audit_log')) as readonly { readonly Key_name: string }[]).some(
    (key) => key.Key_name === 'audit_log_by_queue',
  );

/** Lets the audit log be searched by queue, and by the tasks of operations that have been pruned. */
export class IndexAuditLog1764807000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'IndexAuditLog1764807000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createAuditedTasks);
    if (!(await hasQueueIndex(runner)))
      await runner.query('ALTER TABLE audit_log ADD KEY audit_log_by_queue (queue, at)');
  }
}
