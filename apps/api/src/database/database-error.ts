import { QueryFailedError } from 'typeorm';
import { SpoolError } from '../shared/spool-error.js';
import type { DatabaseErrorKind } from '../telemetry/transaction-kinds.js';
import { isErrorOfProxy, kindOfTransientError } from './transient-errors.js';
import { transientErrorsOfOceanBase } from './server/kinds.js';

/** A statement got no response and is not running on the server, so no response will ever come. */
export class ConnectionSilent extends Error {
  override readonly name = 'ConnectionSilent';
}

/** A connection's user has lost a privilege, and the credential files now name a different user. */
export class UserReplaced extends Error {
  override readonly name = 'UserReplaced';
}

/** The address leads to a standby that has not been promoted. Nothing was written. */
export class ServerReadOnly extends Error {
  override readonly name = 'ServerReadOnly';
}

/** No connection was available; nothing was sent to the database. */
export class DatabaseUnavailable extends SpoolError {
  override readonly name = 'DatabaseUnavailable';

  constructor(detail: string) {
    super('unavailable', detail, { retryAfterSeconds: 1 });
  }
}

/**
 * Tells operators why the database may have stopped committing. The text has no details of the installation, because it
 * appears in the public `/health/ready`.
 */
export const stallCauses =
  'It may be waiting for a standby, for a majority of its replication group, for room on a disk, or for the lock of a backup.';

/** The database does not commit, so a write was refused or given up. */
export class CommitsStalled extends SpoolError {
  override readonly name = 'CommitsStalled';

  constructor() {
    super(
      'unavailable',
      `The database does not commit, so Spool cannot store anything. ${stallCauses} Try again later.`,
      {
        retryAfterSeconds: 1,
      },
    );
  }
}

/** Group Replication refuses a commit with this error, both on a member that steps down and for a large transaction. */
export const refusedByGroup = 3100;

/** A server that takes other writes has refused a commit with {@link refusedByGroup}. Nothing was written. */
export class CommitRefused extends SpoolError {
  override readonly name = 'CommitRefused';

  constructor(cause: unknown) {
    super(
      'unavailable',
      `The database refused the commit (error ${refusedByGroup}), and nothing took effect. The transaction may exceed its group_replication_transaction_size_limit: raise that limit, or send less at once.`,
      { retryAfterSeconds: 1, cause },
    );
  }
}

/**
 * A row changed between the time when the transaction read it and locked it. The transaction restarts, as after a
 * deadlock.
 */
export class TransactionConflict extends Error {
  override readonly name = 'TransactionConflict';
}

/**
 * `StallWatch` interrupted a transaction, which was most likely waiting for a row lock. `Database` does not retry it.
 */
export class TransactionStalled extends Error {
  override readonly name = 'TransactionStalled';
}

/** A setting of the server must be changed before Spool can use the server. The message names the setting. */
export class UnsuitableServer extends Error {
  override readonly name = 'UnsuitableServer';
}

/**
 * Errors that are retried like a deadlock. They include 3101 (lost a conflict in group replication), 1206 (the buffer
 * pool has no room for another lock) and 1412 (an index is newer than the transaction's snapshot).
 */
const deadlocks = [1213, 1020, 3101, 1206, 1412];
/** The statement was killed, or exceeded the server's time limit. */
const interruptions = [1028, 1317, 1969, 3024];
const lostConnections = [1053, 1077, 1079, 1152, 1156, 1158, 1159, 1160, 1161, 1184, 3169, 4031];
/** The server or the account has too many connections, or the server has no thread for another. */
const connectionLimits = [1040, 1135, 1203, 1226];
/** The server is too busy, or has no memory for a connection, or is not in service. */
const busyServers = [...connectionLimits, 1037, 1041, 1047, 1637, 3032, 3168];
/**
 * Why the server does not accept a connection, with the errors that say so. A running replica treats these errors as
 * transient, because somebody is probably changing the account. A starting replica fails at once.
 */
const refusals: readonly (readonly [reason: string, numbers: readonly number[]])[] = [
  ['refuses the user or the password', [1045, 1251, 1698, 3878]],
  ['refuses an expired password', [1820, 1862]],
  ['refuses a locked account', [3118, 3955, 4151]],
  ['refuses the host of this replica', [1129, 1130]],
  ['does not exist, or the user has no access to it', [1044, 1049]],
  ['accepts only encrypted connections', [3159]],
];
const refusedConnections = refusals.flatMap(([, numbers]) => numbers);
/** The server is read-only, perhaps after a failover. 1290 has other causes too: see `isOtherOption`. */
const readOnlyServers = [1036, 1223, 1290, 1792, 1836, 1874, 1881, refusedByGroup];
/** The server could not write a file in its `tmpdir`, which only a large transaction or a large sort needs. */
const failedTemporaryFiles = [1, 3, 1004];
/** The server could not write, usually because a disk is full. */
const failedWrites = [...failedTemporaryFiles, 1005, 1021, 1026, 1030, 1114, 1180, 1598, 1878, 3019, 3675];

const all = <Key>(keys: readonly Key[], kind: DatabaseErrorKind) => keys.map((key) => [key, kind] as const);

/** A map from error number to kind. Any other server error is permanent, unless `transient-errors.ts` lists it. */
const kindByNumber: ReadonlyMap<unknown, DatabaseErrorKind> = new Map([
  ...all(deadlocks, 'deadlock'),
  ...all([1205], 'lock-timeout'),
  ...all(interruptions, 'interrupted'),
  ...all([1062], 'duplicate-key'),
  ...all(lostConnections, 'connection-lost'),
  ...all([...busyServers, ...refusedConnections], 'unreachable'),
  ...all(readOnlyServers, 'read-only'),
  ...all(failedWrites, 'cannot-write'),
  ...transientErrorsOfOceanBase,
]);

/** The user lacks a privilege. OceanBase reports 1133 if the user of an open connection has been dropped. */
const missingPrivileges = [1133, 1142, 1143, 1227, 1370];

/** The advice for permanent errors. It names no table, user or value, since callers of the API read it. */
const adviceByNumber: ReadonlyMap<number, string> = new Map([
  ...missingPrivileges.map(
    (number) => [number, 'grant the user of DATABASE_URL all privileges on its database'] as const,
  ),
  ...[1054, 1146].map(
    (number) => [number, 'its schema is not that of this version, run spool migrate status'] as const,
  ),
  [1038, 'raise its sort_buffer_size'],
  [1153, 'raise its max_allowed_packet'],
  [1197, 'raise its max_binlog_cache_size'],
  [1665, 'set its binlog_format to ROW'],
  [3170, 'raise its parser_max_mem_size and range_optimizer_max_mem_size'],
]);

const unreachableCodes = [
  'ECONNABORTED',
  'ECONNREFUSED',
  'EHOSTDOWN',
  'ENETDOWN',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'EAI_AGAIN',
  'HANDSHAKE_SSL_ERROR',
  'HANDSHAKE_NO_SSL_SUPPORT',
  'MYSQL_CLEAR_PASSWORD_NOT_ENABLED',
];

const lostConnectionCodes = [
  'ECONNRESET',
  'ENETRESET',
  'EPIPE',
  'PROTOCOL_CONNECTION_LOST',
  // The driver closes a connection after a packet that it cannot read.
  'PROTOCOL_PACKET_OVERRUN',
  'HANDSHAKE_UNKNOWN_ERROR',
  // It also does so if the server refuses the SELECT that the driver sends by itself after SET NAMES.
  'CLIENT_CHARSET_UNKNOWN',
];

const kindByCode: ReadonlyMap<unknown, DatabaseErrorKind> = new Map([
  ...all(lostConnectionCodes, 'connection-lost'),
  ...all(unreachableCodes, 'unreachable'),
]);

const lostConnectionText =
  /closed state|connection is closed|Connection lost|Pool is closed|socket has been ended/i;

const driverErrorOf = (error: unknown): unknown =>
  error instanceof QueryFailedError ? error.driverError : error;

const driverPropertyOf = (error: unknown, name: 'errno' | 'code'): unknown => {
  const driverError = driverErrorOf(error);
  return typeof driverError === 'object' && driverError !== null ? Reflect.get(driverError, name) : undefined;
};

/** The server's error number, or null if the error did not come from the server. */
export const errorNumberOf = (error: unknown): number | null => {
  const number = driverPropertyOf(error, 'errno');
  return typeof number === 'number' && number > 0 ? number : null;
};

const driverMessageOf = (error: unknown): string => {
  const driverError = driverErrorOf(error);
  return driverError instanceof Error ? driverError.message : '';
};

/** Error 1290 means that a server option forbids the statement. It is transient only for the `read-only` option. */
const isOtherOption = (error: unknown): boolean =>
  errorNumberOf(error) === 1290 && !/read-only/i.test(driverMessageOf(error));

/** If somebody kills a multi-table UPDATE while it writes rows, MySQL reports the "unknown error" 1105. */
const isInterruptedUpdate = (error: unknown): boolean =>
  errorNumberOf(error) === 1105 && /multi-table update/i.test(driverMessageOf(error));

/** TLS has failed on a connection that worked. While a connection is made, the same codes can mean wrong settings. */
const isBrokenTls = (error: unknown): boolean =>
  error instanceof QueryFailedError && String(driverPropertyOf(error, 'code')).startsWith('ERR_SSL_');

/** With innodb_read_only, some statements fail with a general error that contains the storage engine's error 165. */
const isReadOnlyEngine = (error: unknown): boolean =>
  [1005, 1015, 1030].some((number) => number === errorNumberOf(error)) &&
  /(?<![\w`'])165 [-"']/.test(driverMessageOf(error));

/** The value with which a commit marker fails on a read-only server (`server/commit-markers.ts`). */
export const fencedText = 'the server is read-only';

const isFenced = (error: unknown): boolean =>
  errorNumberOf(error) === 1292 && driverMessageOf(error).includes(fencedText);

/** The hourly limits of an account, each with its names in the messages of MariaDB and MySQL. */
const hourlyLimits = [
  ['connections', /'max_connections_per_hour'/],
  ['queries', /'max_(queries_per_hour|questions)'/],
  ['updates', /'max_updates(_per_hour)?'/],
] as const;

/** Which hourly limit the database account has reached. Null for any other error. */
export const hourlyLimitOf = (error: unknown): (typeof hourlyLimits)[number][0] | null => {
  if (errorNumberOf(error) !== 1226) return null;
  return hourlyLimits.find(([, name]) => name.test(driverMessageOf(error)))?.[0] ?? null;
};

/** Classifies an error of TypeORM or mysql2. */
export const errorKindOf = (error: unknown): DatabaseErrorKind => {
  if (error instanceof TransactionConflict) return 'deadlock';
  if (error instanceof ServerReadOnly || isReadOnlyEngine(error) || isFenced(error)) return 'read-only';
  // The connection still serves reads, so it stays open.
  if (hourlyLimitOf(error) === 'updates') return 'cannot-write';
  if (error instanceof ConnectionSilent || error instanceof UserReplaced || isBrokenTls(error))
    return 'connection-lost';
  if (error instanceof UnsuitableServer || isOtherOption(error)) return 'refused';
  if (isInterruptedUpdate(error)) return 'interrupted';
  const kind =
    kindByNumber.get(driverPropertyOf(error, 'errno')) ?? kindByCode.get(driverPropertyOf(error, 'code'));
  if (kind !== undefined) return kind;
  const number = errorNumberOf(error);
  if (number !== null) return kindOfTransientError(number, driverMessageOf(error)) ?? 'refused';
  return lostConnectionText.test(driverMessageOf(error)) ? 'connection-lost' : 'other';
};

/**
 * Errors that prove that nothing was committed. They normally come from a statement before the COMMIT. If the COMMIT
 * itself fails with one of them, it has rolled everything back.
 */
const errorsOfStatements = new Set<number | null>([
  1015, 1036, 1038, 1054, 1064, 1104, 1114, 1142, 1143, 1146, 1175, 1226, 1227, 1264, 1286, 1290, 1292, 1366,
  1370, 1406, 1665, 1792, 1836, 1874, 1881,
]);
const kindsWithoutCommit: ReadonlySet<DatabaseErrorKind> = new Set([
  'deadlock',
  'lock-timeout',
  'duplicate-key',
]);

/**
 * Whether an error from the packet that contains the COMMIT proves that nothing was committed. That is the case if an
 * earlier statement failed, or if the COMMIT rolled back. A cluster reports a conflict between nodes as a deadlock.
 */
export const hasNoEffect = (error: unknown): boolean =>
  kindsWithoutCommit.has(errorKindOf(error)) || errorsOfStatements.has(errorNumberOf(error));

/** The advice to an operator about a permanent error, as a sentence without its full stop. */
export const adviceOn = (error: unknown): string => {
  if (error instanceof UnsuitableServer) return error.message;
  const number = errorNumberOf(error);
  const advice = number === null ? undefined : adviceByNumber.get(number);
  return `The database refused a statement (error ${number ?? 'unknown'})${advice === undefined ? '' : `: ${advice}`}`;
};

/**
 * Returns advice, without a final full stop, if the database user has reached a limit of its account. Returns null for
 * any other error. The error's causes are checked too.
 */
export const adviceOnAccountLimit = (error: unknown): string | null => {
  const reached = 'The user of DATABASE_URL has reached its';
  const limit = hourlyLimitOf(error);
  if (limit === 'connections')
    return `${reached} max_connections_per_hour: raise that limit, or let Spool connect less often with SPOOL_PRIMARY_CHECK_MS`;
  if (limit !== null) return `${reached} max_${limit}_per_hour: raise or remove that limit`;
  if (isConnectionLimit(error) && driverMessageOf(error).includes('max_user_connections'))
    return `${reached} max_user_connections: raise that limit, or lower SPOOL_DATABASE_POOL_SIZE`;
  return error instanceof Error && error.cause !== undefined ? adviceOnAccountLimit(error.cause) : null;
};

/** Whether the TLS handshake failed over the certificate. A connection that is lost in it has the same code. */
export const isUntrustedCertificate = (error: unknown): boolean =>
  driverPropertyOf(error, 'code') === 'HANDSHAKE_SSL_ERROR' && /certificate/i.test(driverMessageOf(error));

/**
 * Why there is no connection, in words that follow "The database". They name no user, host or value, because the
 * readiness check is public.
 */
export const whyUnreachable = (error: unknown): string => {
  if (isUntrustedCertificate(error)) return 'has a certificate that Spool does not trust';
  if (driverPropertyOf(error, 'code') === 'HANDSHAKE_NO_SSL_SUPPORT') return 'offers no TLS';
  if (isConnectionLimit(error)) return 'has too many connections';
  const refusal = refusals.find(([, numbers]) => numbers.some((number) => number === errorNumberOf(error)));
  return refusal?.[0] ?? 'cannot be reached';
};

/** Whether the server could not store a write, as opposed to an account that has used up its hourly updates. */
export const isFailedWrite = (error: unknown): boolean =>
  errorKindOf(error) === 'cannot-write' && hourlyLimitOf(error) === null;

/** Whether a connection was refused because the server or the account has too many. */
export const isConnectionLimit = (error: unknown): boolean =>
  connectionLimits.some((number) => number === errorNumberOf(error));

/** Whether the server does not accept the user of DATABASE_URL. */
export const isConnectionRefused = (error: unknown): boolean =>
  refusedConnections.some((number) => number === errorNumberOf(error));

export const lacksPrivilege = (error: unknown): boolean =>
  missingPrivileges.some((number) => number === errorNumberOf(error));

/** Whether the driver or the server reported the error, as opposed to a fault of the service. */
export const isDriverError = (error: unknown): boolean => {
  if (error instanceof QueryFailedError || error instanceof DatabaseUnavailable) return true;
  // Exclude Spool's own errors and file system errors, which have a `code` too. The latter also have a `path`.
  const isOther = error instanceof SpoolError || (error instanceof Error && 'path' in error);
  return !isOther && driverPropertyOf(error, 'code') !== undefined;
};

/** Whether a statement failed, as opposed to a connection that could not be made. */
export const isFailedStatement = (error: unknown): boolean => error instanceof QueryFailedError;

/** Whether the error is a response of the server, or of a proxy in its place. */
export const isServerError = (error: unknown): boolean => errorNumberOf(error) !== null;

/** Whether the error proves that a database server is alive. A proxy also responds while it has no server. */
export const isSignOfLife = (error: unknown): boolean => {
  const number = errorNumberOf(error);
  return number !== null && !isErrorOfProxy(number, driverMessageOf(error));
};

export const hasTimedOut = (error: unknown): boolean => {
  const code = driverPropertyOf(error, 'code');
  return code === 'ETIMEDOUT' || code === 'PROTOCOL_SEQUENCE_TIMEOUT';
};

/** Whether a transaction gave up waiting for another transaction's lock. */
export const isBlocked = (error: unknown): boolean =>
  error instanceof TransactionStalled ||
  (error instanceof Error && errorKindOf(error.cause) === 'lock-timeout');

/** Whether this error makes the connection unusable. */
export const isConnectionLost = (error: unknown): boolean => {
  const kind = errorKindOf(error);
  return kind === 'connection-lost' || kind === 'unreachable' || kind === 'read-only';
};

/** Whether an error of this kind may mean that all writes fail until somebody fixes the database. */
export const keepsWritesFromWorking = (kind: DatabaseErrorKind): boolean =>
  kind === 'refused' || kind === 'read-only' || kind === 'cannot-write';

/** Whether a smaller transaction may succeed after this error. The causes of the error are checked too. */
export const mayBeTooLarge = (error: unknown): boolean =>
  error instanceof CommitRefused ||
  failedTemporaryFiles.some((number) => number === errorNumberOf(error)) ||
  (error instanceof Error && mayBeTooLarge(error.cause));

/** Whether an error, or any of its causes, shows that the database is unreachable or cannot write. */
export const isDatabaseDown = (error: unknown): boolean => {
  if (mayBeTooLarge(error)) return false;
  if (error instanceof DatabaseUnavailable || isConnectionLost(error)) return true;
  if (error instanceof CommitsStalled || errorKindOf(error) === 'cannot-write') return true;
  return error instanceof Error && error.cause !== undefined && isDatabaseDown(error.cause);
};
