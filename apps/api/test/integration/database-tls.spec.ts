import { execFile } from 'node:child_process';
import { copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { type Config, readConfig } from '../../src/config/config.js';
import { createApplication, type SpoolApplication } from '../../src/create-application.js';
import { databaseServerOf } from '../../src/database/data-source.js';
import { ConnectionSilent } from '../../src/database/database-error.js';
import { Database, UrgentDatabase } from '../../src/database/database.js';
import { LivenessProbe } from '../../src/database/liveness.js';
import { runProgram } from '../support/replicas.js';
import { adminPassword } from '../support/spool.js';

type Environment = Readonly<Record<string, string>>;

/** A certificate and its private key, as files. */
interface Certificate {
  readonly cert: string;
  readonly key: string;
}

let directory: string;
let authority: Certificate;
let stranger: Certificate;
let served: Certificate;
let database: DatabaseServer;
let application: SpoolApplication;
/** The strictest settings that are valid. */
let strict: Environment;

/** Creates the certificate of a host or a client that an authority signs, or of a new authority. */
const makeCertificate = async (name: string, signer?: Certificate): Promise<Certificate> => {
  const [cert, key] = [path.join(directory, `${name}.pem`), path.join(directory, `${name}.key`)];
  const request = 'req -x509 -days 2 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1'.split(' ');
  const extensions = ['-addext', `subjectAltName=DNS:${name}`, '-addext', 'basicConstraints=CA:FALSE'];
  const signed = signer === undefined ? [] : ['-CA', signer.cert, '-CAkey', signer.key, ...extensions];
  await promisify(execFile)('openssl', [
    ...request,
    ...signed,
    '-subj',
    `/CN=${name}`,
    '-keyout',
    key,
    '-out',
    cert,
  ]);
  return { cert, key };
};

const replaceCertificate = async (old: Certificate, given: Certificate): Promise<void> => {
  await copyFile(given.cert, old.cert);
  await copyFile(given.key, old.key);
};

const urlFor = (user: string): string => {
  const url = new URL(database.url);
  url.hostname = 'localhost';
  url.username = user;
  return url.href;
};

const configOf = (environment: Environment): Config => ({
  ...readConfig({
    DATABASE_URL: urlFor('root'),
    SPOOL_DATA_DIR: directory,
    SPOOL_ADMIN_PASSWORD: adminPassword,
    SPOOL_LOG_LEVEL: 'error',
    ...environment,
  }),
  port: 0,
});

/** Starts the service, reads from the database, and stops it. */
const tryToServe = async <Result>(
  environment: Environment,
  work: (database: Database) => Promise<Result>,
): Promise<Result> => {
  const tried = await createApplication(configOf(environment));
  try {
    return await work(tried.app.get(Database));
  } finally {
    await tried.close();
  }
};

const cipherOf = async ({ dataSource }: Database): Promise<string> => {
  const [row] = await dataSource.query<{ Value: string }[]>("SHOW SESSION STATUS LIKE 'Ssl_cipher'");
  return row?.Value ?? '';
};

const run = async (...statements: string[]): Promise<void> => {
  for (const statement of statements) await application.app.get(Database).dataSource.query(statement);
};

beforeAll(async () => {
  directory = await mkdtemp(path.join(tmpdir(), 'spool-tls-'));
  authority = await makeCertificate('authority');
  stranger = await makeCertificate('stranger');
  served = await makeCertificate('localhost', authority);
  database = await DatabaseServer.start(undefined, directory, [
    `--ssl-ca=${authority.cert}`,
    `--ssl-cert=${served.cert}`,
    `--ssl-key=${served.key}`,
    '--require-secure-transport=ON',
  ]);
  strict = { SPOOL_DATABASE_TLS: 'verify-identity', SPOOL_DATABASE_TLS_CA: authority.cert };
  application = await createApplication(configOf(strict));
});

afterAll(async () => {
  await application.close();
  await database.close();
  await rm(directory, { recursive: true, force: true });
});

describe('A database that requires TLS', () => {
  it('is used over both pools', async () => {
    const { app } = application;
    expect(await cipherOf(app.get(Database))).not.toBe('');
    expect(await cipherOf(app.get(UrgentDatabase))).not.toBe('');
  });

  it('is probed for a silent connection', async () => {
    const probe = new LivenessProbe(databaseServerOf(configOf(strict)), { silenceMs: 10, probeMs: 5_000 });
    const [row] = await application.app
      .get(Database)
      .dataSource.query<{ id: number }[]>('SELECT CONNECTION_ID() AS id');
    const response = probe.waitFor(Number(row?.id), new Promise(() => undefined));
    await expect(response).rejects.toThrow(ConnectionSilent);
  });

  it.each([
    ['migrate', ['status']],
    ['migrate', ['up']],
    ['check', []],
    ['reset-admin', ['rescue']],
  ])('is reached by the program %s %j', async (name, options) => {
    const { code, lines } = await runProgram(name, options, urlFor('root'), strict);
    expect([code, lines.join('\n')]).toEqual([0, expect.not.stringContaining('TLS')]);
  });

  it('rejects a start without TLS, with an error that names the setting', async () => {
    // MySQL names the reason; MariaDB only denies access.
    const advice = /takes encrypted connections alone|asks for TLS \(SPOOL_DATABASE_TLS\)/;
    await expect(tryToServe({}, cipherOf)).rejects.toThrow(advice);
    expect((await runProgram('check', [], urlFor('root'))).code).toBe(2);
  });
});

describe('The certificate of the database', () => {
  it('of another authority ends a start and a program that verify it', async () => {
    const wrong = /SPOOL_DATABASE_TLS_CA must hold the authority/;
    const environment = { ...strict, SPOOL_DATABASE_TLS_CA: stranger.cert };
    for (const mode of ['verify-ca', 'verify-identity']) {
      await expect(tryToServe({ ...environment, SPOOL_DATABASE_TLS: mode }, cipherOf)).rejects.toThrow(wrong);
      await expect(tryToServe({ SPOOL_DATABASE_TLS: mode }, cipherOf)).rejects.toThrow(wrong);
    }
    const { code, lines } = await runProgram('migrate', ['up'], urlFor('root'), environment);
    expect([code, lines.join('\n')]).toEqual([2, expect.stringMatching(wrong)]);
  });

  it('is not verified where only encryption is required', async () => {
    expect(await tryToServe({ SPOOL_DATABASE_TLS: 'required' }, cipherOf)).not.toBe('');
  });

  it('for another name ends a start that verifies the name', async () => {
    const right = await makeCertificate('right', authority);
    await replaceCertificate(right, served);
    await replaceCertificate(served, await makeCertificate('database.example', authority));
    const reload = database.kind === 'mariadb' ? 'FLUSH SSL' : 'ALTER INSTANCE RELOAD TLS';
    await run(reload);
    try {
      await expect(tryToServe(strict, cipherOf)).rejects.toThrow(/certificate is for another name/);
      const lenient = { ...strict, SPOOL_DATABASE_TLS: 'verify-ca' };
      expect(await tryToServe(lenient, cipherOf)).not.toBe('');
    } finally {
      await replaceCertificate(served, right);
      await run(reload);
    }
    expect(await tryToServe(strict, cipherOf)).not.toBe('');
  });
});

describe('The certificate of Spool', () => {
  it('is sent to a database that requires one', async () => {
    await run(
      `CREATE USER 'certified'@'127.0.0.1' IDENTIFIED BY '' REQUIRE X509`,
      `GRANT ALL PRIVILEGES ON spool.* TO 'certified'@'127.0.0.1'`,
    );
    const own = await makeCertificate('replica', authority);
    const certified = {
      ...strict,
      DATABASE_URL: urlFor('certified'),
      SPOOL_DATABASE_TLS_CERT: own.cert,
      SPOOL_DATABASE_TLS_KEY: own.key,
    };
    const currentUser = async ({ dataSource }: Database): Promise<unknown> =>
      await dataSource.query('SELECT CURRENT_USER() AS name');
    expect(await tryToServe(certified, currentUser)).toEqual([{ name: 'certified@127.0.0.1' }]);
    const mixed = { ...certified, SPOOL_DATABASE_TLS_KEY: stranger.key };
    expect(() => configOf(mixed)).toThrow('SPOOL_DATABASE_TLS_KEY is not the key of SPOOL_DATABASE_TLS_CERT');
    const anonymous = { ...strict, DATABASE_URL: certified.DATABASE_URL };
    await expect(tryToServe(anonymous, currentUser)).rejects.toThrow('Access denied');
  });
});
