import type { MigrationInterface, QueryRunner } from 'typeorm';

const widen = [
  'ALTER TABLE push_targets MODIFY COLUMN secret VARCHAR(255) NULL',
  'ALTER TABLE push_targets MODIFY COLUMN previous_secret VARCHAR(255) NULL',
  'ALTER TABLE alert_channels MODIFY COLUMN secret VARCHAR(255) NULL',
];
const channelColumns = { previous_secret: 'VARCHAR(255)', previous_until: 'DATETIME(3)' };

/**
 * Widens the columns of secrets to fit encrypted values, and adds an alert channel's previous secret for rotations. The
 * schema floor, which locks out older replicas, is raised only when the first value is encrypted.
 */
export class WidenSecrets1764782000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'WidenSecrets1764782000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of widen) await runner.query(statement);
    for (const [name, type] of Object.entries(channelColumns))
      if (!(await runner.hasColumn('alert_channels', name)))
        await runner.query(`ALTER TABLE alert_channels ADD COLUMN ${name} ${type} NULL`);
  }
}
