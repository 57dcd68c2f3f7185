import {
  Agent,
  type ClientRequest,
  type IncomingHttpHeaders,
  type IncomingMessage,
  request,
} from 'node:http';
import { Agent as SecureAgent, request as secureRequest } from 'node:https';
import { isIP, type LookupFunction } from 'node:net';
import { unescape } from 'node:querystring';
import { callbackify } from 'node:util';
import { limits } from '@spool/contracts';
import { type AddressGuard, AddressRefused, hostOf, portOf } from './address-guard.js';

/** A response, as far as it was read. */
export interface Answer {
  readonly kind: 'answered';
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
  /** False where the body was too long, too slow or broke off. */
  readonly isWhole: boolean;
}

/** A request without a response. After `timeout` and `broken`, the receiver may have it. No message holds a secret. */
export interface NoAnswer {
  readonly kind: 'refused' | 'unreachable' | 'timeout' | 'broken';
  readonly message: string;
}

export type PostResult = Answer | NoAnswer;

export interface Post {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  /** For all of it: resolving, connecting, sending, and reading the response. */
  readonly timeoutMs: number;
}

/** Servers close idle connections after as little as two seconds, and a request that meets the close is lost. */
const idleMs = 1_000;
/** A pretty-printed result is longer than its compact form. */
const maxBodyBytes = 2 * limits.resultBytes;

/** Node reports a host whose addresses all failed as an error without a message. */
const messageOf = (error: Error): string =>
  error instanceof AggregateError ? error.errors.map(messageOf).join('; ') : error.message;

/**
 * Posts JSON to one URL, over connections of its own. It follows no redirect and uses no proxy. Each connection goes to
 * an address that the guard has just allowed, so a name cannot change between the check and its use.
 */
export class Endpoint {
  private readonly url: URL;
  private readonly agent: Agent;
  private literalRefusal: Promise<string | null> | undefined;

  constructor(
    url: string,
    private readonly guard: AddressGuard,
  ) {
    this.url = new URL(url);
    const options = {
      keepAlive: true,
      timeout: idleMs,
      maxFreeSockets: limits.pushConcurrency,
      lookup: this.lookup,
    };
    this.agent = this.isSecure ? new SecureAgent(options) : new Agent(options);
  }

  /** Why the URL is refused; null if it is not. */
  refusal(): Promise<string | null> {
    return this.guard.refusalOf(hostOf(this.url), portOf(this.url));
  }

  /** Never throws. */
  async post(post: Post): Promise<PostResult> {
    // Node resolves no IP address, so `lookup` would not see it.
    if (isIP(hostOf(this.url)) !== 0) {
      const message = await (this.literalRefusal ??= this.refusal());
      if (message !== null) return { kind: 'refused', message };
    }
    try {
      return await answerTo(this.open(post), post, this.isSecure);
    } catch (error) {
      return { kind: 'unreachable', message: error instanceof Error ? error.message : String(error) };
    }
  }

  /** Ends its connections, and the requests on them. */
  close(): void {
    this.agent.destroy();
  }

  private get isSecure(): boolean {
    return this.url.protocol === 'https:';
  }

  private open({ headers, body }: Post): ClientRequest {
    const { url, agent } = this;
    const { username, password } = url;
    return (this.isSecure ? secureRequest : request)({
      method: 'POST',
      host: hostOf(url),
      port: portOf(url),
      path: `${url.pathname}${url.search}`,
      auth: username === '' && password === '' ? null : `${unescape(username)}:${unescape(password)}`,
      agent,
      headers: {
        'user-agent': 'Spool',
        ...headers,
        'content-type': 'application/json',
        'content-length': body.length,
      },
    });
  }

  private readonly lookup: LookupFunction = (host, { all }, callback) => {
    const resolve = callbackify(() => this.guard.addressesOf(host, portOf(this.url)));
    resolve((error, addresses) => {
      if (error !== null) callback(error, '');
      else if (all === true) callback(null, addresses);
      else callback(null, addresses[0]?.address ?? '', addresses[0]?.family);
    });
  };
}

const answerTo = (sent: ClientRequest, { body, timeoutMs }: Post, isSecure: boolean): Promise<PostResult> =>
  new Promise((resolve) => {
    let isConnected = false;
    let response: IncomingMessage | undefined;
    const parts: Buffer[] = [];
    const end = (result: PostResult): void => {
      clearTimeout(timer);
      if (result.kind !== 'answered' || !result.isWhole) sent.destroy();
      resolve(result);
    };
    const answer = ({ statusCode = 0, headers }: IncomingMessage, isWhole: boolean): void =>
      end({ kind: 'answered', status: statusCode, headers, body: Buffer.concat(parts), isWhole });
    const fail = (kind: 'timeout' | 'broken', message: string): void =>
      response === undefined
        ? end({ kind: isConnected ? kind : 'unreachable', message })
        : answer(response, false);
    const timer = setTimeout(
      () =>
        fail('timeout', `No ${isConnected ? 'response' : 'connection'} within ${Math.round(timeoutMs)} ms.`),
      timeoutMs,
    );
    sent.once('socket', (socket) => {
      if (sent.reusedSocket) isConnected = true;
      else socket.once(isSecure ? 'secureConnect' : 'connect', () => (isConnected = true));
    });
    sent.on('error', (error) =>
      error instanceof AddressRefused
        ? end({ kind: 'refused', message: error.message })
        : fail('broken', messageOf(error)),
    );
    sent.once('upgrade', (upgrade, socket) => {
      socket.destroy();
      answer(upgrade, false);
    });
    sent.once('response', (received) => {
      response = received;
      let bytes = 0;
      received.on('data', (part: Buffer) => {
        parts.push(part);
        bytes += part.length;
        if (bytes > maxBodyBytes) answer(received, false);
      });
      received.on('error', () => answer(received, false));
      received.once('end', () => answer(received, true));
    });
    sent.end(body);
  });
