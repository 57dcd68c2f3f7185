import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { connectDataSource } from '@spool/api/database/data-source.js';
import { Database } from '@spool/api/database/database.js';
import { checkConsistency } from '@spool/api/store/consistency/consistency-check.js';
import { StatementProxy } from '@spool/test-bed/database-proxies.js';
import { type Replica, startReplica } from '@spool/test-bed/replica.js';
import { createConnection } from 'mysql2/promise';
import { type Finding, Recorder, setClock } from './history.js';
import path from 'node:path';

/** The numbers of repairs, refused leases and retries of replicas. */
export interface RecoveryCounts {
  readonly repairs: number;
  readonly refusedLeases: number;
  /** Retried transactions, by database error. */
  readonly retries: Readonly<Record<string, number>>;
}

export const noRecoveries: RecoveryCounts = { repairs: 0, refusedLeases: 0, retries: {} };

const line = /^(\w+)(?:\{([^}]*)\})? ([0-9.e+]+)$/;

/** Reads the counts from the metrics of a replica. */
const readRecoveryCounts = (metrics: string): RecoveryCounts => {
  let { repairs, refusedLeases } = noRecoveries;
  const retries: Record<string, number> = {};
  for (const text of metrics.split('\n')) {
    const [, name, labels = '', value = '0'] = line.exec(text) ?? [];
    if (name === 'spool_reconciliation_repairs_total') repairs += Number(value);
    if (name === 'spool_refused_leases_total') refusedLeases += Number(value);
    const trouble = /trouble="([^"]*)"/.exec(labels)?.[1];
    if (name === 'spool_transaction_retries_total' && trouble !== undefined)
      retries[trouble] = (retries[trouble] ?? 0) + Number(value);
  }
  return { repairs, refusedLeases, retries };
};

/** Adds up the counts of several replicas. */
export const sumRecoveryCounts = (all: readonly RecoveryCounts[]): RecoveryCounts => {
  const retries: Record<string, number> = {};
  for (const one of all)
    for (const [trouble, times] of Object.entries(one.retries))
      retries[trouble] = (retries[trouble] ?? 0) + times;
  return {
    repairs: all.reduce((sum, one) => sum + one.repairs, 0),
    refusedLeases: all.reduce((sum, one) => sum + one.refusedLeases, 0),
    retries,
  };
};

/** How to start an installation. */
export interface InstallationOptions {
  readonly replicas?: number;
  /** Whether each replica has its own proxy to the database, which can cut its connections. */
  readonly withProxies?: boolean;
  /** The program to run instead of the built API. */
  readonly program?: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** Additional environment variables of one replica. */
  readonly environmentOf?: (index: number) => Readonly<Record<string, string>>;
  /** The database server to use instead of the one of the stage. */
  readonly rootUrl?: string;
}

/** A replica, which may be stopped and started again. */
interface ReplicaPlace {
  readonly proxy: StatementProxy | null;
  replica: Replica | null;
  /** The counts of its earlier processes. */
  counts: RecoveryCounts[];
}

const newApiKey = (): string =>
  `spool_${randomBytes(6).toString('hex')}_${randomBytes(32).toString('base64url')}`;

const createDatabase = async (rootUrl: string): Promise<string> => {
  const name = `spool_prove_${randomBytes(6).toString('hex')}`;
  const connection = await createConnection({ uri: rootUrl, allowPublicKeyRetrieval: true });
  try {
    await connection.query(`CREATE DATABASE ${name} CHARACTER SET utf8mb4`);
  } finally {
    await connection.end();
  }
  return new URL(name, rootUrl).href;
};

/** Replicas in their own processes over one new database, which can be killed, stalled and cut off. */
export class Installation {
  /** The history of all calls. */
  readonly recorder = new Recorder();
  private readonly apiKey = newApiKey();

  private constructor(
    readonly databaseUrl: string,
    private readonly dataDirectory: string,
    private readonly places: readonly ReplicaPlace[],
    private readonly options: InstallationOptions,
  ) {}

  /** Starts an installation with a new database on a server. */
  static async start(rootUrl: string, options: InstallationOptions = {}): Promise<Installation> {
    setClock();
    const databaseUrl = await createDatabase(rootUrl);
    const places = await Promise.all(
      Array.from({ length: options.replicas ?? 3 }, async (): Promise<ReplicaPlace> => {
        const proxy = options.withProxies === true ? await StatementProxy.start(databaseUrl) : null;
        return { proxy, replica: null, counts: [] };
      }),
    );
    const directory = await mkdtemp(path.join(tmpdir(), 'spool-prove-'));
    const installation = new Installation(databaseUrl, directory, places, options);
    try {
      await Promise.all(places.map((_, index) => installation.startReplica(index)));
    } catch (error) {
      await installation.close();
      throw error;
    }
    return installation;
  }

  /** The log lines of running replicas that match a pattern. */
  logLines(pattern: RegExp): string[] {
    const outputs = this.places.flatMap(({ replica }) => (replica === null ? [] : [replica.output()]));
    return outputs.flatMap((output) => output.split('\n')).filter((text) => pattern.test(text));
  }

  /** The indexes of all replicas, running or not. */
  get indexes(): number[] {
    return this.places.map((_, index) => index);
  }

  get runningIndexes(): number[] {
    return this.indexes.filter((index) => this.urlOf(index) !== null);
  }

  /** The proxies of all replicas. */
  get proxies(): StatementProxy[] {
    return this.indexes.map((index) => this.proxyOf(index));
  }

  /** The headers that authenticate a call. */
  get credentials(): Readonly<Record<string, string>> {
    return { authorization: `Bearer ${this.apiKey}` };
  }

  /** The URL of a replica; null while it is not running. */
  urlOf(index: number): string | null {
    return this.places[index]?.replica?.url ?? null;
  }

  /** The proxy of a replica. Throws without {@link InstallationOptions.withProxies}. */
  proxyOf(index: number): StatementProxy {
    const proxy = this.places[index]?.proxy ?? null;
    if (proxy === null) throw new Error('This installation was started without proxies.');
    return proxy;
  }

  /** Starts a replica at a new address. */
  async startReplica(index: number): Promise<void> {
    const place = this.placeAt(index);
    const { environment, environmentOf } = this.options;
    const program = this.options.program ?? (index === 0 ? process.env['SPOOL_PROVE_BESIDE'] : undefined);
    place.replica = await startReplica({
      nodeOptions: ['--enable-source-maps'],
      databaseUrl: place.proxy?.url ?? this.databaseUrl,
      dataDirectory: this.dataDirectory,
      apiKey: this.apiKey,
      environment: { SPOOL_API_KEY: this.apiKey, ...environment, ...environmentOf?.(index) },
      ...(program === undefined ? {} : { program }),
    });
  }

  /** Reads the counts of a replica and ends it: `kill` with SIGKILL, `stop` with SIGTERM. */
  async killReplica(index: number, how: 'kill' | 'stop' = 'kill'): Promise<void> {
    const place = this.placeAt(index);
    const { replica } = place;
    if (replica === null) return;
    place.counts.push(await this.readCounts(replica));
    place.replica = null;
    await replica[how]();
  }

  /** Stalls a replica (SIGSTOP) or resumes it (SIGCONT). */
  signalReplica(index: number, signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.placeAt(index).replica?.signal(signal);
  }

  /** The counts of all replicas so far. */
  async recoveries(): Promise<RecoveryCounts> {
    const running = this.places.flatMap(({ replica }) => (replica === null ? [] : [replica]));
    const now = await Promise.all(running.map((replica) => this.readCounts(replica)));
    return sumRecoveryCounts([...now, ...this.places.flatMap(({ counts }) => counts)]);
  }

  /** The sum of a metric of a running replica over its labels. */
  async metricOf(index: number, name: string): Promise<number> {
    const { replica } = this.placeAt(index);
    if (replica === null) throw new Error(`Replica ${index + 1} is not running.`);
    const metrics = await this.readMetrics(replica);
    const samples = metrics.split('\n').map((text) => line.exec(text));
    return samples.reduce((sum, sample) => sum + (sample?.[1] === name ? Number(sample[3]) : 0), 0);
  }

  /** Runs the consistency check with the tasks that responses have named. Returns its findings. */
  async audit(): Promise<readonly string[]> {
    const deleted = this.recorder.deletedIds();
    const possiblyDeleted = this.recorder.possiblyDeletedIds();
    const accepted = [...this.recorder.acknowledgedIds()].filter(
      (id) => !possiblyDeleted.has(id) && !deleted.has(id),
    );
    const dataSource = await connectDataSource({ url: this.databaseUrl, poolSize: 1 });
    try {
      const ids = { acceptedIds: accepted.map(String), deletedIds: [...deleted].map(String) };
      return await checkConsistency(new Database(dataSource), ids);
    } finally {
      await dataSource.destroy();
    }
  }

  /** Ends all replicas and proxies. */
  async close(): Promise<void> {
    await Promise.all(this.places.flatMap(({ replica }) => replica?.kill() ?? []));
    for (const { proxy } of this.places) proxy?.close();
    await rm(this.dataDirectory, { recursive: true, force: true });
  }

  private async readCounts(replica: Replica): Promise<RecoveryCounts> {
    return readRecoveryCounts(await this.readMetrics(replica));
  }

  private async readMetrics(replica: Replica): Promise<string> {
    const response = await fetch(`${replica.url}/metrics`, { headers: this.credentials });
    return await response.text();
  }

  private placeAt(index: number): ReplicaPlace {
    const place = this.places[index];
    if (place === undefined) throw new Error(`There is no replica ${index}.`);
    return place;
  }
}

/** Reports unanswered calls, every repair, every refused lease and every inconsistency of the rows as findings. */
export const checkInstallation = async (
  installation: Installation,
): Promise<{ findings: Finding[]; recoveries: RecoveryCounts }> => {
  const recoveries = await installation.recoveries();
  const { repairs, refusedLeases } = recoveries;
  const findings: Finding[] = [];
  const { unexcused } = installation.recorder.unanswered;
  if (unexcused.length > 0)
    findings.push({
      rule: 'unanswered',
      text: `${unexcused.length} calls to healthy replicas got no response in time, the first ${unexcused[0]}`,
    });
  if (repairs > 0) findings.push({ rule: 'repaired', text: `the reconciliation repaired ${repairs} rows` });
  if (refusedLeases > 0)
    findings.push({ rule: 'refused', text: `the lease's key refused a second lease ${refusedLeases} times` });
  for (const text of await installation.audit()) findings.push({ rule: 'audit', text });
  return { findings, recoveries };
};
