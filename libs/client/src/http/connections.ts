import { afterThisTurn } from '../turns.js';
import { maxIdleMs, Pool, type HttpModule } from './pool.js';

/**
 * After this much idle time, the client lets the event loop notice closed sockets before it sends. After a shorter
 * pause, connections are assumed to be open, because servers and gateways have longer idle timeouts.
 */
const pauseMs = 1_000;

/**
 * The connections to one address. A frozen process, such as a serverless function, can wake up with connections that
 * the other side has closed. Without this class, the process would send requests on those connections before noticing
 * that they are closed.
 */
export class Connections {
  static readonly #byUrl = new Map<string, Connections>();
  /** Whether a tracer has ever given a request of `node:http` to this address its own `traceparent`. */
  isTraced = false;
  // The time of the last use, by two clocks. Neither is reliable alone: the monotonic clock stops while the machine is
  // suspended, and the wall clock can be set back.
  #usedAtWallMs = Number.POSITIVE_INFINITY;
  #usedAtMs = Number.POSITIVE_INFINITY;
  #catchingUp: Promise<void> | null = null;
  #pool: Pool | null = null;

  /** Returns the shared record for an address. All clients of a process use the same connections. */
  static to(url: string): Connections {
    const connections = this.#byUrl.get(url) ?? new Connections();
    this.#byUrl.set(url, connections);
    return connections;
  }

  /** The pool for requests with `node:http`. `http.setGlobalProxyFromEnv` replaces the global agent, and so the pool. */
  poolOf(http: HttpModule): Pool {
    if (this.#pool?.globalAgent !== http.globalAgent) this.#pool = new Pool(http);
    return this.#pool;
  }

  /** Sends a request. After an idle period, it first lets the event loop run its timers and notice closed sockets. */
  use<Result>(send: () => Promise<Result>): Promise<Result> {
    const wallMs = Date.now();
    const nowMs = performance.now();
    const idleMs = Math.max(wallMs - this.#usedAtWallMs, nowMs - this.#usedAtMs);
    this.#usedAtWallMs = wallMs;
    this.#usedAtMs = nowMs;
    // A machine that was suspended may never learn that the server closed the old connections. Those are left to close
    // at their own idle timeout, because one of them may carry a stream.
    if (idleMs >= maxIdleMs) this.#pool = null;
    if (idleMs >= pauseMs) this.#catchingUp ??= this.#catchUp();
    return this.#catchingUp === null ? send() : this.#catchingUp.then(send);
  }

  async #catchUp(): Promise<void> {
    await new Promise<void>((resolve) => void afterThisTurn(() => void afterThisTurn(resolve)));
    this.#catchingUp = null;
  }
}
