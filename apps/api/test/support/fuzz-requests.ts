import { once } from 'node:events';
import type { Server } from 'node:http';
import { connect, Socket } from 'node:net';
import { problem } from '@spool/contracts';
import type { ApiResponse, Call, ExtraHeaders } from '@spool/test-bed/caller.js';
import type { z } from 'zod';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { validate } from '../../src/http/serves.js';
import { SpoolError } from '../../src/shared/spool-error.js';

/** One request, valid or not. */
export interface FuzzedRequest {
  /** The difference to a valid request, for the report. */
  readonly what: string;
  readonly method: string;
  readonly address: string;
  readonly body?: unknown;
  readonly headers?: ExtraHeaders;
  /** The issues that the route's schema has with it, by {@link rejectionOf}. */
  readonly rejection?: string | undefined;
}

/** The responses to a set of requests. */
export interface FuzzReport {
  /** Responses that no request may get. */
  readonly faults: readonly string[];
  /** The number of responses of each status. */
  readonly statuses: ReadonlyMap<number, number>;
}

const atOnce = 8;
const shownCharacters = 300;

/** The fault of a response that no request may get; null for a correct response. */
export const faultOf = ({ status, body }: ApiResponse<unknown>): string | null => {
  if (status >= 500) return `answered ${status}`;
  if (status < 400) return null;
  const read = problem.safeParse(body);
  if (!read.success) return `answered ${status} without a problem document`;
  if (read.data.status !== status) return `answered ${status} with a document about ${read.data.status}`;
  const isSilent = read.data.code === 'validation_failed' && (read.data.errors ?? []).length === 0;
  return isSilent ? 'rejected without an error' : null;
};

/** The issues that the service reports for a part of a request; undefined if the schema accepts it. */
export const rejectionOf = (schema: z.ZodType, input: unknown): string | undefined => {
  try {
    validate(schema, input);
    return undefined;
  } catch (error) {
    if (!(error instanceof SpoolError)) throw error;
    return JSON.stringify(error.extras.errors);
  }
};

/** Sends many requests, some at a time, and records the faults of their responses. */
export class FuzzedRequests {
  private readonly faults: string[] = [];
  private readonly statuses = new Map<number, number>();
  private readonly rejections = new Set<string>();
  private readonly underWay = new Set<Promise<void>>();

  constructor(private readonly call: Call) {}

  /** Sends a request when fewer than `atOnce` run. Requests with equal rejections take one path: only the first is sent. */
  async send(request: FuzzedRequest): Promise<void> {
    if (request.rejection !== undefined) {
      if (this.rejections.has(request.rejection)) return;
      this.rejections.add(request.rejection);
    }
    while (this.underWay.size >= atOnce) await Promise.race(this.underWay);
    const sending = this.check(request).finally(() => this.underWay.delete(sending));
    this.underWay.add(sending);
  }

  /** Waits for every response. */
  async report(): Promise<FuzzReport> {
    await Promise.all(this.underWay);
    return { faults: this.faults, statuses: this.statuses };
  }

  private async check({ what, method, address, body, headers, rejection }: FuzzedRequest): Promise<void> {
    const response = await this.call(method, address, body, headers);
    this.statuses.set(response.status, (this.statuses.get(response.status) ?? 0) + 1);
    const fault = rejection !== undefined && response.status < 400 ? 'accepted' : faultOf(response);
    if (fault === null) return;
    this.faults.push(`${what} → ${fault}: ${JSON.stringify(response.body).slice(0, shownCharacters)}`);
  }
}

/** Values of every type at the limits of parsers, numbers and databases. */
export const hostileValues: readonly unknown[] = [
  null,
  true,
  0,
  -1,
  1.5,
  1e308,
  2 ** 53,
  -(2 ** 63),
  '',
  ' ',
  '0',
  '9223372036854775808',
  'x'.repeat(5_000),
  '\u0000',
  '\ud800',
  "'; DROP TABLE tasks; -- %_\\",
  '9999-12-31T23:59:59.999Z',
  [],
  [null],
  {},
  { length: -1 },
];

/** Percent-encoded texts for paths and queries. */
export const hostileTexts: readonly string[] = [
  '',
  '%20',
  '0',
  '-1',
  '1.5',
  '1e9',
  '00',
  '9223372036854775807',
  '9223372036854775808',
  '99999999999999999999',
  'null',
  'undefined',
  'NaN',
  '__proto__',
  'constructor',
  '%00',
  '%0d%0a',
  '%ED%A0%80',
  '%C3%28',
  '%F0%9F%98%80',
  '%25',
  '%2F..%2F',
  '%2e%2e',
  "'%20OR%201=1;--",
  '%5C',
  '*',
  '2026-02-30T00:00:00Z',
  '0000-01-01T00:00:00Z',
  '9999-12-31T23:59:59.999Z',
  '275760-09-13T00:00:00.000Z',
  '1970-01-01T00:00:00%2B14:00',
  'x'.repeat(300),
  '%E4%BD%A0'.repeat(300),
];

/** Forged positions of a cursor. */
export const forgedPositions: readonly string[] = [
  '',
  '0',
  '-1',
  '9223372036854775807',
  '9223372036854775808',
  '9999999999999999999',
  '999999999999999',
  '8640000000000001',
  'ff',
  'f'.repeat(64),
  'x'.repeat(1_000),
  '\u0000',
  "' OR 1=1",
];

/** The value with one member changed, removed or added, at every depth; each with a description. */
export const mutationsOf = function* (
  value: unknown,
  place = '',
): Generator<[place: string, mutated: unknown]> {
  for (const hostile of hostileValues)
    yield [`${place} is ${JSON.stringify(hostile)?.slice(0, 40)}`, hostile];
  if (typeof value !== 'object' || value === null) return;
  if (Array.isArray(value)) {
    const [first, ...rest]: unknown[] = value;
    yield [`${place} is twice as long`, [...value, ...value]];
    for (const [where, mutated] of mutationsOf(first, `${place}/0`)) yield [where, [mutated, ...rest]];
    return;
  }
  yield [`${place} has one member more`, { ...value, unknown: 1 }];
  for (const [name, member] of Object.entries(value)) {
    const { [name]: _left, ...others }: Record<string, unknown> = { ...value };
    yield [`${place}/${name} is missing`, others];
    for (const [where, mutated] of mutationsOf(member, `${place}/${name}`))
      yield [where, { ...value, [name]: mutated }];
  }
};

const connectTo = (url: string): Socket => {
  const { hostname, port } = new URL(url);
  return connect({ host: hostname, port: Number(port) });
};

/** The bytes of a POST. With a `length` above that of the body, the request is unfinished. */
export const rawPost = (
  apiKey: string,
  path: string,
  body: string,
  length = Buffer.byteLength(body),
): string =>
  `POST ${path} HTTP/1.1\r\nhost: spool\r\nauthorization: Bearer ${apiKey}\r\n` +
  `content-type: application/json\r\ncontent-length: ${length}\r\n\r\n${body}`;

/** Sends raw bytes and returns everything received until the connection ends. */
export const sendRaw = (url: string, bytes: string): Promise<string> =>
  new Promise((resolve, reject) => {
    const socket = connectTo(url);
    let text = '';
    socket.on('data', (chunk) => (text += chunk.toString('utf8')));
    socket.once('error', reject);
    socket.once('close', () => resolve(text));
    socket.write(bytes);
  });

/** Opens a connection and sends bytes; destroy the socket to disconnect. */
export const openRaw = (url: string, bytes: string): Socket => {
  const socket = connectTo(url);
  socket.on('error', () => undefined);
  socket.write(bytes);
  return socket;
};

/** A running request whose caller can disconnect. */
export interface OpenRequest {
  /** Disconnects; resolves when the service has detected it. */
  hangUp(): Promise<void>;
}

/** Sends a request without waiting for the response. No other request may run meanwhile. */
export const openRequest = async (spool: TestSpool, path: string, body: unknown): Promise<OpenRequest> => {
  const server: Server = spool.application.app.getHttpServer();
  const accepted = once(server, 'request');
  const client = openRaw(spool.url, rawPost(spool.apiKey, path, JSON.stringify(body)));
  const [request]: { readonly socket?: unknown }[] = await accepted;
  const serverSide = request?.socket;
  if (!(serverSide instanceof Socket)) throw new Error('The request has no socket.');
  return {
    hangUp: async () => {
      // The service keeps a half-closed connection until it has responded, so `close` would come too late.
      const noticed = once(serverSide, 'end');
      client.destroy();
      await noticed;
    },
  };
};
