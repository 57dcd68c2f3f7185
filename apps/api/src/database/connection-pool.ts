import type { PoolConnection } from 'mysql2';
import { type DataSource, QueryFailedError } from 'typeorm';
import type { Metrics, Sample } from '../telemetry/metrics.js';
import { isPipelinedOn, resetConnection, serverOf, serverTypeOf, socketOf } from './data-source.js';
import {
  DatabaseUnavailable,
  hasTimedOut,
  isConnectionLost,
  isServerError,
  lacksPrivilege,
  UserReplaced,
} from './database-error.js';
import type { LivenessProbe } from './liveness.js';
import { type Connection, PipelinedSession } from './pipelined-session.js';
import type { ServerKind } from './server/kinds.js';
import { prepareSession } from './server/settings.js';

/** How long a caller waits for a connection while all are in use. */
const borrowTimeoutMs = 10_000;

const poolBusy = (): Error =>
  new DatabaseUnavailable('Every connection to the database has been in use for 10 s: try again shortly.');

/** Waits for a connection of the pool. One that comes too late goes back. */
const connectInTime = async ({ driver }: DataSource): Promise<PoolConnection> => {
  // TypeORM does not type its driver's connections.
  const connecting = driver.obtainMasterConnection() as Promise<PoolConnection>;
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      connecting.then((connection) => connection.release()).catch(() => undefined);
      reject(poolBusy());
    }, borrowTimeoutMs);
  });
  try {
    return await Promise.race([connecting, timeout]);
  } finally {
    clearTimeout(timer);
  }
};

/** The ids that the server has for the connections whose sessions are prepared. */
const serverIds = new WeakMap<PoolConnection, string>();

/** Waits for the packets of a connection, and may interrupt them. */
export interface PacketWatch {
  /** Once it is set, the connection is not used again. */
  readonly hasInterrupted: boolean;
  waitFor<Response>(connectionId: string, response: Promise<Response>): Promise<Response>;
}

/** A connection of the pool, borrowed for one read or transaction. It goes back only while it can be used again. */
export class BorrowedConnection implements Connection {
  readonly serverKind: ServerKind;
  readonly isPipelined: boolean;
  isUsable = true;
  watch: PacketWatch | null = null;

  constructor(
    readonly dataSource: DataSource,
    private readonly connection: PoolConnection,
    private readonly liveness: LivenessProbe,
  ) {
    this.serverKind = serverTypeOf(dataSource).kind;
    this.isPipelined = isPipelinedOn(dataSource);
  }

  /** Sends a packet of statements and waits for the response, however long the server works on it. */
  async query(statement: string, parameters: readonly unknown[] = []): Promise<unknown> {
    const { circuitBreaker } = this.liveness;
    try {
      const sent = this.send(statement, parameters);
      const id = serverIds.get(this.connection) ?? String(this.connection.threadId);
      const response = await this.liveness.waitFor(id, this.watch?.waitFor(id, sent) ?? sent);
      circuitBreaker.noteResponse(this.connection);
      return response;
    } catch (error) {
      if (isServerError(error)) circuitBreaker.noteResponse(this.connection);
      if (isConnectionLost(error)) {
        circuitBreaker.distrustConnections();
        this.discard();
      }
      throw error;
    }
  }

  private send(statement: string, parameters: readonly unknown[]): Promise<unknown> {
    const values = [...parameters];
    this.dataSource.logger.logQuery(statement, values);
    return new Promise((resolve, reject) => {
      this.connection.query(statement, values, (error, response) => {
        if (error === null) resolve(response);
        else if (lacksPrivilege(error) && this.hasReplacedUser()) reject(new UserReplaced(error.message));
        else reject(new QueryFailedError(statement, [], error));
      });
    });
  }

  /** The server leaves the connections of a removed user open, and a busy pool would keep them for ever. */
  private hasReplacedUser(): boolean {
    const current = serverOf(this.dataSource).credentialFiles?.read();
    return current !== undefined && current.user !== this.connection.config.user;
  }

  discard(): void {
    if (!this.isUsable) return;
    this.isUsable = false;
    resetConnection(this.connection);
  }

  /** Gives a usable connection back to the pool. */
  release(): void {
    if (this.watch?.hasInterrupted === true) this.discard();
    if (this.isUsable) this.connection.release();
  }
}

/** How many connections of a pool are in which state, and how many callers wait for one. */
interface PoolUsage {
  readonly inUse: number;
  readonly idle: number;
  readonly waiting: number;
}

/** The connections of a data source, lent for one read or transaction at a time. */
export class ConnectionPool {
  /** The open connections that have been borrowed: their sessions have our settings. */
  private readonly known = new Set<PoolConnection>();
  private inUse = 0;
  private waiting = 0;

  constructor(
    private readonly dataSource: DataSource,
    private readonly liveness: LivenessProbe,
  ) {}

  /** The most connections that it holds. */
  get size(): number {
    return this.dataSource.options.poolSize ?? 1;
  }

  get usage(): PoolUsage {
    return { inUse: this.inUse, idle: Math.max(0, this.known.size - this.inUse), waiting: this.waiting };
  }

  /** Runs work over a connection of the pool. Throws `unavailable` where none comes. */
  async use<Result>(work: (connection: BorrowedConnection) => Promise<Result>): Promise<Result> {
    const borrowed = await this.borrow();
    try {
      return await work(borrowed);
    } finally {
      this.inUse -= 1;
      borrowed.release();
    }
  }

  private async borrow(): Promise<BorrowedConnection> {
    const { circuitBreaker } = this.liveness;
    circuitBreaker.admit();
    for (;;) {
      const connection = await this.connect();
      if (circuitBreaker.isTrusted(connection)) return await this.lend(connection);
      resetConnection(connection);
    }
  }

  private async connect(): Promise<PoolConnection> {
    this.waiting += 1;
    try {
      return await connectInTime(this.dataSource);
    } catch (error) {
      if (hasTimedOut(error)) this.liveness.circuitBreaker.trip();
      throw error;
    } finally {
      this.waiting -= 1;
    }
  }

  private async lend(connection: PoolConnection): Promise<BorrowedConnection> {
    const borrowed = new BorrowedConnection(this.dataSource, connection, this.liveness);
    this.inUse += 1;
    if (this.known.has(connection)) return borrowed;
    try {
      this.known.add(connection);
      socketOf(connection)?.once('close', () => this.known.delete(connection));
      const session = new PipelinedSession(borrowed);
      const id = await prepareSession(
        (statement) => session.send(statement, []),
        serverTypeOf(this.dataSource),
      );
      serverIds.set(connection, id);
      return borrowed;
    } catch (error) {
      this.inUse -= 1;
      borrowed.discard();
      throw error;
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
  metrics.gauge(
    {
      name: 'spool_database_connections',
      help: 'Open connections to the database, by pool and state.',
      labels: ['pool', 'state'],
    },
    () =>
      samples((pool, { inUse, idle }) => [
        { labels: { pool, state: 'in_use' }, value: inUse },
        { labels: { pool, state: 'idle' }, value: idle },
      ]),
  );
  metrics.gauge(
    {
      name: 'spool_database_connections_waited_for',
      help: 'Transactions and reads that wait for a connection, by pool.',
      labels: ['pool'],
    },
    () => samples((pool, { waiting }) => [{ labels: { pool }, value: waiting }]),
  );
  metrics.gauge(
    {
      name: 'spool_database_connections_limit',
      help: 'How many connections a pool may hold.',
      labels: ['pool'],
    },
    () => samples((pool, _, size) => [{ labels: { pool }, value: size }]),
  );
};
