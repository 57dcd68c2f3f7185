import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import type { CallMiddleware } from '@spool/client';
import { isObject, limits } from '@spool/contracts';
import { packageRoot } from '../context.js';
import { CommandProcesses } from './processes.js';

/** The hidden command of the watchdog's process. */
export const watchdogCommand = '__watchdog';

/** The leader of a command, and the end of its lease by {@link nowMs}. */
type Watched = [leader: number, leaseEndsAtMs: number];

/** A worker that runs has ended its command by then, beginning with SIGTERM. */
const slackMs = 500;

/** The monotonic clock of the machine, which is the same in both processes. */
const nowMs = (): number => Number(process.hrtime.bigint() / 1_000_000n);

/** Kills each command at the end of its lease, and all at the end of the input. Each line lists the running commands. */
export const runWatchdog = async (input: Readable): Promise<void> => {
  let watched: Watched[] = [];
  let timer: NodeJS.Timeout | undefined;
  const killUpTo = (atMs: number): void => {
    clearTimeout(timer);
    for (const [leader, endsAtMs] of watched)
      if (endsAtMs <= atMs) new CommandProcesses(leader).signal('SIGKILL');
    watched = watched.filter(([, endsAtMs]) => endsAtMs > atMs);
  };
  const schedule = (): void => {
    clearTimeout(timer);
    if (watched.length === 0) return;
    const delayMs = Math.min(...watched.map(([, endsAtMs]) => endsAtMs)) + slackMs - nowMs();
    // Lines that have arrived meanwhile are read first.
    timer = setTimeout(() => setImmediate(expire), Math.max(1, delayMs));
  };
  const expire = (): void => {
    killUpTo(nowMs() - slackMs);
    schedule();
  };
  for await (const line of createInterface({ input })) {
    // A worker that is killed may leave half a line.
    if (!line.endsWith(';')) continue;
    watched = JSON.parse(line.slice(0, -1)) as Watched[];
    schedule();
  }
  killUpTo(Infinity);
};

/** Ends the commands of a worker that cannot do so, because it was killed or suspended. It is a process of its own. */
export class Watchdog {
  readonly #leaseEnds = new Map<number, number>();
  readonly #timeouts = new Map<number, number>();
  #leaseMs: number = limits.keepaliveTimeoutMs;
  #input: Writable | null = null;

  /** Reads the duration of leases from the worker's dequeues, for tasks that do not name theirs. */
  readonly middleware: CallMiddleware = ({ body }, next) => {
    const leaseMs = isObject(body) ? body['keepaliveTimeoutMs'] : undefined;
    if (typeof leaseMs === 'number') this.#leaseMs = leaseMs;
    return next();
  };

  /** Starts its process, unless that runs. */
  start(): Writable {
    if (this.#input !== null) return this.#input;
    const program = fileURLToPath(new URL('bin/spool.js', packageRoot));
    const child = spawn(process.execPath, [program, watchdogCommand], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
      env: { ...process.env, NODE_OPTIONS: '' },
    });
    const forget = (): void => void (this.#input = null);
    child.on('error', forget).on('exit', forget).unref();
    this.#input = child.stdin.on('error', () => undefined);
    return this.#input;
  }

  watch(leader: number, timeoutMs = this.#leaseMs): void {
    this.#timeouts.set(leader, timeoutMs);
    this.#leaseEnds.set(leader, nowMs() + timeoutMs);
    this.#send();
  }

  forget(leader: number): void {
    this.#timeouts.delete(leader);
    this.#leaseEnds.delete(leader);
    this.#send();
  }

  /** Notes a keepalive of all leases. */
  extend(): void {
    if (this.#leaseEnds.size === 0) return;
    for (const [leader, timeoutMs] of this.#timeouts) this.#leaseEnds.set(leader, nowMs() + timeoutMs);
    this.#send();
  }

  /** Ends its process, which kills the commands that are left. */
  end(): void {
    this.#input?.end();
  }

  #send(): void {
    this.start().write(`${JSON.stringify([...this.#leaseEnds])};\n`);
  }
}
