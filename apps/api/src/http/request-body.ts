import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { bodyBytesOf, limits } from '@spool/contracts';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { SpoolError } from '../shared/spool-error.js';
import { invalidBody, mayStayUnscanned, parseBody, parseUnscanned, turnMs } from './json-parse.js';
import { JsonScan } from './json-scan.js';
import { asksForExactNumbers, checkNumbersHeader } from './numbers-header.js';

const mebibyte = 1024 * 1024;

const tooLarge = (mostBytes: number): SpoolError =>
  new SpoolError(
    'payload_too_large',
    mostBytes < mebibyte
      ? `The body of this request may have at most ${mostBytes / 1024} KiB.`
      : `The body of this request may have at most ${mostBytes / mebibyte} MiB${mostBytes === limits.requestBodyBytes ? ': send smaller batches' : ''}.`,
  );

/** The minimum rate at which a body must arrive, except for its last part. */
export const arrival = { bytes: 64 * 1024, everyMs: 10_000 };

const tooSlow = (): SpoolError =>
  new SpoolError(
    'request_timeout',
    `Less than ${arrival.bytes / 1024} KiB of the body came within ${arrival.everyMs / 1_000} s: send it faster, or in smaller requests.`,
  );

/** A body that is being received. */
export interface ArrivingBody {
  readonly stream: Readable;
  readonly mostBytes: number;
  /** Charges received bytes to the memory limit for request bodies. Throws if that limit is exceeded. */
  readonly addBytes: (bytes: number) => void;
  readonly scan: Pick<JsonScan, 'write' | 'end'>;
}

/**
 * Reads a whole body, and scans it as it arrives. Rejects with `payload_too_large` as soon as the body exceeds its
 * limit, `request_timeout` if it arrives too slowly, or `validation_failed` if it is cut short. Errors from the scan
 * and from `addBytes` are passed on.
 */
export const readBody = ({ stream, mostBytes, addBytes, scan }: ArrivingBody): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    let bytes = 0;
    let bytesBefore = 0;
    const timer = setInterval(() => {
      if (bytes - bytesBefore < arrival.bytes) fail(tooSlow());
      bytesBefore = bytes;
    }, arrival.everyMs);
    let hasStopped = false;
    const stop = (): void => {
      hasStopped = true;
      clearInterval(timer);
      stream.off('data', take).off('end', end).off('close', endEarly).pause();
    };
    const fail = (error: unknown): void => {
      stop();
      reject(error);
    };
    const attempt = (step: () => void): void => {
      try {
        step();
      } catch (error) {
        fail(error);
      }
    };
    let scannedMs = 0;
    const take = (part: Buffer): void =>
      attempt(() => {
        bytes += part.length;
        if (bytes > mostBytes) throw tooLarge(mostBytes);
        addBytes(part.length);
        const startedMs = performance.now();
        scan.write(part);
        scannedMs += performance.now() - startedMs;
        if (scannedMs < turnMs) return;
        scannedMs = 0;
        stream.pause();
        setImmediate(() => {
          if (!hasStopped) stream.resume();
        });
      });
    const end = (): void => {
      stop();
      attempt(() => resolve(scan.end()));
    };
    const endEarly = (): void => fail(invalidBody('The request body ended early.'));
    stream.on('data', take).on('end', end).on('close', endEarly);
  });

/** A body up to this size is read synchronously if it has already arrived in full. */
const smallBodyBytes = 16 * 1024;

/** Like {@link readBody}, for a body that has arrived whole and so needs no timer and no listeners. */
const takeBody = ({ stream, mostBytes, addBytes, scan }: ArrivingBody): Buffer => {
  for (let part: unknown = stream.read(), bytes = 0; Buffer.isBuffer(part); part = stream.read()) {
    bytes += part.length;
    if (bytes > mostBytes) throw tooLarge(mostBytes);
    addBytes(part.length);
    scan.write(part);
  }
  return scan.end();
};

const collector = (): ArrivingBody['scan'] => {
  const chunks: Buffer[] = [];
  return { write: (chunk) => void chunks.push(chunk), end: () => Buffer.concat(chunks) };
};

/** Refuses a compressed or otherwise encoded body, and names the encoding in the error. */
const checkEncoding = ({ headers }: FastifyRequest): void => {
  const { 'content-encoding': content = 'identity', 'transfer-encoding': transfer = 'chunked' } = headers;
  if (content === 'identity' && transfer === 'chunked') return;
  for (const [name, encoding, plain] of [
    ['Content-Encoding', content, 'identity'],
    ['Transfer-Encoding', transfer, 'chunked'],
  ] as const) {
    if (encoding.trim().toLowerCase() === plain) continue;
    const shown = encoding.slice(0, 100);
    throw new SpoolError(
      'unsupported_media_type',
      `The ${name} "${shown}" is not supported: send the body as it is.`,
    );
  }
};

const readAndParse = async (request: FastifyRequest, stream: IncomingMessage): Promise<unknown> => {
  checkEncoding(request);
  checkNumbersHeader(request.headers);
  const mostBytes = bodyBytesOf(request.routeOptions.config.spoolRoute);
  const declaredBytes = Number(request.headers['content-length'] ?? 0);
  if (declaredBytes > mostBytes) throw tooLarge(mostBytes);
  const isBatch = mostBytes === limits.requestBodyBytes;
  const scan = new JsonScan(
    isBatch ? 'batch' : 'one',
    asksForExactNumbers(request.headers) ? 'members' : 'none',
  );
  const scansLater = !isBatch && mayStayUnscanned(declaredBytes);
  const addBytes = (bytes: number): void => request.load?.addBytes(bytes);
  const body = { stream, mostBytes, addBytes, scan: scansLater ? collector() : scan };
  const hasArrived = stream.complete && !stream.destroyed && stream.readableLength <= smallBodyBytes;
  const bytes = hasArrived ? takeBody(body) : await readBody(body);
  return await (scansLater ? parseUnscanned(bytes, scan) : parseBody(bytes, scan));
};

/** Registers the parser for JSON and JSON Merge Patch, with any parameters such as `charset`. Other types get 415. */
export const useBodyParser = (server: FastifyInstance): void => {
  server.removeAllContentTypeParsers();
  server.addContentTypeParser(['application/json', 'application/merge-patch+json'], readAndParse);
};
