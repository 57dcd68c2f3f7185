import { isServerError } from '../database-error.js';
import type { Sql } from '../pipelined-session.js';
import { type ServerKind, traitsOf } from './kinds.js';
import { type Query, readProcessList } from './process-list.js';

/** A connection's id means something only on the server that gave it. On any other, it may be a stranger's. */
export interface SessionId {
  readonly id: string;
  readonly server: string;
  readonly kind: ServerKind;
}

interface ProcessRow {
  readonly command: string;
  readonly digest: number | string | null;
  readonly state: string | null;
  readonly is_commit: number | string | null;
}

/** A restarted server gives out its ids again, so the database must match too. */
const selectProcess = (kind: ServerKind): string => `
  SELECT command AS command, CRC32(info) AS digest, state AS state, info = 'COMMIT' AS is_commit
  FROM information_schema.processlist WHERE id = ? AND db = DATABASE() AND ${traitsOf[kind].identity} = ?`;

const readProcess = async (
  query: Query,
  { id, server, kind }: SessionId,
): Promise<ProcessRow | undefined> => {
  const show = async (statement: string): Promise<unknown> => {
    const [own] = (await query(`SELECT ${traitsOf[kind].identity} AS server`)) as { server: string }[];
    return own?.server === server ? await query(statement) : [];
  };
  const [row] = await readProcessList<ProcessRow>(
    query(selectProcess(kind), [BigInt(id), server]),
    show,
    (processes) =>
      processes
        .filter(({ Id }) => String(Id) === id)
        .map(({ Command, Info, State }) => ({
          command: Command,
          digest: Info,
          state: State,
          is_commit: Number(Info === 'COMMIT'),
        })),
  );
  return row;
};

/** The server waits for a statement of this connection. */
const idleCommand = 'Sleep';

/** Whether the server is running a statement of the session; read over another connection. */
export const isRunningStatement = async (query: Query, session: SessionId): Promise<boolean> =>
  ((await readProcess(query, session))?.command ?? idleCommand) !== idleCommand;

/** The server names the waits for a table, a backup or the disk, but not those for a row. */
const namedWait = /^waiting for/i;

/** A digest of the statement that a connection is running, if that statement may be waiting for a row. */
export const readRunningStatement = async (query: Query, session: SessionId): Promise<string | null> => {
  const row = await readProcess(query, session);
  if (row === undefined || row.digest === null) return null;
  return Number(row.is_commit) === 1 || namedWait.test(row.state ?? '') ? null : String(row.digest);
};

/**
 * Every user may end its own connections and their statements. On another server the id becomes 0, which no connection
 * has. The expression also gets past ProxySQL, which takes a plain number for one of its own sessions.
 */
const killOf = (what: 'QUERY' | 'CONNECTION', { id, server, kind }: SessionId): [string, unknown[]] =>
  kind === 'oceanbase'
    ? [`KILL ${what} ?`, [BigInt(id)]]
    : [`KILL ${what} IF(${traitsOf[kind].identity} = ?, ?, 0)`, [server, BigInt(id)]];

export const interruptStatement = async (sql: Sql, session: SessionId): Promise<void> => {
  await sql.change(...killOf('QUERY', session));
};

/** A wait for a table, or for the lock of a backup. */
const waitForLock = /^waiting for .*(lock|flush)/i;

/** MariaDB would show the changes of an interrupted commit to others, although no standby has them. */
const isCommitting = ({ is_commit, state }: ProcessRow): boolean =>
  Number(is_commit) === 1 || /semi-sync/i.test(state ?? '');

/**
 * Ends a session whose client has given up. MySQL would keep its thread for as long as it waits for a table. Once the
 * client is disconnected, a restarted server may have given the id to another session, so only such a wait is ended.
 */
export const endAbandonedSession = async (
  query: Query,
  session: SessionId,
  isConnected: boolean,
): Promise<void> => {
  const row = await readProcess(query, session);
  if (row === undefined || row.command === idleCommand) return;
  if (!waitForLock.test(row.state ?? '') && (!isConnected || isCommitting(row))) return;
  await query(...killOf('CONNECTION', session)).catch((error: unknown) => {
    // The session has ended by itself, or a proxy refuses the statement.
    if (!isServerError(error)) throw error;
  });
};
