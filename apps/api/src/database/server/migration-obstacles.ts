/** Finds what a migration has to wait for. The text of other statements is never returned, since it may hold payloads. */
import { escapeId } from 'mysql2';
import { errorKindOf } from '../database-error.js';
import { transactionAgeSeconds } from './open-transactions.js';
import { type Query, readProcessList } from './process-list.js';
import { waitTimeoutSeconds } from './settings.js';

interface ConnectionRow {
  readonly id: string | number;
  readonly user: string;
  readonly host: string;
  readonly age_s: string | number;
}

const connectionColumns = 'p.id AS id, p.user AS user, p.host AS host';
/**
 * Excludes this connection, the holder of the migration lock and the replicas that wait for that lock. Their
 * transactions are old too, but do not block the migration.
 */
const isStranger = `p.id NOT IN (CONNECTION_ID(), ?) AND COALESCE(p.info, '') NOT LIKE '%FROM migration_lock%'`;

/**
 * Finds the connections that hold a lock on a table. The query needs the PROCESS privilege and the Performance Schema,
 * which is off by default in MariaDB.
 */
const selectHolders = `
  SELECT /* scan: the locks of tables */ DISTINCT ${connectionColumns},
    COALESCE(${transactionAgeSeconds}, p.time) AS age_s
  FROM performance_schema.metadata_locks l
  JOIN performance_schema.threads t ON t.thread_id = l.owner_thread_id
  JOIN information_schema.processlist p ON p.id = t.processlist_id
  LEFT JOIN information_schema.innodb_trx ON trx_mysql_thread_id = p.id
  WHERE ${isStranger} AND l.object_schema = DATABASE() AND l.object_name = ? AND l.lock_status = 'GRANTED'
  HAVING age_s > 1 ORDER BY age_s DESC LIMIT 3`;

/**
 * Finds the oldest open transactions, and needs the PROCESS privilege. Connections to other databases can use the table
 * too, so they are included, but listed last.
 */
const selectTransactions = `
  SELECT /* scan: the open transactions */ ${connectionColumns}, ${transactionAgeSeconds} AS age_s
  FROM information_schema.innodb_trx JOIN information_schema.processlist p ON p.id = trx_mysql_thread_id
  WHERE ${isStranger} AND ${transactionAgeSeconds} > 1 ORDER BY p.db <=> DATABASE() DESC, trx_started LIMIT 3`;

/**
 * Finds long-running or long-idle connections. It needs no privilege, because every user can see its own connections.
 * An idle connection is listed only after Spool's wait_timeout. That leaves out the pools of Spool's replicas, whose
 * idle connections the server would have closed by then.
 */
const selectConnections = `
  SELECT /* scan: the connections */ ${connectionColumns}, p.time AS age_s FROM information_schema.processlist p
  WHERE ${isStranger} AND p.db = DATABASE() AND p.time > IF(p.command = 'Sleep', ${waitTimeoutSeconds}, 1)
  ORDER BY p.time DESC LIMIT 3`;

const selectAltering = `
  SELECT /* scan: the connections */ ${connectionColumns}, p.time AS age_s FROM information_schema.processlist p
  WHERE p.db = DATABASE() AND p.info LIKE 'ALTER TABLE %'`;

/** Lists the connections as text. Returns an empty text if there are none, and null if the server refuses the query. */
const listOf = async (response: Promise<unknown>): Promise<string | null> => {
  try {
    return ((await response) as ConnectionRow[])
      .map(({ id, user, host, age_s }) => `connection ${id} (${user}@${host}, ${Number(age_s)} s)`)
      .join(', ');
  } catch (error) {
    if (errorKindOf(error) === 'refused') return null;
    throw error;
  }
};

/** Describes which connections are blocking a table, in as much detail as the database user's privileges allow. */
export const describeBlockers = async (
  query: Query,
  table: string,
  lockConnectionId = '0',
): Promise<string> => {
  const lockId = BigInt(lockConnectionId);
  const holders = await listOf(query(selectHolders, [lockId, table]));
  if (holders) return `The table is held by ${holders}.`;
  const transactions = await listOf(query(selectTransactions, [lockId]));
  if (transactions) return `The oldest open transactions: ${transactions}.`;
  const connections = await listOf(query(selectConnections, [lockId]));
  const guess = connections ? `It may be waiting for ${connections}.` : 'Look for a backup or slow queries.';
  if (transactions !== null) return `No long transaction is open now. ${guess}`;
  return (
    `${guess} Spool cannot see transactions without the PROCESS privilege. An administrator finds them with: ` +
    'SELECT trx_mysql_thread_id, trx_started FROM information_schema.innodb_trx ORDER BY trx_started ' +
    `(connection ${lockId} is this migration).`
  );
};

/** Finds a running ALTER TABLE. MariaDB and MySQL continue a statement even after its client has gone. */
export const findRunningChange = async (query: Query): Promise<string | null> => {
  const altering = readProcessList<ConnectionRow>(query(selectAltering), query, (processes) =>
    processes
      .filter(({ Info }) => /^ALTER TABLE /i.test(Info ?? ''))
      .map(({ Id, User, Host, Time }) => ({ id: Id, user: User, host: Host, age_s: Time })),
  );
  return (await listOf(altering)) || null;
};

/** Finds an index that OceanBase is still building, or is still removing after an interrupted build. */
export const findUnfinishedIndex = async (query: Query): Promise<string | null> => {
  for (const row of (await query('SHOW TABLES')) as object[]) {
    const table = String(Object.values(row)[0]);
    const keys = (await query(`SHOW INDEX FROM ${escapeId(table)}`)) as {
      Key_name: string;
      Comment: string;
    }[];
    const key = keys.find(({ Comment }) => ['unavailable', 'index_error'].includes(Comment));
    if (key !== undefined) return `the index ${key.Key_name} of ${table} (${key.Comment})`;
  }
  return null;
};
