// @nightly It waits for real timeouts.
// @builds @spool/api
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';
import { findFreePort, shortLivedNodeOptions } from '@spool/test-bed/replica.js';
import { startResettingProxy } from '@spool/test-bed/support/database-faults.js';
import { setUpFolder, until } from '@spool/test-bed/support/eventually.js';
import { adminPassword, createTestDatabase, forAllTests, freshName } from '@spool/test-bed/support/spool.js';
import { generateApiKey, writeApiKey } from '../../src/shared/credentials.js';

const folder = setUpFolder();
const database = forAllTests(createTestDatabase, (created) => created.drop());

const settingsFor = (databaseUrl: string): Record<string, string> => ({
  DATABASE_URL: databaseUrl,
  SPOOL_DATA_DIR: path.join(folder(), freshName('data')),
  SPOOL_LOG_LEVEL: 'silent',
});

const waitLines = (output: string): string[] =>
  output.split('\n').filter((line) => line.includes('Waiting up to'));

const builtService = fileURLToPath(new URL('../../dist/main.js', import.meta.url));

/** A service in a process of its own, whose start a test watches. */
interface RunningService {
  output(): string;
  errors(): string;
  /** The exit code. */
  readonly ended: Promise<number | null>;
  kill(): Promise<void>;
}

const runService = (environment: Record<string, string>): RunningService => {
  const child = spawn(process.execPath, [...shortLivedNodeOptions, builtService], {
    env: { PATH: process.env['PATH'], ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  let errors = '';
  child.stdout.on('data', (text: Buffer) => (output += text.toString('utf8')));
  child.stderr.on('data', (text: Buffer) => (errors += text.toString('utf8')));
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  return {
    output: () => output,
    errors: () => errors,
    ended,
    kill: async () => {
      child.kill('SIGKILL');
      await ended;
    },
  };
};

describe('A start', () => {
  it('waits for a database that is not there yet and then resets connections, and reports each in one line', async () => {
    const port = await findFreePort();
    const url = new URL(database().url);
    url.port = String(port);
    const service = runService({
      ...settingsFor(url.href),
      PORT: String(await findFreePort()),
      SPOOL_LOG_LEVEL: 'warn',
    });
    await until('the first wait', () => waitLines(service.output()).length > 0);
    const proxy = await startResettingProxy(database().url, (connection) => connection <= 2, port);
    await until('the service', () => service.output().includes('Spool is ready at'));
    expect(waitLines(service.output())).toEqual([
      expect.stringContaining(`connect ECONNREFUSED 127.0.0.1:${port}`),
      expect.stringMatching(/ECONNRESET|closed the connection/),
    ]);
    await service.kill();
    proxy.close();
  });

  it('refuses a database that stays away, and a port that is taken, in one line each', async () => {
    const taken = createServer().listen(0, '127.0.0.1');
    await once(taken, 'listening');
    const address = taken.address();
    const port = typeof address === 'object' ? String(address?.port) : '';
    const nowhere = new URL(database().url);
    nowhere.port = String(await findFreePort());
    const settings = { ...settingsFor(nowhere.href), SPOOL_DATABASE_WAIT_MS: '300' };
    const cases: readonly (readonly [Record<string, string>, RegExp])[] = [
      [
        settings,
        /^Spool cannot start\. The database of DATABASE_URL cannot be used: connect ECONNREFUSED .+\n$/,
      ],
      [
        {
          ...settingsFor(database().url),
          PORT: port,
          SPOOL_API_KEY: writeApiKey(generateApiKey()),
          SPOOL_ADMIN_PASSWORD: adminPassword,
        },
        /^Spool cannot start\. It cannot listen: listen EADDRINUSE.+\. Set HOST and PORT .+\n$/,
      ],
    ];
    for (const [environment, text] of cases) {
      const service = runService(environment);
      expect(await service.ended).toBe(1);
      expect(service.errors()).toMatch(text);
    }
    taken.close();
  });
});
