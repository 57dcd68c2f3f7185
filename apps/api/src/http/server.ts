import { randomUUID } from 'node:crypto';
import { type IncomingMessage, type Server, type ServerResponse, STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import cors from '@fastify/cors';
import { limits } from '@spool/contracts';
import {
  type FastifyBaseLogger,
  type FastifyError,
  type FastifyInstance,
  type FastifyReply,
  type FastifyRequest,
  LogController,
} from 'fastify';
import type { Logger } from 'pino';
import type { Config } from '../config/config.js';
import { basePathOf } from '../config/public-url.js';
import { SpoolError, unavailable, validationFailed } from '../shared/spool-error.js';
import { times } from '../shared/timers.js';
import { basePathOptions } from './base-path.js';
import { problemOf, sendProblem } from './problem.js';

/**
 * The router's length limit for a path parameter. It exceeds any URL that Node accepts, so an overlong id always
 * reaches schema validation, whose error explains the problem.
 */
const maxParamLength = 16_384;
/** How long a client may take to send one whole request. */
const requestTimeoutMs = 60_000;

const malformedUrl = (): SpoolError =>
  validationFailed([{ path: '', message: 'The path is not valid: check its percent-encoding.' }]);

const respondToFrameworkError = (error: FastifyError, request: FastifyRequest, reply: FastifyReply): void =>
  sendProblem(request, reply, error.code === 'FST_ERR_BAD_URL' ? malformedUrl() : error);

const errorOfClient = (code: string | undefined): SpoolError => {
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT')
    return new SpoolError('request_timeout', 'The request took too long to arrive: send it faster.');
  const message =
    code === 'HPE_HEADER_OVERFLOW'
      ? 'The request line and headers are too long.'
      : 'The request is not valid HTTP.';
  return validationFailed([{ path: '', message }]);
};

/** Responds to malformed HTTP. There is no request object yet, so the response is written directly to the socket. */
const respondToClientError = (error: Error & { code?: string }, socket: Socket): void => {
  if (error.code === 'ECONNRESET' || socket.destroyed || !socket.writable) return;
  const problem = problemOf(errorOfClient(error.code), randomUUID());
  const body = JSON.stringify(problem);
  socket.end(
    `HTTP/1.1 ${problem.status} ${STATUS_CODES[problem.status]}\r\nContent-Type: application/problem+json; charset=utf-8\r\n` +
      `Content-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
  );
};

/** Headers that must not be repeated. Node keeps only the first value, but a proxy in front may act on another. */
const singleHeaders: ReadonlySet<string> = new Set(['authorization', 'content-type', 'host']);

const refuseHeader = (message: string): never => {
  throw validationFailed([{ path: '', message }]);
};

/** Refuses invalid percent-encoding. The query parser would keep such a text undecoded, and so change its meaning. */
const checkQuery = (url: string): void => {
  const start = url.indexOf('?');
  if (start === -1 || !url.includes('%', start)) return;
  for (const parameter of url.slice(start + 1).split('&')) {
    try {
      decodeURIComponent(parameter);
    } catch {
      const name = parameter.split('=', 1)[0] ?? '';
      throw validationFailed([{ path: `/${name}`, message: 'This is not valid percent-encoding of UTF-8.' }]);
    }
  }
};

/** Throws `validation_failed` if a request's headers or query are ambiguous or ask for an unsupported feature. */
export const checkHead = ({ headers, rawHeaders, httpVersion, url = '' }: IncomingMessage): void => {
  checkQuery(url);
  if (headers.host === undefined && httpVersion !== '1.0') refuseHeader('Send one Host header.');
  if (headers.expect !== undefined && headers.expect.toLowerCase() !== '100-continue')
    refuseHeader('Spool supports only "Expect: 100-continue": leave the Expect header out.');
  const hasRepeats = Object.keys(headers).length * 2 !== rawHeaders.length;
  if (!hasRepeats) return;
  const seen = new Set<string>();
  for (let index = 0; index < rawHeaders.length; index += 2) {
    const name = rawHeaders[index]?.toLowerCase() ?? '';
    if (!singleHeaders.has(name)) continue;
    if (seen.has(name)) refuseHeader(`The header ${name} appears twice: send it once.`);
    seen.add(name);
  }
};

/** Lets requests with an unknown `Expect` pass to {@link checkHead}, which refuses them with a problem document. */
export const admitExpectations = (server: Server): void => {
  server.on('checkExpectation', (request, response) => server.emit('request', request, response));
};

/** A caller's `X-Request-Id` is used only if it matches this pattern, which is safe in logs and exported tables. */
const requestIdForm = new RegExp(`^[A-Za-z0-9][A-Za-z0-9._:/+=-]{0,${limits.requestIdCharacters - 1}}$`);

const requestIdOf = ({ headers: { 'x-request-id': given } }: Pick<IncomingMessage, 'headers'>): string =>
  typeof given === 'string' && requestIdForm.test(given) ? given : randomUUID();

/** The options of the HTTP server. */
export const fastifyOptions = (config: Config, logger: Logger) => ({
  loggerInstance: logger,
  // Share one logger. Few requests log anything, so a child logger per request is not worth its cost.
  childLoggerFactory: (parent: FastifyBaseLogger) => parent,
  logController: new LogController({ disableRequestLogging: true, requestIdLogLabel: 'requestId' }),
  genReqId: requestIdOf,
  requestIdHeader: false as const,
  trustProxy: config.trustedProxies.length === 0 ? false : [...config.trustedProxies],
  bodyLimit: limits.requestBodyBytes,
  routerOptions: { maxParamLength },
  return503OnClosing: false,
  forceCloseConnections: 'idle' as const,
  // Let `checkHead` refuse a missing Host header, so that the response is a problem document.
  http: { requireHostHeader: false },
  keepAliveTimeout: config.httpIdleTimeoutMs,
  requestTimeout: requestTimeoutMs,
  frameworkErrors: respondToFrameworkError,
  clientErrorHandler: respondToClientError,
  skipMiddie: true,
  ...basePathOptions(basePathOf(config.publicUrl)),
});

/** Enables CORS for these origins. They must use an API key, because cookies are not allowed cross-origin. */
export const useCors = async (server: FastifyInstance, origins: readonly string[]): Promise<void> => {
  if (origins.length === 0) return;
  await server.register(cors, {
    origin: origins.includes('*') ? '*' : origins.map((origin) => new URL(origin).origin),
    methods: ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE'],
    exposedHeaders:
      'ETag, Location, Retry-After, X-Request-Id, RateLimit-Limit, RateLimit-Remaining, RateLimit-Reset, Spool-Numbers',
    maxAge: 600,
    strictPreflight: false,
  });
};

/** The maximum number of pipelined requests per connection. Responses go out in order, so more would not help. */
export const mostPipelined = 16;

const tooManyPipelined = (): SpoolError =>
  new SpoolError(
    'rate_limited',
    `One connection may have ${mostPipelined} requests without a response: wait for responses, or open more connections.`,
    { retryAfterSeconds: 1 },
  );

/** Tracks an unfinished response. */
export class OpenResponse {
  private callbacks: (() => void)[] = [];
  private controller: AbortController | undefined;
  private hasEnded = false;
  private readonly openedAtMs = performance.now();
  private hungUpAtMs: number | null = null;

  /** `previous` is the response that must be sent before this one on the same connection. */
  constructor(
    readonly response: ServerResponse,
    private previous: OpenResponse | undefined,
  ) {}

  /** Fires if the caller closes or half-closes (see {@link hangUp}) its connection before the response is sent. */
  get disconnected(): AbortSignal {
    if (this.controller === undefined) {
      this.controller = this.abortedOnClose();
      if (this.hungUpAtMs !== null) this.controller.abort();
    }
    return this.controller.signal;
  }

  /** Fires when the connection closes before the response is sent. Each access creates a new signal. */
  get closed(): AbortSignal {
    return this.abortedOnClose().signal;
  }

  /** Fires like {@link disconnected}, but not for a caller that closes its sending side right after its request. */
  get givenUp(): AbortSignal {
    const { disconnected } = this;
    const controller = this.abortedOnClose();
    const check = (): void => {
      if ((this.hungUpAtMs ?? Infinity) - this.openedAtMs > times.promptHangUpMs) controller.abort();
    };
    if (disconnected.aborted) check();
    else disconnected.addEventListener('abort', check, { once: true });
    return controller.signal;
  }

  /**
   * Records that the caller has closed its sending side. Only a write would reveal whether the caller is still reading.
   * So the response is still sent, but Spool stops waiting and claims no tasks for this caller: a dequeue or an
   * exchange returns no tasks, a wait for a task returns at once, and a stream of events ends. If the caller closes its
   * side more than 100 ms after its request, a long read gets 503 or breaks off.
   */
  hangUp(): void {
    this.hungUpAtMs = performance.now();
    this.controller?.abort();
  }

  /** Calls back once, when the response was sent or the caller has left. */
  onEnd(callback: () => void): void {
    if (this.hasEnded) callback();
    else this.callbacks.push(callback);
  }

  /** Waits until the earlier responses on the connection are sent. Throws `unavailable` if the caller has left. */
  async turn(): Promise<void> {
    const { previous } = this;
    if (previous !== undefined) await new Promise<void>((resolve) => previous.onEnd(resolve));
    if (this.hasEnded) throw unavailable('The caller has left.');
  }

  /** Ends the response; further calls have no effect. */
  end(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    // Unlink the previous response, or a busy connection would keep its whole chain of responses in memory.
    this.previous = undefined;
    const { callbacks } = this;
    this.callbacks = [];
    for (const callback of callbacks) callback();
  }

  private abortedOnClose(): AbortController {
    const controller = new AbortController();
    this.onEnd(() => {
      if (!this.response.writableFinished) controller.abort();
    });
    return controller;
  }
}

/** The open connections of a server and their unfinished responses, in order. */
export class OpenConnections {
  private readonly open = new Map<Socket, OpenResponse[]>();
  private isStopping = false;

  /** Begins to watch a server, before anything else handles its requests. */
  watch(server: Server): void {
    // Allow half-closed connections. Otherwise Node ends a connection as soon as the caller stops sending. Node has no
    // documented option for this.
    Object.assign(server, { httpAllowHalfOpen: true });
    server.prependListener('connection', (socket) => this.add(socket));
    server.prependListener('request', (request, response) => this.addResponse(request, response));
  }

  /** Finds a request's open response. Throws `rate_limited` if the connection has too many pipelined requests. */
  responseTo({ socket }: IncomingMessage, response: ServerResponse): OpenResponse {
    const responses = this.open.get(socket) ?? [];
    const found = responses.findLast((open) => open.response === response);
    if (found === undefined) throw unavailable('The caller has left.');
    const size = responses.length;
    // Disconnect a client that keeps pipelining far past the limit. Each 429 response would stay in memory until the
    // earlier responses have been sent.
    if (size > 2 * mostPipelined) socket.destroy();
    if (size > mostPipelined) throw tooManyPipelined();
    return found;
  }

  /** Closes connections without an open response, and rejects new ones. */
  stop(): void {
    this.isStopping = true;
    for (const [socket, responses] of this.open) if (responses.length === 0) socket.destroy();
  }

  private add(socket: Socket): OpenResponse[] {
    if (this.isStopping) socket.destroy();
    const responses: OpenResponse[] = [];
    this.open.set(socket, responses);
    socket.once('end', () => {
      for (const response of responses) response.hangUp();
    });
    socket.once('close', () => this.open.delete(socket));
    return responses;
  }

  private addResponse({ socket }: IncomingMessage, response: ServerResponse): void {
    const responses = this.open.get(socket) ?? this.add(socket);
    const opened = new OpenResponse(response, responses.at(-1));
    responses.push(opened);
    opened.onEnd(() => {
      responses.splice(responses.indexOf(opened), 1);
      if (this.isStopping && responses.length === 0) socket.destroySoon();
    });
    response.on('close', () => opened.end());
  }
}
