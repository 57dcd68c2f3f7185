/** The errors with which proxies and managed databases report that their server is temporarily unavailable. */
import type { DatabaseErrorKind } from '../telemetry/transaction-kinds.js';

/**
 * Errors 2000 to 2999 belong to MySQL's client library, so they reach Spool only when a proxy relays them. MySQL Router
 * also sends 2003 itself.
 */
const isOfClientLibrary = (number: number): boolean => number >= 2000 && number <= 2999;

const errorsOfProxies: ReadonlyMap<number, DatabaseErrorKind> = new Map([
  // MaxScale has lost its server. MariaDB uses this number for a killed connection, which is just as lost.
  [1927, 'connection-lost'],
  // The proxy has lost its connection to the server. Another connection may work at once.
  [2006, 'connection-lost'],
  [2013, 'connection-lost'],
  [2055, 'connection-lost'],
  // ProxySQL cannot connect, or has taken the server out of service. Its errors 9003 and 9006 are permanent.
  [9001, 'unreachable'],
  [9002, 'unreachable'],
  [9004, 'unreachable'],
  [9005, 'unreachable'],
  // RDS Proxy timed out while it waited for a connection.
  [9501, 'unreachable'],
  // The proxy of TencentDB has no server.
  [1999, 'unreachable'],
]);

const errorsOfServers: ReadonlyMap<number, DatabaseErrorKind> = new Map([
  // A member of Group Replication has not caught up, or the group changes its primary.
  [3796, 'unreachable'],
  [3797, 'unreachable'],
  [3798, 'unreachable'],
  [4094, 'read-only'],
  // The database was made read-only with ALTER DATABASE.
  [3989, 'read-only'],
]);

/** Vitess and TiDB use error 1105 for permanent errors as well as transient ones. This matches the permanent ones. */
const lastingText = /unsupported|not (yet )?support|not implemented|syntax error|InvalidArgument|VT03\d{3}/i;

const kindOfProxyError = (number: number, message: string): DatabaseErrorKind | undefined => {
  // Aurora, RDS Proxy and Vitess report a failover or a restart as the "unknown error" 1105, with many messages.
  if (number === 1105) return lastingText.test(message) ? undefined : 'connection-lost';
  // MaxScale reports 1815 when it has no server for a new connection. Any other 1815 is an internal server error.
  if (number === 1815) return /session creation failed/i.test(message) ? 'unreachable' : undefined;
  return errorsOfProxies.get(number) ?? (isOfClientLibrary(number) ? 'unreachable' : undefined);
};

/** Whether a proxy says with this error that it has no server. */
export const isErrorOfProxy = (number: number, message: string): boolean =>
  kindOfProxyError(number, message) !== undefined;

/** The kind of a transient error of a proxy or a managed database. Undefined for any other error. */
export const kindOfTransientError = (number: number, message: string): DatabaseErrorKind | undefined =>
  errorsOfServers.get(number) ?? kindOfProxyError(number, message);
