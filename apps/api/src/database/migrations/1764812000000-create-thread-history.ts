import type { MigrationInterface, QueryRunner } from 'typeorm';

const options = 'ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin';

const createTaskEvents = `
CREATE TABLE IF NOT EXISTS task_events (
  id             BIGINT NOT NULL,
  step           TINYINT UNSIGNED NOT NULL,
  kind           TINYINT UNSIGNED NOT NULL,
  queue_id       INT UNSIGNED NOT NULL,
  thread_key     BINARY(16) NOT NULL,
  type           VARBINARY(400) NULL,
  at             DATETIME(3) NOT NULL,
  actor          VARBINARY(420) NULL,
  reason         VARCHAR(500) NULL,
  successor_id   BIGINT NULL,
  kept_from      DATETIME(3) NULL,
  enqueued_at    DATETIME(3) NULL,
  priority       TINYINT UNSIGNED NULL,
  limit_key      VARBINARY(255) NULL,
  tags           TEXT NULL,
  join_id        BIGINT NULL,
  ended_join     TEXT NULL,
  restarted_from BIGINT NULL,
  PRIMARY KEY (id, step),
  KEY task_events_by_age (queue_id, kept_from),
  KEY task_events_by_thread (thread_key, at, id, step, queue_id, kind)
) ${options}`;

const createHoldEvents = `
CREATE TABLE IF NOT EXISTS hold_events (
  thread_key   BINARY(16) NOT NULL,
  at           DATETIME(3) NOT NULL,
  dead_task_id BIGINT NOT NULL,
  step         TINYINT UNSIGNED NOT NULL,
  queue_id     INT UNSIGNED NOT NULL,
  actor        VARBINARY(420) NOT NULL,
  reason       VARCHAR(500) NULL,
  expires_at   DATETIME(3) NULL,
  PRIMARY KEY (thread_key, at, dead_task_id, step),
  KEY hold_events_by_age (queue_id, at)
) ${options}`;

/** An installation without a queue has no past, so its history is complete from the start. */
const markStart = `
  INSERT INTO shard_blocks (id, holder, renewed_at, unrecorded_until)
  SELECT 0, UNHEX(REPEAT('0', 32)), '2000-01-01', NOW(3) FROM queues LIMIT 1
  ON DUPLICATE KEY UPDATE unrecorded_until = NOW(3)`;

/** Gives each thread a history of its holds, and of the tasks that leave it without completing. */
export class CreateThreadHistory1764812000000 implements MigrationInterface {
  readonly name = 'CreateThreadHistory1764812000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createTaskEvents);
    await runner.query(createHoldEvents);
    if (!(await runner.hasColumn('shard_blocks', 'unrecorded_until')))
      await runner.query('ALTER TABLE shard_blocks ADD COLUMN unrecorded_until DATETIME(3) NULL');
    await runner.query(markStart);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE IF EXISTS task_events');
    await runner.query('DROP TABLE IF EXISTS hold_events');
    if (await runner.hasColumn('shard_blocks', 'unrecorded_until'))
      await runner.query('ALTER TABLE shard_blocks DROP COLUMN unrecorded_until');
  }
}
