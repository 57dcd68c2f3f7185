import { spawn, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { callerOf, type Call } from './caller.js';
import { findFreePort } from './machine.js';

/** An installation that may reach endpoints stores their secrets as plain text, unless its environment has a key. */
export const encryptionFor = (environment: Readonly<Record<string, string>> = {}): Record<string, string> =>
  'SPOOL_PUSH_ALLOW' in environment ? { SPOOL_ENCRYPTION_KEY: 'none' } : {};

export { findFreePort };

const readyText = 'Spool is ready at ';
const maxStarts = 5;

/** Options of Node for a process that ends before optimised code pays off. They halve the cost of its start. */
export const shortLivedNodeOptions = ['--no-opt', '--liftoff-only', '--min-semi-space-size=16'];

/** The file of a built program of the API. A test run starts the bundles that the package ships. */
export const programOf = (name: string): string => {
  const bundles = process.env['SPOOL_TEST_PROGRAMS'];
  return bundles === undefined
    ? fileURLToPath(new URL(`../../../apps/api/dist/${name}.js`, import.meta.url))
    : path.join(bundles, `${name}.js`);
};

/** How to start a replica. */
export interface ReplicaOptions {
  readonly databaseUrl: string;
  readonly dataDirectory: string;
  /** The key of its `call`. */
  readonly apiKey: string;
  /** The program to run instead of the built API. */
  readonly program?: string;
  /** Default: {@link shortLivedNodeOptions}. */
  readonly nodeOptions?: readonly string[];
  /** Default: a free one. */
  readonly port?: number;
  readonly environment?: Readonly<Record<string, string>>;
}

/** A replica in its own process, which tests can stop, stall and kill. */
export interface Replica {
  readonly port: number;
  readonly url: string;
  readonly call: Call;
  /** The output so far. */
  output(): string;
  /** Sends a signal. */
  signal(name: NodeJS.Signals): void;
  /** Waits for the end. Returns the exit code, or null if a signal ended the process. */
  ended(): Promise<number | null>;
  /** Sends SIGTERM and waits for the exit code. */
  stop(): Promise<number | null>;
  /** Sends SIGKILL and waits for the end. */
  kill(): Promise<void>;
}

const untilReady = (child: ChildProcess, output: () => string): Promise<void> =>
  new Promise((resolve, reject) => {
    child.stdout?.on('data', () => {
      if (output().includes(readyText)) resolve();
    });
    child.once('exit', (code) =>
      reject(new Error(`The replica ended (${code}) before it served:\n${output()}`)),
    );
  });

const startOn = async (port: number, options: ReplicaOptions): Promise<Replica> => {
  const child = spawn(
    process.execPath,
    [...(options.nodeOptions ?? shortLivedNodeOptions), options.program ?? programOf('main')],
    {
      env: {
        PATH: process.env['PATH'],
        DATABASE_URL: options.databaseUrl,
        SPOOL_DATA_DIR: options.dataDirectory,
        PORT: String(port),
        SPOOL_LOG_LEVEL: 'error',
        // Most runs start replicas while leases are held, and wait for those leases to lapse.
        SPOOL_LEASE_GRACE_MS: '0',
        ...encryptionFor(options.environment),
        ...options.environment,
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  let printed = '';
  const collect = (chunk: Buffer): void => {
    printed += chunk.toString('utf8');
  };
  child.stdout.on('data', collect);
  child.stderr.on('data', collect);
  const exit = new Promise<number | null>((resolve) => child.once('exit', (code) => resolve(code)));
  await untilReady(child, () => printed);
  const url = `http://127.0.0.1:${port}`;
  return {
    port,
    url,
    call: callerOf(url, options.apiKey),
    output: () => printed,
    signal: (name) => void child.kill(name),
    ended: () => exit,
    stop: () => {
      child.kill('SIGTERM');
      return exit;
    },
    kill: async () => {
      child.kill('SIGKILL');
      await exit;
    },
  };
};

/**
 * Starts the built API and waits until it serves. If another process takes the free port first, it retries on
 * another port, unless the port was given.
 */
export const startReplica = async (options: ReplicaOptions): Promise<Replica> => {
  if (options.port !== undefined) return startOn(options.port, options);
  for (let start = 1; ; start += 1) {
    try {
      return await startOn(await findFreePort(), options);
    } catch (error) {
      if (start === maxStarts || !String(error).includes('EADDRINUSE')) throw error;
    }
  }
};
