import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Used by `down`: turns each `retry-now` operation into a finished `reschedule`, because the previous version can
 * neither show nor run `retry-now`.
 */
const endRetries = `
UPDATE operations SET action = 'reschedule', state = IF(finished_at IS NULL, 'cancelled', state), attention = 0,
  finished_at = COALESCE(finished_at, NOW(3)) WHERE action = 'retry-now'`;

/**
 * Adds `first_token` to the record of a restarted task: the lease token of its first run. If the task dies again, that
 * token still gives its place in the order in which dead tasks are restarted (R29).
 */
export class KeepFirstRuns1764779000000 implements MigrationInterface {
  readonly name = 'KeepFirstRuns1764779000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('finished_tasks', 'first_token')))
      await runner.query('ALTER TABLE finished_tasks ADD COLUMN first_token BIGINT NULL');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(endRetries);
    if (await runner.hasColumn('finished_tasks', 'first_token'))
      await runner.query('ALTER TABLE finished_tasks DROP COLUMN first_token');
  }
}
