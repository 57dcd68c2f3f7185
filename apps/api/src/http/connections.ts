import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { SpoolError, unavailable } from '../spool-error.js';

/** The most open requests of one connection. HTTP responds to them in order, so more gain nothing. */
const mostPipelined = 16;

const tooManyPipelined = (): SpoolError =>
  new SpoolError(
    'rate_limited',
    `One connection may have ${mostPipelined} requests without a response: wait for responses, or open more connections.`,
    { retryAfterSeconds: 1 },
  );

/**
 * A response that is not finished. Node 20 and 22 emit no `close` on a response that waits behind another one of its
 * connection, so the connection decides whether the caller is still there.
 */
export class OpenResponse {
  private callbacks: (() => void)[] = [];
  private controller: AbortController | undefined;
  private hasEnded = false;

  /** `previous` is the response before it on the connection, which is sent first. */
  constructor(
    private readonly response: ServerResponse,
    private readonly previous: OpenResponse | undefined,
  ) {}

  /** Fires when the caller leaves before its response is sent. */
  get disconnected(): AbortSignal {
    if (this.controller === undefined) {
      const controller = new AbortController();
      this.onEnd(() => {
        if (!this.response.writableFinished) controller.abort();
      });
      this.controller = controller;
    }
    return this.controller.signal;
  }

  /** Calls back once, when the response was sent or the caller has left. */
  onEnd(callback: () => void): void {
    if (this.hasEnded) callback();
    else this.callbacks.push(callback);
  }

  /** Waits until the connection has sent the responses before this one. Throws `unavailable` when it is gone by then. */
  async turn(): Promise<void> {
    const { previous } = this;
    if (previous !== undefined) await new Promise<void>((resolve) => previous.onEnd(resolve));
    if (this.hasEnded) throw unavailable('The caller has left.');
  }

  /** Ends the response; further calls have no effect. */
  end(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    const { callbacks } = this;
    this.callbacks = [];
    for (const callback of callbacks) callback();
  }
}

/** The open connections of a server and their unfinished responses, in order. */
export class OpenConnections {
  private readonly open = new Map<Socket, Set<OpenResponse>>();
  private readonly byResponse = new WeakMap<ServerResponse, OpenResponse>();
  private isStopping = false;

  /** Begins to watch a server, before anything else handles its requests. */
  watch(server: Server): void {
    server.prependListener('connection', (socket) => this.add(socket));
    server.prependListener('request', (request, response) => this.addResponse(request, response));
  }

  /** The open response of a request. Throws `rate_limited` for one too many on its connection. */
  responseTo({ socket }: IncomingMessage, response: ServerResponse): OpenResponse {
    const found = this.byResponse.get(response);
    if (found === undefined) throw new Error('This request came past the watched server.');
    const { size = 0 } = this.open.get(socket) ?? {};
    // A client that goes on in spite of refusals is cut off, because each refusal takes memory until its turn.
    if (size > 2 * mostPipelined) socket.destroy();
    if (size > mostPipelined) throw tooManyPipelined();
    return found;
  }

  /** Closes connections without an open response, and rejects new ones. */
  stop(): void {
    this.isStopping = true;
    for (const [socket, responses] of this.open) if (responses.size === 0) socket.destroy();
  }

  private add(socket: Socket): Set<OpenResponse> {
    if (this.isStopping) socket.destroy();
    const responses = new Set<OpenResponse>();
    this.open.set(socket, responses);
    socket.once('close', () => {
      this.open.delete(socket);
      for (const response of responses) response.end();
    });
    return responses;
  }

  private addResponse({ socket }: IncomingMessage, response: ServerResponse): void {
    const responses = this.open.get(socket) ?? this.add(socket);
    const opened = new OpenResponse(response, [...responses].at(-1));
    responses.add(opened);
    this.byResponse.set(response, opened);
    opened.onEnd(() => {
      responses.delete(opened);
      if (this.isStopping && responses.size === 0) socket.destroySoon();
    });
    response.once('close', () => opened.end());
  }
}
