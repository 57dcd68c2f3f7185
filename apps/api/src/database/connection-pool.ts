import type { ServerStanding } from '@spool/thread-engine';
import type { PoolConnection } from 'mysql2';
import type { DataSource } from 'typeorm';
import type { Metrics, Sample } from '../telemetry/metrics.js';
import { BorrowedConnection, sessionIds } from './borrowed-connection.js';
import { ConnectionQueue } from './connection-queue.js';
import { resetConnection, resetSocket, serverTypeOf, socketOf } from './data-source.js';
import { hasTimedOut, hourlyLimitOf } from './database-error.js';
import { LimitBackoff } from './limit-backoff.js';
import type { LivenessProbe } from './liveness.js';
import { PipelinedSession } from './pipelined-session.js';
import type { Access, ServerGate } from './server-gate.js';
import { prepareSession } from './server/settings.js';

/**
 * How long a write waits for the replica to switch to a new database server. The write tries at most `maxServerChecks`
 * connections.
 */
const changeTimeoutMs = 5_000;
const maxServerChecks = 3;

type Watcher = (connection: BorrowedConnection) => void;

/** Whether the work succeeds within the timeout. */
const endsWithin = (work: Promise<void> | undefined, timeoutMs: number): Promise<boolean> =>
  new Promise((resolve) => {
    const timer = setTimeout(() => resolve(false), timeoutMs);
    void Promise.resolve(work)
      .then(
        () => resolve(true),
        () => resolve(false),
      )
      .finally(() => clearTimeout(timer));
  });

/** How many connections of a pool are in which state, and how many callers wait for one. */
interface PoolUsage {
  readonly inUse: number;
  readonly idle: number;
  readonly waiting: number;
}

/** The connections of a data source, lent for one read or transaction at a time. */
export class ConnectionPool {
  /** The open connections that have been borrowed before, so that their sessions are already prepared. */
  private readonly known = new Set<PoolConnection>();
  /**
   * When each connection was last verified to reach the right server, as a {@link ServerGate} epoch. The epoch changes
   * when the replica leaves a server, which forces a new check. A check for writes also counts for reads.
   */
  private readonly checkedIn = {
    read: new WeakMap<PoolConnection, number>(),
    write: new WeakMap<PoolConnection, number>(),
  };
  /**
   * Connections that reached the wrong server, each with `gate.confirmations` at that time. Once that count has grown,
   * the address has pointed to the right server again, and the connection is dropped.
   */
  private readonly strays = new WeakMap<PoolConnection, number>();
  private readonly backoff = new LimitBackoff();
  private readonly queue: ConnectionQueue;
  private gate: ServerGate | null = null;
  private inUse = 0;

  constructor(
    private readonly dataSource: DataSource,
    private readonly liveness: LivenessProbe,
  ) {
    this.queue = new ConnectionQueue(dataSource);
  }

  /** Restricts writes to connections that lead to the database server which the gate allows. */
  guardWith(gate: ServerGate): void {
    this.gate = gate;
    gate.on('leave', () => {
      for (const connection of this.known) resetSocket(connection);
      // Each server counts the use of an account by itself.
      this.backoff.end();
      this.queue.endBackoff();
    });
  }

  /** Lets a reserved pool get a connection first, if the database server limits the number of connections. */
  yieldTo(reserved: ConnectionPool): void {
    this.queue.yieldTo(reserved.queue);
  }

  /** The maximum number of connections. */
  get size(): number {
    return this.dataSource.options.poolSize ?? 1;
  }

  get usage(): PoolUsage {
    return { inUse: this.inUse, idle: Math.max(0, this.known.size - this.inUse), waiting: this.queue.length };
  }

  /**
   * Runs work over a pooled connection, and throws `unavailable` if it gets none. The pool first verifies that the
   * connection reaches the right server. `watch` gets the connection before that, so it can monitor that query too.
   */
  async use<Result>(
    work: (connection: BorrowedConnection) => Promise<Result>,
    access: Access = 'write',
    watch?: Watcher,
  ): Promise<Result> {
    this.backoff.admit();
    let borrowed: BorrowedConnection | undefined;
    try {
      borrowed = await this.borrow(access, watch);
      this.backoff.end();
      return await work(borrowed);
    } catch (error) {
      // At the limit of connections, the open ones still work.
      const limit = hourlyLimitOf(error);
      if (limit === 'queries' || (limit === 'connections' && this.known.size === 0))
        this.backoff.begin(error);
      throw error;
    } finally {
      if (borrowed !== undefined) this.inUse -= 1;
      borrowed?.release();
    }
  }

  private async borrow(access: Access, watch?: Watcher): Promise<BorrowedConnection> {
    this.liveness.circuitBreaker.admit();
    const { gate } = this;
    for (let checks = 0; ;) {
      if (access === 'write' && gate?.isPaused === true) await gate.untilResumed();
      const lent = await this.lend(await this.connectTrusted(), access, watch);
      if (lent instanceof BorrowedConnection) return lent;
      if (lent === 'paused' || gate === null) continue;
      checks += 1;
      if (lent !== 'new' || checks === maxServerChecks) throw gate.refuse(lent);
      const hasLooked = await endsWithin(gate.follow(), changeTimeoutMs);
      if (!hasLooked) throw gate.refuse(lent);
    }
  }

  private async connectTrusted(): Promise<PoolConnection> {
    for (;;) {
      const connection = await this.connect();
      // A connection may have been opened while the address briefly pointed to a standby. Drop the connection once the
      // address points to the right server again, or it would serve stale data forever.
      const isLeftOver = (this.strays.get(connection) ?? Infinity) < (this.gate?.confirmations ?? 0);
      if (!isLeftOver && this.liveness.circuitBreaker.isTrusted(connection)) return connection;
      resetConnection(connection);
    }
  }

  private async connect(): Promise<PoolConnection> {
    try {
      return await this.queue.take();
    } catch (error) {
      if (hasTimedOut(error)) this.liveness.circuitBreaker.trip();
      throw error;
    }
  }

  /**
   * Prepares the session if it is new, and then checks which server it is connected to. The order matters: the check
   * may block on a table, and killing a blocked session requires the id that preparing returns.
   */
  private async examine(
    connection: PoolConnection,
    borrowed: BorrowedConnection,
    access: Access,
  ): Promise<ServerStanding> {
    const { epoch = 0, confirmations = 0 } = this.gate ?? {};
    if (this.checkedIn[access].get(connection) === epoch) return 'current';
    const session = new PipelinedSession(borrowed);
    await this.prepare(connection, session);
    const standing = (await this.gate?.check(session, access)) ?? 'current';
    if (standing !== 'current') {
      this.strays.set(connection, confirmations);
      return standing;
    }
    this.strays.delete(connection);
    this.checkedIn.read.set(connection, epoch);
    if (access === 'write' || this.gate === null) this.checkedIn.write.set(connection, epoch);
    return standing;
  }

  private async prepare(connection: PoolConnection, session: PipelinedSession): Promise<void> {
    if (this.known.has(connection)) return;
    this.known.add(connection);
    socketOf(connection)?.once('close', () => {
      this.known.delete(connection);
      this.queue.serve();
    });
    const query = (statement: string): Promise<unknown> => session.send(statement, []);
    sessionIds.set(connection, await prepareSession(query, serverTypeOf(this.dataSource)));
  }

  /** Lends a connection, or returns why it cannot be used. */
  private async lend(
    connection: PoolConnection,
    access: Access,
    watch?: Watcher,
  ): Promise<BorrowedConnection | Exclude<ServerStanding, 'current'> | 'paused'> {
    const borrowed = new BorrowedConnection(this.dataSource, connection, this.liveness);
    let standing: ServerStanding | undefined;
    let isLent = false;
    this.inUse += 1;
    try {
      watch?.(borrowed);
      standing = await this.examine(connection, borrowed, access);
      // After a failover, writes wait until the replica has switched to the new server and raised its AUTO_INCREMENT
      // counters. Reads may use that server at once, so the console works even if the switch cannot commit.
      isLent =
        access === 'read' ? standing !== 'stale' : standing === 'current' && this.gate?.isPaused !== true;
      if (isLent) return borrowed;
      return standing === 'current' ? 'paused' : standing;
    } finally {
      if (!isLent) {
        this.inUse -= 1;
        if (standing === 'current') borrowed.release();
        else borrowed.discard();
      }
    }
  }
}

/** Registers how many connections of each pool are in use, idle and waited for, and how many it may hold. */
export const registerPoolMetrics = (
  metrics: Metrics,
  pools: Readonly<Record<string, { readonly pool: ConnectionPool; readonly size: number }>>,
): void => {
  const samples = <Label extends string>(
    read: (pool: string, usage: PoolUsage, size: number) => Sample<Label>[],
  ): Sample<Label>[] =>
    Object.entries(pools).flatMap(([name, { pool, size }]) => read(name, pool.usage, size));
  metrics.gauge('spool_database_connections', () =>
    samples((pool, { inUse, idle }) => [
      { labels: { pool, state: 'in_use' }, value: inUse },
      { labels: { pool, state: 'idle' }, value: idle },
    ]),
  );
  metrics.gauge('spool_database_connections_waited_for', () =>
    samples((pool, { waiting }) => [{ labels: { pool }, value: waiting }]),
  );
  metrics.gauge('spool_database_connections_limit', () =>
    samples((pool, _, size) => [{ labels: { pool }, value: size }]),
  );
};
