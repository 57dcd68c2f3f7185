import { randomBytes } from 'node:crypto';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const createInstallationKeys = `
CREATE TABLE IF NOT EXISTS installation_keys (
  purpose VARCHAR(20) NOT NULL,
  secret  BINARY(32) NOT NULL,
  PRIMARY KEY (purpose)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin`;
const insertCursorKey = "INSERT IGNORE INTO installation_keys (purpose, secret) VALUES ('cursor', ?)";

/** Creates the table of random secret keys that all replicas share. */
export class CreateInstallationKeys1764700000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateInstallationKeys1764700000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createInstallationKeys);
    await runner.query(insertCursorKey, [randomBytes(32)]);
  }
}
