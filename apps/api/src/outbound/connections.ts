import { Agent, type AgentOptions, type ClientRequestArgs } from 'node:http';
import { Agent as SecureAgent } from 'node:https';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { limits } from '@spool/contracts';
import { type AddressGuard, hostOf, portOf } from './address-guard.js';
import { dial } from './dial.js';
import { untilSecure } from './handshake.js';
import { connectToProxy, openTunnel } from './proxy.js';

/**
 * How long an idle connection is kept. Servers close idle connections after as little as two seconds, and a request
 * that is sent during the close is lost.
 */
const idleMs = 1_000;
/** If a server leaves an idle connection open for this long, it is assumed to support keep-alive. */
const trialMs = 100;
const betweenTrialsMs = 10_000;
const afterResetMs = 60_000;

/** The request option that limits the time for opening a connection. */
export interface ConnectOptions {
  readonly connectTimeoutMs?: number;
}

/** The agent for one request. `release` is called when the request has ended. */
export interface Lent {
  readonly agent: Agent;
  release(): void;
}

const nothing = (): void => undefined;

/**
 * The connections to one origin. Each connection goes to an address that the guard has just allowed, or through the
 * proxy.
 *
 * Reusing a connection is risky if the server is about to close it: the request fails, but may have reached the
 * handler, so the task loses an attempt. Connections are therefore reused only after a trial connection has shown that
 * the server keeps them open.
 */
export class Connections {
  readonly proxy: URL | null;
  private readonly reusing: Lent;
  /** Opens a connection for each request. */
  readonly fresh: Lent;
  /** The connections that are still being opened. No agent knows them yet. */
  private readonly opening = new Set<AbortController>();
  private trial: Agent | null = null;
  private isReusing = false;
  private nextTrialAtMs = 0;

  constructor(
    private readonly url: URL,
    private readonly guard: AddressGuard,
  ) {
    this.proxy = guard.proxyFor(hostOf(url));
    const pool = { keepAlive: true, timeout: idleMs, maxFreeSockets: limits.pushConcurrency };
    this.reusing = { agent: this.newAgent(pool), release: nothing };
    this.fresh = { agent: this.newAgent({ keepAlive: false }), release: nothing };
  }

  lend(): Lent {
    if (this.isReusing) return this.reusing;
    if (this.trial !== null || performance.now() < this.nextTrialAtMs) return this.fresh;
    const agent = this.newAgent({ keepAlive: true });
    this.trial = agent;
    return { agent, release: () => void setTimeout(() => this.endTrial(agent), trialMs).unref() };
  }

  /** Stops reusing connections for a while. Call it when a reused connection has broken. */
  stopReusing(): void {
    this.isReusing = false;
    this.nextTrialAtMs = performance.now() + afterResetMs;
  }

  /** Ends the connections, and the requests on them. */
  close(): void {
    for (const attempt of this.opening) attempt.abort();
    for (const agent of [this.reusing.agent, this.fresh.agent, this.trial]) agent?.destroy();
  }

  private endTrial(agent: Agent): void {
    const idle = Object.values(agent.freeSockets).flatMap((sockets = []) => sockets);
    this.isReusing = idle.some(({ readyState }) => readyState === 'open');
    this.nextTrialAtMs = performance.now() + betweenTrialsMs;
    this.trial = null;
    agent.destroy();
  }

  private newAgent(options: AgentOptions): Agent {
    const isSecure = this.url.protocol === 'https:';
    const agent = isSecure ? new SecureAgent(options) : new Agent(options);
    // Save the agent's original method. For HTTPS, it wraps a given socket in TLS and resumes TLS sessions.
    const secure = agent.createConnection.bind(agent);
    agent.createConnection = (given: ClientRequestArgs & ConnectOptions, opened) => {
      const attempt = new AbortController();
      const { signal } = attempt;
      const timer = setTimeout(() => attempt.abort(), Math.ceil(given.connectTimeoutMs ?? 0)).unref();
      // The request starts its own timer after this call. That one must fire first, so this one starts again.
      queueMicrotask(() => timer.refresh());
      this.opening.add(attempt);
      const finish = async (socket: Socket): Promise<Duplex> => {
        if (!isSecure) return socket;
        const withSocket = { ...given, socket };
        const secured = secure(withSocket) ?? socket;
        await untilSecure(secured, signal);
        return secured;
      };
      const report = opened as (error: unknown, socket?: Duplex) => void;
      void this.open(signal)
        .then(finish)
        .then((socket) => report(null, socket), report)
        .finally(() => {
          clearTimeout(timer);
          this.opening.delete(attempt);
        });
      return undefined;
    };
    return agent;
  }

  private async open(signal: AbortSignal): Promise<Socket> {
    const { url, guard, proxy } = this;
    const [host, port] = [hostOf(url), portOf(url)];
    if (proxy === null) return await dial(await guard.addressesOf(host, port), port, signal);
    await guard.checkForProxy(host, port);
    const socket = await connectToProxy(proxy, guard, signal);
    return url.protocol === 'https:' ? await openTunnel(socket, { proxy, target: url }, signal) : socket;
  }
}
