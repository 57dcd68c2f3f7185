// @builds @spool/api
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, jest } from '@jest/globals';
import { type Call, callerOf } from '@spool/test-bed/caller.js';
import { StatementProxy } from '@spool/test-bed/database-proxies.js';
import { haproxyConfiguration, startHaproxy } from '@spool/test-bed/haproxy.js';
import {
  findFreePort,
  programOf,
  type Replica,
  type ReplicaOptions,
  shortLivedNodeOptions,
  startReplica,
} from '@spool/test-bed/replica.js';
import { StoredApiKeys } from '@spool/api/http/stored-api-keys.js';
import { generateApiKey, writeApiKey } from '@spool/api/shared/credentials.js';
import { createApplication, type SpoolApplication } from '@spool/api/create-application.js';
import { connectDataSource } from '@spool/api/database/data-source.js';
import { Database } from '@spool/api/database/database.js';
import { stopJobs } from './jobs.js';
import { until } from './eventually.js';
import type { TestSpool } from './spool.js';
import { TaskCalls } from './task-calls.js';

/** The database and settings of a group of replicas. */
export type ReplicaGroupOptions = Pick<ReplicaOptions, 'databaseUrl' | 'environment' | 'nodeOptions'>;

/** Replicas of one installation, each in its own process. */
export class ReplicaGroup {
  /** A key with every scope on every queue. */
  readonly apiKey = writeApiKey(generateApiKey());
  private readonly running: Replica[] = [];
  private database: Database | null = null;

  private constructor(
    private readonly options: ReplicaGroupOptions,
    private readonly dataDirectory: string,
  ) {}

  static async make(options: ReplicaGroupOptions): Promise<ReplicaGroup> {
    return new ReplicaGroup(options, await mkdtemp(path.join(tmpdir(), 'spool-group-')));
  }

  get replicas(): readonly Replica[] {
    return this.running;
  }

  /** The calls on each running replica. */
  get calls(): readonly TaskCalls[] {
    return this.running.map(({ call }) => new TaskCalls(call));
  }

  /** The calls on the first running replica. */
  get first(): TaskCalls {
    const [calls] = this.calls;
    if (calls === undefined) throw new Error('No replica runs.');
    return calls;
  }

  /** Starts replicas concurrently. */
  async start(count: number): Promise<readonly Replica[]> {
    const started = await Promise.all(Array.from({ length: count }, () => this.startOne()));
    this.running.push(...started);
    return started;
  }

  /** Starts an ended replica again, at its port. */
  async restart(index: number): Promise<Replica> {
    const ended = this.running[index];
    if (ended === undefined) throw new Error(`There was no replica ${index}.`);
    await ended.ended();
    const started = await this.startOne(ended.port);
    this.running[index] = started;
    return started;
  }

  private startOne(port?: number): Promise<Replica> {
    const { environment } = this.options;
    return startReplica({
      ...this.options,
      dataDirectory: this.dataDirectory,
      apiKey: this.apiKey,
      environment: { SPOOL_API_KEY: this.apiKey, ...environment },
      ...(port === undefined ? {} : { port }),
    });
  }

  /** Connects the test to the database. */
  async connect(): Promise<Database> {
    this.database ??= new Database(await connectDataSource({ url: this.options.databaseUrl, poolSize: 3 }));
    return this.database;
  }

  /** Ends every replica with SIGKILL. */
  async kill(): Promise<void> {
    await Promise.all(this.running.splice(0).map((replica) => replica.kill()));
  }

  /** Ends every replica and disconnects. */
  async close(): Promise<void> {
    await this.kill();
    await this.database?.dataSource.destroy();
    await rm(this.dataDirectory, { recursive: true, force: true });
  }
}

/** Returns a function that starts a replica of an installation as a process. The processes end after each test. */
export const setUpProcesses = (spool: TestSpool) => {
  const started: Replica[] = [];
  afterEach(() => Promise.all(started.splice(0).map((replica) => replica.kill())));
  return async (options: Pick<ReplicaOptions, 'environment' | 'port'> = {}): Promise<Replica> => {
    const { databaseUrl, dataDirectory, apiKey } = spool;
    const replica = await startReplica({ databaseUrl, dataDirectory, apiKey, ...options });
    started.push(replica);
    return replica;
  };
};

/** A replica whose connections to the database can be cut. */
export interface FaultyReplica {
  readonly url: string;
  readonly application: SpoolApplication;
  readonly call: Call;
  readonly proxy: StatementProxy;
  close(): Promise<void>;
}

/** Starts another replica behind a proxy. Only calls begin transactions. Close it before the installation. */
export const startFaultyReplica = async (spool: TestSpool): Promise<FaultyReplica> => {
  const proxy = await StatementProxy.start(spool.databaseUrl);
  const application = await createApplication({ ...spool.config, databaseUrl: proxy.url });
  await stopJobs(application);
  jest.spyOn(application.app.get(StoredApiKeys), 'noteUse').mockImplementation(() => undefined);
  const url = await application.listen();
  return {
    url,
    application,
    call: callerOf(url, spool.apiKey),
    proxy,
    close: async () => {
      await application.close();
      proxy.close();
    },
  };
};

/** A HAProxy before three replicas. */
export interface ReplicaProxy {
  readonly url: string;
  /** Waits until the proxy has this state for the replica with this index. */
  untilReplica(index: number, state: 'UP' | 'DOWN'): Promise<true>;
  close(): Promise<void>;
}

const localAddress = (port: number): string => `127.0.0.1:${port}`;

const readState = async (statusUrl: string, index: number): Promise<string | undefined> => {
  const upstream = await fetch(`${statusUrl}/;csv`).catch(() => null);
  const [head = '', ...lines] = (await upstream?.text())?.split('\n') ?? [];
  const line = lines.find((text) => text.startsWith(`replicas,spool-${index + 1},`));
  return line?.split(',')[head.split(',').indexOf('status')];
};

/** Starts HAProxy with docker/haproxy.cfg for replicas at these ports, and waits until all are up. */
export const startHaproxyBefore = async (replicaPorts: readonly number[]): Promise<ReplicaProxy> => {
  const ports = { spool: await findFreePort(), status: await findFreePort() };
  const haproxy = await startHaproxy(
    await haproxyConfiguration('haproxy.cfg', [
      ['bind :8080', `bind ${localAddress(ports.spool)}`],
      ['bind 127.0.0.1:8404', `bind ${localAddress(ports.status)}`],
      ...replicaPorts.map((port, index) => [` spool-${index + 1}:3000`, ` ${localAddress(port)}`] as const),
    ]),
  );
  const untilReplica = (index: number, wanted: 'UP' | 'DOWN'): Promise<true> =>
    until(`the proxy to find replica ${index} ${wanted}`, async () => {
      haproxy.requireAlive();
      const state = await readState(`http://${localAddress(ports.status)}`, index);
      return state?.split(' ')[0] === wanted;
    });
  for (const index of replicaPorts.keys()) await untilReplica(index, 'UP');
  return { url: `http://${localAddress(ports.spool)}`, untilReplica, close: () => haproxy.close() };
};

/** Runs a built program of the API, such as `migrate`; returns its exit code and output. */
export const runProgram = async (
  name: string,
  options: readonly string[],
  databaseUrl: string,
  environment: Readonly<Record<string, string>> = {},
): Promise<{ code: unknown; lines: string[] }> => {
  const child = spawn(process.execPath, [...shortLivedNodeOptions, programOf(name), ...options], {
    env: { DATABASE_URL: databaseUrl, ...environment },
  });
  let text = '';
  child.stdout.on('data', (chunk: Buffer) => (text += chunk.toString('utf8')));
  child.stderr.on('data', (chunk: Buffer) => (text += chunk.toString('utf8')));
  const [code]: unknown[] = await once(child, 'close');
  return { code, lines: text.trim().split('\n') };
};
