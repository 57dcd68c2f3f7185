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

/** @typedef {import('./find-server.ts').DatabaseServer} DatabaseServer */

/**
 * @typedef {object} RunningServer
 * @property {string} identity of its process, a result of `identifyProcess`
 * @property {number} pid
 * @property {number} port
 * @property {string} socket
 *
 * @typedef {object} ServerFiles
 * @property {string} dataDirectory
 * @property {string} logFile
 * @property {string} pidFile
 * @property {string} initFile SQL that the server runs before it accepts connections
 * @property {string} temporaryDirectory its own: a MariaDB that starts deletes the temporary files of every server there
 *
 * @typedef {{ port: number, socket: string }} Address
 */

const pollMs = 50;
/** Recovery after a crash may read the whole redo log first. */
const startTimeoutMs = 600_000;
const stopTimeoutMs = 120_000;
const greetingTimeoutMs = 2_000;
const maxPortAttempts = 5;

/** The ids of the servers that this process has started, until they end. @type {Set<number | undefined>} */
const children = new Set();

/** A commit is on disk before the server acknowledges it; the sizes suit a laptop. */
const settings = [
  '--innodb-flush-log-at-trx-commit=1',
  '--innodb-buffer-pool-size=256M',
  '--max-connections=300',
  '--max-allowed-packet=64M',
  '--character-set-server=utf8mb4',
  '--skip-name-resolve',
];

/** @type {Record<import('./find-server.ts').ServerKind, string[]>} */
const settingsOfKind = {
  mariadb: [],
  mysql: ['--disable-log-bin', '--mysqlx=OFF', '--secure-file-priv=NULL'],
};

/**
 * Starts a server over `<directory>/data-<kind>` and waits until it accepts connections.
 *
 * @param {DatabaseServer} server
 * @param {object} options
 * @param {string} options.directory for the data, the log, the socket and other files
 * @param {string[]} options.statements SQL that updates accounts and databases, run as root at every start
 * @param {number} [options.port] default: a free one
 * @param {readonly string[]} [options.options] added to the server's command line
 * @param {string} [options.dataTemplate] an initialised data directory that is copied when there is no data
 * @param {(launched: RunningServer) => void} [options.onLaunch] called before the server is ready, so that the caller
 *   can record a process that would survive it
 * @returns {Promise<RunningServer>}
 * @throws an error with the cause when it does not start
 */
export async function startServer(
  server,
  { directory, statements, port, options = [], dataTemplate, onLaunch = () => {} },
) {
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
 *
 * @param {RunningServer} running
 */
export const isInDoubt = ({ identity, pid }) => !children.has(pid) && stateOfProcess(identity) === 'unknown';

/**
 * Ends a server in an orderly way and waits for its end.
 *
 * @param {RunningServer} running
 */
export async function stopServer(running) {
  await endWith('SIGTERM', running);
  await killServer(running);
}

/**
 * Ends a server with SIGKILL, like a crash, and waits for its end.
 *
 * @param {RunningServer} running
 */
export async function killServer(running) {
  await endWith('SIGKILL', running);
  removeSocketFolder(running.socket);
}

/**
 * @param {NodeJS.Signals} signal
 * @param {RunningServer} running
 */
async function endWith(signal, { identity, pid }) {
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

/** @param {string} file */
function readPid(file) {
  if (!existsSync(file)) return undefined;
  const pid = Number.parseInt(readFileSync(file, 'utf8'), 10);
  return Number.isInteger(pid) ? pid : undefined;
}

/**
 * @param {DatabaseServer} server
 * @param {ServerFiles} files
 * @param {Address} address
 * @param {readonly string[]} options added to the usual ones
 * @returns {{ pid: number | undefined, hasEnded: () => boolean }}
 */
function launch(server, files, { port, socket }, options) {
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

/**
 * @param {DatabaseServer} server
 * @param {ServerFiles} files
 * @param {Address} address
 * @param {{ onLaunch: (launched: RunningServer) => void, options: readonly string[] }} how
 * @returns {Promise<RunningServer | undefined>} undefined when the server ended instead
 */
async function launchAndWait(server, files, address, { onLaunch, options }) {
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
 *
 * @param {number} port
 * @returns {Promise<boolean>}
 */
export function isGreeting(port) {
  return new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1' });
    let received = Buffer.alloc(0);
    /** @param {boolean} result */
    const finish = (result) => {
      socket.destroy();
      resolve(result);
    };
    socket.setTimeout(greetingTimeoutMs, () => finish(false));
    socket.once('error', () => finish(false));
    socket.once('close', () => finish(false));
    socket.on('data', (chunk) => {
      received = Buffer.concat([received, chunk]);
      if (received.length >= 5) finish(greetingBytes.includes(received[4] ?? -1));
    });
  });
}
