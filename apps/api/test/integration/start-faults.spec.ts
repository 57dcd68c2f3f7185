import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { findFreePort, shortLivedNodeOptions } from '@spool/test-bed/replica.js';
import { generateApiKey, writeApiKey } from '../../src/auth/credentials.js';
import { readConfig } from '../../src/config/config.js';
import { createApplication } from '../../src/create-application.js';
import { eventually } from '../support/eventually.js';
import { adminPassword, createTestDatabase, freshName, type TestDatabase } from '../support/spool.js';

let directory: string;
let database: TestDatabase;

beforeAll(async () => {
  directory = await mkdtemp(path.join(tmpdir(), 'spool-start-'));
});

afterAll(() => rm(directory, { recursive: true, force: true }));

beforeEach(async () => {
  database = await createTestDatabase();
});

afterEach(() => database.drop());

/** A proxy to the test server that resets some connections as soon as the client has sent its first statements. */
class ResettingProxy {
  private accepted = 0;
  private readonly sockets = new Set<Socket>();

  private constructor(
    private readonly server: Server,
    private readonly target: URL,
    private readonly isReset: (connection: number) => boolean,
  ) {
    server.on('connection', (socket) => this.relay(socket));
  }

  /** `isReset` decides by the number of a connection, from 1. */
  static async start(
    databaseUrl: string,
    isReset: (connection: number) => boolean,
    port = 0,
  ): Promise<ResettingProxy> {
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    return new ResettingProxy(server, new URL(databaseUrl), isReset);
  }

  get url(): string {
    const address = this.server.address();
    const url = new URL(this.target);
    url.port = String(typeof address === 'object' ? address?.port : '');
    return url.href;
  }

  get connections(): number {
    return this.accepted;
  }

  close(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private relay(client: Socket): void {
    this.accepted += 1;
    const isReset = this.isReset(this.accepted);
    const toServer = connect({ host: this.target.hostname, port: Number(this.target.port) });
    let packets = 0;
    client.on('data', (bytes: Buffer) => {
      packets += 1;
      // The first packet signs in.
      if (isReset && packets > 1) client.resetAndDestroy();
      else toServer.write(bytes);
    });
    toServer.on('data', (bytes: Buffer) => void client.write(bytes));
    for (const [socket, other] of [[client, toServer] as const, [toServer, client] as const]) {
      this.sockets.add(socket);
      socket.on('error', () => undefined);
      socket.once('close', () => other.destroy());
    }
  }
}

const settingsFor = (databaseUrl: string): Record<string, string> => ({
  DATABASE_URL: databaseUrl,
  SPOOL_DATA_DIR: path.join(directory, freshName('data')),
  SPOOL_LOG_LEVEL: 'silent',
});

const startThrough = async (proxy: ResettingProxy): Promise<void> => {
  const application = await createApplication({ ...readConfig(settingsFor(proxy.url)), port: 0 });
  await application.close();
};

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
  it('survives the reset of any one of its connections', async () => {
    const untouched = await ResettingProxy.start(database.url, () => false);
    await startThrough(untouched);
    untouched.close();
    expect(untouched.connections).toBeGreaterThanOrEqual(4);
    for (let reset = 1; reset <= untouched.connections; reset += 1) {
      const proxy = await ResettingProxy.start(database.url, (connection) => connection === reset);
      await startThrough(proxy);
      proxy.close();
      expect(proxy.connections).toBeGreaterThan(reset);
    }
  });

  it('waits for a database that is not there yet and then resets connections, and says each in one line', async () => {
    const port = await findFreePort();
    const url = new URL(database.url);
    url.port = String(port);
    const service = runService({
      ...settingsFor(url.href),
      PORT: String(await findFreePort()),
      SPOOL_LOG_LEVEL: 'warn',
    });
    await eventually('the first wait', () => (waitLines(service.output()).length > 0 ? true : null));
    const proxy = await ResettingProxy.start(database.url, (connection) => connection <= 2, port);
    await eventually('the service', () => (service.output().includes('Spool is ready at') ? true : null));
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
    const nowhere = new URL(database.url);
    nowhere.port = String(await findFreePort());
    const settings = { ...settingsFor(nowhere.href), SPOOL_DATABASE_WAIT_MS: '300' };
    const cases: readonly (readonly [Record<string, string>, RegExp])[] = [
      [
        settings,
        /^Spool cannot start\. The database of DATABASE_URL cannot be used: connect ECONNREFUSED .+\n$/,
      ],
      [
        {
          ...settingsFor(database.url),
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
