import type { PoolConnection } from 'mysql2';
import { type DataSource, QueryFailedError } from 'typeorm';
import { isPipelinedOn, resetConnection, resetSocket, serverOf, serverTypeOf } from './data-source.js';
import { isConnectionLost, isServerError, lacksPrivilege, UserReplaced } from './database-error.js';
import type { LivenessProbe } from './liveness.js';
import type { Connection } from './pipelined-session.js';
import type { ServerKind } from './server/kinds.js';
import type { SessionId } from './server/running-statements.js';

/** The ids that the server has for the connections whose sessions are prepared. */
export const sessionIds = new WeakMap<PoolConnection, SessionId>();

/** Waits for the packets of a connection, and may interrupt them. */
export interface PacketWatch {
  /** Once it is set, the connection is not used again. */
  readonly hasInterrupted: boolean;
  waitFor<Response>(session: SessionId, response: Promise<Response>): Promise<Response>;
}

/** A connection of the pool, borrowed for one read or transaction. It goes back only while it can be used again. */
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
      // No server is running the statement that prepares a session for long, so a probe need not find it.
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

  /** The server leaves the connections of a removed user open, and a busy pool would keep them for ever. */
  private hasReplacedUser(): boolean {
    const current = serverOf(this.dataSource).credentialFiles?.read();
    return current !== undefined && current.user !== this.connection.config.user;
  }

  /** A proxy may cut a connection that waits for long, and the server does not notice that while it waits for a table. */
  private closeLost(error: unknown): void {
    if (!this.isUsable) return;
    this.isUsable = false;
    resetConnection(this.connection);
    const session = sessionIds.get(this.connection);
    if (session !== undefined && !isServerError(error)) void this.liveness.abandon(session, false);
  }

  /** While the server still works for the connection, it keeps its place in the pool until it has been ended there. */
  discard(): void {
    if (!this.isUsable) return;
    this.isUsable = false;
    const session = sessionIds.get(this.connection);
    if (session === undefined || this.unanswered === 0) return resetConnection(this.connection);
    void this.liveness.abandon(session, true).finally(() => {
      // A pool that is closing waits for this connection, and learns of its end only from an error of the socket.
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
