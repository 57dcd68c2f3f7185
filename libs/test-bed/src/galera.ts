import { type ChildProcess, execFile, spawn } from 'node:child_process';
import {
  chownSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { chmod, mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { createConnection } from 'mysql2/promise';
import type { Haproxy } from './haproxy.js';
import { findPackageFile, findProgram } from './machine.js';
import { findFreePort } from './replica.js';
import { startWriterProxy } from './writer-proxy.js';

const galeraPackages = ['mariadb-server-core', 'mariadb-client-core', 'mariadb-server', 'galera-4', 'rsync'];

/** The programs and libraries that a cluster node needs. */
interface GaleraPrograms {
  /** The path of mariadbd. */
  readonly server: string;
  /** The path of mariadb-install-db. */
  readonly installer: string;
  /** The path of libgalera_smm.so. */
  readonly provider: string;
  /** Options that point an unpacked server to its files; empty for an installed one. */
  readonly serverOptions: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
}

/** Finds the installed programs, or unpacks Debian's packages. Throws an error that says what to install. */
export const findGaleraPrograms = async (): Promise<GaleraPrograms> => {
  const mariadbd = await findProgram({ name: 'mariadbd', packages: galeraPackages });
  const installer = await findProgram({ name: 'mariadb-install-db', packages: galeraPackages });
  // The server starts this script by name for a state transfer.
  const transfer = await findProgram({ name: 'wsrep_sst_rsync', packages: galeraPackages });
  const provider = await findPackageFile({
    file: 'usr/lib/galera/libgalera_smm.so',
    packages: galeraPackages,
  });
  const folders = [path.dirname(transfer.path), path.dirname(mariadbd.path), process.env['PATH'] ?? ''];
  return {
    server: mariadbd.path,
    installer: installer.path,
    provider: provider.path,
    serverOptions: mariadbd.root === undefined ? [] : [`--basedir=${path.join(mariadbd.root, 'usr')}`],
    // An unpacked rsync needs its libraries also where the server is installed.
    environment: { ...mariadbd.environment, ...transfer.environment, PATH: folders.join(path.delimiter) },
  };
};

const run = promisify(execFile);

/** The ports of a node: clients, group communication, and the two kinds of state transfer. */
interface NodePorts {
  readonly sql: number;
  readonly group: number;
  readonly incremental: number;
  readonly snapshot: number;
}

/** A node's name, data directory, ports and group. */
interface NodeOptions {
  readonly name: string;
  readonly directory: string;
  readonly ports: NodePorts;
  /** The group ports of all nodes. */
  readonly members: readonly number[];
}

const startTimeoutMs = 90_000;
const pollMs = 100;
const queryTimeoutMs = 1_000;
/** The node finishes running transactions first. */
const desyncTimeoutMs = 30_000;
const addressOf = (port: number): string => `127.0.0.1:${port}`;

/** The settings that docs/running/failover.md#galera requires, and small buffers. */
const settings = [
  '--binlog-format=ROW',
  '--default-storage-engine=InnoDB',
  '--innodb-autoinc-lock-mode=2',
  '--innodb-flush-log-at-trx-commit=1',
  '--innodb-buffer-pool-size=128M',
  '--max-connections=300',
  '--max-allowed-packet=64M',
  '--character-set-server=utf8mb4',
  '--skip-name-resolve',
];

/** Under root, rsync hands files over to nobody, so the whole node runs as nobody. */
const nobody = 65_534;
const isRoot = process.getuid?.() === 0;

/** Creates a directory that the node may write to. */
const makeNodeFolder = (folder: string): void => {
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  if (isRoot) chownSync(folder, nobody, nobody);
};

/** The user and group of a node's processes. */
const nodeIdentity = isRoot ? { uid: nobody, gid: nobody } : {};

/** One node of a Galera cluster on this machine. */
class GaleraNode {
  private child: ChildProcess | null = null;
  private readonly log: string;

  constructor(
    readonly options: NodeOptions,
    private readonly programs: GaleraPrograms,
  ) {
    this.log = path.join(options.directory, 'node.log');
    makeNodeFolder(options.directory);
    makeNodeFolder(this.dataDirectory);
  }

  get dataDirectory(): string {
    return path.join(this.options.directory, 'data');
  }

  get isRunning(): boolean {
    return this.child !== null && this.child.exitCode === null && this.child.signalCode === null;
  }

  /** Starts the first node of a new cluster and runs these statements on it. */
  async bootstrap(statements: readonly string[]): Promise<void> {
    const installOptions = [
      '--auth-root-authentication-method=normal',
      '--skip-test-db',
      '--skip-name-resolve',
    ];
    const { installer, serverOptions } = this.programs;
    await run(
      installer,
      ['--no-defaults', ...serverOptions, `--datadir=${this.dataDirectory}`, ...installOptions],
      {
        env: this.environment(),
        ...nodeIdentity,
      },
    );
    const file = path.join(this.options.directory, 'bootstrap.sql');
    writeFileSync(file, statements.map((statement) => `${statement};\n`).join(''), { mode: 0o644 });
    await this.launch(['--wsrep-new-cluster', `--init-file=${file}`]);
  }

  /** Joins the cluster, for the first time or again after a stop. */
  async join(): Promise<void> {
    const position = await this.recoverPosition();
    await this.launch(position === null ? [] : [`--wsrep-start-position=${position}`]);
  }

  /** Sends a signal: SIGSTOP stalls the node, SIGCONT resumes it. */
  signal(name: NodeJS.Signals): void {
    this.child?.kill(name);
  }

  /** Ends the node with SIGKILL. */
  async kill(): Promise<void> {
    const { child } = this;
    if (child === null || !this.isRunning) return;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGKILL');
    await ended;
  }

  /** Waits until the node is synced. Throws with the end of its log if it ends or takes too long. */
  async untilSynced(): Promise<void> {
    const deadlineMs = performance.now() + startTimeoutMs;
    while ((await this.status('wsrep_local_state_comment')) !== 'Synced') {
      if (!this.isRunning || performance.now() > deadlineMs)
        throw new Error(`${this.options.name} did not join:\n${this.lastLines()}`);
      await pause(pollMs);
    }
  }

  /** The value of a status variable; null while the node does not respond. */
  async status(name: string): Promise<string | null> {
    try {
      const rows = await this.query(`SHOW STATUS LIKE '${name}'`, queryTimeoutMs);
      return /"Value":"(\w+)"/.exec(JSON.stringify(rows))?.[1] ?? null;
    } catch {
      return null;
    }
  }

  /** Marks a live node as desynced, so that the proxy selects another writer, or ends that. */
  async setDesynced(isDesynced: boolean): Promise<void> {
    try {
      await this.query(`SET GLOBAL wsrep_desync = ${isDesynced ? 'ON' : 'OFF'}`, desyncTimeoutMs);
    } catch (error) {
      throw new Error(`${this.options.name} did not change wsrep_desync:\n${this.lastLines()}`, {
        cause: error,
      });
    }
  }

  private async query(sql: string, timeout: number): Promise<unknown> {
    const uri = `mysql://root@${addressOf(this.options.ports.sql)}`;
    const connection = await createConnection({ uri, connectTimeout: timeout });
    try {
      const [rows] = await connection.query({ sql, timeout });
      return rows;
    } finally {
      connection.destroy();
    }
  }

  private async launch(options: readonly string[]): Promise<void> {
    const log = openSync(this.log, 'a', 0o644);
    if (isRoot) chownSync(this.log, nobody, nobody);
    this.child = spawn(this.programs.server, [...this.commandLine(), ...options], {
      env: this.environment(),
      stdio: ['ignore', log, log],
      ...nodeIdentity,
    });
    closeSync(log);
    await this.untilSynced();
  }

  /** The position of a killed node, from which it gets an incremental transfer; null for a new node. */
  private async recoverPosition(): Promise<string | null> {
    const log = path.join(this.options.directory, 'recovery.log');
    rmSync(log, { force: true });
    if (!existsSync(path.join(this.dataDirectory, 'ibdata1'))) return null;
    const options = [...this.commandLine(), '--wsrep-recover', `--log-error=${log}`];
    const child = spawn(this.programs.server, options, {
      env: this.environment(),
      stdio: 'ignore',
      ...nodeIdentity,
    });
    await new Promise((resolve) => child.once('exit', resolve));
    return /Recovered position:\s*(\S+)/.exec(readFileSync(log, 'utf8'))?.[1] ?? null;
  }

  private commandLine(): string[] {
    const { name, ports, members, directory } = this.options;
    const provider = {
      base_port: ports.group,
      'gmcast.listen_addr': `tcp://${addressOf(ports.group)}`,
      'ist.recv_addr': addressOf(ports.incremental),
      'gcache.size': '64M',
    };
    return [
      '--no-defaults',
      ...this.programs.serverOptions,
      `--datadir=${this.dataDirectory}`,
      `--socket=${path.join(directory, 's')}`,
      `--pid-file=${path.join(directory, 'node.pid')}`,
      `--port=${ports.sql}`,
      '--bind-address=127.0.0.1',
      ...settings,
      '--wsrep-on=ON',
      `--wsrep-provider=${this.programs.provider}`,
      `--wsrep-provider-options=${Object.entries(provider)
        .map(([key, value]) => `${key}=${value}`)
        .join(';')}`,
      '--wsrep-cluster-name=spool',
      `--wsrep-node-name=${name}`,
      `--wsrep-node-address=${addressOf(ports.group)}`,
      `--wsrep-node-incoming-address=${addressOf(ports.sql)}`,
      '--wsrep-sst-method=rsync',
      `--wsrep-sst-receive-address=${addressOf(ports.snapshot)}`,
      `--wsrep-cluster-address=gcomm://${members.map(addressOf).join(',')}`,
    ];
  }

  /** The user of the node may have no access to the temporary directory of the run. */
  private environment(): NodeJS.ProcessEnv {
    return { ...this.programs.environment, TMPDIR: this.options.directory };
  }

  private lastLines(): string {
    return readFileSync(this.log, 'utf8').trim().split('\n').slice(-20).join('\n');
  }
}

const nodeCount = 3;
const moveTimeoutMs = 20_000;

/** Root over TCP, and the account of HAProxy's health check. */
const accounts = [
  "CREATE USER IF NOT EXISTS 'root'@'127.0.0.1' IDENTIFIED BY ''",
  "GRANT ALL PRIVILEGES ON *.* TO 'root'@'127.0.0.1' WITH GRANT OPTION",
  "CREATE USER IF NOT EXISTS 'haproxy'@'127.0.0.1' IDENTIFIED BY ''",
];

const findPorts = async (): Promise<NodePorts> => ({
  sql: await findFreePort(),
  group: await findFreePort(),
  incremental: await findFreePort(),
  snapshot: await findFreePort(),
});

/** Makes these directories searchable by the user of the nodes. */
const makeSearchable = async (...folders: readonly string[]): Promise<void> => {
  for (const folder of folders) {
    const { mode } = await stat(folder);
    if ((mode & 0o001) === 0) await chmod(folder, (mode & 0o7777) | 0o011);
  }
};

/** Three Galera nodes on this machine behind HAProxy, which sends all connections to one of them. */
export class GaleraCluster {
  private constructor(
    private readonly nodes: readonly GaleraNode[],
    private readonly haproxy: Haproxy,
    /** The address of the proxy, to append a database name to. */
    readonly rootUrl: string,
    private readonly directory: string,
  ) {}

  /** Starts the nodes one after another, then the proxy. */
  static async start(): Promise<GaleraCluster> {
    const programs = await findGaleraPrograms();
    const directory = await mkdtemp(path.join(tmpdir(), 'galera-'));
    await makeSearchable(tmpdir(), directory);
    const ports = await Promise.all(Array.from({ length: nodeCount }, findPorts));
    const members = ports.map(({ group }) => group);
    const nodes = ports.map((own, index) => {
      const name = `node-${index + 1}`;
      return new GaleraNode({ name, directory: path.join(directory, name), ports: own, members }, programs);
    });
    const [first, ...others] = nodes;
    if (first === undefined) throw new Error('A cluster has at least one node.');
    try {
      await first.bootstrap(accounts);
      for (const node of others) await node.join();
      const { haproxy, rootUrl } = await startWriterProxy(
        'galera',
        ports.map(({ sql }) => sql),
      );
      return new GaleraCluster(nodes, haproxy, rootUrl, directory);
    } catch (error) {
      await Promise.all(nodes.map((node) => node.kill()));
      throw error;
    }
  }

  /** The address of each node without the proxy, to append a database name to. */
  get nodeUrls(): string[] {
    return this.nodes.map(({ options }) => `mysql://root@${addressOf(options.ports.sql)}/`);
  }

  /** The node that the proxy selects now. */
  async writer(): Promise<GaleraNode> {
    const connection = await createConnection({ uri: this.rootUrl });
    try {
      const [rows] = await connection.query('SELECT @@wsrep_node_name AS name');
      const writer = this.nodes.find(({ options }) => JSON.stringify(rows).includes(`"${options.name}"`));
      if (writer === undefined) throw new Error(`No node is called ${JSON.stringify(rows)}.`);
      return writer;
    } finally {
      connection.destroy();
    }
  }

  /**
   * Waits until all nodes have the same view of the cluster, and are synced. A node that was frozen calls itself synced
   * until it notices its eviction, so its state alone says nothing.
   */
  async untilWhole(): Promise<void> {
    for (const deadlineMs = performance.now() + startTimeoutMs; ; await pause(pollMs)) {
      const views = await Promise.all(this.nodes.map((node) => node.status('wsrep_cluster_conf_id')));
      if (views.every((view) => view !== null && view === views[0])) break;
      if (performance.now() > deadlineMs) throw new Error(`The nodes have different views: ${views.join()}.`);
    }
    for (const node of this.nodes) await node.untilSynced();
  }

  /** Waits until the proxy selects another node than this one. */
  async untilMovedFrom(node: GaleraNode): Promise<void> {
    const deadlineMs = performance.now() + moveTimeoutMs;
    while ((await this.writer().catch(() => node)) === node) {
      if (performance.now() > deadlineMs) throw new Error(`The proxy still selects ${node.options.name}.`);
      await pause(50);
    }
  }

  async close(): Promise<void> {
    await this.haproxy.close();
    await Promise.all(this.nodes.map((node) => node.kill()));
    await rm(this.directory, { recursive: true, force: true });
  }
}
