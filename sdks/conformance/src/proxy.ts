import { once } from 'node:events';
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  request as send,
  type ServerResponse,
} from 'node:http';
import { text as readText } from 'node:stream/consumers';
import type { Reply, Request } from './messages.js';
import type { Transcript } from './transcript.js';

/** A response in place of Spool's, a closed connection, or silence. Undefined changes nothing. */
export type Fault = Reply | 'drop' | 'hang' | undefined;

export interface Observer {
  onRequest(request: Request): void;
  onReply(reply: Reply): void;
}

const ofConnection =
  /^(connection|keep-alive|upgrade|http2-settings|expect|host|accept-encoding|transfer-encoding|content-length)$/;

const headersOf = ({ headers, text }: Request | Reply): IncomingHttpHeaders => ({
  ...Object.fromEntries(Object.entries(headers).filter(([name]) => !ofConnection.test(name))),
  'content-length': String(Buffer.byteLength(text)),
});

const describe = (sent: NonNullable<Fault>): string =>
  typeof sent === 'string' ? sent : `${sent.status} ${sent.text}`;

/** Applies these faults, one after another, to the first messages that match. */
export const inTurn =
  <Message extends unknown[]>(faults: Fault[], matches: (...message: Message) => boolean) =>
  (...message: Message): Fault =>
    matches(...message) ? faults.shift() : undefined;

/** Stands between the program and Spool. */
export class FaultyProxy {
  /** A fault here keeps the request from Spool. */
  before: (request: Request) => Fault = () => undefined;
  /** A fault here comes after the request has taken effect. It also applies to dequeues that are already waiting. */
  after: (request: Request, reply: Reply) => Fault | Promise<Fault> = () => undefined;
  readonly requests: Request[] = [];
  // Closing an idle connection would be a fault that no case has asked for.
  readonly #server = createServer({ keepAliveTimeout: 600_000 }, (incoming, response) => {
    this.#serve(incoming, response).catch(() => response.destroy());
  });

  constructor(
    private readonly target: () => string,
    private readonly observer: Observer,
    private readonly transcript: Transcript,
  ) {}

  /** Returns the proxy's address. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    const address = this.#server.address();
    if (address === null || typeof address === 'string') throw new Error('The proxy has no port.');
    return `http://127.0.0.1:${address.port}`;
  }

  heal(): void {
    this.before = () => undefined;
    this.after = () => undefined;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = 'GET', url: path = '/', headers } = incoming;
    const request = { method, path, headers, text: await readText(incoming) };
    this.observer.onRequest(request);
    const number = this.requests.push(request);
    this.transcript.add('request', `#${number} ${method} ${path} ${request.text}`);
    const note = (fault: Fault): Fault => {
      if (fault !== undefined) this.transcript.add('proxy', `#${number} ${describe(fault)}`);
      return fault;
    };
    let sent = note(this.before(request));
    if (sent === undefined) {
      const reply = await this.#forward(request, response);
      this.observer.onReply(reply);
      this.transcript.add('spool', `#${number} ${describe(reply)}`);
      sent = note(await this.after(request, reply)) ?? reply;
    }
    if (sent === 'drop') response.destroy();
    else if (sent !== 'hang') response.writeHead(sent.status, headersOf(sent)).end(sent.text);
  }

  async #forward(request: Request, response: ServerResponse): Promise<Reply> {
    const upstream = await new Promise<IncomingMessage>((resolve, reject) => {
      const onward = send(
        this.target(),
        { method: request.method, path: request.path, headers: headersOf(request) },
        resolve,
      );
      response.once('close', () => onward.destroy());
      onward.on('error', reject).end(request.text);
    });
    return { status: upstream.statusCode ?? 502, headers: upstream.headers, text: await readText(upstream) };
  }
}
