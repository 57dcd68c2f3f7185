import type { MigrationInterface, QueryRunner } from 'typeorm';

const tableOptions = 'ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin';
const histogramBuckets = 16;

const histogram = (kind: string): string =>
  Array.from({ length: histogramBuckets }, (_, bucket) => `${kind}_${bucket} INT UNSIGNED NOT NULL`).join(
    ', ',
  );

/**
 * One row for each queue and time bucket. The rows with `queue_id` 0 hold the totals of all queues. The columns
 * `wait_0` to `wait_15` are a histogram of wait times, and `run_0` to `run_15` a histogram of run times.
 */
const createStatistics = `
CREATE TABLE IF NOT EXISTS statistics (
  queue_id    INT UNSIGNED NOT NULL,
  width_s     SMALLINT UNSIGNED NOT NULL,
  bucket_at   DATETIME NOT NULL,
  enqueued    INT UNSIGNED NOT NULL,
  completed   INT UNSIGNED NOT NULL,
  failed      INT UNSIGNED NOT NULL,
  died        INT UNSIGNED NOT NULL,
  depth       BIGINT NOT NULL,
  in_progress BIGINT NOT NULL,
  dead        BIGINT NOT NULL,
  ${histogram('wait')},
  ${histogram('run')},
  PRIMARY KEY (queue_id, width_s, bucket_at),
  KEY statistics_by_age (width_s, bucket_at)
) ${tableOptions}`;

/** Creates the table of rates, latencies and queue depths over time. */
export class CreateStatistics1764488000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateStatistics1764488000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createStatistics);
  }
}
