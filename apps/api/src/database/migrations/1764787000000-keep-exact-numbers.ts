import type { MigrationInterface, QueryRunner } from 'typeorm';

const lowerFloor = 'UPDATE schema_floor SET floor = 1764786000000 WHERE floor = 1764787000000';

/** Changes no table. The floor names a migration, and the first stored exact number raises it to this one (N6). */
export class KeepExactNumbers1764787000000 implements MigrationInterface {
  readonly name = 'KeepExactNumbers1764787000000';

  up(): Promise<void> {
    return Promise.resolve();
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(lowerFloor);
  }
}
