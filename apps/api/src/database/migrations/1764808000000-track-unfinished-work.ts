import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  ['tasks', 'passes_place', 'TINYINT NOT NULL DEFAULT 0'],
  ['tasks', 'outdated_by', 'BIGINT NULL'],
  ['dead_tasks', 'superseded_by', 'BIGINT NULL'],
  ['finished_tasks', 'join_closed_at', 'DATETIME(3) NULL'],
  ['joins', 'needs_completion', 'TINYINT NOT NULL DEFAULT 0'],
  ['join_counts', 'deleted_dead', 'BIGINT NOT NULL DEFAULT 0'],
] as const;

/**
 * Lets a superseded task keep its mark through its death and its restart, and leave its place to the newer task. Lets a
 * join wait until its tasks have completed, and keep those tasks beyond its end.
 */
export class TrackUnfinishedWork1764808000000 implements MigrationInterface {
  readonly name = 'TrackUnfinishedWork1764808000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, name, type] of columns)
      if (!(await runner.hasColumn(table, name)))
        await runner.query(`ALTER TABLE ${table} ADD COLUMN ${name} ${type}`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, name] of columns)
      if (await runner.hasColumn(table, name)) await runner.query(`ALTER TABLE ${table} DROP COLUMN ${name}`);
  }
}
