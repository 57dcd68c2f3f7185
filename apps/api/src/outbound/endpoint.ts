import { type ClientRequest, request, type RequestOptions } from 'node:http';
import { request as secureRequest } from 'node:https';
import { unescape } from 'node:querystring';
import { messageOf } from '../shared/error-message.js';
import { type AddressGuard, hostOf, portOf } from './address-guard.js';
import { answerTo, type PostResult } from './answer.js';
import { type ConnectOptions, Connections, type Lent } from './connections.js';
import { EchoedSecrets, pathSecretsOf, secretsOf } from './echoed-secrets.js';
import { proxyHeadersOf } from './proxy.js';

export interface Post {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  /** The time limit for the whole request: resolving, connecting, sending, and reading the response. */
  readonly timeoutMs: number;
}

/** An endpoint's secrets, in addition to those in its URL. */
export interface EndpointSecrets {
  /** Headers that are sent with every request. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly others?: readonly string[];
}

/** Posts JSON to one URL over its own connections. It follows no redirect, and removes its secrets from responses. */
export class Endpoint {
  private readonly url: URL;
  private readonly connections: Connections;
  private readonly echoes: EchoedSecrets;
  private readonly headers: Readonly<Record<string, string>>;
  private readonly path: string;

  constructor(
    url: string,
    private readonly guard: AddressGuard,
    { headers = {}, others = [] }: EndpointSecrets = {},
  ) {
    this.url = new URL(url);
    this.connections = new Connections(this.url, guard);
    const { proxy } = this.connections;
    const { protocol, origin, pathname, search } = this.url;
    // Plain HTTP needs no tunnel. The proxy gets the request itself, with the full URL as its path.
    const isForwarded = proxy !== null && protocol === 'http:';
    this.path = `${isForwarded ? origin : ''}${pathname}${search}`;
    this.headers = { 'user-agent': 'Spool', ...headers, ...(isForwarded && proxyHeadersOf(proxy)) };
    const ofProxy = isForwarded ? secretsOf(proxy, {}) : [];
    this.echoes = new EchoedSecrets(
      [...secretsOf(this.url, headers), ...ofProxy, ...others],
      pathSecretsOf(this.url),
    );
  }

  /** Why the URL is refused; null if it is not. */
  refusal(): Promise<string | null> {
    return this.guard.refusalOfUrl(this.url);
  }

  /** Sends a request. Failures are returned as results, and never thrown. */
  async post(post: Post): Promise<PostResult> {
    const endsAtMs = performance.now() + post.timeoutMs;
    let result = await this.send(post, this.connections.lend());
    if (result.kind === 'unreachable' && result.isUnsent === true) {
      const timeoutMs = Math.max(0, endsAtMs - performance.now());
      result = await this.send({ ...post, timeoutMs }, this.connections.fresh);
    }
    if (result.kind !== 'answered') return result;
    const body = this.echoes.removeFrom(
      result.body,
      result.status >= 200 && result.status < 300 ? 'result' : 'error',
    );
    return body === result.body ? result : { ...result, body };
  }

  /** Closes the connections, and aborts the requests on them. */
  close(): void {
    this.connections.close();
  }

  private async send(post: Post, lent: Lent): Promise<PostResult> {
    try {
      const sent = this.open(post, lent);
      const result = await answerTo(sent, post);
      if (sent.reusedSocket && (result.kind === 'broken' || result.kind === 'unreachable'))
        this.connections.stopReusing();
      return result;
    } catch (error) {
      return { kind: 'unreachable', message: messageOf(error) };
    } finally {
      lent.release();
    }
  }

  private open({ headers, body, timeoutMs }: Post, { agent }: Lent): ClientRequest {
    const { url, path } = this;
    const { username, password } = url;
    const options: RequestOptions & ConnectOptions = {
      method: 'POST',
      host: hostOf(url),
      port: portOf(url),
      path,
      auth: username === '' && password === '' ? null : `${unescape(username)}:${unescape(password)}`,
      agent,
      // One millisecond more, so that the request's own timer fires first and reports the timeout.
      connectTimeoutMs: timeoutMs + 1,
      headers: {
        ...this.headers,
        ...headers,
        'accept-encoding': 'identity',
        'content-type': 'application/json',
        'content-length': body.length,
      },
    };
    return (url.protocol === 'https:' ? secureRequest : request)(options);
  }
}
