import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The previous version can neither show nor run the action `retry-now`, so it becomes a finished `reschedule`. */
const endRetries = `
UPDATE operations SET action = 'reschedule', state = IF(finished_at IS NULL, 'cancelled', state), attention = 0,
  finished_at = COALESCE(finished_at, NOW(3)) WHERE action = 'retry-now'`;

/** Lets a restarted task's record keep the token of its first run, for the new task that continues it (R29). */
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
