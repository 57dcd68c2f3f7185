import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A channel sends one message at a time, so the pending message is stored in the channel's row. */
const createChannels = `
CREATE TABLE IF NOT EXISTS alert_channels (
  name          VARCHAR(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  settings      TEXT NOT NULL,
  url           TEXT NOT NULL,
  secret        VARCHAR(100) NOT NULL,
  told          MEDIUMTEXT NULL,
  checked_at    DATETIME(3) NULL,
  message_id    VARCHAR(50) CHARACTER SET ascii COLLATE ascii_bin NULL,
  message       MEDIUMTEXT NULL,
  attempts      INT UNSIGNED NOT NULL DEFAULT 0,
  retry_at      DATETIME(3) NULL,
  leased_until  DATETIME(3) NULL,
  last_sent_at  DATETIME(3) NULL,
  error         TEXT NULL,
  failing_since DATETIME(3) NULL,
  PRIMARY KEY (name)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

const createSilences = `
CREATE TABLE IF NOT EXISTS alert_silences (
  id            BIGINT NOT NULL AUTO_INCREMENT,
  queue_pattern VARCHAR(100) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  kind          VARCHAR(50) CHARACTER SET ascii COLLATE ascii_bin NULL,
  ends_at       DATETIME(3) NOT NULL,
  reason        VARCHAR(500) NULL,
  created_by    VARCHAR(120) NOT NULL,
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Creates the tables of alerts. Older replicas can keep running; they just send no alerts. */
export class CreateAlerts1764772000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateAlerts1764772000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createChannels);
    await runner.query(createSilences);
  }
}
