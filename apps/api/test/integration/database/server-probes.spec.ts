// @slow Few changes touch the probes of the server.
import { describe, expect, it } from '@jest/globals';
import { createConnection } from 'mysql2/promise';
import { createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';
import { withDatabase } from '../../../src/database/database.js';
import { underMigrationLock, whenDatabaseWorks } from '../../../src/database/prepare-database.js';
import { MigrationLock } from '../../../src/database/server/schema.js';
import { type Rewrite, throughRewritingProxy } from '../../support/rewriting-proxy.js';

const untouched = forAllTests(createTestDatabase, (created) => created.drop());
const database = forAllTests(createTestDatabase, (created) => created.drop());

/** The line with which a start ends on a server that behaves so, or `accepted`. */
const verdictOn = (databaseUrl: string, rewrites: readonly Rewrite[]): Promise<string> =>
  throughRewritingProxy(databaseUrl, rewrites, (url) =>
    whenDatabaseWorks(() => underMigrationLock({ url }, () => Promise.resolve('accepted')), {
      waitMs: 0,
      onWait: () => undefined,
    }).catch((error: Error) => error.message.replace('The database of DATABASE_URL cannot be used: ', '')),
  );

const countTables = async (uri: string): Promise<number> => {
  const connection = await createConnection({ uri });
  const [rows] = await connection.query('SHOW TABLES');
  await connection.end();
  return (rows as unknown[]).length;
};

/** The first statement of a connection still gets the real version, so that the session gets settings that it has. */
const named = (version: string): Rewrite => [
  /VERSION\(\)(?= AS version, @@version AS named)/g,
  `'${version}'`,
];
const fitServers = 'Use MySQL from 8.0.21, MariaDB from 10.6.20, 10.11.10 or 11.4.4, or OceanBase';

const withoutAscii: Rewrite = [/CHARACTER SET ascii/g, 'CHARACTER SET utf8mb4'];
const withoutJsonTable: Rewrite = [/JSON_TABLE/g, 'JSON_TABLES'];
const refusingSettings: Rewrite = [/SET SESSION autocommit/g, 'SET SESSION no_such_setting'];
const ignoringSettings: Rewrite = [/SET SESSION autocommit.*/gs, 'SET SESSION autocommit = 1'];

describe('A server that is refused before anything is changed', () => {
  const tidb = `TiDB (8.0.11-TiDB-v8.5.1) has no JSON_TABLE, and takes no lock with SKIP LOCKED. ${fitServers}.`;
  const vitess = `Vitess (8.0.40-Vitess) does not run JSON_TABLE. ${fitServers}.`;

  it.each<[string, Rewrite[], string]>([
    [
      'reads a JSON null as a text',
      [named('8.0.20'), withoutAscii, [/words\\?":null/g, 'words":"null"']],
      'MySQL 8.0.20 misreads a JSON null in JSON_TABLE. Install MySQL 8.0.21 or newer.',
    ],
    [
      'keeps the escapes of a text',
      [
        named('10.11.6-MariaDB-0+deb12u1'),
        withoutAscii,
        [/j\.words/g, `REPLACE(j.words, '"', '\\\\"') AS words`],
      ],
      'MariaDB 10.11.6 changes the values that it reads with JSON_TABLE. Install MariaDB 10.11.10 or newer.',
    ],
    [
      'loses a character of four bytes',
      [
        named('11.4.3-MariaDB'),
        withoutAscii,
        [/j\.words/g, 'REPLACE(j.words, CONVERT(0xF09F9880 USING utf8mb4), CHAR(63 USING utf8mb4)) AS words'],
      ],
      'MariaDB 11.4.3 changes the values that it reads with JSON_TABLE. Install MariaDB 11.4.4 or newer.',
    ],
    [
      'drops the milliseconds of a time',
      [named('8.0.19'), withoutAscii, [/DATETIME\(3\)/g, 'DATETIME']],
      'MySQL 8.0.19 changes the values that it reads with JSON_TABLE. Install MySQL 8.0.21 or newer.',
    ],
    [
      'has no JSON_TABLE',
      [named('5.5.5-10.5.29-MariaDB'), withoutJsonTable],
      'MariaDB 10.5.29 does not run JSON_TABLE (error 1064). Install MariaDB 10.6.20 or newer.',
    ],
    [
      'is too old for the settings of a session',
      [named('5.6.51-log'), refusingSettings],
      'MySQL 5.6.51 is too old. Install MySQL 8.0.21 or newer.',
    ],
    ['is TiDB', [named('8.0.11-TiDB-v8.5.1')], tidb],
    ['is TiDB, and refuses a setting', [named('8.0.11-TiDB-v8.5.1'), refusingSettings], tidb],
    ['is Vitess', [named('8.0.40-Vitess')], vitess],
    ['is Vitess, and ignores the settings', [named('8.0.40-Vitess'), ignoringSettings], vitess],
    [
      'is Vitess, and gives the version of the MySQL behind it',
      [named('8.0.40'), [/@@version\b/g, "'8.0.40-Vitess'"]],
      `Vitess (8.0.40) does not run JSON_TABLE. ${fitServers}.`,
    ],
  ])('%s', async (_, rewrites, line) => {
    expect(await verdictOn(untouched().url, rewrites)).toBe(line);
    expect(await countTables(untouched().url)).toBe(0);
  });

  it('is named by its setting where the version is fit', async () => {
    expect(await verdictOn(untouched().url, [ignoringSettings])).toContain('does not let a session set');
  });
});

describe('The probe of row locks', () => {
  const handsOut = 'hands out a row that another connection has locked';

  it.each<[string, Rewrite, string]>([
    ['takes no locks', [/ FOR UPDATE( SKIP LOCKED)?/g, ''], handsOut],
    ['takes no lock with SKIP LOCKED', [/ FOR UPDATE SKIP LOCKED/g, ''], handsOut],
    ['ignores SKIP LOCKED', [/ SKIP LOCKED/g, ''], 'waits for a locked row despite SKIP LOCKED'],
    ['does not know SKIP LOCKED', [/SKIP LOCKED/g, 'SKIP UNKNOWN'], 'does not run SKIP LOCKED'],
  ])('refuses a server that %s', async (_, rewrite, fault) => {
    const verdict = await verdictOn(database().url, [rewrite]);
    expect(verdict).toMatch(/^(MariaDB|MySQL|OceanBase) \d[\d.]+ .+$/);
    expect(verdict).toContain(` ${fault}. ${fitServers}`);
  });

  it('does not blame the server for a lock that was lost with its connection', async () => {
    const lock = await MigrationLock.acquire({ url: database().url });
    await lock.release();
    const probed = withDatabase({ url: database().url }, (other) =>
      other.read((sql) => lock.probe(sql).catch(String)),
    );
    expect(await probed).toContain('closed state');
  });
});

describe('The probes', () => {
  it('accept an old version that behaves', async () => {
    expect(await verdictOn(database().url, [named('10.11.6-MariaDB'), withoutAscii])).toBe('accepted');
  });

  it('accept every one of many replicas that start at once', async () => {
    const verdicts = await Promise.all(Array.from({ length: 12 }, () => verdictOn(database().url, [])));
    expect(new Set(verdicts)).toEqual(new Set(['accepted']));
  });
});
