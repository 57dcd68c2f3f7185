import { readFileSync } from 'node:fs';
import type { Endpoint, OrdinarySide, QueuesSide, Side } from './side.js';
import type { SpoolSide } from './spool-side.js';

/** A server that a side runs on. */
export type ServerName =
  | 'mariadb'
  | 'mysql'
  | 'mysql-binlog'
  | 'oceanbase'
  | 'redis-fsync'
  | 'postgresql'
  | 'fastify'
  | 'restate';

/** A side as results present it. */
interface SideDescription {
  readonly title: string;
  readonly server: ServerName;
  /** Whether acknowledged work survives a power cut. */
  readonly isDurable: boolean;
  /** A factor on the number of tasks that the side gets. Only rates are compared. */
  readonly taskShare: number;
  /** The package of a peer. */
  readonly packageName?: string;
  /** The `lookahead` of Spool's queue. */
  readonly lookahead?: number;
}

const redisFsync = { server: 'redis-fsync', isDurable: true, taskShare: 1 } as const;
const mariadb = { server: 'mariadb', isDurable: true, taskShare: 1 } as const;
const mysql = { server: 'mysql', isDurable: true, taskShare: 1 } as const;
const postgresql = { server: 'postgresql', isDurable: true, taskShare: 1 } as const;

const descriptions = {
  'spool-mariadb': { title: 'Spool on MariaDB', ...mariadb },
  'spool-mysql': { title: 'Spool on MySQL', ...mysql },
  'spool-mysql-binlog': { title: 'Spool on MySQL with a binary log', ...mysql, server: 'mysql-binlog' },
  'spool-oceanbase': { title: 'Spool on OceanBase', server: 'oceanbase', isDurable: true, taskShare: 1 },
  'spool-lookahead-mariadb': {
    title: 'Spool on MariaDB, lookahead 100 (shares commits)',
    ...mariadb,
    lookahead: 100,
  },
  'spool-lookahead-mysql-binlog': {
    title: 'Spool on MySQL with a binary log, lookahead 100 (shares commits)',
    ...mysql,
    server: 'mysql-binlog',
    lookahead: 100,
  },
  'groupmq-fsync': { title: 'groupmq, fsync always', ...redisFsync, packageName: 'groupmq' },
  'bullmq-fsync': { title: 'BullMQ, fsync always', ...redisFsync, packageName: 'bullmq' },
  'pg-boss': { title: 'pg-boss', ...postgresql, packageName: 'pg-boss' },
  'graphile-worker': {
    title: 'graphile-worker',
    ...postgresql,
    packageName: 'graphile-worker',
  },
  // More tasks, so that it warms up and runs for about as long as Spool.
  fastify: { title: 'bare Fastify', server: 'fastify', isDurable: false, taskShare: 4 },
  restate: {
    title: 'Restate',
    server: 'restate',
    isDurable: true,
    taskShare: 1,
    packageName: '@restatedev/restate-sdk',
  },
} satisfies Record<string, SideDescription>;

/** The name of a side. */
export type SideName = keyof typeof descriptions;

/** Every side, in the order of the tables. */
export const sides: Readonly<Record<SideName, SideDescription>> = descriptions;

/** Whether a text is the name of a side. */
export const isSideName = (text: string): text is SideName => Object.hasOwn(sides, text);

export const isSpool = (name: SideName): boolean => name.startsWith('spool');

/** Opens Spool. */
export const openSpool = async (name: SideName, endpoint: Endpoint): Promise<SpoolSide> =>
  (await import('./spool-side.js')).SpoolSide.open(endpoint, sides[name].lookahead ?? 0);

/** Opens a side; loads the packages of that side only. */
export const openSide = async (name: SideName, endpoint: Endpoint): Promise<Side> => {
  switch (name) {
    case 'spool-mariadb':
    case 'spool-mysql':
    case 'spool-mysql-binlog':
    case 'spool-oceanbase':
    case 'spool-lookahead-mariadb':
    case 'spool-lookahead-mysql-binlog':
      return openSpool(name, endpoint);
    case 'groupmq-fsync':
      return new (await import('./peers/groupmq-side.js')).GroupmqSide(endpoint.url, { isBatching: true });
    case 'bullmq-fsync':
      return new (await import('./peers/bullmq-side.js')).BullmqSide(endpoint.url);
    case 'pg-boss':
      return (await import('./peers/pg-boss-side.js')).PgBossSide.open(endpoint.url);
    case 'graphile-worker':
    case 'fastify':
    case 'restate':
      throw new Error(`The side ${name} does not run with batches.`);
  }
};

/** Opens a side with its default settings, for one task per call. */
export const openOrdinarySide = async (name: SideName, endpoint: Endpoint): Promise<OrdinarySide> => {
  const { packageName } = sides[name];
  if (packageName === 'groupmq')
    return new (await import('./peers/groupmq-side.js')).GroupmqSide(endpoint.url, { isBatching: false });
  if (packageName === 'bullmq') return new (await import('./peers/bullmq-side.js')).BullmqSide(endpoint.url);
  if (isSpool(name)) return openSpool(name, endpoint);
  throw new Error(`The side ${name} has no ordinary calls.`);
};

export const openQueuesSide = async (name: SideName, endpoint: Endpoint): Promise<QueuesSide> => {
  if (sides[name].packageName === 'groupmq')
    return new (await import('./peers/groupmq-queues.js')).GroupmqQueues(endpoint.url);
  if (name === 'pg-boss') return (await import('./peers/pg-boss-queues.js')).PgBossQueues.open(endpoint.url);
  if (name === 'graphile-worker')
    return (await import('./peers/graphile-worker-queues.js')).GraphileWorkerQueues.open(endpoint.url);
  if (name === 'restate') {
    const { RestateSide } = await import('./peers/restate-side.js');
    return new (await import('./peers/restate-queues.js')).RestateQueues(new RestateSide(endpoint));
  }
  if (isSpool(name))
    return new (await import('./spool-queues.js')).SpoolQueues(await openSpool(name, endpoint));
  throw new Error(`The side ${name} does not run with many queues.`);
};

const readManifest = (packageName: string): unknown => {
  const file = new URL(`../../node_modules/${packageName}/package.json`, import.meta.url);
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
};

const minimumNodeMajor = (manifest: unknown): number => {
  const engines: unknown = Reflect.get(Object(manifest), 'engines');
  const range = String(Reflect.get(Object(engines), 'node') ?? '');
  return Number(/>=\s*(\d+)/.exec(range)?.[1] ?? 0);
};

/** The reason why a side cannot be measured on this machine; null when it can. */
export const unavailableReason = (
  side: SideName,
  servers: ReadonlyMap<ServerName, string>,
): string | null => {
  const { server, packageName } = sides[side];
  if (!servers.has(server)) return 'its server is not on this machine';
  if (packageName === undefined) return null;
  const manifest = readManifest(packageName);
  if (manifest === null) return `the package ${packageName} is not installed`;
  const minimum = minimumNodeMajor(manifest);
  const [major = 0] = process.versions.node.split('.').map(Number);
  if (major >= minimum) return null;
  return `${packageName} needs Node ${minimum}, and this is ${process.versions.node}`;
};
