import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * Adds `first_token` to the record of a restarted task: the lease token of its first run. If the task dies again, that
 * token still gives its place in the order in which dead tasks are restarted (R29).
 */
export class KeepFirstRuns1764779000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepFirstRuns1764779000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('finished_tasks', 'first_token')))
      await runner.query('ALTER TABLE finished_tasks ADD COLUMN first_token BIGINT NULL');
  }
}
