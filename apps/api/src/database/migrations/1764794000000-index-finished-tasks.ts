import type { MigrationInterface, QueryRunner } from 'typeorm';

const createIdSpans = `
CREATE TABLE IF NOT EXISTS id_spans (
  last_id     BIGINT NOT NULL,
  first_id    BIGINT NOT NULL,
  earliest_at DATETIME(3) NULL,
  latest_at   DATETIME(3) NULL,
  earliest_join_at DATETIME(3) NULL,
  PRIMARY KEY (last_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;
/** Inserts an empty range of ids as the first row. A replica locks this row while it adds further ranges. */
const insertFirstSpan = 'INSERT IGNORE INTO id_spans (last_id, first_id) VALUES (0, 0)';

/**
 * Each index is built by its own statement, so an aborted build loses less work, and sorting needs less disk space. On
 * OceanBase, the indexes are local to each partition. A global index would make every completion write to more
 * partitions, only to speed up rare reads.
 */
const indexes = {
  finished_tasks_by_thread: 'finished_hour, thread_key, state, finished_at, id, queue_id',
  finished_tasks_by_queue: 'queue_id, id',
};

const hasIndex = async (runner: QueryRunner, name: string): Promise<boolean> => {
  const keys = (await runner.query('SHOW INDEX FROM finished_tasks')) as readonly {
    readonly Key_name: string;
  }[];
  return keys.some((key) => key.Key_name === name);
};

/**
 * Adds the indexes that find finished tasks by thread, by queue and by time (ADR 53). `finished_hour` is 0 in existing
 * rows and in rows written by older replicas. Reads always search hour 0 too, so older replicas can keep running.
 */
export class IndexFinishedTasks1764794000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'IndexFinishedTasks1764794000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createIdSpans);
    await runner.query(insertFirstSpan);
    if (!(await runner.hasColumn('finished_tasks', 'finished_hour')))
      await runner.query(
        'ALTER TABLE finished_tasks ADD COLUMN finished_hour MEDIUMINT UNSIGNED NOT NULL DEFAULT 0',
      );
    for (const [name, columns] of Object.entries(indexes))
      if (!(await hasIndex(runner, name)))
        await runner.query(`ALTER TABLE finished_tasks ADD KEY ${name} (${columns})`);
  }
}
