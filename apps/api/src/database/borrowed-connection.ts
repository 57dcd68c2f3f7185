import type { PoolConnection } from 'mysql2';
import { type DataSource, QueryFailedError } from 'typeorm';
import { isPipelinedOn, resetConnection, resetSocket, serverOf, serverTypeOf } from './data-source.js';
import { isConnectionLost, isServerError, lacksPrivilege, UserReplaced } from './database-error.js';
import type { LivenessProbe } from './liveness.js';
import type { Connection } from './pipelined-session.js';
import type { ServerKind } from './server/kinds.js';
import type { SessionId } from './server/running-statements.js';

/** A map from connection to its session id on the server. The id is set when the session is prepared. */
export const sessionIds = new WeakMap<PoolConnection, SessionId>();

/** Watches a connection while it waits for a response, and may interrupt the statement that is running. */
export interface PacketWatch {
  /** True once the watch has interrupted a statement. The connection is then not used again. */
  readonly hasInterrupted: boolean;
  waitFor<Response>(session: SessionId, response: Promise<Response>): Promise<Response>;
}

/** A connection that is borrowed for one read or transaction. It returns to the pool only if it is still usable. */
export class BorrowedConnection implements Connection {
  readonly serverKind: ServerKind;
  readonly isPipelined: boolean;
  isUsable = true;
  watch: PacketWatch | null = null;
  /** The number of packets to which the server has not responded. */
  private unanswered = 0;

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
      // The session id is unknown while a new connection is being set up. A dummy id is enough: the setup is quick, and
      // the liveness probe uses the id only to look up slow statements.
      const id = sessionIds.get(this.connection) ?? { id: '0', server: '', kind: this.serverKind };
      const response = await this.liveness.waitFor(id, this.watch?.waitFor(id, sent) ?? sent);
      circuitBreaker.noteResponse(this.connection);
      return response;
    } catch (error) {
      if (isServerError(error)) circuitBreaker.noteResponse(this.connection);
      if (isConnectionLost(error)) {
        circuitBreaker.distrustConnections();
        this.closeLost(error);
      }
      throw error;
    }
  }

  private send(statement: string, parameters: readonly unknown[]): Promise<unknown> {
    const values = [...parameters];
    this.dataSource.logger.logQuery(statement, values);
    this.unanswered += 1;
    return new Promise((resolve, reject) => {
      this.connection.query(statement, values, (error, response) => {
        this.unanswered -= 1;
        if (error === null) resolve(response);
        else if (lacksPrivilege(error) && this.hasReplacedUser()) reject(new UserReplaced(error.message));
        else reject(new QueryFailedError(statement, [], error));
      });
    });
  }

  /**
   * Whether the credential files now name a different user. If so, this connection should be replaced: the server keeps
   * a dropped user's connections open, and a busy pool would reuse them forever.
   */
  private hasReplacedUser(): boolean {
    const current = serverOf(this.dataSource).credentialFiles?.read();
    return current !== undefined && current.user !== this.connection.config.user;
  }

  /**
   * Closes a lost connection, and also kills its session on the server. A proxy may cut a connection during a long
   * wait, and the server does not notice that while the session is waiting for a table lock.
   */
  private closeLost(error: unknown): void {
    if (!this.isUsable) return;
    this.isUsable = false;
    resetConnection(this.connection);
    const session = sessionIds.get(this.connection);
    if (session !== undefined && !isServerError(error)) void this.liveness.abandon(session, false);
  }

  /**
   * Closes the connection. If a statement is still running, the session is first ended on the server, and until then
   * the connection still counts towards the size of the pool.
   */
  discard(): void {
    if (!this.isUsable) return;
    this.isUsable = false;
    const session = sessionIds.get(this.connection);
    if (session === undefined || this.unanswered === 0) return resetConnection(this.connection);
    void this.liveness.abandon(session, true).finally(() => {
      // If the statement is still unanswered, force a socket error. Nothing else tells the pool that the connection has
      // ended, so a pool that is closing would keep waiting for it.
      if (this.unanswered > 0) resetSocket(this.connection);
      else resetConnection(this.connection);
    });
  }

  /** Gives a usable connection back to the pool. */
  release(): void {
    if (this.watch?.hasInterrupted === true) this.discard();
    if (this.isUsable) this.connection.release();
  }
}
