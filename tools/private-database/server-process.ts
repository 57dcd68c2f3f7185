/** Starts and stops one database server over a data directory, which it creates when missing. */
import { spawn } from 'node:child_process';
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { errorCode, identifyProcess, isStillAlive, stateOfProcess } from '../system/process-identity.ts';
import { commonOptions, createData } from './create-data.ts';
import { causeInLog } from './server-log.ts';
import { chooseSocketPath, removeSocketFolder } from './server-socket.ts';
import { findFreePort } from '../system/free-port.ts';
import type { DatabaseServer } from './find-server.ts';
import type { ServerKind } from './server-versions.ts';

export interface RunningServer {
  /** Of its process, a result of `identifyProcess`. */
  identity: string;
  pid: number;
  port: number;
  socket: string;
}

interface ServerFiles {
  dataDirectory: string;
  logFile: string;
  pidFile: string;
  /** SQL that the server runs before it accepts connections. */
  initFile: string;
  /** Its own: a MariaDB that starts deletes the temporary files of every server there. */
  temporaryDirectory: string;
}

interface Address {
  port: number;
  socket: string;
}

interface StartOptions {
  /** For the data, the log, the socket and other files. */
  directory: string;
  /** SQL that updates accounts and databases, run as root at every start. */
  statements: string[];
  /** Default: a free one. */
  port?: number;
  /** Added to the server's command line. */
  options?: readonly string[];
  /** An initialised data directory that is copied when there is no data. */
  dataTemplate?: string;
  /** Called before the server is ready, so that the caller can record a process that would survive it. */
  onLaunch?: (launched: RunningServer) => void;
}

const pollMs = 50;
/** Recovery after a crash may read the whole redo log first. */
const startTimeoutMs = 600_000;
const stopTimeoutMs = 120_000;
const greetingTimeoutMs = 2_000;
const maxPortAttempts = 5;

/** The ids of the servers that this process has started, until they end. */
const children = new Set<number | undefined>();

/** A commit is on disk before the server acknowledges it; the sizes suit a laptop. */
const settings = [
  '--innodb-flush-log-at-trx-commit=1',
  '--innodb-buffer-pool-size=256M',
  '--max-connections=300',
  '--max-allowed-packet=64M',
  '--character-set-server=utf8mb4',
  '--skip-name-resolve',
];

const settingsOfKind: Record<ServerKind, string[]> = {
  mariadb: [],
  mysql: ['--disable-log-bin', '--mysqlx=OFF', '--secure-file-priv=NULL'],
};

/**
 * Starts a server over `<directory>/data-<kind>` and waits until it accepts connections.
 *
 * @throws an error with the cause when it does not start
 */
export async function startServer(
  server: DatabaseServer,
  { directory, statements, port, options = [], dataTemplate, onLaunch = () => {} }: StartOptions,
): Promise<RunningServer> {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const files = {
    dataDirectory: path.join(directory, `data-${server.kind}`),
    logFile: path.join(directory, 'server.log'),
    pidFile: path.join(directory, 'server.pid'),
    initFile: path.join(directory, 'start.sql'),
    temporaryDirectory: path.join(directory, 'tmp'),
  };
  // The page size is fixed when the data is created, so a template does not fit another size.
  const pageSize = options.filter((option) => option.startsWith('--innodb-page-size'));
  await createData(server, { ...files, options: pageSize }, pageSize.length === 0 ? dataTemplate : undefined);
  mkdirSync(files.temporaryDirectory, { recursive: true, mode: 0o700 });
  writeFileSync(files.initFile, statements.map((statement) => `${statement};\n`).join(''), { mode: 0o600 });
  try {
    for (let attempt = 1; attempt <= maxPortAttempts; attempt += 1) {
      const address = { socket: chooseSocketPath(directory), port: port ?? (await findFreePort()) };
      const loggedBytes = statSync(files.logFile, { throwIfNoEntry: false })?.size;
      const running = await launchAndWait(server, files, address, { onLaunch, options });
      if (running !== undefined) return running;
      const cause = causeInLog(files.logFile, loggedBytes);
      if (port === undefined && /address already in use/i.test(cause)) continue;
      throw new Error(`${server.binary} did not start. ${cause}`);
    }
    throw new Error(`${server.binary} found no free port in ${maxPortAttempts} attempts.`);
  } finally {
    rmSync(files.initFile, { force: true });
  }
}

/**
 * Whether the server's id belongs to some process, and nothing proves that this process is the server. Such a process
 * gets no signal.
 */
export const isInDoubt = ({ identity, pid }: RunningServer) =>
  !children.has(pid) && stateOfProcess(identity) === 'unknown';

/** Ends a server in an orderly way and waits for its end. */
export async function stopServer(running: RunningServer) {
  await endWith('SIGTERM', running);
  await killServer(running);
}

/** Ends a server with SIGKILL, like a crash, and waits for its end. */
export async function killServer(running: RunningServer) {
  await endWith('SIGKILL', running);
  removeSocketFolder(running.socket);
}

async function endWith(signal: NodeJS.Signals, { identity, pid }: RunningServer) {
  const state = stateOfProcess(identity);
  if (state === 'ended' || (state === 'unknown' && !children.has(pid))) return;
  try {
    process.kill(pid, signal);
  } catch (error) {
    // The server may have ended since the look at its state.
    if (errorCode(error) !== 'ESRCH') throw error;
  }
  const deadline = Date.now() + stopTimeoutMs;
  while (isStillAlive(identity) && Date.now() < deadline) await wait(pollMs);
}

function readPid(file: string) {
  if (!existsSync(file)) return undefined;
  const pid = Number.parseInt(readFileSync(file, 'utf8'), 10);
  return Number.isInteger(pid) ? pid : undefined;
}

/** @param options added to the usual ones */
function launch(
  server: DatabaseServer,
  files: ServerFiles,
  { port, socket }: Address,
  options: readonly string[],
): { pid: number | undefined; hasEnded: () => boolean } {
  const command = [
    ...commonOptions(server),
    `--datadir=${files.dataDirectory}`,
    `--tmpdir=${files.temporaryDirectory}`,
    `--socket=${socket}`,
    `--port=${port}`,
    '--bind-address=127.0.0.1',
    `--pid-file=${files.pidFile}`,
    `--log-error=${files.logFile}`,
    `--init-file=${files.initFile}`,
    ...settings,
    ...settingsOfKind[server.kind],
    ...options,
  ];
  const log = openSync(files.logFile, 'a', 0o600);
  // A session of its own: Ctrl-C in the terminal must not end the database before the API.
  const child = spawn(server.binary, command, {
    detached: true,
    env: server.environment,
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  let hasEnded = false;
  child.once('error', () => (hasEnded = true));
  child.once('exit', () => (hasEnded = true));
  children.add(child.pid);
  child.once('exit', () => children.delete(child.pid));
  child.unref();
  return { pid: child.pid, hasEnded: () => hasEnded };
}

/** @returns undefined when the server ended instead */
async function launchAndWait(
  server: DatabaseServer,
  files: ServerFiles,
  address: Address,
  { onLaunch, options }: { onLaunch: (launched: RunningServer) => void; options: readonly string[] },
): Promise<RunningServer | undefined> {
  // After a crash, MySQL refuses to start while any program has the id in the lock file of its socket.
  for (const stale of [files.pidFile, `${address.socket}.lock`]) rmSync(stale, { force: true });
  const launched = launch(server, files, address, options);
  const launchedIdentity = launched.pid === undefined ? undefined : identifyProcess(launched.pid);
  if (launched.pid !== undefined && launchedIdentity !== undefined) {
    onLaunch({ identity: launchedIdentity, pid: launched.pid, ...address });
  }
  const deadline = Date.now() + startTimeoutMs;
  while (!launched.hasEnded() && Date.now() < deadline) {
    // The server writes its pid after it has bound the port, so a greeting on that port comes from this server.
    const pid = readPid(files.pidFile);
    const identity = pid === undefined ? undefined : identifyProcess(pid);
    if (pid !== undefined && identity !== undefined && (await isGreeting(address.port))) {
      return { identity, pid, ...address };
    }
    await wait(pollMs);
  }
  return undefined;
}

/** The fifth byte of a server's first packet: the protocol version, or an error such as "too many connections". */
const greetingBytes = [10, 255];

/**
 * Whether a MySQL or MariaDB server responds on the loopback port. A server greets every client, so no account is
 * needed.
 */
export function isGreeting(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1' });
    let received = Buffer.alloc(0);
    const finish = (result: boolean) => {
      socket.destroy();
      resolve(result);
    };
    socket.setTimeout(greetingTimeoutMs, () => finish(false));
    socket.once('error', () => finish(false));
    socket.once('close', () => finish(false));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      if (received.length >= 5) finish(greetingBytes.includes(received[4] ?? -1));
    });
  });
}
