/** Sends the body of a request, and reads the response. */
import type { ClientRequest, IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { brotliDecompressSync, gunzipSync, inflateSync } from 'node:zlib';
import { limits } from '@spool/contracts';
import { AddressRefused } from './address-guard.js';

/** A response, as far as it was read. */
export interface Answer {
  readonly kind: 'answered';
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** The body, or only its start if it is too long. */
  readonly body: Buffer;
  /** Whether `body` is complete. False if the body was too long to keep, did not end, or could not be decompressed. */
  readonly isWhole: boolean;
  /** Whether the response was read to its end. False if it timed out, broke off, or exceeded the size limit. */
  readonly hasEnded: boolean;
}

/**
 * The result of a request that got no response. If `kind` is `timeout` or `broken`, the server may still have received
 * the request. `message` contains no secret.
 */
export interface NoAnswer {
  readonly kind: 'refused' | 'unreachable' | 'timeout' | 'broken';
  readonly message: string;
  /** True if the connection closed before any of the request was written. */
  readonly isUnsent?: boolean;
}

export type PostResult = Answer | NoAnswer;

/**
 * How much of a response body is kept. This is twice the size limit of a task's result, because pretty-printed JSON is
 * longer than its compact form.
 */
const keptBytes = 2 * limits.resultBytes;
/** A socket accepts a request of this size in one write. So if that write fails, nothing of the request was sent. */
const oneWriteBytes = 8 * 1024;

const decoders: Readonly<Record<string, typeof gunzipSync>> = {
  gzip: gunzipSync,
  'x-gzip': gunzipSync,
  deflate: inflateSync,
  br: brotliDecompressSync,
};

/** Decompresses the body, because some servers ignore `Accept-Encoding: identity`. An undecodable body is dropped. */
const decoded = (answer: Answer): Answer => {
  const encoding = answer.headers['content-encoding']?.trim().toLowerCase() ?? '';
  if (!Object.hasOwn(decoders, encoding) || answer.body.length === 0) return answer;
  try {
    return {
      ...answer,
      body: decoders[encoding]?.(answer.body, { maxOutputLength: keptBytes }) ?? answer.body,
    };
  } catch {
    return { ...answer, body: Buffer.alloc(0), isWhole: false };
  }
};

export const answerTo = (
  sent: ClientRequest,
  { body, timeoutMs }: { readonly body: Buffer; readonly timeoutMs: number },
): Promise<PostResult> =>
  new Promise((resolve) => {
    let isConnected = false;
    let wasClosed = false;
    let response: IncomingMessage | undefined;
    let bytes = 0;
    const parts: Buffer[] = [];
    const end = (result: PostResult): void => {
      clearTimeout(timer);
      if (result.kind !== 'answered' || !result.hasEnded) sent.destroy();
      resolve(result);
    };
    const answer = ({ statusCode: status = 0, headers }: IncomingMessage, hasEnded: boolean): void => {
      const isWhole = hasEnded && bytes <= keptBytes;
      end(decoded({ kind: 'answered', status, headers, body: Buffer.concat(parts), isWhole, hasEnded }));
    };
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
      wasClosed = !socket.writable;
      isConnected = true;
    });
    sent.on('error', (error: NodeJS.ErrnoException) => {
      const { message, syscall } = error;
      const isUnsent = wasClosed || (syscall === 'write' && body.length <= oneWriteBytes);
      if (error instanceof AddressRefused) end({ kind: 'refused', message });
      else if (isUnsent && response === undefined) end({ kind: 'unreachable', message, isUnsent });
      else fail('broken', message);
    });
    sent.once('upgrade', (upgrade, socket) => {
      socket.destroy();
      answer(upgrade, false);
    });
    sent.once('response', (received) => {
      response = received;
      // The rest of a long body is read and dropped, because the end of the body shows that the handler has finished.
      received.on('data', (part: Buffer) => {
        if (bytes <= keptBytes) parts.push(part);
        bytes += part.length;
        if (bytes > limits.pushResponseBytes) answer(received, false);
      });
      received.on('error', () => answer(received, false));
      received.once('end', () => answer(received, true));
    });
    sent.end(body);
  });
