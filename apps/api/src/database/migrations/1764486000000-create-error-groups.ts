import type { MigrationInterface, QueryRunner } from 'typeorm';
import { z } from 'zod';

const tableOptions = 'ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin';

/**
 * An error group is the set of tasks in a queue that died of the same error. `dead` and `threads` count only the tasks
 * that are still in the DLQ. `first_seen_at` and `last_seen_at` cover all deaths.
 */
const createErrorGroups = `
CREATE TABLE IF NOT EXISTS error_groups (
  error_group    BINARY(8) NOT NULL,
  queue_id       INT UNSIGNED NOT NULL,
  error_type     VARCHAR(200) NULL,
  message        VARCHAR(500) NOT NULL,
  dead           BIGINT NOT NULL,
  threads        BIGINT NOT NULL,
  first_seen_at  DATETIME(3) NOT NULL,
  last_seen_at   DATETIME(3) NOT NULL,
  sample_task_id BIGINT NOT NULL,
  resolved_at    DATETIME(3) NULL,
  changed_at     DATETIME(3) NULL,
  note           VARCHAR(500) NULL,
  PRIMARY KEY (error_group),
  KEY error_groups_by_size (dead, last_seen_at, error_group, queue_id),
  KEY error_groups_by_queue (queue_id, dead, last_seen_at, error_group)
) ${tableOptions}`;

/** The number of dead tasks for each group and thread, so that a group can count each thread once. */
const createErrorGroupThreads = `
CREATE TABLE IF NOT EXISTS error_group_threads (
  error_group BINARY(8) NOT NULL,
  thread_key  BINARY(16) NOT NULL,
  dead        BIGINT NOT NULL,
  PRIMARY KEY (error_group, thread_key)
) ${tableOptions}`;

const createErrorGroupHours = `
CREATE TABLE IF NOT EXISTS error_group_hours (
  error_group BINARY(8) NOT NULL,
  hour_at     DATETIME NOT NULL,
  deaths      BIGINT NOT NULL,
  PRIMARY KEY (error_group, hour_at),
  KEY error_group_hours_by_age (hour_at)
) ${tableOptions}`;

/**
 * A journal of changes that are not yet added to the groups' counts. `step` is 1 for a death, -1 for a removal from the
 * DLQ, and 2 for a return to the DLQ.
 */
const createErrorGroupChanges = `
CREATE TABLE IF NOT EXISTS error_group_changes (
  task_id     BIGINT NOT NULL,
  died_at     DATETIME(3) NOT NULL,
  step        TINYINT NOT NULL,
  times       SMALLINT NOT NULL,
  error_group BINARY(8) NULL,
  queue_id    INT UNSIGNED NOT NULL,
  thread_key  BINARY(16) NULL,
  error_type  VARCHAR(200) NULL,
  message     VARCHAR(500) NOT NULL,
  PRIMARY KEY (task_id, died_at, step)
) ${tableOptions}`;

/** This table has one row. A replica locks it while it adds the journal to the groups' counts. */
const createErrorGroupFolds = `
CREATE TABLE IF NOT EXISTS error_group_folds (
  id TINYINT NOT NULL,
  PRIMARY KEY (id)
) ${tableOptions}`;

const tablesInOrder = [
  createErrorGroups,
  createErrorGroupThreads,
  createErrorGroupHours,
  createErrorGroupChanges,
  createErrorGroupFolds,
];

/**
 * Makes `error_group` nullable, so that this migration can clear the old values. A background job then assigns a new
 * group to each dead task that has none.
 */
const allowNoGroup = 'ALTER TABLE dead_tasks MODIFY COLUMN error_group BINARY(8) NULL';
const forgetSomeGroups = 'UPDATE dead_tasks SET error_group = NULL WHERE error_group IS NOT NULL LIMIT 5000';
const rowsOfAnUpdate = z.object({ affectedRows: z.number() });

const forgetOldGroups = async (runner: QueryRunner): Promise<void> => {
  await runner.query(allowNoGroup);
  for (;;) {
    const response: unknown = await runner.query(forgetSomeGroups);
    if (rowsOfAnUpdate.parse(response).affectedRows === 0) return;
  }
};

/** Creates the error groups, with their counts, times and status. */
export class CreateErrorGroups1764486000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateErrorGroups1764486000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of tablesInOrder) await runner.query(statement);
    await runner.query('INSERT IGNORE INTO error_group_folds (id) VALUES (1)');
    await forgetOldGroups(runner);
  }
}
