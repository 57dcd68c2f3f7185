import type { MigrationInterface, QueryRunner } from 'typeorm';

const options = 'ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin';

const tables = {
  joins: `
CREATE TABLE IF NOT EXISTS joins (
  id             BIGINT NOT NULL AUTO_INCREMENT,
  queue_id       INT UNSIGNED NOT NULL,
  name           VARBINARY(400) NULL,
  state          VARCHAR(10) CHARACTER SET ascii NOT NULL,
  wait_for_dead  TINYINT NOT NULL,
  final_queue_id INT UNSIGNED NOT NULL,
  final_task     TEXT NOT NULL,
  final_payload  MEDIUMTEXT NOT NULL,
  returns_count  BIGINT UNSIGNED NOT NULL DEFAULT 0,
  created_at     DATETIME(3) NOT NULL,
  closed_at      DATETIME(3) NULL,
  task_id        BIGINT NULL,
  counts         VARCHAR(200) CHARACTER SET ascii NULL,
  PRIMARY KEY (id),
  KEY joins_by_state (state, id),
  KEY joins_by_end (queue_id, closed_at)
) ${options}`,
  join_counts: `
CREATE TABLE IF NOT EXISTS join_counts (
  join_id   BIGINT NOT NULL,
  slot      SMALLINT UNSIGNED NOT NULL,
  live      BIGINT NOT NULL,
  completed BIGINT NOT NULL,
  dead      BIGINT NOT NULL,
  removed   BIGINT NOT NULL,
  in_dlq    BIGINT NOT NULL,
  PRIMARY KEY (join_id, slot)
) ${options}`,
  join_tasks: `
CREATE TABLE IF NOT EXISTS join_tasks (
  join_id BIGINT NOT NULL,
  task_id BIGINT NOT NULL,
  PRIMARY KEY (join_id, task_id)
) ${options}`,
};

const columns = ['tasks', 'dead_tasks', 'finished_tasks'].flatMap((table) => [
  { table, name: 'join_id', type: 'BIGINT NULL' },
  { table, name: 'ended_join', type: 'TEXT NULL' },
]);

/**
 * Creates the tables of joins (J1 to J4). The schema floor, which locks out older replicas, is raised when the first
 * join is created.
 */
export class CreateJoins1764785000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateJoins1764785000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const create of Object.values(tables)) await runner.query(create);
    for (const { table, name, type } of columns)
      if (!(await runner.hasColumn(table, name)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${name} ${type}`);
  }
}
