import type { MigrationInterface, QueryRunner } from 'typeorm';

const tableOptions = 'ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin';

/**
 * `tick_at` is the next scheduled time that has not been handled. `run_at` is that time plus the jitter, which is when
 * Spool acts on it. Both are null if the schedule is paused or has no times left. `runs` counts the runs so far.
 * `last_task_id` and `previous_task_id` are the last two tasks that the schedule enqueued.
 */
const createSchedules = `
CREATE TABLE IF NOT EXISTS schedules (
  id               INT UNSIGNED NOT NULL AUTO_INCREMENT,
  name             VARCHAR(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  queue_id         INT UNSIGNED NOT NULL,
  configuration    TEXT NOT NULL,
  payload          MEDIUMTEXT NOT NULL,
  payload_bytes    INT UNSIGNED NOT NULL,
  paused           TINYINT NOT NULL DEFAULT 0,
  note             VARCHAR(500) NULL,
  version          INT UNSIGNED NOT NULL DEFAULT 1,
  tick_at          DATETIME(3) NULL,
  run_at           DATETIME(3) NULL,
  runs             BIGINT UNSIGNED NOT NULL DEFAULT 0,
  last_task_id     BIGINT NULL,
  previous_task_id BIGINT NULL,
  created_at       DATETIME(3) NOT NULL,
  updated_at       DATETIME(3) NOT NULL,
  PRIMARY KEY (id),
  UNIQUE KEY schedules_by_name (name),
  KEY schedules_by_run (run_at, id),
  KEY schedules_by_queue (queue_id, name)
) ${tableOptions}`;

/** The primary key prevents a second run for the same scheduled time. */
const createRuns = `
CREATE TABLE IF NOT EXISTS schedule_runs (
  schedule_id INT UNSIGNED NOT NULL,
  due_at      DATETIME(3) NOT NULL,
  number      BIGINT UNSIGNED NOT NULL,
  outcome     TINYINT NOT NULL,
  task_id     BIGINT NULL,
  PRIMARY KEY (schedule_id, due_at),
  UNIQUE KEY schedule_runs_by_number (schedule_id, number)
) ${tableOptions}`;

const taskTables = ['tasks', 'dead_tasks', 'finished_tasks'];

/** Creates schedules. A task that a schedule enqueues stores the schedule's name and the time that was due. */
export class CreateSchedules1764720000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateSchedules1764720000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createSchedules);
    await runner.query(createRuns);
    for (const table of taskTables) {
      if (await runner.hasColumn(table, 'schedule')) continue;
      await runner.query(
        `ALTER TABLE ${table} ADD COLUMN schedule VARCHAR(200) CHARACTER SET ascii COLLATE ascii_bin NULL`,
      );
    }
  }
}
