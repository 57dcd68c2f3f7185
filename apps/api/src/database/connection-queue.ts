import type { PoolConnection } from 'mysql2';
import type { DataSource } from 'typeorm';
import { times } from '../shared/timers.js';
import type { DriverPool } from './data-source.js';
import { DatabaseUnavailable, hourlyLimitOf, isConnectionLimit } from './database-error.js';
import { limitTrialMs } from './limit-backoff.js';

/** How long a caller waits for a connection. */
const borrowTimeoutMs = 10_000;

/** How many connections a pool may open at once. A server at its limit would refuse them all. */
const maxAttempts = 16;

interface Caller {
  readonly resolve: (connection: PoolConnection) => void;
  readonly reject: (error: unknown) => void;
  readonly timeout: NodeJS.Timeout;
  /** The number of refusals before the caller arrived. */
  readonly refusalsBefore: number;
  /** Whether the driver is getting a connection for this caller. */
  isServed: boolean;
}

const poolBusy = (): Error =>
  new DatabaseUnavailable('Every connection to the database has been in use for 10 s: try again shortly.');

/**
 * The callers that wait for a connection of a pool, oldest first. They do not wait in the driver's own queue, because
 * that lets each of them try to connect as soon as the server has refused the one before.
 *
 * A free connection is handed out at once. A new connection takes one of `allowedAttempts`, which is given back unless
 * the server refuses for too many connections. Such a refusal takes all the others too, and they return one at a time.
 *
 * At such a limit, a main pool yields to its reserved pool, so that keepalives get through. If the reserved pool has no
 * connection, it tries first, and the main pool closes one for each of its refusals. A main pool that has grown up to
 * the limit also closes one, which leaves room for the reserved pool of another replica.
 */
export class ConnectionQueue {
  private readonly callers = new Set<Caller>();
  private readonly attempts = new Set<Promise<boolean>>();
  private allowedAttempts = maxAttempts;
  private refusals = 0;
  private lastRefusal: unknown;
  private timer: NodeJS.Timeout | undefined;
  private watchedPool: DriverPool | undefined;
  private reserved: ConnectionQueue | undefined;
  private main: ConnectionQueue | undefined;
  /** Whether the pool has opened a connection since its last refusal. */
  private hasGrown = false;
  /** Whether the pool must close its next free connection. */
  private owesConnection = false;

  constructor(private readonly dataSource: DataSource) {}

  get length(): number {
    return this.callers.size;
  }

  /** Waits for a free or a new connection. */
  take(): Promise<PoolConnection> {
    if (this.callers.size === 0 && this.needsNoAttempt) return this.obtain();
    return new Promise((resolve, reject) => {
      const giveUp = (): void =>
        this.fail(caller, this.refusals > caller.refusalsBefore ? this.lastRefusal : poolBusy());
      const timeout = setTimeout(giveUp, borrowTimeoutMs);
      const caller: Caller = { resolve, reject, timeout, refusalsBefore: this.refusals, isServed: false };
      this.callers.add(caller);
      this.serve();
    });
  }

  /** Serves as many callers as possible. Call it when a connection has closed, which makes room for another. */
  readonly serve = (): void => {
    if (this.owesConnection) this.closeOne();
    for (const caller of this.callers) {
      if (caller.isServed) continue;
      if (this.needsNoAttempt) void this.obtainFor(caller);
      else if (this.hasRoom && this.allowedAttempts > 0 && this.reserved?.isShutOut !== true)
        void this.attemptFor(caller);
      else break;
    }
    this.watchReleases();
    if (this.timer === undefined && (this.callers.size > 0 || this.allowedAttempts < maxAttempts))
      this.allowAttemptAfter(times.connectionBackoffMs);
  };

  yieldTo(reserved: ConnectionQueue): void {
    this.reserved = reserved;
    reserved.main = this;
  }

  endBackoff(): void {
    this.allowedAttempts = maxAttempts;
    this.serve();
  }

  /** TypeORM drops the pool when the data source is destroyed. */
  private get pool(): DriverPool | undefined {
    return Reflect.get(this.dataSource.driver, 'pool') as DriverPool | undefined;
  }

  /** Whether the driver responds without the server: with a free connection, or with the error of a closed pool. */
  private get needsNoAttempt(): boolean {
    return this.pool?.connections.hasFree ?? true;
  }

  private get openConnections(): number {
    return this.pool?.connections.count ?? 0;
  }

  private get hasRoom(): boolean {
    return this.openConnections + this.attempts.size < (this.dataSource.options.poolSize ?? 1);
  }

  /** Whether callers wait for a first connection, which the server has refused. */
  get isShutOut(): boolean {
    const [oldest] = this.callers;
    return oldest !== undefined && this.refusals > oldest.refusalsBefore && this.openConnections === 0;
  }

  /** A pool keeps its last connection, because another program may take the room. */
  private get canSpare(): boolean {
    return this.openConnections + this.attempts.size > 1;
  }

  private closeOne(): void {
    if (!this.canSpare) this.owesConnection = false;
    if (this.openConnections < 2 || !this.needsNoAttempt) return;
    this.owesConnection = false;
    this.obtain().then(
      (connection) => connection.end(),
      () => undefined,
    );
  }

  /** Opens a connection for later callers, if the pool has none. */
  openFirst(): void {
    if (this.openConnections > 0 || this.callers.size > 0) return;
    this.take().then(
      (connection) => connection.release(),
      () => undefined,
    );
  }

  private obtain(): Promise<PoolConnection> {
    // TypeORM does not type its driver's connections.
    return this.dataSource.driver.obtainMasterConnection() as Promise<PoolConnection>;
  }

  /** Returns false if the server refuses for too many connections. The caller then keeps its place. */
  private async obtainFor(caller: Caller): Promise<boolean> {
    caller.isServed = true;
    try {
      const isNew = !this.needsNoAttempt;
      const connection = await this.obtain();
      this.hasGrown ||= isNew;
      if (this.remove(caller)) caller.resolve(connection);
      else connection.release();
    } catch (error) {
      if (isConnectionLimit(error)) {
        caller.isServed = false;
        this.backOff(error);
        return false;
      }
      this.fail(caller, error);
    }
    return true;
  }

  private async attemptFor(caller: Caller): Promise<void> {
    if (this.refusals > 0) this.reserved?.openFirst();
    this.allowedAttempts -= 1;
    const attempt = this.obtainFor(caller);
    this.attempts.add(attempt);
    const isRefused = !(await attempt);
    this.attempts.delete(attempt);
    if (!isRefused) return this.allowAttempt();
    this.serve();
    // If the other attempts get no connection either, none can become free, and the refusal answers every caller.
    await Promise.all(this.attempts);
    if (this.openConnections > 0) return;
    if (this.main?.canSpare === true && hourlyLimitOf(this.lastRefusal) === null) return this.main.makeRoom();
    for (const other of this.callers) if (!other.isServed) this.fail(other, this.lastRefusal);
  }

  private backOff(refusal: unknown): void {
    this.refusals += 1;
    this.lastRefusal = refusal;
    this.allowedAttempts = 0;
    // Room for a connection can come at any moment, but an hourly limit lasts.
    const isHourly = hourlyLimitOf(refusal) !== null;
    this.allowAttemptAfter(isHourly ? limitTrialMs : times.connectionBackoffMs);
    if (this.hasGrown && this.reserved !== undefined && !isHourly) this.makeRoom();
    this.hasGrown = false;
  }

  private makeRoom(): void {
    this.owesConnection = true;
    this.serve();
  }

  private allowAttempt(): void {
    this.allowedAttempts = Math.min(maxAttempts, this.allowedAttempts + 1);
    this.serve();
  }

  private allowAttemptAfter(delayMs: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.timer = undefined;
      this.allowAttempt();
    }, delayMs).unref();
  }

  /** Listens only while a release is awaited, because a data source can outlive the queues that use it. */
  private watchReleases(): void {
    const pool = this.callers.size > 0 || this.owesConnection ? this.pool : undefined;
    if (pool === this.watchedPool) return;
    this.watchedPool?.off('release', this.serve);
    this.watchedPool = pool?.on('release', this.serve);
  }

  private remove(caller: Caller): boolean {
    clearTimeout(caller.timeout);
    return this.callers.delete(caller);
  }

  private fail(caller: Caller, error: unknown): void {
    if (this.remove(caller)) caller.reject(error);
  }
}
