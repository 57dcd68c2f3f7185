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
/** The migration lock has an old transaction too, and so has each replica that waits for it. */
const isStranger = `p.id NOT IN (CONNECTION_ID(), ?) AND COALESCE(p.info, '') NOT LIKE '%FROM migration_lock%'`;

/** Needs PROCESS and the Performance Schema, which MariaDB has off by default. */
const selectHolders = `
  SELECT /* scan: the locks of tables */ DISTINCT ${connectionColumns},
    COALESCE(${transactionAgeSeconds}, p.time) AS age_s
  FROM performance_schema.metadata_locks l
  JOIN performance_schema.threads t ON t.thread_id = l.owner_thread_id
  JOIN information_schema.processlist p ON p.id = t.processlist_id
  LEFT JOIN information_schema.innodb_trx ON trx_mysql_thread_id = p.id
  WHERE ${isStranger} AND l.object_schema = DATABASE() AND l.object_name = ? AND l.lock_status = 'GRANTED'
  HAVING age_s > 1 ORDER BY age_s DESC LIMIT 3`;

/** Needs PROCESS. A connection can also use the table from another database, so those come last. */
const selectTransactions = `
  SELECT /* scan: the open transactions */ ${connectionColumns}, ${transactionAgeSeconds} AS age_s
  FROM information_schema.innodb_trx JOIN information_schema.processlist p ON p.id = trx_mysql_thread_id
  WHERE ${isStranger} AND ${transactionAgeSeconds} > 1 ORDER BY p.db <=> DATABASE() DESC, trx_started LIMIT 3`;

/** Every user sees its own connections. Those of a replica never idle beyond their wait_timeout. */
const selectConnections = `
  SELECT /* scan: the connections */ ${connectionColumns}, p.time AS age_s FROM information_schema.processlist p
  WHERE ${isStranger} AND p.db = DATABASE() AND p.time > IF(p.command = 'Sleep', ${waitTimeoutSeconds}, 1)
  ORDER BY p.time DESC LIMIT 3`;

const selectAltering = `
  SELECT /* scan: the connections */ ${connectionColumns}, p.time AS age_s FROM information_schema.processlist p
  WHERE p.db = DATABASE() AND p.info LIKE 'ALTER TABLE %'`;

/** Empty if there are none, and null if the server refuses the question. */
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

/** Says who keeps a table in use, as exactly as the user's privileges allow. */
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

/** MariaDB and MySQL go on with the statement of a client that has gone. */
export const findRunningChange = async (query: Query): Promise<string | null> => {
  const altering = readProcessList<ConnectionRow>(query(selectAltering), query, (processes) =>
    processes
      .filter(({ Info }) => /^ALTER TABLE /i.test(Info ?? ''))
      .map(({ Id, User, Host, Time }) => ({ id: Id, user: User, host: Host, age_s: Time })),
  );
  return (await listOf(altering)) || null;
};

/** OceanBase lists an index while it builds it, and also while it removes what an interrupted build has left. */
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
