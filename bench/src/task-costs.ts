import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import type { Reading } from './readings.js';

/** The processes that a run costs processor time in: of the database, and of the service where there is one. */
interface MeasuredProcesses {
  readonly database: number;
  readonly service: readonly number[];
}

interface ProcessTimes {
  readonly parentId: number;
  /** The time of the process and of its children that have ended, in clock ticks. */
  readonly ticks: number;
}

const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK'], { encoding: 'utf8' }));

/** Reads `/proc/<pid>/stat`; null for a process that has ended. */
const readTimes = (pid: number): ProcessTimes | null => {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The name of the program, in brackets, may hold spaces.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [, parentId, , , , , , , , , , user, system, endedUser, endedSystem] = fields.map(Number);
    const ticks = (user ?? 0) + (system ?? 0) + (endedUser ?? 0) + (endedSystem ?? 0);
    return { parentId: parentId ?? 0, ticks };
  } catch {
    return null;
  }
};

/** The processor time of a process and of all its descendants, in microseconds. PostgreSQL has a process a session. */
const treeMicroseconds = (root: number): number => {
  const times = new Map<number, ProcessTimes>();
  for (const name of readdirSync('/proc')) {
    const found = /^\d+$/.test(name) ? readTimes(Number(name)) : null;
    if (found !== null) times.set(Number(name), found);
  }
  const isInTree = (pid: number): boolean => {
    const parentId = times.get(pid)?.parentId;
    return pid === root || (parentId !== undefined && parentId !== pid && isInTree(parentId));
  };
  const ticks = [...times].filter(([pid]) => isInTree(pid)).reduce((sum, [, one]) => sum + one.ticks, 0);
  return (ticks / ticksPerSecond) * 1_000_000;
};

const clientMicroseconds = (): number => {
  const { user, system } = process.cpuUsage();
  return user + system;
};

/**
 * The processor time so far, by part. A side without a service does the service's work in the client, and a server that
 * is both service and database has only their sum.
 */
const sampleServers = (processes: MeasuredProcesses): Record<string, number> => {
  const database = treeMicroseconds(processes.database);
  if (processes.service.length === 0) return { database };
  if (processes.service.includes(processes.database)) return { 'service and database': database };
  const service = processes.service.reduce((sum, pid) => sum + treeMicroseconds(pid), 0);
  return { database, service, 'service and database': service + database };
};

const startSampling = (sample: () => Record<string, number>, unit: Reading['unit']) => {
  const before = sample();
  return (divisor: number): Reading[] =>
    Object.entries(sample()).map(([part, used]) => ({
      metric: `CPU of the ${part}`,
      unit,
      value: (used - (before[part] ?? 0)) / divisor,
    }));
};

/** Starts to measure processor time; returns a function that reads what was used since, for each of so many tasks. */
export const startProcessorTime = (processes: MeasuredProcesses): ((tasks: number) => Reading[]) =>
  startSampling(() => ({ ...sampleServers(processes), client: clientMicroseconds() }), 'µs/task');

/** Returns a function that reads the share of a core that the servers have used since this call. */
export const startProcessorShare = (processes: MeasuredProcesses): (() => Reading[]) => {
  const startedAtMs = performance.now();
  const read = startSampling(() => sampleServers(processes), '% of a core');
  return () => read(((performance.now() - startedAtMs) * 1_000) / 100);
};

/** Null where the system has no /proc. */
export const residentMemoryMb = (pid: number): number | null => {
  try {
    const kilobytes = /^VmRSS:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    return kilobytes === undefined ? null : Number(kilobytes) / 1024;
  } catch {
    return null;
  }
};

/** The TCP packets with data that each open connection of a server has received, by client; empty without `ss`. */
const readPackets = (url: string): Map<string, number> => {
  const options = ['-HOtin', 'state', 'established', `sport = :${new URL(url).port}`];
  const { status, stdout } = spawnSync('ss', options, { encoding: 'utf8' });
  const sockets = status === 0 ? [...stdout.matchAll(/^(?:\S+ +){3}(\S+).* data_segs_in:(\d+)/gm)] : [];
  return new Map(sockets.map(([, client = '', packets]) => [client, Number(packets)]));
};

/**
 * The server's own counters, so they include the background jobs. A transaction that changed no row is not logged. A
 * write outside a transaction is logged, but is no `COMMIT`.
 */
const counters = {
  statements: 'Questions',
  commits: 'Com_commit',
  'logged transactions': 'Binlog_cache_use',
  'waits for a row lock': 'Innodb_row_lock_waits',
};

const readStatus = async (url: string): Promise<Map<string, number>> => {
  const connection = await createConnection({ uri: url });
  try {
    const [rows] = await connection.query<RowDataPacket[]>('SHOW GLOBAL STATUS');
    return new Map(rows.map((row) => [String(row['Variable_name']), Number(row['Value'])]));
  } finally {
    await connection.end();
  }
};

/** Starts to count the statements of all clients of MariaDB or MySQL; returns a function that reads their rate. */
export const startStatementRate = async (url: string): Promise<() => Promise<Reading>> => {
  const count = async (): Promise<number> => (await readStatus(url)).get(counters.statements) ?? 0;
  const [before, startedAtMs] = [await count(), performance.now()];
  return async () => ({
    metric: 'statements',
    unit: 'per second',
    value: (((await count()) - before) * 1_000) / (performance.now() - startedAtMs),
  });
};

/**
 * Starts to count what a side sends to MariaDB or MySQL; returns a function that reads the counts for each of so many
 * tasks. Peers are left out: they close their connections, and the counts with them, before their run ends.
 */
export const startDatabaseTraffic = async (url: string): Promise<(tasks: number) => Promise<Reading[]>> => {
  if (!url.startsWith('mysql:')) return () => Promise.resolve([]);
  const before = await readStatus(url);
  const packetsBefore = readPackets(url);
  return async (tasks) => {
    const packets = [...readPackets(url)].reduce(
      (sum, [client, count]) => sum + count - (packetsBefore.get(client) ?? 0),
      0,
    );
    const after = await readStatus(url);
    const counts = Object.entries(counters).map(
      ([metric, name]) => [metric, (after.get(name) ?? 0) - (before.get(name) ?? 0)] as const,
    );
    return [['packets', packets] as const, ...counts]
      .filter(([, count]) => count > 0)
      .map(([metric, count]) => ({ metric, unit: 'per task', value: count / tasks }));
  };
};
