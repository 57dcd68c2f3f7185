/** Runs the programs of the API as child processes, and stops them in an orderly way. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { constants } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** Added to the API's own limit for stopping. */
const stopMarginMs = 15_000;
const defaultShutdownTimeoutMs = 15_000;
const interrupted = 130;
/** TypeScript in a clone, and JavaScript in the package. */
const endWithParent = new URL(`end-with-parent${path.extname(import.meta.url)}`, import.meta.url).href;

const fileOf = (name: string) => fileURLToPath(new URL(`../../apps/api/dist/${name}.js`, import.meta.url));

/**
 * Runs a program for operators, such as `check`, on this terminal.
 *
 * @returns its exit code
 */
export async function runProgram(
  name: string,
  options: string[],
  { environment, signal }: { environment: NodeJS.ProcessEnv; signal: AbortSignal },
): Promise<number> {
  if (signal.aborted) return interrupted;
  const child = spawn(process.execPath, ['--', fileOf(name), ...options], {
    env: environment,
    stdio: 'inherit',
  });
  signal.addEventListener('abort', () => child.kill('SIGTERM'), { once: true });
  await once(child, 'exit');
  return child.exitCode ?? interrupted;
}

/**
 * Runs the API until it ends or `signal` stops it.
 *
 * @returns its exit code; 128 plus the number of the signal that ended it
 */
export function runApi(environment: NodeJS.ProcessEnv, signal: AbortSignal): Promise<number> {
  const stopTimeoutMs =
    stopMarginMs +
    (Number(environment['SPOOL_DRAIN_DELAY_MS']) || 0) +
    (Number(environment['SPOOL_SHUTDOWN_TIMEOUT_MS']) || defaultShutdownTimeoutMs);
  return new Promise((resolve, reject) => {
    // A session of its own: Ctrl-C reaches the API once, through this process.
    const child = spawn(
      process.execPath,
      ['--enable-source-maps', '--import', endWithParent, fileOf('main')],
      {
        detached: true,
        env: environment,
        stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      },
    );
    let killTimer: NodeJS.Timeout | undefined;
    const stop = () => {
      child.kill('SIGTERM');
      killTimer = setTimeout(() => {
        console.error(`The API did not stop in ${stopTimeoutMs / 1000} s: killed`);
        child.kill('SIGKILL');
      }, stopTimeoutMs);
    };
    if (signal.aborted) stop();
    else signal.addEventListener('abort', stop, { once: true });
    child.once('error', reject);
    child.once('exit', (code, endedBy) => {
      clearTimeout(killTimer);
      signal.removeEventListener('abort', stop);
      resolve(code ?? 128 + (endedBy === null ? 1 : constants.signals[endedBy]));
    });
  });
}

/**
 * Checks whether the API will be able to listen, before anything is started. The API itself reports an invalid port,
 * with all other issues of its settings.
 *
 * @returns the problem and what to do about it
 */
export function findPortProblem(host: string, portText: string): Promise<string | undefined> {
  const port = Number(portText);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) return Promise.resolve(undefined);
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', (error: NodeJS.ErrnoException) => resolve(describe(error, host, port)));
    probe.listen({ host, port, exclusive: true }, () => probe.close(() => resolve(undefined)));
  });
}

function describe(error: NodeJS.ErrnoException, host: string, port: number) {
  switch (error.code) {
    case 'EADDRINUSE':
      return (
        `Port ${port} on ${host} is in use, perhaps by another Spool. ` +
        `Stop that program, or choose another port, such as PORT=${port === 65_535 ? port - 1 : port + 1}`
      );
    case 'EACCES':
      return `This user may not use port ${port} on ${host}. Choose another port, such as PORT=3000`;
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return `HOST=${host} is not an address of this machine. Use 127.0.0.1 to serve only this machine, or 0.0.0.0 to serve other machines too.`;
    default:
      return `Cannot listen on ${host}:${port}: ${error.message}`;
  }
}
