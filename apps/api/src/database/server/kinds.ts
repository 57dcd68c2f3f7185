/** What differs between the kinds of server. */
import type { DatabaseErrorKind } from '../../telemetry/transaction-kinds.js';
import { toOceanBase } from './oceanbase-dialect.js';

export type ServerKind = 'mariadb' | 'mysql' | 'oceanbase';

/** Detects the kind from a server's version and version comment. OceanBase can be set to report a MySQL version. */
export const kindOfVersion = (version: string): ServerKind => {
  if (/oceanbase/i.test(version)) return 'oceanbase';
  return /mariadb/i.test(version) ? 'mariadb' : 'mysql';
};

type Values = Readonly<Record<string, string>>;

interface Traits {
  /** TypeORM's name for the driver. */
  readonly driver: 'mariadb' | 'mysql';
  /** Whether several statements may travel in one packet. */
  readonly isPipelined: boolean;
  /**
   * Whether an outer join with SKIP LOCKED returns nulls for a locked row. If false, the whole result row is left out.
   */
  readonly skipsToNulls: boolean;
  /** An SQL expression whose value distinguishes this server from its standbys. */
  readonly identity: string;
  /** Extra session settings for this kind of server. Spool refuses a server that ignores any of them. */
  readonly values: Values;
  /** Optional session settings. Spool does not verify them, because query results are the same without them. */
  readonly preferences: Values;
  /**
   * Translates a statement into this server's SQL dialect. It runs before the parameters are filled in, so it cannot
   * alter user data.
   */
  readonly translate: (statement: string) => string;
}

/** How long a statement waits for a row lock. */
const lockWaitSeconds = 3;
const microseconds = (seconds: number): string => String(seconds * 1_000_000);
const unlimited = '18446744073709551615';

/** Session settings for MariaDB and MySQL. The order matters: setting max_join_size also changes sql_big_selects. */
const valuesOfInnodb = {
  sql_select_limit: unlimited,
  max_join_size: unlimited,
  sql_big_selects: '1',
  innodb_lock_wait_timeout: String(lockWaitSeconds),
};

export const allowBigSelects = 'SET SESSION sql_big_selects = 1';

const unchanged = (statement: string): string => statement;

export const traitsOf: Readonly<Record<ServerKind, Traits>> = {
  mariadb: {
    driver: 'mariadb',
    isPipelined: true,
    skipsToNulls: true,
    // server_id differs among servers that replicate each other. server_uid is a hash of the MAC address and the port.
    identity: "CONCAT(@@GLOBAL.server_id, ' ', @@GLOBAL.server_uid)",
    values: valuesOfInnodb,
    preferences: {
      // 0 stops MariaDB from converting a long IN list into a join.
      in_predicate_conversion_threshold: '0',
      max_statement_time: '0',
      // The migration lock is held by an idle transaction, which must not time out.
      idle_transaction_timeout: '0',
      idle_write_transaction_timeout: '0',
      idle_readonly_transaction_timeout: '0',
    },
    translate: unchanged,
  },
  mysql: {
    driver: 'mysql',
    isPipelined: true,
    skipsToNulls: true,
    identity: '@@GLOBAL.server_uuid',
    values: valuesOfInnodb,
    preferences: {
      max_execution_time: '0',
      // 0 means no limit. With a limit, MySQL would answer a long IN list with a table scan, which locks every row.
      range_optimizer_max_mem_size: '0',
    },
    translate: unchanged,
  },
  oceanbase: {
    driver: 'mysql',
    // Send one statement per packet. On OceanBase, any statement after the first in a packet busy-waits for row locks,
    // which starves the server.
    isPipelined: false,
    skipsToNulls: false,
    // OceanBase's connection ids are valid in the whole cluster, so its nodes need not be told apart.
    identity: "''",
    values: {
      sql_select_limit: '9223372036854775807',
      max_execution_time: '0',
      ob_trx_lock_timeout: microseconds(lockWaitSeconds),
      // If the cluster loses its quorum, statements hang but still appear to be running. Only this timeout ends them.
      ob_query_timeout: microseconds(120),
      // The migration lock is held by a transaction, which must not time out.
      ob_trx_timeout: microseconds(86_400),
      // With 'WEAK', a read could be served by a lagging follower node, and miss a lease.
      ob_read_consistency: "'STRONG'",
    },
    preferences: {},
    translate: toOceanBase,
  },
};

const all = (kind: DatabaseErrorKind, numbers: readonly number[]) =>
  numbers.map((number) => [number, kind] as const);

/**
 * The transient errors of OceanBase. MariaDB and MySQL use these numbers only for features that Spool does not use.
 *
 * If a COMMIT fails with the lock timeout, it had no effect. The other errors prove nothing: 4012, for example, can
 * mean that the outcome is unknown. After those, Spool looks for the transaction's commit marker to learn whether it
 * committed.
 */
export const transientErrorsOfOceanBase: readonly (readonly [number, DatabaseErrorKind])[] = [
  // A timeout, a transaction that the server rolled back, or one whose outcome is unknown.
  ...all('interrupted', [4012, 4081, 4746, 6002, 6204, 6222, 6233]),
  // The leader of a partition, or the schema, has changed.
  ...all(
    'interrupted',
    [
      4029, 4038, 4177, 4225, 4265, 4283, 4638, 4653, 4654, 4719, 4721, 4722, 4723, 4725, 6228, 6229, 6231,
      6241,
    ],
  ),
  // Errors that the server reports only after its own retries have failed. The cause is stale state (a snapshot, data
  // replica, schema or counter), a node or service that is not ready, or a concurrent change.
  ...all(
    'interrupted',
    [4121, 4122, 4138, 4139, 4242, 4346, 4383, 4390, 4400, 4550, 4664, 5296, 5627, 6001, 6232, 6235, 6288],
  ),
  ...all('lock-timeout', [6005]),
  // Somebody has killed the session, directly or through the proxy.
  ...all('connection-lost', [4064, 4401, 5066]),
  // The tenant has no memory left or is not on this node, or the node starts or stops.
  ...all('unreachable', [4013, 4030, 5150, 8001, 8002]),
  // A standby tenant.
  ...all('read-only', [4688]),
  // The disk of the data or of the log is full, or hangs.
  ...all('cannot-write', [4184, 4264, 4392, 6325, 6330]),
];
