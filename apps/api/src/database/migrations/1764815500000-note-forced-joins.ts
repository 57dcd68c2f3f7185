import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Records whether an operator has closed a blocked join. Its counts alone do not tell. */
export class NoteForcedJoins1764815500000 implements MigrationInterface {
  readonly name = 'NoteForcedJoins1764815500000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('joins', 'forced')))
      await runner.query('ALTER TABLE joins ADD COLUMN forced TINYINT NOT NULL DEFAULT 0');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('joins', 'forced')) await runner.query('ALTER TABLE joins DROP COLUMN forced');
  }
}
