import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = ['wait_sketch', 'run_sketch'];

/**
 * Adds sketches, which are finer histograms of wait and run times. The existing histogram columns stay, because older
 * replicas use them.
 */
export class KeepSketchesOfDurations1764773000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'KeepSketchesOfDurations1764773000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const column of columns)
      if (!(await runner.hasColumn('statistics', column)))
        await runner.query(`ALTER TABLE statistics ADD COLUMN ${column} TEXT NULL`);
  }
}
