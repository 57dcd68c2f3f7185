import { describe, expect, it } from '@jest/globals';
import { QueryFailedError } from 'typeorm';
import { SpoolError, unavailable } from '../shared/spool-error.js';
import type { DatabaseErrorKind } from '../telemetry/transaction-kinds.js';
import {
  adviceOn,
  ConnectionSilent,
  DatabaseUnavailable,
  errorKindOf,
  hasNoEffect,
  isDatabaseDown,
  TransactionConflict,
  UnsuitableServer,
} from './database-error.js';

const aServerError = (errno: number): Error => Object.assign(new Error('from the server'), { errno });
const aDriverError = (code: string): Error => Object.assign(new Error('from the driver'), { code });

describe('troubleOf', () => {
  it.each<[number, DatabaseErrorKind]>([
    [1213, 'deadlock'],
    [1020, 'deadlock'],
    [1205, 'lock-timeout'],
    [1062, 'duplicate-key'],
    [1053, 'connection-lost'],
    [1927, 'connection-lost'],
    [4031, 'connection-lost'],
    [1040, 'unreachable'],
    [1045, 'unreachable'],
    [1047, 'unreachable'],
    [1049, 'unreachable'],
    [3032, 'unreachable'],
    [1792, 'read-only'],
    [1836, 'read-only'],
    [3101, 'deadlock'],
    [1317, 'interrupted'],
    [1969, 'interrupted'],
    [3024, 'interrupted'],
    [3169, 'connection-lost'],
    [4064, 'connection-lost'],
    [4401, 'connection-lost'],
    [5066, 'connection-lost'],
    [1412, 'deadlock'],
    [3, 'cannot-write'],
    [1021, 'cannot-write'],
    [1114, 'cannot-write'],
    [1180, 'cannot-write'],
    [1598, 'cannot-write'],
    [1105, 'connection-lost'],
    [1999, 'unreachable'],
    [2000, 'unreachable'],
    [2003, 'unreachable'],
    [2006, 'connection-lost'],
    [2013, 'connection-lost'],
    [2999, 'unreachable'],
    [3796, 'unreachable'],
    [3989, 'read-only'],
    [4094, 'read-only'],
    [9001, 'unreachable'],
    [9002, 'unreachable'],
    [9004, 'unreachable'],
    [9501, 'unreachable'],
    // Everything else that the server reports lasts.
    [1054, 'refused'],
    [1064, 'refused'],
    [1104, 'refused'],
    [1142, 'refused'],
    [1146, 'refused'],
    [1153, 'refused'],
    [1175, 'refused'],
    [1366, 'refused'],
    [1406, 'refused'],
    [1665, 'refused'],
    [1815, 'refused'],
    [3000, 'refused'],
    [9003, 'refused'],
    [9006, 'refused'],
    [9999, 'refused'],
  ])('sorts error %i of the server as %s', (errno, trouble) => {
    expect(errorKindOf(aServerError(errno))).toBe(trouble);
  });

  it('sorts an error of TLS as a lost connection only if it ends a statement', () => {
    const error = aDriverError('ERR_SSL_WRONG_VERSION_NUMBER');
    expect(errorKindOf(new QueryFailedError('SELECT 1', [], error))).toBe('connection-lost');
    expect(errorKindOf(error)).toBe('other');
  });

  it.each<[string, DatabaseErrorKind]>([
    ['PROTOCOL_CONNECTION_LOST', 'connection-lost'],
    ['ECONNRESET', 'connection-lost'],
    ['EPIPE', 'connection-lost'],
    ['ECONNREFUSED', 'unreachable'],
    ['ETIMEDOUT', 'unreachable'],
    ['ENOTFOUND', 'unreachable'],
    ['ENETRESET', 'connection-lost'],
    ['ENETDOWN', 'unreachable'],
    ['EACCES', 'other'],
  ])('sorts %s of the driver as %s', (code, trouble) => {
    expect(errorKindOf(aDriverError(code))).toBe(trouble);
  });

  it.each<[string, DatabaseErrorKind]>([
    ['--read-only', 'read-only'],
    ['--super-read-only', 'read-only'],
    ['--max-session-mem-used', 'refused'],
    ['--enforce_storage_engine', 'refused'],
  ])('sorts a statement that the option %s prevents as %s', (option, trouble) => {
    const message = `The server is running with the ${option} option so it cannot execute this statement`;
    expect(errorKindOf(Object.assign(new Error(message), { errno: 1290 }))).toBe(trouble);
  });

  it.each<[number, string, DatabaseErrorKind]>([
    [1015, "Can't lock file (errno: 165 - Table is read only)", 'read-only'],
    [1015, 'Datei kann nicht gesperrt werden (Fehler: 165 - Table is read only)', 'read-only'],
    [1005, 'Can\'t create table `spool`.`tasks` (errno: 165 "Table is read only")', 'read-only'],
    [1030, "Got error 165 - 'Table is read only' from storage engine", 'read-only'],
    [1005, 'Can\'t create table `165`.`tasks` (errno: 28 "No space left on device")', 'cannot-write'],
    [1015, "Can't lock file (errno: 22 - Invalid argument)", 'refused'],
  ])('sorts the error %i "%s" as %s', (errno, message, trouble) => {
    expect(errorKindOf(Object.assign(new Error(message), { errno }))).toBe(trouble);
  });

  it.each<[string, DatabaseErrorKind]>([
    ['The last transaction was aborted due to Seamless Scaling. Please retry.', 'connection-lost'],
    ['target: shop.0.primary: primary is not serving', 'connection-lost'],
    ['Unknown error', 'connection-lost'],
    ['An error occurred in multi-table update', 'interrupted'],
    ['VT12001: unsupported: a subquery', 'refused'],
    ['syntax error at position 7', 'refused'],
  ])('sorts the unknown error "%s" as %s', (message, trouble) => {
    expect(errorKindOf(Object.assign(new Error(message), { errno: 1105 }))).toBe(trouble);
  });

  it('sorts a server with an unsuitable setting as refused', () => {
    expect(errorKindOf(new UnsuitableServer('set it'))).toBe('refused');
  });

  it('looks into what TypeORM wraps', () => {
    const wrapped = new QueryFailedError('SELECT 1', [], aServerError(1213));
    expect(errorKindOf(wrapped)).toBe('deadlock');
  });

  it('detects a lost connection by the text of the driver', () => {
    for (const text of ["Can't add new command when connection is in closed state", 'Pool is closed.'])
      expect(errorKindOf(new Error(text))).toBe('connection-lost');
  });

  it('detects a connection without a response', () => {
    expect(errorKindOf(new ConnectionSilent('No answer.'))).toBe('connection-lost');
  });

  it('treats a transaction whose reading was overtaken like a deadlock', () => {
    expect(errorKindOf(new TransactionConflict('meanwhile'))).toBe('deadlock');
  });

  it.each([undefined, null, 'text', 7, {}, new Error('anything')])('has no name for %p', (error) => {
    expect(errorKindOf(error)).toBe('other');
  });
});

describe('The last packet of a transaction', () => {
  it.each([1015, 1062, 1146, 1205, 1213, 1290, 1406, 1665, 1881])(
    'certainly had no effect after error %i',
    (errno) => {
      expect(hasNoEffect(aServerError(errno))).toBe(true);
    },
  );

  it.each([1026, 1053, 1105, 1180, 1317, 1598, 2013, 3100, 4094, 9001, 9501, 9999])(
    'may have had an effect after error %i',
    (errno) => {
      expect(hasNoEffect(aServerError(errno))).toBe(false);
    },
  );

  it('may have had an effect after its connection was lost', () => {
    expect(hasNoEffect(aDriverError('ECONNRESET'))).toBe(false);
  });
});

describe('The advice on an error that lasts', () => {
  it.each([
    [aServerError(1142), 'The database refused a statement (error 1142): grant the user'],
    [aServerError(1146), 'The database refused a statement (error 1146): its schema is not'],
    [aServerError(1153), 'raise its max_allowed_packet'],
    [aServerError(1665), 'set its binlog_format to ROW'],
    [aServerError(1406), 'The database refused a statement (error 1406)'],
    [new UnsuitableServer('set a to 2'), 'set a to 2'],
  ])('says what to do without the words of the server: %s', (error, advice) => {
    expect(adviceOn(error)).toContain(advice);
    expect(adviceOn(error)).not.toContain('from the server');
  });
});

describe('isDatabaseDown', () => {
  it('sees through what the error was turned into', () => {
    expect(isDatabaseDown(unavailable('Try again.', aDriverError('ECONNREFUSED')))).toBe(true);
    expect(
      isDatabaseDown(unavailable('Try again.', new QueryFailedError('COMMIT', [], aServerError(1053)))),
    ).toBe(true);
  });

  it('is so where no connection can be had, and where nothing can be written', () => {
    expect(isDatabaseDown(new DatabaseUnavailable('No connection.'))).toBe(true);
    expect(isDatabaseDown(unavailable('Try again.', aServerError(1114)))).toBe(true);
  });

  it('is not so when the database responded', () => {
    expect(isDatabaseDown(unavailable('Try again.', aServerError(1205)))).toBe(false);
    expect(isDatabaseDown(new SpoolError('conflict', 'No.'))).toBe(false);
    expect(isDatabaseDown('text')).toBe(false);
  });

  it.each([1, 3, 1004])('is false for error %i of the tmpdir, so that a batch is split', (number) => {
    expect(isDatabaseDown(unavailable('Try again.', aServerError(number)))).toBe(false);
  });
});

describe('An error that OceanBase retries itself', () => {
  it.each<[number, string, DatabaseErrorKind]>([
    [4121, 'OB_RPC_SEND_ERROR', 'interrupted'],
    [4122, 'OB_RPC_POST_ERROR', 'interrupted'],
    [4138, 'OB_SNAPSHOT_DISCARDED', 'interrupted'],
    [4139, 'OB_DATA_NOT_UPTODATE', 'interrupted'],
    [4242, 'OB_ERR_WAIT_REMOTE_SCHEMA_REFRESH', 'interrupted'],
    [4346, 'OB_SCHEMA_NOT_UPTODATE', 'interrupted'],
    [4383, 'OB_GTI_NOT_READY', 'interrupted'],
    [4390, 'OB_ERR_REMOTE_SCHEMA_NOT_FULL', 'interrupted'],
    [4392, 'OB_DISK_HUNG', 'cannot-write'],
    [4400, 'OB_AUTOINC_CACHE_NOT_EQUAL', 'interrupted'],
    [4550, 'OB_RS_SHUTDOWN', 'interrupted'],
    [4664, 'OB_GET_LOCATION_TIME_OUT', 'interrupted'],
    [5150, 'OB_TENANT_NOT_IN_SERVER', 'unreachable'],
    [5296, 'OB_NO_READABLE_REPLICA', 'interrupted'],
    [5627, 'OB_SCHEMA_EAGAIN', 'interrupted'],
    [6001, 'OB_TRANSACTION_SET_VIOLATION', 'interrupted'],
    [6005, 'OB_TRY_LOCK_ROW_CONFLICT', 'lock-timeout'],
    [6232, 'OB_PARTITION_IS_SPLITTING', 'interrupted'],
    [6235, 'OB_TRANS_CANNOT_SERIALIZE', 'interrupted'],
    [6288, 'an error of transactions', 'interrupted'],
  ])('%i, %s, is %s, and leaves a commit to its marker unless a row was locked', (errno, _name, kind) => {
    expect([errorKindOf(aServerError(errno)), hasNoEffect(aServerError(errno))]).toEqual([
      kind,
      errno === 6005,
    ]);
  });
});
