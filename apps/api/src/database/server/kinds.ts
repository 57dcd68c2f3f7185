/** What differs between the kinds of server. */
import type { DatabaseErrorKind } from '../../telemetry/transaction-kinds.js';
import { toOceanBase } from './oceanbase-dialect.js';

export type ServerKind = 'mariadb' | 'mysql' | 'oceanbase';

/** The kind of a server, by its version and the comment on it. OceanBase may be set to give the version of MySQL. */
export const kindOfVersion = (version: string): ServerKind => {
  if (/oceanbase/i.test(version)) return 'oceanbase';
  return /mariadb/i.test(version) ? 'mariadb' : 'mysql';
};

type Values = Readonly<Record<string, string>>;

interface Traits {
  /** TypeORM's name for it. */
  readonly driver: 'mariadb' | 'mysql';
  /** Whether several statements may travel in one packet. */
  readonly isPipelined: boolean;
  /** Whether an outer join with SKIP LOCKED returns nulls for a locked row. Otherwise it leaves out the joined row. */
  readonly skipsToNulls: boolean;
  /** An expression whose value tells this server from its standbys. */
  readonly identity: string;
  /** The settings of a session, beside those of every kind. A server that does not keep one is refused. */
  readonly values: Values;
  /** Settings that are not checked, because a proxy may drop them without a change of any result. */
  readonly preferences: Values;
  /** A statement in its dialect. The text has no parameters yet, so it holds nothing that a caller sent. */
  readonly translate: (statement: string) => string;
}

/** How long one statement waits for a row. */
const lockWaitSeconds = 3;
const microseconds = (seconds: number): string => String(seconds * 1_000_000);
const unlimited = '18446744073709551615';

/** In this order: a change of max_join_size also changes sql_big_selects. */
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
    // The first differs among the servers of a replication. The second is a hash of the network card's address and the port.
    identity: "CONCAT(@@GLOBAL.server_id, ' ', @@GLOBAL.server_uid)",
    values: valuesOfInnodb,
    preferences: {
      // Above this length, MariaDB converts a list of keys into a join.
      in_predicate_conversion_threshold: '0',
      max_statement_time: '0',
      // An idle transaction holds the migration lock.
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
      // Beyond this memory, a list of keys becomes a scan of the table, and locks it.
      range_optimizer_max_mem_size: '0',
    },
    translate: unchanged,
  },
  oceanbase: {
    driver: 'mysql',
    // Only the first statement of a packet sleeps while it waits for a row. The others spin, and starve the server.
    isPipelined: false,
    skipsToNulls: false,
    // The ids of its connections hold for the whole cluster.
    identity: "''",
    values: {
      sql_select_limit: '9223372036854775807',
      max_execution_time: '0',
      ob_trx_lock_timeout: microseconds(lockWaitSeconds),
      // A statement that waits for a lost majority counts as running, so this is what ends it.
      ob_query_timeout: microseconds(120),
      // A transaction holds the migration lock.
      ob_trx_timeout: microseconds(86_400),
      // A weak read may come from a follower, and miss a lease.
      ob_read_consistency: "'STRONG'",
    },
    preferences: {},
    translate: toOceanBase,
  },
};

const all = (kind: DatabaseErrorKind, numbers: readonly number[]) =>
  numbers.map((number) => [number, kind] as const);

/**
 * The errors of OceanBase that pass. MariaDB and MySQL use these numbers only for features that Spool does not. Only
 * a locked row proves that a COMMIT had no effect: 4012 also stands for an unknown outcome. So the commit marker decides.
 */
export const passingErrorsOfOceanBase: readonly (readonly [number, DatabaseErrorKind])[] = [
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
  // The server retries these itself, and reports them when it has to give up: a snapshot, replica, schema or counter that
  // is out of date, a node or service that is not ready, or a concurrent change.
  ...all(
    'interrupted',
    [4121, 4122, 4138, 4139, 4242, 4346, 4383, 4390, 4400, 4550, 4664, 5296, 5627, 6001, 6232, 6235, 6288],
  ),
  ...all('lock-timeout', [6005]),
  // The tenant has no memory left or is not on this node, or the node starts or stops.
  ...all('unreachable', [4013, 4030, 5150, 8001, 8002]),
  // A standby tenant.
  ...all('read-only', [4688]),
  // The disk of the data or of the log is full, or hangs.
  ...all('cannot-write', [4184, 4264, 4392, 6325, 6330]),
];
