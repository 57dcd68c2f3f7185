import type { Sql } from '../pipelined-session.js';
import { type Query, readProcessList } from './process-list.js';

interface RunningRow {
  readonly digest: number | string | null;
  readonly state: string | null;
  readonly is_commit: number | string;
}

/** After a failover the id may be that of another application's connection, so the database must match too. */
const selectRunning = `
  SELECT CRC32(info) AS digest, state AS state, info = 'COMMIT' AS is_commit FROM information_schema.processlist
  WHERE id = ? AND db = DATABASE() AND info IS NOT NULL`;
/** Every user may interrupt the statements of its own connections. */
const killStatement = 'KILL QUERY ?';

/** The server names the waits for a table, a backup or the disk, but not those for a row. */
const namedWait = /^waiting for/i;

/** A digest of the statement that a connection is running, if that statement may be waiting for a row. */
export const readRunningStatement = async (query: Query, connectionId: string): Promise<string | null> => {
  const [row] = await readProcessList<RunningRow>(
    query(selectRunning, [BigInt(connectionId)]),
    query,
    (processes) =>
      processes
        .filter(({ Id, Info }) => String(Id) === connectionId && Info !== null)
        .map(({ Info, State }) => ({ digest: Info, state: State, is_commit: Number(Info === 'COMMIT') })),
  );
  if (row === undefined || Number(row.is_commit) === 1 || namedWait.test(row.state ?? '')) return null;
  return String(row.digest);
};

export const interruptStatement = async (sql: Sql, connectionId: string): Promise<void> => {
  await sql.change(killStatement, [BigInt(connectionId)]);
};
