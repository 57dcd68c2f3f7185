import { describe, expect, it } from '@jest/globals';
import { ConfigError } from '../config/config.js';
import { unavailable } from '../shared/spool-error.js';
import { DatabaseUnavailable, UnsuitableServer } from './database-error.js';
import { whenDatabaseWorks } from './prepare-database.js';

const driverError = (code: string, message: string): Error => Object.assign(new Error(message), { code });
const serverError = (errno: number, message: string): Error =>
  Object.assign(new Error(message), { errno, code: 'ER' });

const refused = driverError('ECONNREFUSED', 'connect ECONNREFUSED 127.0.0.1:3306');
const reset = driverError('ECONNRESET', 'read ECONNRESET');
const readOnly = serverError(1290, 'The server is running with the --read-only option');

/** Runs work that fails with these errors, one after the other, before it succeeds. */
const startAfter = async (
  errors: readonly Error[],
  waitMs = 60_000,
): Promise<{ result: string; reasons: readonly string[] }> => {
  const left = [...errors];
  const reasons: string[] = [];
  const work = (): Promise<string> => {
    const error = left.shift();
    return error === undefined ? Promise.resolve('started') : Promise.reject(error);
  };
  const result = await whenDatabaseWorks(work, { waitMs, onWait: (reason) => reasons.push(reason) });
  return { result, reasons };
};

describe('A start that needs the database', () => {
  it.each([
    ['cannot be reached yet', refused],
    ['ends connections', reset],
    ['is read-only', readOnly],
    ['has too many connections', serverError(1040, 'Too many connections')],
    ['holds a lock', serverError(1205, 'Lock wait timeout exceeded')],
    ['lends no connection', new DatabaseUnavailable('Every connection is in use')],
    ['failed below the service', unavailable('Try again.', reset)],
  ])('waits while it %s', async (_, error) => {
    expect((await startAfter([error])).result).toBe('started');
  });

  it('names the setting that saves connections when the account has used up those of an hour', async () => {
    const limit = (name: string) => serverError(1226, `User 'spool' has exceeded the '${name}' resource`);
    const hourly = limit('max_connections_per_hour');
    const { reasons } = await startAfter([unavailable('Try again.', hourly), limit('max_user_connections')]);
    expect(reasons.map((reason) => reason.includes('SPOOL_PRIMARY_CHECK_MS'))).toEqual([true, false]);
    await expect(startAfter([hourly], 0)).rejects.toThrow(
      /max_connections_per_hour.*SPOOL_PRIMARY_CHECK_MS\.$/,
    );
  });

  it('reports each reason once', async () => {
    const { reasons } = await startAfter([refused, refused, readOnly]);
    expect(reasons).toEqual([refused.message, readOnly.message]);
  });

  it('names the error of a host whose addresses all refuse', async () => {
    const { reasons } = await startAfter([Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' })]);
    expect(reasons).toEqual(['ECONNREFUSED']);
  });

  it.each([
    [
      'has another password',
      serverError(1045, 'Access denied for user'),
      /Access denied for user\. Check its/,
    ],
    ['does not exist', serverError(1049, "Unknown database 'spool'"), /Unknown database 'spool'\. Check its/],
    [
      'lacks a right',
      serverError(1142, 'CREATE command denied'),
      /CREATE command denied\. .+: grant the user/,
    ],
    [
      'has an unsuitable setting',
      new UnsuitableServer('a is 1: set a to 2'),
      /cannot be used: a is 1: set a to 2\.$/,
    ],
    [
      'asks for an unknown plugin',
      driverError('AUTH_SWITCH_PLUGIN_ERROR', 'no such plugin'),
      /no such plugin/,
    ],
  ])('refuses a database that %s, in one line', async (_, error, text) => {
    const failure = startAfter([error]);
    await expect(failure).rejects.toBeInstanceOf(ConfigError);
    await expect(failure).rejects.toThrow(/^The database of DATABASE_URL cannot be used: .+$/);
    await expect(failure).rejects.toThrow(text);
  });

  it('gives up with the reason when its wait is over', async () => {
    await expect(startAfter([reset], 0)).rejects.toThrow(
      /^The database of DATABASE_URL cannot be used: read ECONNRESET\. Check/,
    );
  });

  it('passes on what is not about the database', async () => {
    const unwritable = Object.assign(new Error('EACCES'), { code: 'EACCES', path: '/data' });
    for (const error of [new TypeError('a bug'), unwritable, new ConfigError('DATABASE_URL is required')])
      await expect(startAfter([error])).rejects.toBe(error);
  });
});
