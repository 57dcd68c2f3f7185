// @nightly it starts replicas and programs
// @builds @spool/api
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { runProgram } from '@spool/test-bed/support/replicas.js';
import {
  createTestDatabase,
  forAllTests,
  startSpool,
  type TestDatabase,
} from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { commitProbeOf } from '../../../src/database/commit-probe.js';
import { openConnection, serverOf, withPlainConnection } from '../../../src/database/data-source.js';
import { LivenessProbe } from '../../../src/database/liveness.js';
import { SignInStandIn, type StandInOptions } from '@spool/test-bed/support/sign-in-stand-in.js';

const folder = setUpFolder();
const fileOf = (name: string): string => path.join(folder(), name);

const makeCertificate = async (name: string) => {
  const [cert, key] = [fileOf(`${name}.pem`), fileOf(`${name}.key`)];
  const request =
    'req -x509 -days 2 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=localhost';
  await promisify(execFile)('openssl', [...request.split(' '), '-keyout', key, '-out', cert]);
  return { cert: await readFile(cert), key: await readFile(key) };
};
const certificate = forAllTests(
  () => makeCertificate('server'),
  () => Promise.resolve(),
);

let database: TestDatabase;
let standIn: SignInStandIn;
beforeEach(async () => void (database = await createTestDatabase()));
afterEach(async () => {
  standIn.close();
  await database.drop();
});

/** Real tokens are longer than the 255 bytes that the first packet has for a password. */
const issueToken = async (name: string): Promise<void> => {
  standIn.token = `${name}?signature=${'a/%'.repeat(600)}`;
  await writeFile(fileOf('token'), `${standIn.token}\n`);
};

const startStandIn = async (options: StandInOptions) => {
  standIn = await SignInStandIn.start(database.url, options);
  await issueToken('first');
  return { DATABASE_URL: standIn.url, SPOOL_DATABASE_PASSWORD_FILE: fileOf('token') };
};

const optIn = { SPOOL_DATABASE_CLEARTEXT_PLUGIN: 'on' };
const verifying = (name = 'server') => ({
  SPOOL_DATABASE_TLS: 'verify-identity',
  SPOOL_DATABASE_TLS_CA: fileOf(`${name}.pem`),
});

describe('With the cleartext plugin', () => {
  it.each(['verified TLS', 'a socket'])('a replica and its programs sign in over %s', async (way) => {
    const environment = {
      ...optIn,
      ...(way === 'a socket'
        ? await startStandIn({ socketPath: fileOf('socket') })
        : { ...(await startStandIn({ certificate: certificate() })), ...verifying() }),
    };
    const spool = await startSpool({ environment });
    try {
      const here = new TaskCalls(spool.call);
      await here.enqueue(await here.makeQueue());
      await issueToken('second');
      const { dataSource } = spool.database;
      const server = serverOf(dataSource);
      const probe = commitProbeOf(dataSource, new LivenessProbe(server));
      expect(await probe(new AbortController().signal, () => Promise.resolve(true))).toBe('committed');
      expect(await withPlainConnection(server, 5_000, (rows) => rows('SELECT 1'))).toHaveLength(1);
    } finally {
      await spool.close();
    }
    expect(await runProgram('migrate', ['up'], standIn.url, environment)).toMatchObject({ code: 0 });
    expect(await runProgram('check', [], standIn.url, environment)).toMatchObject({ code: 0 });
    expect(
      await runProgram('backup', [fileOf(`backup over ${way}`)], standIn.url, environment),
    ).toMatchObject({ code: 0 });
  });
});

describe('No password leaves the replica', () => {
  it('without the setting, which the start names', async () => {
    const environment = { ...(await startStandIn({ certificate: certificate() })), ...verifying() };
    await expect(startSpool({ environment })).rejects.toThrow('SPOOL_DATABASE_CLEARTEXT_PLUGIN=on');
    expect(standIn.received).toEqual([]);
  });

  it.each(['DISABLED', 'PREFERRED', 'REQUIRED'])('with the TLS mode %s', async (mode) => {
    const environment = { ...(await startStandIn({ certificate: certificate() })), ...optIn };
    const url = `${standIn.url}?ssl-mode=${mode}`;
    await expect(startSpool({ environment: { ...environment, DATABASE_URL: url } })).rejects.toThrow(
      'SPOOL_DATABASE_CLEARTEXT_PLUGIN needs SPOOL_DATABASE_TLS verify-identity',
    );
    await expect(openConnection({ url, password: 'secret', allowsCleartext: true })).rejects.toThrow(
      'clear text',
    );
    expect(standIn.received).toEqual([]);
  });

  it('for a server with another certificate, or without TLS', async () => {
    for (const options of [{ certificate: await makeCertificate('stranger') }, {}]) {
      const environment = { ...(await startStandIn(options)), ...verifying(), ...optIn };
      await expect(startSpool({ environment })).rejects.toThrow('settings of TLS');
      expect(standIn.received).toEqual([]);
      standIn.close();
    }
  });
});
