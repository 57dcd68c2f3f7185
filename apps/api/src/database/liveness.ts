import type { DatabaseServer } from './data-source.js';
import { ConnectionSilent, DatabaseUnavailable, hasTimedOut, isSignOfLife } from './database-error.js';
import { endAbandonedSession, isRunningStatement, type SessionId } from './server/running-statements.js';
import { SideConnection } from './side-connection.js';

/** While the circuit is open, one call per interval is let through as a trial. */
const trialIntervalMs = 500;

/**
 * The circuit breaker for all database connections of a replica. It opens when the server does not respond in time.
 * Calls are then refused at once, instead of each waiting for its own timeout. The first response closes the circuit.
 */
export class CircuitBreaker {
  private readonly respondedAtMs = new WeakMap<object, number>();
  private distrustedAtMs = Number.NEGATIVE_INFINITY;
  private isOpen = false;
  private triedAtMs = 0;

  constructor(private readonly readClockMs: () => number = () => performance.now()) {}

  /** Throws {@link DatabaseUnavailable} while the circuit is open, unless a trial call is due. */
  admit(): void {
    const now = this.readClockMs();
    if (this.isOpen && now - this.triedAtMs < trialIntervalMs)
      throw new DatabaseUnavailable('The database does not respond: try again shortly.');
    this.triedAtMs = now;
  }

  /** Opens the circuit: the server did not respond in time. */
  trip(): void {
    this.isOpen = true;
    this.triedAtMs = this.readClockMs();
  }

  /** Closes the circuit: the server responded on a connection. */
  noteResponse(connection: object): void {
    this.isOpen = false;
    this.respondedAtMs.set(connection, this.readClockMs());
  }

  /**
   * Marks all open connections as untrusted, so that the pool replaces them. Call it when a connection is lost or turns
   * out to be read-only, because the others may lead to the same server.
   */
  distrustConnections(): void {
    this.distrustedAtMs = this.readClockMs();
  }

  /** Whether a connection is new, or has responded since the last call to {@link distrustConnections}. */
  isTrusted(connection: object): boolean {
    return (this.respondedAtMs.get(connection) ?? Number.POSITIVE_INFINITY) > this.distrustedAtMs;
  }
}

/** How long a connection may be silent before a probe, and how long the server has to respond. */
export interface ProbeTimeouts {
  readonly silenceMs: number;
  readonly probeMs: number;
}

const defaultTimeouts: ProbeTimeouts = { silenceMs: 5_000, probeMs: 3_000 };

/**
 * Tells a slow statement from a connection that will never respond, since a frozen server or a broken network sends no
 * error. When a connection has been silent for a while, the probe asks the server over another connection. As long as
 * the server is still running the statement, the caller keeps waiting.
 */
export class LivenessProbe {
  readonly circuitBreaker = new CircuitBreaker();
  private readonly side: SideConnection;

  constructor(
    server: DatabaseServer,
    private readonly timeouts: ProbeTimeouts = defaultTimeouts,
  ) {
    this.side = new SideConnection(server, timeouts.probeMs);
  }

  /** Waits for the response to a statement. Throws {@link ConnectionSilent} when none will come. */
  async waitFor<Response>(session: SessionId, response: Promise<Response>): Promise<Response> {
    let timer: NodeJS.Timeout | undefined;
    let isOver = false;
    const silence = new Promise<never>((_, reject) => {
      const probe = async (): Promise<void> => {
        if ((await this.isRunning(session)) && !isOver) wait();
        else
          reject(
            new ConnectionSilent('The database does not respond and runs no statement of this connection.'),
          );
      };
      const wait = (): void => {
        timer = setTimeout(() => void probe(), this.timeouts.silenceMs);
      };
      wait();
    });
    try {
      return await Promise.race([response, silence]);
    } finally {
      isOver = true;
      clearTimeout(timer);
    }
  }

  /** Tries to end a session on the server after its caller has stopped waiting for the response. Never throws. */
  async abandon(session: SessionId, isConnected: boolean): Promise<void> {
    await this.side.ask((query) => endAbandonedSession(query, session, isConnected)).catch(() => undefined);
  }

  private async isRunning(session: SessionId): Promise<boolean> {
    try {
      return await this.side.ask((query) => isRunningStatement(query, session));
    } catch (error) {
      if (hasTimedOut(error)) this.circuitBreaker.trip();
      // A server that refuses the probe, for example because of too many connections, is alive.
      return isSignOfLife(error);
    }
  }
}
