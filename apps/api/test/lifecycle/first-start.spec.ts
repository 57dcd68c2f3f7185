// @nightly It starts many programs.
// @builds @spool/api
import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { callerOf } from '@spool/test-bed/caller.js';
import { findFreePort, type Replica, startReplica } from '@spool/test-bed/replica.js';
import { createConnection } from 'mysql2/promise';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';
import { readConfig } from '../../src/config/config.js';
import { createApplication } from '../../src/create-application.js';

interface FirstCredentials {
  readonly url: string;
  readonly username: string;
  readonly password: string;
  readonly apiKey: string;
}

const folder = setUpFolder();
const database = forAllTests(createTestDatabase, (created) => created.drop());
const replicas: Replica[] = [];

/** Starts a replica as a process, with a data directory of this name. */
const start = async (name: string, environment = {}, databaseUrl = database().url): Promise<Replica> => {
  const replica = await startReplica({
    databaseUrl,
    dataDirectory: path.join(folder(), name),
    apiKey: '',
    environment,
  });
  replicas.push(replica);
  return replica;
};

/** Starts and stops a replica in this process, where its output does not matter; returns its address. */
const startAndStop = async (directory: string, databaseUrl = database().url): Promise<string> => {
  const PORT = String(await findFreePort());
  const settings = { DATABASE_URL: databaseUrl, SPOOL_DATA_DIR: directory, SPOOL_LOG_LEVEL: 'error', PORT };
  const application = await createApplication(readConfig(settings));
  return await application.listen().finally(() => application.close());
};

const credentialFiles = async (): Promise<string[]> =>
  (await readdir(folder(), { recursive: true }))
    .filter((file) => path.basename(file).startsWith('first-credentials.json'))
    .map((file) => path.join(folder(), file));

const readCredentials = async (file: string): Promise<FirstCredentials> =>
  JSON.parse(await readFile(file, 'utf8'));

beforeAll(() => Promise.all([start('a'), start('b'), start('c')]));

afterAll(() => Promise.all(replicas.map((replica) => replica.kill())));

describe('The first start of three replicas at once', () => {
  it('creates the first credentials once, names their file in the log, and stores them readable by their owner only', async () => {
    const files = await credentialFiles();
    expect(files).toHaveLength(1);
    const [file = ''] = files;
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    const credentials = await readCredentials(file);
    expect(Object.keys(credentials)).toEqual(['url', 'username', 'password', 'apiKey']);
    const naming = replicas.filter((replica) => replica.output().includes(file));
    expect(naming.map((replica) => replica.url)).toEqual([credentials.url]);
    const log = replicas.map((replica) => replica.output()).join('');
    for (const secret of [credentials.password, credentials.apiKey]) expect(log).not.toContain(secret);
  });

  it('creates credentials that every replica accepts', async () => {
    const [file = ''] = await credentialFiles();
    const { apiKey, username, password } = await readCredentials(file);
    for (const { url } of replicas) {
      expect((await callerOf(url, apiKey)('GET', '/v1/api-keys')).status).toBe(200);
      expect((await callerOf(url, null)('POST', '/v1/session', { username, password })).status).toBe(200);
    }
  });

  it('runs each migration once', async () => {
    const connection = await createConnection({ uri: database().url });
    const [rows] = await connection.query('SELECT name, COUNT(*) AS times FROM migrations GROUP BY name');
    await connection.end();
    expect(rows).toEqual(expect.arrayContaining([{ name: expect.any(String), times: 1 }]));
    expect(JSON.stringify(rows)).not.toContain('"times":2');
  });
});

describe('A later start', () => {
  it('creates and prints no credentials, and ignores the settings of the first start', async () => {
    const later = await start('later', { SPOOL_ADMIN_PASSWORD: 'another password' });
    expect(later.output()).not.toContain('API key');
    expect(await later.stop()).toBe(0);
    expect(await credentialFiles()).toHaveLength(1);
  });

  it('at another address updates the file when the previous address does not respond', async () => {
    const [file = ''] = await credentialFiles();
    const written = await readCredentials(file);
    await startAndStop(path.dirname(file));
    expect(await readCredentials(file)).toEqual(written);

    await Promise.all(replicas.map((replica) => replica.kill()));
    const url = await startAndStop(path.dirname(file));
    expect(await readCredentials(file)).toEqual({ ...written, url });
  });

  it('does not change the file of another installation', async () => {
    const [file = ''] = await credentialFiles();
    const foreign = { ...(await readCredentials(file)), apiKey: `spool_foreign_${'0'.repeat(64)}` };
    await writeFile(file, JSON.stringify(foreign));
    await startAndStop(path.dirname(file));
    expect(await readCredentials(file)).toEqual(foreign);
  });
});

describe('A first start', () => {
  const empty = forAllTests(createTestDatabase, (created) => created.drop());

  it('names the data directory that it cannot use', async () => {
    const file = path.join(folder(), 'no-folder');
    await writeFile(file, '');
    await expect(startAndStop(file, empty().url)).rejects.toThrow(/no-folder.* SPOOL_DATA_DIR/);
  });

  it.each(['$CONSOLE_SECRET', '$(CONSOLE_SECRET)'])('refuses the password %s', async (password) => {
    const attempt = start('unexpanded', { SPOOL_ADMIN_PASSWORD: password }, empty().url);
    await expect(attempt).rejects.toThrow(/SPOOL_ADMIN_PASSWORD .*nothing has expanded/);
  });

  it('takes such a password if it is quoted, and later starts need no quotes', async () => {
    const own = await createTestDatabase();
    const password = '$ECRET_WORD';
    try {
      for (const SPOOL_QUOTED_SETTINGS of ['SPOOL_ADMIN_PASSWORD', '']) {
        const replica = await start(
          'quoted',
          { SPOOL_ADMIN_PASSWORD: password, SPOOL_QUOTED_SETTINGS },
          own.url,
        );
        const session = await callerOf(replica.url, null)('POST', '/v1/session', {
          username: 'admin',
          password,
        });
        await replica.kill();
        expect(session.status).toBe(200);
      }
    } finally {
      await own.drop();
    }
  });

  it('follows one that failed, uses given credentials, prints neither, and warns of a weak password', async () => {
    const [password, apiKey] = ['Password1', `spool_ours_${'k'.repeat(40)}`];
    const settings = { SPOOL_ADMIN_PASSWORD: password, SPOOL_API_KEY: apiKey, SPOOL_LOG_LEVEL: 'warn' };
    const replica = await start('given', settings, empty().url);
    expect((await callerOf(replica.url, apiKey)('GET', '/v1/api-keys')).status).toBe(200);
    expect(
      (await callerOf(replica.url, null)('POST', '/v1/session', { username: 'admin', password })).status,
    ).toBe(200);
    await replica.kill();

    const output = replica.output();
    expect(output).toMatch(/This is the first start\..*first-credentials\.json/);
    expect(output).toMatch(/"level":"warn".*SPOOL_ADMIN_PASSWORD.*most common passwords/);
    for (const secret of [password, apiKey]) expect(output).not.toContain(secret);
  });
});

describe('A start that fails', () => {
  it('names every invalid setting', async () => {
    const attempt = start('wrong', { SPOOL_LOG_LEVEL: 'loud', SPOOL_PUBLIC_URL: 'nowhere' });
    await expect(attempt).rejects.toThrow(/SPOOL_PUBLIC_URL[^]*SPOOL_LOG_LEVEL/);
  });

  it('ends at once when the database rejects it', async () => {
    const absent = new URL('/spool_that_is_not_there', database().url);
    await expect(start('rejected', {}, absent.href)).rejects.toThrow('spool_that_is_not_there');
  });
});
