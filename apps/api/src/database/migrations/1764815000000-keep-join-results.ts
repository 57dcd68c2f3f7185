import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = { final_task_id: 'BIGINT', kept_from: 'DATETIME(3)' };
const keys = { joins_by_retention: 'queue_id, kept_from', joins_in_use: 'kept_from, closed_at' };

const hasIndex = async (runner: QueryRunner, name: string): Promise<boolean> =>
  ((await runner.query('SHOW INDEX FROM joins')) as readonly { readonly Key_name: string }[]).some(
    (key) => key.Key_name === name,
  );

/** Lets a join's retention count from the end of its final task (J5). The job `watch-final-tasks` fills `kept_from`. */
export class KeepJoinResults1764815000000 implements MigrationInterface {
  readonly name = 'KeepJoinResults1764815000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [name, type] of Object.entries(columns))
      if (!(await runner.hasColumn('joins', name)))
        await runner.query(`ALTER TABLE joins ADD COLUMN ${name} ${type}`);
    for (const [name, parts] of Object.entries(keys))
      if (!(await hasIndex(runner, name))) await runner.query(`ALTER TABLE joins ADD KEY ${name} (${parts})`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const name of Object.keys(keys))
      if (await hasIndex(runner, name)) await runner.query(`ALTER TABLE joins DROP KEY ${name}`);
    for (const name of Object.keys(columns))
      if (await runner.hasColumn('joins', name)) await runner.query(`ALTER TABLE joins DROP COLUMN ${name}`);
  }
}
