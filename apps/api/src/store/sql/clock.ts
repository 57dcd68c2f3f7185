import type { Sql } from '../../database/pipelined-session.js';

const readNow = 'SELECT NOW(3) AS now';

/** The database's time in milliseconds (R15). A transaction reads it once, after its locks. */
export const readClock = async (sql: Sql): Promise<number> => {
  const [row] = await sql.rows<{ now: Date }>(readNow);
  if (row === undefined) throw new Error('The database returned no time.');
  return row.now.getTime();
};
