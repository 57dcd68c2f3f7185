// @nightly It starts database servers of its own.
import { execFile } from 'node:child_process';
import { copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { runProgram } from '@spool/test-bed/support/replicas.js';
import { adminPassword } from '@spool/test-bed/support/spool.js';
import { type Config, readConfig } from '../../../src/config/config.js';
import { createApplication, type SpoolApplication } from '../../../src/create-application.js';
import {
  databaseServerOf,
  openConnection,
  resetConnection,
  serverOf,
  serverTypeOf,
} from '../../../src/database/data-source.js';
import { ConnectionSilent, errorKindOf } from '../../../src/database/database-error.js';
import { Database, UrgentDatabase, withDatabase } from '../../../src/database/database.js';
import { LivenessProbe } from '../../../src/database/liveness.js';
import { prepareSession } from '../../../src/database/server/settings.js';
import { underMigrationLock } from '../../../src/database/prepare-database.js';
import { Readiness } from '../../../src/features/monitoring/health.controller.js';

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

/** Spool takes this address for another host, although it leads to this machine. */
const onAnotherHost = (url: string): string => url.replace(/@[^@:]+:(\d+)/, '@0.0.0.0:$1');

describe('A database that requires TLS', () => {
  it('is reached without any setting on another host, also by a program', async () => {
    const url = onAnotherHost(urlFor('root'));
    expect(await tryToServe({ DATABASE_URL: url }, cipherOf)).not.toBe('');
    expect((await runProgram('check', [], url)).code).toBe(0);
  });

  it('is used over both pools', async () => {
    const { app } = application;
    expect(await cipherOf(app.get(Database))).not.toBe('');
    expect(await cipherOf(app.get(UrgentDatabase))).not.toBe('');
  });

  it('is probed for a silent connection', async () => {
    const probe = new LivenessProbe(databaseServerOf(configOf(strict)), { silenceMs: 10, probeMs: 5_000 });
    const { dataSource } = application.app.get(Database);
    const runner = dataSource.createQueryRunner();
    const session = await prepareSession((statement) => runner.query(statement), serverTypeOf(dataSource));
    await runner.release();
    const response = probe.waitFor(session, new Promise(() => undefined));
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
    const advice = /accepts only encrypted connections|asks for TLS \(SPOOL_DATABASE_TLS\)/;
    await expect(tryToServe({}, cipherOf)).rejects.toThrow(advice);
    expect((await runProgram('check', [], urlFor('root'))).code).toBe(2);
  });
});

describe('TLS that only DATABASE_URL asks for', () => {
  const withQuery = (query: string): string => `${urlFor('root')}?${query}`;
  const cipherAt = async (environment: Environment): Promise<string> =>
    await withDatabase(databaseServerOf(configOf(environment)), cipherOf);

  it('holds for both pools, the migration lock and the probe', async () => {
    const config = configOf({ DATABASE_URL: withQuery(`sslaccept=strict&sslcert=${authority.cert}`) });
    const tried = await createApplication(config);
    try {
      const pools = [tried.app.get(Database), tried.app.get(UrgentDatabase)];
      for (const pool of pools) expect(await cipherOf(pool)).not.toBe('');
      await underMigrationLock(databaseServerOf(config), async (dataSource) => {
        expect(await cipherOf(new Database(dataSource))).not.toBe('');
      });
      for (const server of [databaseServerOf(config), serverOf(tried.app.get(Database).dataSource)]) {
        const probe = await openConnection(server);
        const [rows] = await probe.query("SHOW SESSION STATUS LIKE 'Ssl_cipher'").finally(() => probe.end());
        expect(rows).toMatchObject([{ Value: expect.stringMatching(/./) }]);
      }
    } finally {
      await tried.close();
    }
  });

  it.each(['ssl-mode=REQUIRED', 'ssl-mode=PREFERRED', 'useSSL=true', 'ssl={"rejectUnauthorized":false}'])(
    'encrypts with %s',
    async (query) => {
      expect(await cipherAt({ DATABASE_URL: withQuery(query) })).not.toBe('');
      expect(await withDatabase({ url: withQuery(query) }, cipherOf)).not.toBe('');
    },
  );

  it.each(['sslaccept=strict', 'tls=true', 'ssl={"rejectUnauthorized":true}', 'ssl=Amazon RDS'])(
    'verifies with %s, also beside a weaker setting',
    async (query) => {
      const environment = { DATABASE_URL: withQuery(query), SPOOL_DATABASE_TLS: 'required' };
      await expect(cipherAt(environment)).rejects.toThrow('must hold the authority');
      expect(await cipherAt({ ...environment, SPOOL_DATABASE_TLS_CA: authority.cert })).not.toBe('');
    },
  );

  it('is verified when a setting names an authority', async () => {
    const environment = {
      DATABASE_URL: withQuery('ssl-mode=REQUIRED'),
      SPOOL_DATABASE_TLS_CA: stranger.cert,
    };
    await expect(cipherAt(environment)).rejects.toThrow('must hold the authority');
  });

  it('holds for a program, which names an unknown parameter', async () => {
    const { code, lines } = await runProgram('check', [], withQuery('ssl-mode=REQUIRED&pool=17'));
    expect(code).toBe(0);
    expect(lines).toContain('DATABASE_URL has the parameter pool, which Spool ignores.');
  });

  it('fails on a server without TLS, unless it is only preferred', async () => {
    const withoutTls = database.kind === 'mariadb' ? '--skip-ssl' : '--tls-version=';
    const plain = await DatabaseServer.start(database.kind, directory, [withoutTls]);
    try {
      const countAborted = () =>
        withDatabase({ url: plain.url }, ({ dataSource }) =>
          dataSource.query("SHOW GLOBAL STATUS LIKE 'Aborted_connects'"),
        );
      const before = await countAborted();
      expect(await cipherAt({ DATABASE_URL: `${plain.url}?ssl-mode=PREFERRED` })).toBe('');
      // The server blocks a host after many handshakes that were given up.
      expect(await cipherAt({ DATABASE_URL: onAnotherHost(plain.url) })).toBe('');
      expect(await countAborted()).toEqual(before);
      const refusal = cipherAt({ DATABASE_URL: `${plain.url}?ssl-mode=REQUIRED` });
      await expect(refusal).rejects.toThrow('It offers no TLS');
    } finally {
      await plain.close();
    }
  });
});

describe('A socket in DATABASE_URL', () => {
  it('is used by every connection, which can be reset', async () => {
    const { dataSource } = application.app.get(Database);
    const [row] = await dataSource.query<{ socket: string }[]>('SELECT @@socket AS socket');
    await run(
      `CREATE USER 'local@shop#east'@'localhost' IDENTIFIED BY '100%#@'`,
      `GRANT ALL PRIVILEGES ON spool.* TO 'local@shop#east'@'localhost'`,
    );
    // The server knows this user only on its socket.
    const url = `mysql://local@shop#east:100%#@@${new URL(database.url).host}/sp%6Fol?socket=${row?.socket}`;
    const users = await tryToServe({ DATABASE_URL: url }, async (used) => {
      const runner = used.dataSource.createQueryRunner();
      resetConnection(await runner.connect());
      await runner.release();
      await (await openConnection(serverOf(used.dataSource))).end();
      return await used.dataSource.query('SELECT CURRENT_USER() AS name');
    });
    expect(users).toEqual([{ name: 'local@shop#east@localhost' }]);
  });

  it('that is missing counts as a server that is down', async () => {
    const url = `${urlFor('root')}?socket=${path.join(directory, 'missing.sock')}`;
    expect(await openConnection({ url }).catch(errorKindOf)).toBe('unreachable');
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

  it('that another authority has replaced is named by the readiness of a running replica', async () => {
    const replica = await createApplication(configOf(strict));
    const right = await makeCertificate('kept', authority);
    await replaceCertificate(right, served);
    await replaceCertificate(served, stranger);
    const reload = database.kind === 'mariadb' ? 'FLUSH SSL' : 'ALTER INSTANCE RELOAD TLS';
    const encrypted = databaseServerOf(configOf({ SPOOL_DATABASE_TLS: 'required' }));
    const reloadCertificate = () => withDatabase(encrypted, ({ dataSource }) => dataSource.query(reload));
    try {
      await reloadCertificate();
      const report = await eventually('a new connection', async () => {
        replica.app.get(LivenessProbe).circuitBreaker.distrustConnections();
        const found = await replica.app.get(Readiness).check();
        return found.status === 'ok' ? null : found;
      });
      expect(report).toEqual({
        status: 'unavailable',
        checks: { database: 'has a certificate that Spool does not trust' },
      });
    } finally {
      await replaceCertificate(served, right);
      await reloadCertificate();
      await replica.close();
    }
  });

  it('for another name ends a start that verifies the name', async () => {
    // The next connections must not get past the check by resuming this TLS session.
    expect(await tryToServe(strict, cipherOf)).not.toBe('');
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
    const inUrl = `${certified.DATABASE_URL}?ssl-cert=${own.cert}&ssl-key=${own.key}`;
    expect(await withDatabase({ url: inUrl }, currentUser)).toEqual([{ name: 'certified@127.0.0.1' }]);
    const mixed = { ...certified, SPOOL_DATABASE_TLS_KEY: stranger.key };
    expect(() => configOf(mixed)).toThrow('SPOOL_DATABASE_TLS_KEY is not the key of SPOOL_DATABASE_TLS_CERT');
    const anonymous = { ...strict, DATABASE_URL: certified.DATABASE_URL };
    await expect(tryToServe(anonymous, currentUser)).rejects.toThrow('Access denied');
  });
});
