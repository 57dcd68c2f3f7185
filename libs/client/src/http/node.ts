import { hasNextFetch } from './caching.js';
import type { Connections } from './connections.js';
import { decompress } from './decompress.js';
import { dispatch, fetchFailed } from './dispatcher.js';
import { followRedirect, redirectStatuses } from './redirect.js';
import type { HttpRequest, Send } from './send.js';

/** The ports above 1023 that the Fetch standard blocks. */
const blockedPorts: ReadonlySet<number> = new Set([
  1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061, 6000, 6566, 6665, 6666, 6667, 6668, 6669, 6679, 6697,
  10_080,
]);

/** Parses an address. Returns undefined if `fetch` might refuse it. */
const plainUrlOf = (address: string): URL | undefined => {
  let url: URL;
  try {
    url = new URL(address);
  } catch {
    return undefined;
  }
  const port = Number(url.port);
  const isPlain =
    (url.protocol === 'http:' || url.protocol === 'https:') &&
    url.username === '' &&
    url.password === '' &&
    (url.port === '' || (port > 1023 && !blockedPorts.has(port)));
  return isPlain ? url : undefined;
};

const plainName = /^[a-z\d_-]+$/;
const plainValue = /^[!-~](?:[ -~]*[!-~])?$/;
const specialName =
  /^(?:host|connection|content-length|expect|keep-alive|range|transfer-encoding|upgrade)$|^(?:if|sec)-/;

/** The headers as `fetch` would send them. Undefined if `fetch` would refuse, trim, join or interpret any of them. */
const plainHeadersOf = (headers: HttpRequest['headers'], url: URL): string[] | undefined => {
  const list: string[] = [];
  const names: string[] = [];
  for (const [name, value] of Object.entries<unknown>(headers)) {
    const lowerCase = name.toLowerCase();
    if (!plainName.test(lowerCase) || specialName.test(lowerCase) || names.includes(lowerCase))
      return undefined;
    if (typeof value !== 'string' || !plainValue.test(value)) return undefined;
    names.push(lowerCase);
    list.push(name, value);
  }
  if (!names.includes('accept-language')) list.push('accept-language', '*');
  list.push('sec-fetch-mode', 'cors');
  if (!names.includes('user-agent')) list.push('user-agent', 'node');
  if (!names.includes('accept-encoding'))
    list.push('accept-encoding', url.protocol === 'https:' ? 'br, gzip, deflate' : 'gzip, deflate');
  return list;
};

const textOf = (bytes: Uint8Array): string => {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
  return text.startsWith('\uFEFF') ? text.slice(1) : text;
};

/**
 * Sends requests directly through undici's dispatcher, the connection pool behind Node's `fetch`. That avoids the cost
 * of web streams and `Request` and `Response` objects, but keeps the connections, timeouts, errors and diagnostics of
 * `fetch`. Any unusual request falls back to `viaFetch` (ADR 46).
 */
export const sendOnNode =
  (viaFetch: Send, connections: Connections): Send =>
  async (request, deadline) => {
    if (hasNextFetch()) return viaFetch(request, deadline);
    const { dispatcher } = connections;
    const url = dispatcher && plainUrlOf(request.url);
    const headers = url && plainHeadersOf(request.headers, url);
    if (dispatcher === undefined || url === undefined || headers === undefined || deadline.aborted)
      return viaFetch(request, deadline);
    const { method, body } = request;
    const options = { origin: url.origin, path: url.pathname + url.search, method, headers, body };
    const first = await dispatch(dispatcher, options, deadline);
    // Like `fetch`, retry once after status 421 (Misdirected Request).
    const { status, statusText, header, chunks } =
      first.status === 421 && !deadline.aborted ? await dispatch(dispatcher, options, deadline) : first;

    const location = redirectStatuses.has(status) ? header('location') : null;
    if (location !== null) return followRedirect(request, { status, location }, viaFetch, deadline);
    // Like `fetch`, treat status 407 (Proxy Authentication Required) as a network error.
    if (status === 407) throw fetchFailed(new Error('A proxy asks for credentials.'));

    const bytes = (chunks.length === 1 ? chunks[0] : undefined) ?? Buffer.concat(chunks);
    const encoding = bytes.length === 0 ? null : header('content-encoding');
    return {
      head: {
        ok: status < 300,
        status,
        statusText,
        headers: { get: header },
        redirected: false,
        url: request.url,
      },
      text: textOf(encoding === null ? bytes : await decompress(bytes, encoding)),
    };
  };
