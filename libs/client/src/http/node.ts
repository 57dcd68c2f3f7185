/** Node's modules are looked up at run time, because a static import would break the client in browsers. */
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Readable, Transform } from 'node:stream';
import type { Deadline } from '../deadline.js';
import type { ResponseHead } from '../errors.js';
import type { Connections } from './connections.js';
import type { HttpRequest, HttpResponse, OpenResponse, Sender } from './send.js';

/** A connection that stays silent this long is given up, even if its call has no timeout. */
const maxSilenceMs = 300_000;

/** Node derives these headers from the address and the body. A program may have copied them from another request. */
const derivedHeaders: ReadonlySet<string> = new Set(['host', 'content-length', 'transfer-encoding']);

/** The headers are an object, because OpenTelemetry and Node's proxy cannot add theirs to an array. */
const headersOf = (given: HttpRequest['headers']): Record<string, string> => {
  // Some firewalls refuse a request without a user agent.
  const headers: Record<string, string> = { 'user-agent': 'node', 'accept-encoding': 'identity' };
  for (const [name, value] of Object.entries<unknown>(given)) {
    const lowerCase = name.toLowerCase();
    // An API key from a file often ends with a line break.
    if (!derivedHeaders.has(lowerCase)) headers[lowerCase] = String(value).trim();
  }
  return headers;
};

const headOf = (response: IncomingMessage, url: string): ResponseHead => {
  const { statusCode: status = 0, statusMessage: statusText = '', headers } = response;
  const get = (name: string): string | null => headers[name]?.toString() ?? null;
  return { ok: status >= 200 && status < 300, status, statusText, headers: { get }, redirected: false, url };
};

/** The options accept an empty body, such as that of a 204. HTTP itself reveals a body that is cut short. */
const decompressorOf = (coding: string): Transform | null => {
  const zlib = process.getBuiltinModule('node:zlib');
  const { Z_SYNC_FLUSH, BROTLI_OPERATION_FLUSH, ZSTD_e_flush } = zlib.constants;
  if (/^(?:x-gzip|gzip|deflate)$/.test(coding)) return zlib.createUnzip({ finishFlush: Z_SYNC_FLUSH });
  if (coding === 'br') return zlib.createBrotliDecompress({ finishFlush: BROTLI_OPERATION_FLUSH });
  return coding === 'zstd' ? zlib.createZstdDecompress({ finishFlush: ZSTD_e_flush }) : null;
};

/** Some gateways compress a response although the request forbids it. The returned stream reports every error. */
const bodyOf = (response: IncomingMessage): Readable => {
  const coding = response.headers['content-encoding'];
  const decompressor = coding === undefined ? null : decompressorOf(coding.toLowerCase());
  if (decompressor === null) return response;
  return process.getBuiltinModule('node:stream').pipeline(response, decompressor, () => undefined);
};

const textOf = (chunks: readonly Buffer[]): string => {
  const text = ((chunks.length === 1 ? chunks[0] : undefined) ?? Buffer.concat(chunks)).toString();
  return text.startsWith('\uFEFF') ? text.slice(1) : text;
};

const limitSilence = (sent: ClientRequest): void =>
  void sent.setTimeout(maxSilenceMs, () =>
    sent.destroy(new Error(`The connection was silent for ${maxSilenceMs} ms.`)),
  );

/** Sends requests with `node:http` and `node:https`, which cost less than half of `fetch` (ADR 42). */
export class NodeSender implements Sender {
  constructor(private readonly connections: Connections) {}

  /** A batch has only one `traceparent`, so merging would move tasks into the trace of another call. */
  get allowsMerging(): boolean {
    return !this.connections.isTraced;
  }

  send(request: HttpRequest, deadline: Deadline): Promise<HttpResponse> {
    return this.connections.use(() => {
      const { promise, resolve, reject } = Promise.withResolvers<HttpResponse>();
      if (deadline.aborted) throw deadline.reason;
      const sent = this.#start(request, reject, (head, body) => {
        const chunks: Buffer[] = [];
        body.on('data', (chunk: Buffer) => chunks.push(chunk));
        body.on('end', () => {
          resolve({ head, text: textOf(chunks) });
          // A gateway may refuse a body and stop reading it. The rest would keep the process alive.
          if (!sent.writableFinished) sent.destroy();
        });
        body.on('error', reject);
      });
      if (deadline.hasTimeFor(maxSilenceMs)) limitSilence(sent);
      deadline.onAbort = (reason) => {
        reject(reason);
        sent.destroy();
      };
      return promise;
    });
  }

  open(request: HttpRequest, signal: AbortSignal | undefined): Promise<OpenResponse> {
    return this.connections.use(() => {
      const { promise, resolve, reject } = Promise.withResolvers<OpenResponse>();
      signal?.throwIfAborted();
      const sent = this.#start(request, reject, (head, body) => {
        const chunks: AsyncIterator<Buffer, undefined> = body.on('error', reject)[Symbol.asyncIterator]();
        const read = async () => {
          signal?.throwIfAborted();
          // Silence counts only during a read, because a slow reader also stops the flow.
          sent.setTimeout(maxSilenceMs);
          return (await chunks.next().finally(() => sent.setTimeout(0))).value;
        };
        resolve({ head, read, close: () => void sent.destroy() });
      });
      limitSilence(sent);
      const abort = (): void => {
        reject(signal?.reason);
        sent.destroy();
      };
      signal?.addEventListener('abort', abort);
      sent.once('close', () => signal?.removeEventListener('abort', abort));
      return promise;
    });
  }

  #start(
    request: HttpRequest,
    onError: (error: unknown) => void,
    onResponse: (head: ResponseHead, body: Readable) => void,
  ): ClientRequest {
    const { protocol, hostname, port, pathname, search, username, password } = URL.parse(request.url) ?? {};
    if ((protocol !== 'http:' && protocol !== 'https:') || username !== '' || password !== '')
      throw new TypeError(
        'The address must begin with http:// or https://, and have no user name or password.',
      );
    // The module is looked up for each request, because tracers patch it during the lookup.
    const http = process.getBuiltinModule(protocol === 'https:' ? 'node:https' : 'node:http');
    const pool = this.connections.poolOf(http);
    const agent = pool.nextAgent();
    const headers = headersOf(request.headers);
    const { traceparent } = headers;
    const sent = http.request({
      agent,
      method: request.method,
      // An IPv6 address is in brackets.
      hostname: hostname?.startsWith('[') ? hostname.slice(1, -1) : hostname,
      port,
      path: `${pathname}${search}`,
      headers,
    });
    if (sent.getHeader('traceparent') !== traceparent) this.connections.isTraced = true;
    sent.on('error', onError).on('response', (response) => {
      const head = headOf(response, request.url);
      pool.noteResponse(agent, head.headers.get('keep-alive'));
      if (head.status !== 407) return onResponse(head, bodyOf(response));
      // The status 407 is about the proxy, so it must not count as a refusal of the call.
      onError(new Error('A proxy asks for credentials.'));
      sent.destroy();
    });
    if (request.body === null) return sent.end();
    // A string is cheaper to send than a buffer, but Node then encodes the headers as UTF-8 instead of Latin-1.
    const hasLatin1 = Object.values(headers).some((value) => /[\x80-\xff]/.test(value));
    return sent.end(hasLatin1 ? Buffer.from(request.body) : request.body);
  }
}
