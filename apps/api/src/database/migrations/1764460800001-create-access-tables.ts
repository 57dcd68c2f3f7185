import type { MigrationInterface, QueryRunner } from 'typeorm';

const tableOptions = 'ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin';

/** `scopes` and `queue_patterns` are JSON arrays as text; the secret itself is never stored. */
const createApiKeys = `
CREATE TABLE IF NOT EXISTS api_keys (
  id             VARCHAR(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  name           VARCHAR(100) NOT NULL,
  secret_hash    BINARY(32) NOT NULL,
  scopes         VARCHAR(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  queue_patterns TEXT CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  created_at     DATETIME(3) NOT NULL,
  expires_at     DATETIME(3) NULL,
  last_used_at   DATETIME(3) NULL,
  PRIMARY KEY (id),
  KEY api_keys_by_age (created_at, id)
) ${tableOptions}`;

const createOperators = `
CREATE TABLE IF NOT EXISTS operators (
  username      VARBINARY(400) NOT NULL,
  password_hash VARCHAR(200) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  role          VARCHAR(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  created_at    DATETIME(3) NOT NULL,
  PRIMARY KEY (username)
) ${tableOptions}`;

/** A session ends at `expires_at`, or earlier if it has not been used for a while. */
const createSessions = `
CREATE TABLE IF NOT EXISTS sessions (
  token_hash   BINARY(32) NOT NULL,
  username     VARBINARY(400) NOT NULL,
  created_at   DATETIME(3) NOT NULL,
  last_used_at DATETIME(3) NOT NULL,
  expires_at   DATETIME(3) NOT NULL,
  PRIMARY KEY (token_hash),
  KEY sessions_by_expiry (expires_at)
) ${tableOptions}`;

const tablesInOrder = [createApiKeys, createOperators, createSessions];

export class CreateAccessTables1764460800001 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateAccessTables1764460800001';

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of tablesInOrder) await runner.query(statement);
  }
}
