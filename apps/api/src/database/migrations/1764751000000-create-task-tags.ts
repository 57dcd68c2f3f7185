import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A task keeps its id when it moves between tables, so its tags stay here until the task is deleted for good. */
const createTaskTags = `
CREATE TABLE IF NOT EXISTS task_tags (
  tag     VARBINARY(100) NOT NULL,
  task_id BIGINT NOT NULL,
  PRIMARY KEY (tag, task_id)
) ENGINE=InnoDB`;

const taskTables = ['tasks', 'dead_tasks', 'finished_tasks'];

/** Keeps the tags of a task in its row, and indexes them in a table of their own. */
export class CreateTaskTags1764751000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateTaskTags1764751000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createTaskTags);
    for (const table of taskTables)
      if (!(await runner.hasColumn(table, 'tags')))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN tags TEXT CHARACTER SET utf8mb4 NULL`);
  }
}
