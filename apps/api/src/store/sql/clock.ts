import type { Sql } from '../../database/pipelined-session.js';

const readNow = 'SELECT NOW(3) AS now';

/** Reads the database's time in milliseconds (R15). A transaction calls this once, after it has taken its locks. */
export const readClock = async (sql: Sql): Promise<number> => {
  const [row] = await sql.rows<{ now: Date }>(readNow);
  if (row === undefined) throw new Error('The database returned no time.');
  return row.now.getTime();
};
