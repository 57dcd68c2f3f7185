import type { MigrationInterface, QueryRunner } from 'typeorm';
import { z } from 'zod';

const hasIndex = async (runner: QueryRunner): Promise<boolean> =>
  z
    .array(z.object({ Key_name: z.string() }))
    .parse(await runner.query('SHOW INDEX FROM dead_tasks'))
    .some((key) => key.Key_name === 'dead_tasks_by_key');

const selectUnmarked = `
  SELECT q.id FROM queues q WHERE q.had_limits = 0 AND COALESCE(
    (SELECT 1 FROM dead_tasks WHERE queue_id = q.id AND limit_key IS NOT NULL LIMIT 1),
    (SELECT 1 FROM tasks WHERE queue_id = q.id AND limit_key IS NOT NULL LIMIT 1)) = 1`;
const mark = 'UPDATE queues SET had_limits = 1, overrides_version = overrides_version + 1 WHERE id = ?';

/**
 * Lets dead tasks be counted by limit key. Only queues with `had_limits` are counted, and older releases did not set
 * that mark for a task's key.
 */
export class IndexDeadKeys1764811000000 implements MigrationInterface {
  readonly name = 'IndexDeadKeys1764811000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await hasIndex(runner)))
      await runner.query('ALTER TABLE dead_tasks ADD KEY dead_tasks_by_key (queue_id, limit_key)');
    for (const { id } of z.array(z.object({ id: z.number() })).parse(await runner.query(selectUnmarked)))
      await runner.query(mark, [id]);
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await hasIndex(runner)) await runner.query('ALTER TABLE dead_tasks DROP KEY dead_tasks_by_key');
  }
}
