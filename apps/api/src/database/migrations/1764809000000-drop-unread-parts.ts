import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = [
  ['error_type', 'VARCHAR(200) NULL AFTER thread_key'],
  ['message', "VARCHAR(500) NOT NULL DEFAULT '' AFTER error_type"],
] as const;

const hasWaitIndex = async (runner: QueryRunner): Promise<boolean> =>
  ((await runner.query('SHOW INDEX FROM lanes')) as readonly { readonly Key_name: string }[]).some(
    (key) => key.Key_name === 'lanes_by_wait',
  );

/**
 * Stops every replica older than 0.13.0, whose newest migration is 1764807000000. Only those replicas read the index
 * `lanes_by_wait`, and write an error into `error_group_changes`.
 */
export class DropUnreadParts1764809000000 implements MigrationInterface {
  readonly name = 'DropUnreadParts1764809000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('UPDATE schema_floor SET floor = 1764807000000 WHERE floor < 1764807000000');
    if (await hasWaitIndex(runner)) await runner.query('ALTER TABLE lanes DROP KEY lanes_by_wait');
    for (const [name] of columns)
      if (await runner.hasColumn('error_group_changes', name))
        await runner.query(`ALTER TABLE error_group_changes DROP COLUMN ${name}`);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [name, type] of columns)
      if (!(await runner.hasColumn('error_group_changes', name)))
        await runner.query(`ALTER TABLE error_group_changes ADD COLUMN ${name} ${type}`);
    if (!(await hasWaitIndex(runner)))
      await runner.query(
        'ALTER TABLE lanes ADD KEY lanes_by_wait (queue_id, wait_rate, wait_until_ms, ready_priority, ready_at, id)',
      );
    await runner.query('UPDATE schema_floor SET floor = 1764801000000 WHERE floor = 1764807000000');
  }
}
