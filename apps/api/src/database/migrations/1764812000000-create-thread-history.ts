import type { MigrationInterface, QueryRunner } from 'typeorm';
import { z } from 'zod';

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

const pageSize = 1_000;
const copied =
  'queue_id, thread_key, type, enqueued_at, priority, limit_key, tags, join_id, ended_join, restarted_from';
const copyFrom = (table: string, facts: string): string => `
  INSERT IGNORE INTO task_events (id, step, ${copied}, kind, at, actor, successor_id)
  SELECT id, 0, ${copied}, ${facts} FROM ${table} FORCE INDEX (PRIMARY) WHERE id IN (?) AND thread_key IS NOT NULL`;
const isLater = (time: string): string =>
  `(${time} > ? OR (${time} = ? AND id > ?)) ORDER BY ${time}, id LIMIT ${pageSize}`;
const selectFinished = (state: number): string => `
  SELECT id, finished_at AS at FROM finished_tasks FORCE INDEX (finished_tasks_by_end)
  WHERE queue_id = ? AND state = ${state} AND ${isLater('finished_at')}`;

/** The dead, the forwarded and the cancelled tasks, each with the statement that gives them their first event. */
const endings = [
  [
    `SELECT id, died_at AS at FROM dead_tasks FORCE INDEX (dead_tasks_by_queue) WHERE queue_id = ? AND ${isLater('died_at')}`,
    copyFrom(
      'dead_tasks',
      "IF(expiry IS NOT NULL AND error_type = 'EXPIRED', 2, 1), died_at, 'system', NULL",
    ),
  ],
  [selectFinished(3), copyFrom('finished_tasks', "3, finished_at, 'system', successor_id")],
  [
    selectFinished(4),
    copyFrom(
      'finished_tasks',
      'IF(superseded_by IS NOT NULL, 6, IF(expiry <= finished_at, 2, 5)), finished_at, NULL, superseded_by',
    ),
  ],
] as const;
const endedRows = z.array(z.object({ id: z.string(), at: z.date() }));

/** Adds the tasks that have left their threads and are still stored, a page at a time. */
const addStoredTasks = async (runner: QueryRunner, queueId: number): Promise<void> => {
  for (const [select, copy] of endings)
    for (let after: z.infer<typeof endedRows>[number] | undefined = { id: '0', at: new Date(0) }; after;) {
      const rows = endedRows.parse(
        await runner.query(select, [queueId, after.at, after.at, BigInt(after.id)]),
      );
      if (rows.length > 0) await runner.query(copy, [rows.map(({ id }) => BigInt(id))]);
      after = rows[pageSize - 1];
    }
};

/** Gives each thread a history of its holds, and of the tasks that leave it without completing. */
export class CreateThreadHistory1764812000000 implements MigrationInterface {
  readonly name = 'CreateThreadHistory1764812000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createTaskEvents);
    await runner.query(createHoldEvents);
    if (!(await runner.hasColumn('shard_blocks', 'unrecorded_until')))
      await runner.query('ALTER TABLE shard_blocks ADD COLUMN unrecorded_until DATETIME(3) NULL');
    await runner.query(markStart);
    for (const { id } of z
      .array(z.object({ id: z.number() }))
      .parse(await runner.query('SELECT id FROM queues')))
      await addStoredTasks(runner, id);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE IF EXISTS task_events');
    await runner.query('DROP TABLE IF EXISTS hold_events');
    if (await runner.hasColumn('shard_blocks', 'unrecorded_until'))
      await runner.query('ALTER TABLE shard_blocks DROP COLUMN unrecorded_until');
  }
}
