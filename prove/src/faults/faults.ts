import { setTimeout as pause } from 'node:timers/promises';
import type { NetworkProxy, Throughput } from '@spool/test-bed/database-proxies.js';
import type { DatabaseServer } from '@spool/test-bed/database-server.js';
import type { GaleraCluster } from '@spool/test-bed/galera.js';
import { type Connection, createConnection } from 'mysql2/promise';
import { RecordingClient } from '../traffic/clients.js';
import type { Item } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { randomQueue } from '../traffic/traffic-plan.js';

/** The installation that a fault affects. */
export interface FaultTarget {
  readonly installation: Installation;
  readonly random: Random;
}

/** An installation over one server, with the handles for faults. */
interface FaultContext extends FaultTarget {
  readonly server: DatabaseServer;
  /** The proxy between all replicas and the server. */
  readonly network: NetworkProxy;
}

/** A fault that happens while clients work. */
export interface Fault<Of extends FaultTarget = FaultContext> {
  readonly name: string;
  /** The approximate duration, with the recovery. */
  readonly durationMs: number;
  /** Set if the running replicas must respond to every call meanwhile. */
  readonly stallsNothing?: true;
  /** Causes the fault and ends it. */
  inject(context: Of): Promise<void>;
}

/** Dequeues and hangs up at about the time of the response. Releases the tasks if the response came in time. */
export const dequeueAndHangUp = async (
  { installation, random }: FaultTarget,
  number: number,
): Promise<void> => {
  // The checker knows only the last lost dequeue of a name, and a fault can come twice in a stage.
  const name = `quitter-${number}-${installation.recorder.entries.length}`;
  const client = new RecordingClient(name, installation, random.fork(), random.between(2, 60));
  const claim = { max: 2, waitMs: 0, workerId: client.name, keepaliveTimeoutMs: 1_000 };
  const { response } = await client.dequeue(randomQueue(random), claim);
  const items = (response?.claimed ?? []).map(({ id, token }): Item => ({ verb: 'release', id, token }));
  if (items.length > 0) await client.settle(items);
};

const hangUps = (calls: number, durationMs: number): Fault => ({
  name: `${calls} clients disconnect during a dequeue`,
  stallsNothing: true,
  durationMs,
  inject: async (context) => {
    for (let number = 0; number < calls; number += 1) {
      await dequeueAndHangUp(context, number);
      await pause(context.random.between(10, 60));
    }
  },
});

/** The hang-ups of every run. */
export const fewHangUps = hangUps(25, 2_000);

/** Faults of clients. */
export const clientFaults: readonly Fault[] = [hangUps(60, 4_000)];

const commits = 20;
const betweenCommitsMs = 60;

type Side = 'before' | 'after';

/** Cuts COMMITs of random replicas, before the server receives them or before its response arrives, in turn. */
const cutCommits = async ({ installation, random }: FaultTarget, sides: readonly Side[]): Promise<void> => {
  const { proxies } = installation;
  for (let commit = 0; commit < commits; commit += 1) {
    const side = sides[commit % sides.length] ?? 'after';
    random.pick(proxies)?.arm({ atStatement: 'COMMIT', side, keepsRefusing: false });
    await pause(betweenCommitsMs);
  }
  for (const proxy of proxies) await proxy.heal();
};

const slowDown = async ({ network }: FaultContext, throughput: Throughput, durationMs: number) => {
  network.slowDown(throughput);
  await pause(durationMs);
  network.heal();
};

/** COMMITs that take effect without a response, and COMMITs that do not, in turn. */
export const cutEitherSide: Fault<FaultTarget> = {
  name: '20 connections break just before or after a COMMIT',
  stallsNothing: true,
  durationMs: 2_000,
  inject: (context) => cutCommits(context, ['after', 'before']),
};

/** Faults between the service and its database. */
export const networkFaults: readonly Fault[] = [
  {
    name: 'every packet to and from the database is 40 ms late',
    durationMs: 4_000,
    inject: (context) => slowDown(context, { delayMs: 40, pieceBytes: Number.POSITIVE_INFINITY }, 4_000),
  },
  {
    name: 'database traffic arrives in packets of 200 bytes, each 2 ms late',
    durationMs: 4_000,
    inject: (context) => slowDown(context, { delayMs: 2, pieceBytes: 200 }, 4_000),
  },
  {
    name: 'every database connection is reset',
    durationMs: 1_500,
    inject: async ({ network }) => {
      for (let time = 0; time < 5; time += 1) {
        network.reset();
        await pause(250);
      }
    },
  },
  {
    name: 'every database connection is half closed',
    durationMs: 1_000,
    inject: async ({ network }) => {
      network.halfClose();
      await pause(500);
    },
  },
  {
    name: '20 connections break before the database receives a COMMIT',
    stallsNothing: true,
    durationMs: 2_000,
    inject: (context) => cutCommits(context, ['before']),
  },
  {
    name: '20 connections break before Spool receives the response to a COMMIT',
    stallsNothing: true,
    durationMs: 2_000,
    inject: (context) => cutCommits(context, ['after']),
  },
  {
    name: 'a connection breaks at a COMMIT, and that replica cannot reconnect for 3 s',
    durationMs: 4_000,
    inject: async ({ installation }) => {
      installation.proxyOf(0).arm({ atStatement: 'COMMIT', side: 'after', keepsRefusing: true });
      await pause(3_000);
      await installation.proxyOf(0).heal();
    },
  },
  {
    name: 'the network to the database stalls for 12 s, and then delivers all data',
    durationMs: 13_000,
    inject: async ({ network }) => {
      network.freeze();
      await pause(12_000);
      network.thaw();
    },
  },
  {
    name: 'open database connections stall for 9 s, while new connections work',
    durationMs: 10_000,
    inject: async ({ network }) => {
      network.freezeOpen();
      await pause(9_000);
      network.thaw();
    },
  },
];

/** SIGKILL of a random replica, which is started again after 1 s. */
export const killedReplica: Fault<FaultTarget> = {
  name: 'SIGKILL of a replica',
  stallsNothing: true,
  durationMs: 3_000,
  inject: async (context) => {
    const index = context.random.pick(context.installation.indexes) ?? 0;
    await context.installation.killReplica(index);
    await pause(1_000);
    await context.installation.startReplica(index);
  },
};

/** SIGTERM of a random replica, as in a roll-out. */
export const stoppedReplica: Fault<FaultTarget> = {
  name: 'SIGTERM of a replica',
  stallsNothing: true,
  durationMs: 4_000,
  inject: async ({ installation, random }) => {
    const index = random.pick(installation.indexes) ?? 0;
    await installation.killReplica(index, 'stop');
    await installation.startReplica(index);
  },
};

/** Stalls a process with SIGSTOP. */
const stall = async (signal: (name: 'SIGSTOP' | 'SIGCONT') => void, durationMs: number): Promise<void> => {
  signal('SIGSTOP');
  await pause(durationMs);
  signal('SIGCONT');
};

/** Longer than the leases, and longer than the server keeps the locks of a silent connection. */
const stalledMs = 25_000;

/** Faults of replicas. */
export const replicaFaults: readonly Fault[] = [
  killedReplica,
  {
    name: 'SIGKILL of every replica',
    durationMs: 5_000,
    inject: async ({ installation }) => {
      await Promise.all(installation.indexes.map((index) => installation.killReplica(index)));
      await Promise.all(installation.indexes.map((index) => installation.startReplica(index)));
    },
  },
  {
    name: 'a replica is frozen for 3 s (SIGSTOP)',
    durationMs: 4_000,
    inject: ({ installation }) => stall((name) => installation.signalReplica(1, name), 3_000),
  },
  {
    name: 'a replica is frozen for 25 s, until its leases and locks have expired',
    durationMs: stalledMs + 1_000,
    inject: ({ installation }) => stall((name) => installation.signalReplica(2, name), stalledMs),
  },
];

/** SIGKILL of the database server, which is started again after 1 s. */
export const killedDatabase: Fault = {
  name: 'SIGKILL of the database',
  durationMs: 5_000,
  inject: async ({ server }) => {
    await server.kill();
    await pause(1_000);
    await server.restart();
  },
};

/** Sets a global variable of the server while `work` runs. */
const withGlobalVariable = async (
  { server }: FaultContext,
  [name, value, usually]: readonly [name: string, value: number, usually: number],
  work: () => Promise<void>,
): Promise<void> => {
  const byHand = await createConnection({ uri: server.rootUrl });
  try {
    await byHand.query(`SET GLOBAL ${name} = ${value}`);
    await work();
    await byHand.query(`SET GLOBAL ${name} = ${usually}`);
  } finally {
    byHand.destroy();
  }
};

/** Opens connections until the server refuses one. */
const openAllConnections = async ({ server }: FaultContext): Promise<Connection[]> => {
  const connections: Connection[] = [];
  try {
    for (;;) connections.push(await createConnection({ uri: server.rootUrl }));
  } catch {
    return connections;
  }
};

/** Faults of the database. */
export const databaseFaults: readonly Fault[] = [
  killedDatabase,
  {
    name: 'the database is frozen for 12 s (SIGSTOP)',
    durationMs: 13_000,
    inject: ({ server }) => stall((name) => server.signal(name), 12_000),
  },
  {
    name: 'SIGKILL of the database and every replica',
    durationMs: 8_000,
    inject: async ({ server, installation }) => {
      const { indexes } = installation;
      await Promise.all([server.kill(), ...indexes.map((index) => installation.killReplica(index))]);
      await server.restart();
      await Promise.all(indexes.map((index) => installation.startReplica(index)));
    },
  },
  {
    name: 'all connections are lost, and the database refuses new ones (max_connections)',
    durationMs: 5_000,
    inject: (context) =>
      withGlobalVariable(context, ['max_connections', 60, 300], async () => {
        context.network.reset();
        const connections = await openAllConnections(context);
        await pause(3_000);
        for (const connection of connections) connection.destroy();
      }),
  },
  {
    name: 'the database is read-only for 3 s',
    durationMs: 4_000,
    inject: (context) => withGlobalVariable(context, ['read_only', 1, 0], () => pause(3_000)),
  },
];

/** An installation over a cluster with one writer. */
interface ClusterContext extends FaultTarget {
  readonly cluster: GaleraCluster;
}

/** The cluster evicts a node after 5 s; the proxy has selected another writer after this time. */
const evictionMs = 10_000;
const moves = 8;
const betweenMovesMs = 700;

/** Kills the writer after `before`, and starts it again after the others have evicted it. */
const killWriter = async ({ cluster }: ClusterContext, before: () => Promise<void>): Promise<void> => {
  const writer = await cluster.writer();
  await before();
  await writer.kill();
  await pause(evictionMs);
  await writer.join();
};

/** Makes the proxy select another node while the writer lives, so that transactions on both nodes overlap. */
const moveWriter = async ({ cluster }: ClusterContext): Promise<void> => {
  const writer = await cluster.writer();
  await writer.setDesynced(true);
  await cluster.untilMovedFrom(writer);
  await writer.setDesynced(false);
  await writer.untilSynced();
};

/** Faults of a cluster. */
export const clusterFaults: readonly Fault<ClusterContext>[] = [
  {
    name: 'SIGKILL of the Galera node that takes the writes',
    durationMs: 22_000,
    inject: (context) => killWriter(context, () => Promise.resolve()),
  },
  {
    name: 'SIGKILL of the writing Galera node, while COMMITs wait for their responses',
    durationMs: 22_000,
    inject: (context) =>
      killWriter(context, async () => {
        const cuts = context.installation.proxies.map((proxy) =>
          proxy.arm({ atStatement: 'COMMIT', side: 'after', keepsRefusing: false }),
        );
        while (cuts.every(({ happened }) => !happened)) await pause(1);
      }),
  },
  {
    name: 'the writing Galera node is frozen for 12 s, and the other nodes evict it',
    durationMs: 22_000,
    inject: async ({ cluster }) => {
      const writer = await cluster.writer();
      await stall((name) => writer.signal(name), 12_000);
      await cluster.untilWhole();
    },
  },
  {
    name: `the proxy moves the writes to another Galera node ${moves} times`,
    durationMs: 20_000,
    inject: async (context) => {
      for (let move = 0; move < moves; move += 1) {
        await moveWriter(context);
        await pause(betweenMovesMs);
      }
    },
  },
];
