import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A task that was enqueued before this migration keeps the `webhook-id` that it may have been sent with. */
export class MarkOlderWebhookIds1764781000000 implements MigrationInterface {
  readonly name = 'MarkOlderWebhookIds1764781000000';

  async up(runner: QueryRunner): Promise<void> {
    if (!(await runner.hasColumn('push_targets', 'short_ids_until')))
      await runner.query('ALTER TABLE push_targets ADD COLUMN short_ids_until DATETIME(3) NULL');
    await runner.query('UPDATE push_targets SET short_ids_until = NOW(3) WHERE short_ids_until IS NULL');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('push_targets', 'short_ids_until'))
      await runner.query('ALTER TABLE push_targets DROP COLUMN short_ids_until');
  }
}
