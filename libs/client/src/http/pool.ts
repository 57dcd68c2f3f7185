import type * as http from 'node:http';
import type { Socket } from 'node:net';
import { proxyEnvironmentOf } from '@spool/contracts';

/** What `node:http` and `node:https` have in common. */
export type HttpModule = Pick<typeof http, 'Agent' | 'globalAgent' | 'request'>;

/** The longest time that a connection stays idle. Spool closes it after 72 s, and many gateways after 60 s. */
export const maxIdleMs = 55_000;
/** The idle time if the server announces none. Some servers close a connection after 5 s. */
const defaultIdleMs = 4_000;
/** The client closes an idle connection this long before the server would, so that no request meets the closing. */
const idleMarginMs = 2_000;
/** The time in which the closing of a connection follows its last response. */
const closingMs = 10;
/** The silence after which TCP probes a connection. Node's default of 1 s would end a long poll in any short outage. */
const probeAfterMs = 60_000;
/** The time for the lookup, the connection, a proxy's tunnel and the TLS handshake together. */
const connectTimeoutMs = 10_000;
/** That time is counted in steps, so that a blocked or frozen process loses only one step of it. */
const connectStepMs = 1_000;

/** The code of the error after {@link connectTimeoutMs}. Nothing was sent, so any enqueue can be retried. */
export const connectTimeoutCode = 'CONNECT_TIMEOUT';

const connectTimeout = (): Error =>
  Object.assign(new Error(`No connection within ${connectTimeoutMs} ms.`), { code: connectTimeoutCode });

const agentOf = ({ Agent, globalAgent }: HttpModule, idleMs: () => number): http.Agent => {
  class PoolAgent extends Agent {
    /** Node calls `onReady` for plain TCP and for a tunnel. A direct TLS connection only emits its event. */
    override createConnection(...[options, onReady]: Parameters<http.Agent['createConnection']>) {
      const socket = super.createConnection(options, (error, ready) => {
        stopTimer();
        onReady?.(error, ready);
      });
      let waitedMs = 0;
      const timer = setInterval(() => {
        waitedMs += connectStepMs;
        if (waitedMs >= connectTimeoutMs) socket?.destroy(connectTimeout());
      }, connectStepMs);
      const stopTimer = (): void => clearInterval(timer);
      return socket?.once('secureConnect', stopTimer).once('close', stopTimer);
    }

    /** Node's own method has one upper limit, whether or not the server has announced its idle time. */
    override keepSocketAlive(socket: Socket): boolean {
      const timeoutMs = idleMs();
      if (timeoutMs <= 0) return false;
      if (socket.timeout !== timeoutMs) socket.setTimeout(timeoutMs);
      socket.unref();
      return true;
    }
  }
  return new PoolAgent({
    keepAlive: true,
    keepAliveMsecs: probeAfterMs,
    // Node would close all but 256 connections after each burst. The idle timeout closes them anyway.
    maxFreeSockets: Infinity,
    proxyEnv: proxyEnvironmentOf(globalAgent, process.env),
  });
};

/** The open connections of `node:http` to one address. An idle connection does not keep the process alive. */
export class Pool {
  /** The agent from which this pool has its proxy settings. */
  readonly globalAgent: http.Agent;
  /** The agent that has received the latest response comes first. */
  readonly #agents: [http.Agent, http.Agent];
  #respondedAtMs = Number.NEGATIVE_INFINITY;
  #idleMs = defaultIdleMs;

  constructor(module: HttpModule) {
    this.globalAgent = module.globalAgent;
    this.#agents = [agentOf(module, () => this.#idleMs), agentOf(module, () => this.#idleMs)];
  }

  /**
   * A server that shuts down may close a connection right after its response, without notice. A request that follows
   * at once would be lost on that connection, so it goes through the other agent.
   */
  nextAgent(): http.Agent {
    return this.#agents[performance.now() - this.#respondedAtMs < closingMs ? 1 : 0];
  }

  /** Notes a response, and adopts the idle time that it announces in its header `Keep-Alive`. */
  noteResponse(agent: http.Agent, keepAlive: string | null): void {
    if (agent !== this.#agents[0]) this.#agents.reverse();
    this.#respondedAtMs = performance.now();
    const seconds = /timeout=(\d+)/.exec(keepAlive ?? '')?.[1];
    this.#idleMs =
      seconds === undefined ? defaultIdleMs : Math.min(Number(seconds) * 1_000 - idleMarginMs, maxIdleMs);
  }
}
