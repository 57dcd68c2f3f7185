import type { MigrationInterface, QueryRunner } from 'typeorm';

/** `subject` is a SHA-256 hash of the operator and the IP address together, so neither is stored as text. */
const createKnownAddresses = `
CREATE TABLE IF NOT EXISTS known_addresses (
  subject BINARY(32) NOT NULL,
  seen_at DATETIME(3) NOT NULL,
  PRIMARY KEY (subject),
  KEY known_addresses_by_age (seen_at)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin`;

/** The addresses from which operators have signed in. */
export class CreateKnownAddresses1764700001000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateKnownAddresses1764700001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createKnownAddresses);
  }
}
