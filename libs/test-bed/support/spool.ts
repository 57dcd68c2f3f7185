import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll } from '@jest/globals';
import { type Call, callerOf } from '@spool/test-bed/caller.js';
import { encryptionFor } from '@spool/test-bed/replica.js';
import { createConnection } from 'mysql2/promise';
import { generateApiKey, writeApiKey } from '@spool/api/shared/credentials.js';
import { type Config, readConfig } from '@spool/api/config/config.js';
import { createApplication, type SpoolApplication } from '@spool/api/create-application.js';
import { Database, UrgentDatabase } from '@spool/api/database/database.js';
import { createMigratedTables } from './migrated-tables.js';
import { recordStatements, withoutRecording } from './statement-recorder.js';

let used = 0;

/** A unique name, so that tests of one installation are independent. */
export const freshName = (what: string): string => {
  used += 1;
  return `${what}-${used}`;
};

/** Starts a thing before the tests of a file and ends it after them; returns its getter. */
export const forAllTests = <Thing>(
  start: () => Promise<Thing>,
  end: (thing: Thing) => Promise<void>,
): (() => Thing) => {
  let started: { readonly thing: Thing } | undefined;
  beforeAll(async () => {
    started = { thing: await start() };
  });
  afterAll(async () => {
    if (started !== undefined) await end(started.thing);
    // A worker keeps the modules of all its files.
    started = undefined;
  });
  return () => {
    if (started === undefined) throw new Error('It exists only while the tests run.');
    return started.thing;
  };
};

/** A new, empty database on the test server. */
export interface TestDatabase {
  readonly url: string;
  drop(): Promise<void>;
}

const serverUrl = (): URL => {
  const text = process.env['SPOOL_TEST_DATABASE_URL'];
  if (text === undefined || text === '') {
    throw new Error('Set SPOOL_TEST_DATABASE_URL, such as mysql://root@127.0.0.1:3306/ (npm test does it).');
  }
  return new URL(text);
};

const run = async (server: URL, statement: string): Promise<void> => {
  const connection = await createConnection({ uri: server.href });
  try {
    await connection.query(statement);
  } finally {
    await connection.end();
  }
};

/** Creates a database of a random name under `SPOOL_TEST_DATABASE_URL`. */
export const createTestDatabase = async (): Promise<TestDatabase> => {
  const server = serverUrl();
  server.pathname = '/';
  const name = `spool_test_${randomBytes(6).toString('hex')}`;
  await run(server, `CREATE DATABASE ${name} CHARACTER SET utf8mb4`);
  const url = new URL(server);
  url.pathname = `/${name}`;
  return { url: url.href, drop: () => run(server, `DROP DATABASE IF EXISTS ${name}`) };
};

/** Creates a database for a test that is not about the migrations. On OceanBase, they begin with a baseline anyway. */
export const createMigratedDatabase = async (): Promise<TestDatabase> => {
  const database = await createTestDatabase();
  if (!isOceanBase()) await createMigratedTables(database.url);
  return database;
};

/** The password of the operator `admin` in tests. */
export const adminPassword = 'correct horse battery';

/** The options of a test installation. */
interface TestSpoolOptions {
  /** Environment variables. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** One replica in this process with its own database. */
export interface TestSpool {
  readonly url: string;
  /** A key with every scope on every queue. */
  readonly apiKey: string;
  readonly databaseUrl: string;
  readonly dataDirectory: string;
  readonly config: Config;
  readonly application: SpoolApplication;
  /** The replica's database. */
  readonly database: Database;
  /** Calls with {@link apiKey}. */
  readonly call: Call;
  /** Calls without credentials. */
  readonly callAnonymously: Call;
  /** Calls with another key. */
  callWith(apiKey: string): Call;
  /** Starts another replica in this process over the same database; it ends with this one. */
  startSibling(): Promise<TestSibling>;
  /** This replica's application, and those of its siblings. */
  applications(): SpoolApplication[];
  /** Ends the replica and drops its database. */
  close(): Promise<void>;
}

/** A further replica of an installation. */
export interface TestSibling {
  readonly url: string;
  readonly application: SpoolApplication;
  callWith(apiKey: string): Call;
  readonly call: Call;
  close(): Promise<void>;
}

const anyFreePort = 0;

const configFor = (environment: Readonly<Record<string, string>>): Config => ({
  ...readConfig(environment),
  port: anyFreePort,
});

const startOne = async (config: Config, apiKey: string): Promise<TestSibling> => {
  const application = await createApplication(config);
  recordStatements(application.app.get(Database).dataSource);
  recordStatements(application.app.get(UrgentDatabase).dataSource);
  const url = await application.listen();
  let closing: Promise<void> | undefined;
  return {
    url,
    application,
    callWith: (key) => callerOf(url, key),
    call: callerOf(url, apiKey),
    close: () => (closing ??= application.close()),
  };
};

/** Starts an installation with a new database and a known API key. Close it in `afterAll`. */
export const startSpool = async (options: TestSpoolOptions = {}): Promise<TestSpool> => {
  const testDatabase = await createMigratedDatabase();
  const dataDirectory = await mkdtemp(path.join(tmpdir(), 'spool-test-'));
  const apiKey = writeApiKey(generateApiKey());
  const config = configFor({
    DATABASE_URL: testDatabase.url,
    SPOOL_DATA_DIR: dataDirectory,
    SPOOL_API_KEY: apiKey,
    SPOOL_ADMIN_PASSWORD: adminPassword,
    SPOOL_LOG_LEVEL: 'error',
    // Tests move the times of leases into the past, and stop the job that tells an idle replica from an outage.
    SPOOL_LEASE_GRACE_MS: '0',
    ...encryptionFor(options.environment),
    ...options.environment,
  });
  const first = await startOne(config, apiKey);
  const siblings: TestSibling[] = [];
  return {
    ...first,
    apiKey,
    config,
    dataDirectory,
    databaseUrl: testDatabase.url,
    database: withoutRecording(first.application.app.get(Database)),
    callAnonymously: callerOf(first.url, null),
    startSibling: async () => {
      const sibling = await startOne(config, apiKey);
      siblings.push(sibling);
      return sibling;
    },
    applications: () => [first, ...siblings].map(({ application }) => application),
    close: async () => {
      await Promise.all([first, ...siblings].map((replica) => replica.close()));
      await testDatabase.drop();
      await rm(dataDirectory, { recursive: true, force: true });
    },
  };
};

/** The options of an installation that the tests of a file share. */
export interface SpoolStageOptions extends TestSpoolOptions {
  /** Runs after all tests. */
  readonly atEnd?: (spool: TestSpool) => Promise<void>;
}

const lateCall =
  (call: () => Call): Call =>
  (method, address, body, headers) =>
    call()(method, address, body, headers);

/** One installation for all tests of a file. Its members except the calls exist only while they run. */
export const setUpSpool = ({ atEnd, ...options }: SpoolStageOptions = {}): TestSpool => {
  const there = forAllTests(
    () => startSpool(options),
    async (spool) => {
      await atEnd?.(spool);
      await spool.close();
    },
  );
  return {
    applications: () => there().applications(),
    get url() {
      return there().url;
    },
    get apiKey() {
      return there().apiKey;
    },
    get databaseUrl() {
      return there().databaseUrl;
    },
    get dataDirectory() {
      return there().dataDirectory;
    },
    get config() {
      return there().config;
    },
    get application() {
      return there().application;
    },
    get database() {
      return there().database;
    },
    call: lateCall(() => there().call),
    callAnonymously: lateCall(() => there().callAnonymously),
    callWith: (apiKey) => there().callWith(apiKey),
    startSibling: () => there().startSibling(),
    close: () => there().close(),
  };
};

/** A second replica of an installation, for all tests of a file; it ends with the first. */
export const setUpSibling = (spool: TestSpool): TestSibling => {
  const there = forAllTests(
    () => spool.startSibling(),
    () => Promise.resolve(),
  );
  return {
    get url() {
      return there().url;
    },
    get application() {
      return there().application;
    },
    call: lateCall(() => there().call),
    callWith: (apiKey) => there().callWith(apiKey),
    close: () => there().close(),
  };
};

export const isOceanBase = (): boolean => process.env['SPOOL_TEST_SERVER'] === 'oceanbase';
