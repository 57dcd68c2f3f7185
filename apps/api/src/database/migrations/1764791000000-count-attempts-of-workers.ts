import type { MigrationInterface, QueryRunner } from 'typeorm';

const createWorkerAttempts = `
CREATE TABLE IF NOT EXISTS worker_attempts (
  queue_id  INT UNSIGNED NOT NULL,
  minute_at DATETIME(3) NOT NULL,
  worker_id VARBINARY(400) NOT NULL,
  completed INT UNSIGNED NOT NULL,
  failed    INT UNSIGNED NOT NULL,
  PRIMARY KEY (queue_id, minute_at, worker_id),
  KEY worker_attempts_by_worker (worker_id),
  KEY worker_attempts_by_age (minute_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const columns = [
  ['statistics', 'expired', 'INT UNSIGNED NOT NULL DEFAULT 0'],
  ['statistics', 'refused', 'INT UNSIGNED NOT NULL DEFAULT 0'],
  ['alert_channels', 'told_newer_kinds', 'MEDIUMTEXT NULL'],
] as const;

/**
 * Adds the counts from which Spool detects failing workers, expired tasks and full queues. Older replicas can keep
 * running; they just do not add to these counts.
 */
export class CountAttemptsOfWorkers1764791000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CountAttemptsOfWorkers1764791000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createWorkerAttempts);
    for (const [table, column, type] of columns)
      if (!(await runner.hasColumn(table, column)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${column} ${type}`);
  }
}
