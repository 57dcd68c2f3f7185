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

/**
 * Selects one session from the process list. It also matches the database name, because a restarted server may have
 * given the connection id to somebody else.
 */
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

/**
 * Returns a digest of the statement that a session is running. Returns null if the session cannot be waiting for a row
 * lock: it is idle, committing, or waiting for something else.
 */
export const readRunningStatement = async (query: Query, session: SessionId): Promise<string | null> => {
  const row = await readProcess(query, session);
  if (row === undefined || row.digest === null) return null;
  return Number(row.is_commit) === 1 || namedWait.test(row.state ?? '') ? null : String(row.digest);
};

/**
 * Builds a KILL statement, which needs no privilege for the user's own connections. The IF has two purposes. On the
 * wrong server it yields the id 0, so nothing is killed. It also makes ProxySQL pass the statement on, whereas a plain
 * number would be treated as the id of a ProxySQL session.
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

/**
 * Whether the session is committing, and so must not be killed. MariaDB would make the changes of a killed commit
 * visible to other sessions, although no standby has received them.
 */
const isCommitting = ({ is_commit, state }: ProcessRow): boolean =>
  Number(is_commit) === 1 || /semi-sync/i.test(state ?? '');

/**
 * Kills a session whose client has given up. Otherwise MySQL would keep the session alive for as long as it waits for a
 * table lock. If the client is already disconnected, the server may have restarted and given the id to another session.
 * To be safe, the session is then killed only if it is waiting for a table or backup lock.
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
