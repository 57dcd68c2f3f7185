import type { MigrationInterface, QueryRunner } from 'typeorm';

const widen = [
  'ALTER TABLE push_targets MODIFY COLUMN secret VARCHAR(255) NULL',
  'ALTER TABLE push_targets MODIFY COLUMN previous_secret VARCHAR(255) NULL',
  'ALTER TABLE alert_channels MODIFY COLUMN secret VARCHAR(255) NULL',
];
const narrow = [
  'ALTER TABLE push_targets MODIFY COLUMN secret VARCHAR(100) NOT NULL',
  'ALTER TABLE push_targets MODIFY COLUMN previous_secret VARCHAR(100) NULL',
  'ALTER TABLE alert_channels MODIFY COLUMN secret VARCHAR(100) NOT NULL',
];
const channelColumns = { previous_secret: 'VARCHAR(255)', previous_until: 'DATETIME(3)' };

const selectEncrypted = `
  SELECT 1 FROM push_targets
  WHERE url LIKE '$%' OR headers LIKE '$%' OR secret LIKE '$%' OR previous_secret LIKE '$%'
  UNION ALL SELECT 1 FROM alert_channels WHERE url LIKE '$%' OR secret LIKE '$%'`;
const lowerFloor = 'UPDATE schema_floor SET floor = 1764771000000 WHERE floor = 1764782000000';

/**
 * Widens the columns of secrets to fit encrypted values, and adds an alert channel's previous secret for rotations. The
 * schema floor, which locks out older replicas, is raised only when the first value is encrypted.
 */
export class WidenSecrets1764782000000 implements MigrationInterface {
  readonly name = 'WidenSecrets1764782000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of widen) await runner.query(statement);
    for (const [name, type] of Object.entries(channelColumns))
      if (!(await runner.hasColumn('alert_channels', name)))
        await runner.query(`ALTER TABLE alert_channels ADD COLUMN ${name} ${type} NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    const encrypted = (await runner.query(selectEncrypted)) as readonly unknown[];
    if (encrypted.length > 0)
      throw new Error(
        'The database has encrypted secrets, which older versions cannot read. To decrypt them, first run Spool with SPOOL_ENCRYPTION_KEY=none,<key>.',
      );
    for (const name of Object.keys(channelColumns))
      if (await runner.hasColumn('alert_channels', name))
        await runner.query(`ALTER TABLE alert_channels DROP COLUMN ${name}`);
    for (const statement of narrow) await runner.query(statement);
    await runner.query(lowerFloor);
  }
}
