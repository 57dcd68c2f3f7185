/**
 * Starts seekdb for tests. It listens on every interface and lets root in without a password, so it gets a network
 * namespace of its own. Tests reach it through a relay to its socket.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { identifyProcess, isAlive } from '../../system/process-identity.ts';
import { installSeekdb, seekdbVersion } from './install.ts';
import type { PrivateDatabase } from '../../private-database/database-handle.ts';

const relayProgram = fileURLToPath(new URL('relay.ts', import.meta.url));
const startTimeoutMs = 180_000;
const pollMs = 100;

/** seekdb does not start without an interface that has an address. Both ends of this one stay inside. */
const network = [
  'ip link set dev lo up',
  'ip link add name inside type veth peer name beside',
  'ip address add 192.0.2.1/24 dev inside',
  'ip link set dev inside up',
  'ip link set dev beside up',
];

const parameters = ['log_disk_size=2G', 'memory_limit=4G', 'enable_perf_event=False'];

function launch(program: string, directory: string) {
  const log = openSync(path.join(directory, 'server.log'), 'a');
  const namespaces = process.getuid?.() === 0 ? ['--net'] : ['--net', '--map-root-user'];
  const options = [
    '--nodaemon',
    '--base-dir',
    directory,
    '--log-level',
    'ERROR',
    ...parameters.flatMap((one) => ['--parameter', one]),
  ];
  const script = `${network.join(' && ')} && exec "$@"`;
  const child = spawn('unshare', [...namespaces, 'sh', '-c', script, 'sh', program, ...options], {
    detached: true,
    env: { PATH: `${process.env['PATH']}:/usr/sbin:/sbin`, TELEMETRY_ENABLED: 'false' },
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  child.on('error', () => undefined).unref();
  const identity = child.pid === undefined ? undefined : identifyProcess(child.pid);
  if (child.pid === undefined || identity === undefined) throw new Error('seekdb needs the program unshare.');
  writeFileSync(path.join(directory, 'server.pid'), String(child.pid));
  return { pid: child.pid, identity };
}

/**
 * @param port 0 for a free one
 * @param identity of the server
 */
async function startRelay(directory: string, port: number, identity: string) {
  const relay = spawn(process.execPath, [relayProgram, String(port), identity], {
    // The path of a socket has a short limit.
    cwd: path.join(directory, 'run'),
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(relay.stdout, 'readable');
  const printed = String(relay.stdout.read() ?? '');
  if (printed === '') throw new Error(`The relay to seekdb could not listen on port ${port}.`);
  relay.stdout.destroy();
  relay.unref();
  return {
    port: Number(printed),
    pid: relay.pid ?? 0,
    identity: identifyProcess(relay.pid ?? 0) ?? '',
  };
}

/** @returns false while the server does not take writes */
async function createDatabase(rootUrl: string): Promise<boolean> {
  // Scripts load this module before the packages are installed.
  const { createConnection } = await import('mysql2/promise');
  const connection = await createConnection({ uri: rootUrl }).catch(() => undefined);
  try {
    return (await connection?.query('CREATE DATABASE IF NOT EXISTS spool')) !== undefined;
  } catch {
    return false;
  } finally {
    connection?.destroy();
  }
}

async function killAll(processes: { pid: number; identity: string }[]) {
  for (const { pid, identity } of processes) if (isAlive(identity)) process.kill(pid, 'SIGKILL');
  while (processes.some(({ identity }) => isAlive(identity))) await wait(pollMs);
}

/** @param place a second start in a folder finds the data of the first */
export async function startSeekdb({
  directory,
  port = 0,
}: {
  directory: string;
  port?: number | undefined;
}): Promise<PrivateDatabase> {
  const program = await installSeekdb();
  mkdirSync(path.join(directory, 'run'), { recursive: true });
  const server = launch(program, directory);
  const relay = await startRelay(directory, port, server.identity);
  const kill = () => killAll([server, relay]);
  const rootUrl = `mysql://root@127.0.0.1:${relay.port}/`;
  const deadline = Date.now() + startTimeoutMs;
  while (!(await createDatabase(rootUrl))) {
    if (!isAlive(server.identity) || Date.now() > deadline) {
      await kill();
      const output = readFileSync(path.join(directory, 'server.log'), 'utf8').trim();
      throw new Error(
        `seekdb did not start. It needs the program ip, and the right to make a network namespace.\n${output}`,
      );
    }
    await wait(pollMs);
  }
  return {
    kind: 'oceanbase',
    version: `seekdb ${seekdbVersion}`,
    url: `${rootUrl}spool`,
    rootUrl,
    port: relay.port,
    pid: server.pid,
    stop: kill,
    kill,
  };
}
