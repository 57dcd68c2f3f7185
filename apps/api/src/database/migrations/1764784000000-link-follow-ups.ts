import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  ['tasks', 'follows_from', 'BIGINT NULL'],
  ['dead_tasks', 'follows_from', 'BIGINT NULL'],
  ['finished_tasks', 'follows_from', 'BIGINT NULL'],
  ['finished_tasks', 'follow_up_ids', 'TEXT CHARACTER SET ascii NULL'],
] as const;

/**
 * Links each follow-up to the task that it follows, and a completed task to its follow-ups (F2). The schema floor,
 * which locks out older replicas, is raised when the first follow-up is enqueued.
 */
export class LinkFollowUps1764784000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'LinkFollowUps1764784000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, name, type] of columns)
      if (!(await runner.hasColumn(table, name)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${name} ${type}`);
  }
}
