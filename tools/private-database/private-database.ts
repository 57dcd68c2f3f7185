/** The private database that `npm start` runs when it is given none. Concurrent starts share it. */
import { randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { identifyProcess, isAlive, isStillAlive } from '../system/process-identity.ts';
import { withExclusiveLock } from '../system/processes.ts';
import { chooseServer, noteServer } from './choose-server.ts';
import { isGreeting, isInDoubt, startServer, stopServer, type RunningServer } from './server-process.ts';
import { nameOf } from './server-versions.ts';

type Report = (message: string) => void;
interface Credentials {
  database: string;
  user: string;
  password: string;
  rootPassword: string;
}

const watchIntervalMs = 500;
const minRestartPauseMs = 1_000;
const maxRestartPauseMs = 60_000;

/**
 * Starts the private database below `dataDirectory`, or joins the one that runs there, and restarts it when it ends.
 *
 * @param options the signal ends the wait for other starts
 * @returns `release` stops the server unless another process uses it
 * @throws an error that says what to do
 */
export async function usePrivateDatabase(
  dataDirectory: string,
  { report, signal }: { report: Report; signal: AbortSignal },
): Promise<{ url: string; release: () => Promise<void> }> {
  const directory = path.join(dataDirectory, 'database');
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const lock = path.join(directory, 'lock');
  const onWait = () => report('Another start prepares the private database: waiting for it');
  const join = async () => {
    forgetIfCopied(directory);
    return { user: addUser(directory), running: await findOrStart(directory, { report }) };
  };
  const { user, running } = await withExclusiveLock(lock, join, { signal, onWait });
  const { port } = running;
  const restart = () => withExclusiveLock(lock, () => findOrStart(directory, { report, port }));
  const endWatch = keepRunning(running, { restart, report });
  const release = async () => {
    const last = await endWatch();
    await withExclusiveLock(lock, async () => {
      if (removeUser(directory, user) > 0) return;
      if (isInDoubt(last)) {
        report(
          `The private database still runs: Spool cannot tell whether process ${last.pid} is its server. If it is, stop it with: kill ${last.pid}`,
        );
        return;
      }
      await stopServer(last);
      rmSync(path.join(directory, 'running.json'), { force: true });
    });
  };
  return { url: databaseUrl(loadCredentials(directory), port), release };
}

/** The copy of a folder also has the notes on the server and the users of its original. */
function forgetIfCopied(directory: string) {
  const file = path.join(directory, 'folder-id');
  const { dev, ino } = statSync(directory, { bigint: true });
  const id = `${dev}:${ino}`;
  if (existsSync(file) && readFileSync(file, 'utf8') !== id)
    for (const name of ['running.json', 'users'])
      rmSync(path.join(directory, name), { recursive: true, force: true });
  replaceFile(file, id);
}

/** @param options the port of the last start, where clients look for the server */
async function findOrStart(
  directory: string,
  { report, port }: { report: Report; port?: number },
): Promise<RunningServer> {
  const found = await findRunning(directory);
  if (found !== undefined) {
    report(`Private database: already runs on 127.0.0.1:${found.port}`);
    return found;
  }
  const server = await chooseServer(directory, report);
  const started = await startServer(server, {
    directory,
    statements: accountStatements(loadCredentials(directory)),
    onLaunch: (launched) => writeRunning(directory, launched),
    ...(port === undefined ? {} : { port }),
  });
  writeRunning(directory, started);
  noteServer(directory, server);
  report(`Private database: ${nameOf(server)} on 127.0.0.1:${started.port}, data in ${directory}`);
  return started;
}

/** @returns the server of an earlier start, if it still runs */
async function findRunning(directory: string): Promise<RunningServer | undefined> {
  const file = path.join(directory, 'running.json');
  if (!existsSync(file)) return undefined;
  const running = JSON.parse(readFileSync(file, 'utf8')) as RunningServer;
  if (!isAlive(running.identity)) return undefined;
  if (await isGreeting(running.port)) return running;
  // The server is starting or stopping, and two servers must never run over the same data. A process in doubt gets no
  // signal. If it is the server after all, its lock on the data keeps the next server out.
  await stopServer(running);
  return undefined;
}

const writeRunning = (directory: string, running: RunningServer) =>
  replaceFile(path.join(directory, 'running.json'), `${JSON.stringify(running)}\n`);

/** @param text readable by the owner only */
function replaceFile(file: string, text: string) {
  writeFileSync(`${file}.new`, text, { mode: 0o600 });
  renameSync(`${file}.new`, file);
}

/**
 * Restarts a server whenever it ends by itself, like a service manager.
 *
 * @returns ends the watch; resolves with the current server
 */
function keepRunning(
  server: RunningServer,
  { restart, report }: { restart: () => Promise<RunningServer>; report: Report },
): () => Promise<RunningServer> {
  const end = new AbortController();
  let current = server;
  let pauseMs = minRestartPauseMs;

  const pause = (durationMs: number) => wait(durationMs, undefined, { signal: end.signal }).catch(() => {});

  const restartOnce = async () => {
    report('The private database has ended by itself: restarting it');
    try {
      current = await restart();
      pauseMs = minRestartPauseMs;
      report(`Private database: runs again on 127.0.0.1:${current.port}`);
    } catch (error) {
      report(`Private database: ${error instanceof Error ? error.message : String(error)}`);
      await pause(pauseMs);
      pauseMs = Math.min(pauseMs * 2, maxRestartPauseMs);
    }
  };

  const watch = async () => {
    while (!end.signal.aborted) {
      if (isStillAlive(current.identity)) await pause(watchIntervalMs);
      else await restartOnce();
    }
    return current;
  };

  const watching = watch();
  return () => {
    end.abort();
    return watching;
  };
}

/** Reads the credentials of the private database, or creates random ones; only the owner can read the file. */
function loadCredentials(directory: string): Credentials {
  const file = path.join(directory, 'credentials.json');
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as Credentials;
  const random = () => randomBytes(24).toString('hex');
  const credentials = { database: 'spool', user: 'spool', password: random(), rootPassword: random() };
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  replaceFile(file, `${JSON.stringify(credentials, undefined, 2)}\n`);
  return credentials;
}

/** SQL for both kinds of server that allows these accounts only; it can be repeated. */
function accountStatements({ database, user, password, rootPassword }: Credentials): string[] {
  return [
    `CREATE DATABASE IF NOT EXISTS ${database} CHARACTER SET utf8mb4`,
    `CREATE USER IF NOT EXISTS '${user}'@'127.0.0.1' IDENTIFIED BY '${password}'`,
    `ALTER USER '${user}'@'127.0.0.1' IDENTIFIED BY '${password}'`,
    `GRANT ALL PRIVILEGES ON ${database}.* TO '${user}'@'127.0.0.1'`,
    `ALTER USER 'root'@'localhost' IDENTIFIED BY '${rootPassword}'`,
    "DROP USER IF EXISTS 'root'@'127.0.0.1', 'root'@'::1'",
  ];
}

const databaseUrl = ({ database, user, password }: Credentials, port: number) =>
  `mysql://${user}:${password}@127.0.0.1:${port}/${database}`;

/**
 * Records this process as a user of the private database. The last user stops it; a dead process does not count.
 *
 * @returns the entry for `removeUser`
 */
function addUser(directory: string): string {
  const identity = identifyProcess(process.pid) ?? String(process.pid);
  const entry = `${identity}@${randomBytes(6).toString('hex')}`;
  mkdirSync(path.join(directory, 'users'), { recursive: true });
  writeFileSync(path.join(directory, 'users', entry), '');
  return entry;
}

/**
 * @param entry a result of `addUser`
 * @returns the number of other users
 */
function removeUser(directory: string, entry: string): number {
  const folder = path.join(directory, 'users');
  const entries = readdirSync(folder);
  const others = entries.filter((other) => other !== entry && isAlive(other.split('@')[0] ?? ''));
  for (const ended of entries.filter((other) => !others.includes(other))) {
    rmSync(path.join(folder, ended), { force: true });
  }
  return others.length;
}
