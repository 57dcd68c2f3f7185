import { isServerError } from '../database-error.js';
import type { Sql } from '../pipelined-session.js';
import { type ServerKind, traitsOf } from './kinds.js';
import { type Query, readProcessList } from './process-list.js';

/**
 * Identifies a session. It includes the server, because on another server the same id may be somebody else's
 * connection.
 */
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

/** A restarted server reuses connection ids, so the database name must match too. */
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

/** The command that the process list shows for a connection that runs no statement. */
const idleCommand = 'Sleep';

/** Whether the server is running a statement of the session. `query` must use another connection. */
export const isRunningStatement = async (query: Query, session: SessionId): Promise<boolean> =>
  ((await readProcess(query, session))?.command ?? idleCommand) !== idleCommand;

/** Matches the process state during a wait for a table, a backup or the disk. A row lock wait has no such state. */
const namedWait = /^waiting for/i;

/** A digest of the statement that a connection is running, if that statement may be waiting for a row. */
export const readRunningStatement = async (query: Query, session: SessionId): Promise<string | null> => {
  const row = await readProcess(query, session);
  if (row === undefined || row.digest === null) return null;
  return Number(row.is_commit) === 1 || namedWait.test(row.state ?? '') ? null : String(row.digest);
};

/**
 * Builds a KILL, which needs no privilege for the user's own connections. If the statement reaches another server, the
 * IF yields the id 0, which no connection has. The IF also gets past ProxySQL, which would take a plain number for the
 * id of one of its own sessions.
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

/** A commit must not be killed. MariaDB would show its changes to other sessions, although no standby has them. */
const isCommitting = ({ is_commit, state }: ProcessRow): boolean =>
  Number(is_commit) === 1 || /semi-sync/i.test(state ?? '');

/**
 * Kills a session whose client has given up, because MySQL would keep its thread for as long as it waits for a table
 * lock. If the client is already disconnected, the server may have restarted and reused the id. In that case, the
 * session is killed only if it is waiting for a table or backup lock.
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
