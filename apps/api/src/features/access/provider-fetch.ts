import { once } from 'node:events';
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';
import { brotliDecompressSync, unzipSync } from 'node:zlib';
import { proxyEnvironmentOf } from '@spool/contracts';
import type { CustomFetch } from 'openid-client';

/** Closes the connection to a proxy that never opens its tunnel. Aborting the request leaves that connection open. */
const tunnelTimeoutMs = 30_000;

/** A provider that serves its keys as a stored file may compress them, although the request forbids it. */
const decompress = (bytes: Buffer, coding: string | null): Buffer => {
  if (coding === 'gzip' || coding === 'deflate') return unzipSync(bytes);
  return coding === 'br' ? brotliDecompressSync(bytes) : bytes;
};

const responseOf = async (message: IncomingMessage, url: string): Promise<Response> => {
  const headers = new Headers(
    Object.entries(message.headersDistinct).map(([name, values = []]) => [name, values.join(', ')]),
  );
  const bytes = await buffer(message);
  const body = bytes.length === 0 ? null : decompress(bytes, headers.get('content-encoding'));
  const response = new Response(body, { status: message.statusCode ?? 0, headers });
  // The log names the address of an unexpected response.
  return Object.defineProperty(response, 'url', { value: url });
};

/**
 * Calls the provider over HTTP/1.1, with a new connection for each request. Node's `fetch` takes HTTP/2, where one
 * silent connection would stop every sign-in. The operator chose the provider, so the guard and the proxy of pushes do
 * not apply.
 */
export const providerFetch: CustomFetch = async (url, { method, headers, body, signal }) => {
  const { Agent, globalAgent, request } = url.startsWith('https:') ? https : http;
  try {
    const content = await new Response(body).bytes();
    const agent = new Agent({
      proxyEnv: proxyEnvironmentOf(globalAgent, process.env),
      timeout: tunnelTimeoutMs,
    });
    const sent = request(url, {
      agent,
      method,
      headers: { 'accept-encoding': 'identity', ...headers },
      signal,
    });
    // After the response has begun, reading its body reports the error.
    sent.on('error', () => undefined).end(content);
    const [message] = (await once(sent, 'response', { signal })) as [IncomingMessage];
    return await responseOf(message, url);
  } catch (cause) {
    signal?.throwIfAborted();
    throw new TypeError('fetch failed', { cause });
  }
};
