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
 * Every user may interrupt the statements of its own connections. On another server the id becomes 0, which no connection
 * has. The expression also gets past ProxySQL, which takes a plain number for one of its own sessions.
 */
export const interruptStatement = async (sql: Sql, { id, server, kind }: SessionId): Promise<void> => {
  await (kind === 'oceanbase'
    ? sql.change('KILL QUERY ?', [BigInt(id)])
    : sql.change(`KILL QUERY IF(${traitsOf[kind].identity} = ?, ?, 0)`, [server, BigInt(id)]));
};
