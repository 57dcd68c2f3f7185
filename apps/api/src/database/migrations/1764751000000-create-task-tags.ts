import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A task keeps its id from table to table, so its rows here stay until its last record is deleted. */
const createTaskTags = `
CREATE TABLE IF NOT EXISTS task_tags (
  tag     VARBINARY(100) NOT NULL,
  task_id BIGINT NOT NULL,
  PRIMARY KEY (tag, task_id)
) ENGINE=InnoDB`;

const taskTables = ['tasks', 'dead_tasks', 'finished_tasks'];

/** Keeps the tags of a task in its row, and indexes them in a table of their own. */
export class CreateTaskTags1764751000000 implements MigrationInterface {
  readonly name = 'CreateTaskTags1764751000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createTaskTags);
    for (const table of taskTables)
      if (!(await runner.hasColumn(table, 'tags')))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN tags TEXT CHARACTER SET utf8mb4 NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of taskTables)
      if (await runner.hasColumn(table, 'tags')) await runner.query(`ALTER TABLE ${table} DROP COLUMN tags`);
    await runner.query('DROP TABLE IF EXISTS task_tags');
  }
}
