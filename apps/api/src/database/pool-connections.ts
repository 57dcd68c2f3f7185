import type { Pool, PoolConnection } from 'mysql2';

const isClosed = ({ state }: PoolConnection): boolean => state === 'disconnected' || state === 'error';

/** Follows the connections of a mysql2 pool through its events, because the pool does not tell which it has. */
export class PoolConnections {
  private readonly open = new Set<PoolConnection>();
  private readonly free = new Set<PoolConnection>();

  constructor(pool: Pool) {
    pool.on('connection', (connection) => {
      this.forgetClosed();
      this.open.add(connection.once('end', () => this.forget(connection)));
    });
    pool.on('acquire', (connection) => this.free.delete(connection));
    pool.on('release', (connection) => this.free.add(connection));
  }

  /** The number of open connections, without those that are being opened. */
  get count(): number {
    this.forgetClosed();
    return this.open.size;
  }

  get hasFree(): boolean {
    return this.free.values().some((connection) => !isClosed(connection));
  }

  /** The pool drops an idle or destroyed connection without an event. */
  private forgetClosed(): void {
    for (const connection of this.open) if (isClosed(connection)) this.forget(connection);
  }

  private forget(connection: PoolConnection): void {
    this.open.delete(connection);
    this.free.delete(connection);
  }
}
