import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * A lane holds the parked tasks of one limit key: tasks that were set aside because their key was at its limit. Claims
 * take tasks in the order of (`ready_priority`, `ready_at`, `id`). Here, these columns are a lower bound for all tasks
 * of the lane.
 */
const createLanes = `
CREATE TABLE IF NOT EXISTS lanes (
  queue_id       INT UNSIGNED NOT NULL,
  lane           VARBINARY(255) NOT NULL,
  ready_priority TINYINT UNSIGNED NOT NULL,
  ready_at       DATETIME(3) NOT NULL,
  id             BIGINT NOT NULL,
  PRIMARY KEY (queue_id, lane),
  KEY lanes_by_position (queue_id, ready_priority, ready_at, id)
) ENGINE=InnoDB`;

/**
 * The token buckets of rate limits. The row with an empty `limit_key` is the bucket of the whole queue. Claims lock
 * that row, and it never expires.
 */
const createRateBuckets = `
CREATE TABLE IF NOT EXISTS rate_buckets (
  queue_id       INT UNSIGNED NOT NULL,
  limit_key      VARBINARY(255) NOT NULL,
  missing_tokens DOUBLE NOT NULL,
  counted_at     DATETIME(3) NOT NULL,
  expires_at     DATETIME(3) NULL,
  claims         BIGINT UNSIGNED NOT NULL DEFAULT 0,
  PRIMARY KEY (queue_id, limit_key),
  KEY rate_buckets_by_expiry (expires_at)
) ENGINE=InnoDB`;

const addCarried =
  'ADD COLUMN priority TINYINT UNSIGNED NOT NULL DEFAULT 5, ADD COLUMN limit_key VARBINARY(255) NULL';

/** Each table changes with one statement, so the presence of `column` shows whether the statement has run. */
const alterations = [
  { table: 'dead_tasks', column: 'limit_key', up: addCarried },
  { table: 'finished_tasks', column: 'limit_key', up: addCarried },
  {
    table: 'queues',
    column: 'had_limits',
    up: 'ADD COLUMN had_limits TINYINT NOT NULL DEFAULT 0',
  },
  {
    table: 'leases',
    column: 'limit_key',
    up: 'ADD COLUMN limit_key VARBINARY(255) NULL, ADD KEY leases_by_queue (queue_id, limit_key)',
  },
  {
    table: 'tasks',
    column: 'limit_key',
    up: `${addCarried}, ADD COLUMN lane VARBINARY(255) NOT NULL DEFAULT '',
      ADD COLUMN ready_priority TINYINT UNSIGNED NOT NULL DEFAULT 5,
      DROP KEY tasks_ready, ADD KEY tasks_ready (queue_id, lane, ready_priority, ready_at, id, attempt)`,
  },
];

/** Adds the tables and columns for priorities and limits, and sorts `tasks_ready` by lane and priority (ADR 37). */
export class CreatePrioritiesAndLimits1764740000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreatePrioritiesAndLimits1764740000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createLanes);
    await runner.query(createRateBuckets);
    for (const { table, column, up } of alterations)
      if (!(await runner.hasColumn(table, column))) await runner.query(`ALTER TABLE ${table} ${up}`);
  }
}
