import type { Connection } from 'mysql2/promise';
import { readColumn } from './connection.js';
import { insertDerivedRows } from './derived-rows.js';
import { type DayShape, lastIdOf, perPeriod } from './shape.js';
import { insertBurst, insertPeriods } from './task-rows.js';

const periodsAtOnce = 50;
const taskTables = ['finished_tasks', 'dead_tasks', 'tasks'];
const derivedTables = ['threads', 'failed_attempts'];

const createPlaces = async (connection: Connection): Promise<void> => {
  await connection.query(`
    CREATE TEMPORARY TABLE places (
      period INT, place INT, kind VARCHAR(10) CHARACTER SET ascii COLLATE ascii_bin, position INT,
      PRIMARY KEY (period, place))`);
  const places = Object.entries(perPeriod).flatMap(([kind, length]) =>
    Array.from({ length }, (_, position) => ({ kind, position })),
  );
  for (let period = 0; period < periodsAtOnce; period += 1)
    await connection.query('INSERT INTO places VALUES ?', [
      places.map(({ kind, position }, place) => [period, place, kind, position]),
    ]);
};

/** Building an index afterwards is faster than keeping it up. */
const runWithoutIndexes = async (
  connection: Connection,
  tables: readonly string[],
  statements: readonly string[],
): Promise<void> => {
  const additions: string[] = [];
  for (const table of tables) {
    const indexes = await readColumn(
      connection,
      `SELECT CONCAT(index_name, ' (', GROUP_CONCAT(column_name ORDER BY seq_in_index), ')')
       FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = ? AND non_unique
       GROUP BY index_name`,
      [table],
    );
    for (const index of indexes)
      await connection.query(`ALTER TABLE ${table} DROP KEY ${index.split(' ')[0]}`);
    additions.push(`ALTER TABLE ${table} ${indexes.map((index) => `ADD KEY ${index}`).join(', ')}`);
  }
  for (const statement of [...statements, ...additions]) await connection.query(statement);
};

/** Writes a day into a database that has the day's queues and no tasks, while no replica runs. */
export const fillDay = async (connection: Connection, shape: DayShape): Promise<void> => {
  const hasHour = (await readColumn(connection, 'SHOW COLUMNS FROM finished_tasks')).includes(
    'finished_hour',
  );
  await connection.query(
    `SET SESSION transaction_isolation = 'READ-COMMITTED', cte_max_recursion_depth = ${shape.burst.tasks},
       innodb_ddl_buffer_size = ${2 ** 29}, sort_buffer_size = ${2 ** 27}, tmp_table_size = ${2 ** 28}`,
  );
  await createPlaces(connection);
  const inserts = Array.from({ length: Math.ceil(shape.periods / periodsAtOnce) }, (_, index) =>
    insertPeriods(shape, index * periodsAtOnce, hasHour),
  );
  await runWithoutIndexes(connection, taskTables, [...inserts.flat(), insertBurst(shape, hasHour)]);
  await connection.query(`ANALYZE TABLE ${taskTables.join(', ')}`);
  await runWithoutIndexes(connection, derivedTables, insertDerivedRows);
  await connection.query(`ANALYZE TABLE ${derivedTables.join(', ')}, task_tags, error_group_threads`);
  // Each task has used up to two lease tokens.
  await connection.query(`ALTER TABLE leases AUTO_INCREMENT = ${2 * lastIdOf(shape) + 1}`);
};
