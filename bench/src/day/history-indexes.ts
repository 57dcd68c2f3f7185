import type { Connection } from 'mysql2/promise';
import { readColumn } from './connection.js';

/** Drops the indexes of finished tasks by thread and by queue, where the schema has them. */
export const dropHistoryIndexes = async (connection: Connection): Promise<void> => {
  const names = await readColumn(
    connection,
    'SELECT DISTINCT index_name FROM information_schema.statistics WHERE table_schema = DATABASE() AND index_name IN (?)',
    [['finished_tasks_by_thread', 'finished_tasks_by_queue']],
  );
  for (const name of names) await connection.query(`ALTER TABLE finished_tasks DROP KEY ${name}`);
};

/** The simplest index by thread, whose keys are all random. */
export const addPlainIndex = async (connection: Connection): Promise<void> => {
  await connection.query(`SET SESSION innodb_ddl_buffer_size = ${2 ** 29}`);
  await connection.query(
    'ALTER TABLE finished_tasks ADD KEY finished_tasks_by_thread (thread_key, finished_at)',
  );
};
