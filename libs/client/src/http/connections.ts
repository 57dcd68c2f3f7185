import { afterThisTurn } from '../turns.js';
import { agentLike, defaultDispatcher, type Dispatcher } from './dispatcher.js';

/** Servers and gateways keep an idle connection for longer than this. */
const pauseMs = 1_000;
/** Spool closes a connection after 72 s, and many gateways after 60 s. */
const maxIdleMs = 55_000;

/**
 * The connections to one address. A frozen process, such as a serverless function, wakes up with connections that the
 * other side has closed, and sends before its timers or its sockets have told it so.
 */
export class Connections {
  static readonly #byUrl = new Map<string, Connections>();
  // The monotonic clock stands still in a suspended machine, and the wall clock can be set back.
  #usedAtWallMs = Number.POSITIVE_INFINITY;
  #usedAtMs = Number.POSITIVE_INFINITY;
  #catchingUp: Promise<void> | null = null;
  #own: { readonly agent: Dispatcher; readonly inPlaceOf: Dispatcher } | null = null;

  /** Clients share their connections, so they share this record. */
  static to(url: string): Connections {
    const connections = this.#byUrl.get(url) ?? new Connections();
    this.#byUrl.set(url, connections);
    return connections;
  }

  /** Undefined if the program has configured the dispatcher of `fetch`. */
  get dispatcher(): Dispatcher | undefined {
    const shared = defaultDispatcher();
    return this.#own !== null && this.#own.inPlaceOf === shared ? this.#own.agent : shared;
  }

  /** Sends a request: at once, or after a pause when the event loop has run its timers and read its sockets. */
  use<Result>(send: () => Promise<Result>): Promise<Result> {
    const wallMs = Date.now();
    const nowMs = performance.now();
    const idleMs = Math.max(wallMs - this.#usedAtWallMs, nowMs - this.#usedAtMs);
    this.#usedAtWallMs = wallMs;
    this.#usedAtMs = nowMs;
    if (idleMs >= maxIdleMs) this.#replace();
    if (idleMs >= pauseMs) this.#catchingUp ??= this.#catchUp();
    return this.#catchingUp === null ? send() : this.#catchingUp.then(send);
  }

  async #catchUp(): Promise<void> {
    await new Promise<void>((resolve) => void afterThisTurn(() => void afterThisTurn(resolve)));
    this.#catchingUp = null;
  }

  /** A frozen machine may never get the closing packet. The old connections end at their own idle timeout. */
  #replace(): void {
    const shared = defaultDispatcher();
    this.#own = shared === undefined ? null : { agent: agentLike(shared), inPlaceOf: shared };
  }
}
