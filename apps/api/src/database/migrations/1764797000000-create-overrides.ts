import type { MigrationInterface, QueryRunner } from 'typeorm';

const createOverrides = `
CREATE TABLE IF NOT EXISTS overrides (
  queue_id        INT UNSIGNED NOT NULL,
  limit_key       VARBINARY(255) NOT NULL,
  paused_at       DATETIME(3) NULL,
  paused_until    DATETIME(3) NULL,
  paused_by       VARBINARY(420) NULL,
  pause_reason    VARCHAR(500) NULL,
  max_in_progress INT UNSIGNED NULL,
  rate_tasks      INT UNSIGNED NULL,
  rate_per_ms     INT UNSIGNED NULL,
  rate_burst      INT UNSIGNED NULL,
  limited_at      DATETIME(3) NULL,
  limited_until   DATETIME(3) NULL,
  limited_by      VARBINARY(420) NULL,
  limit_reason    VARCHAR(500) NULL,
  expires_at      DATETIME(3) NOT NULL,
  PRIMARY KEY (queue_id, limit_key),
  KEY overrides_by_expiry (expires_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const columns = [
  ['queues', 'overridden', 'TINYINT NOT NULL DEFAULT 0'],
  ['queues', 'overrides_version', 'INT UNSIGNED NOT NULL DEFAULT 0'],
  ['rate_buckets', 'yields', 'TEXT CHARACTER SET utf8mb4 NULL'],
  ['lanes', 'wait_rate', "VARBINARY(40) NOT NULL DEFAULT ''"],
  ['lanes', 'wait_until_ms', 'BIGINT NOT NULL DEFAULT 0'],
] as const;

const selectWaitIndex = `
  SELECT 1 FROM information_schema.statistics
  WHERE table_schema = DATABASE() AND table_name = 'lanes' AND index_name = 'lanes_by_wait'`;

const hasWaitIndex = async (runner: QueryRunner): Promise<boolean> =>
  (await runner.manager.query<unknown[]>(selectWaitIndex)).length > 0;

/**
 * Adds the overrides of limit keys, the time until which a lane must wait, and a record of each queue's yields. Older
 * replicas can safely ignore waits and yields, but not overrides. Creating the first override therefore raises the
 * schema floor, which locks those replicas out.
 */
export class CreateOverrides1764797000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateOverrides1764797000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createOverrides);
    for (const [table, column, type] of columns)
      if (!(await runner.hasColumn(table, column)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${column} ${type}`);
    if (!(await hasWaitIndex(runner)))
      await runner.query(
        'ALTER TABLE lanes ADD KEY lanes_by_wait (queue_id, wait_rate, wait_until_ms, ready_priority, ready_at, id)',
      );
  }
}
