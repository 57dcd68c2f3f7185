/** Some frameworks, such as Next.js 14, cache the responses of `fetch` unless a call forbids it. */
import { isRecord } from '../json.js';
import { isNodeFetch, overHttp1 } from './dispatcher.js';

const noStore = { cache: 'no-store' } as const;

/**
 * Whether `fetch` supports `cache: 'no-store'`. Older Cloudflare Workers throw if the option is set. React Native
 * emulates it by adding a query parameter, which Spool would refuse.
 */
const isNoStoreSupported = (): boolean => {
  const url = 'https://spool.invalid/';
  try {
    return new Request(url, { method: 'GET', ...noStore }).url === url;
  } catch {
    return false;
  }
};

/** Whether Next.js has replaced the global `fetch`. It does so only after it has loaded the modules of a page. */
export const hasNextFetch = (): boolean =>
  typeof globalThis.fetch === 'function' && Reflect.get(globalThis.fetch, '__nextPatched') === true;

const uncached = (fetcher: typeof fetch): typeof fetch =>
  isNoStoreSupported() ? (url, init) => fetcher(url, { ...init, ...noStore }) : fetcher;

/**
 * Returns the given or the global `fetch`, with caching turned off. Node's own `fetch` has no cache, and is only asked
 * for HTTP/1.1. If none is given and Next.js later replaces the global `fetch`, the returned function uses the
 * replacement. Next.js has to see the uncached requests, or it would render the page statically.
 */
export const uncachedFetch = (given: typeof fetch | undefined): typeof fetch => {
  if (given !== undefined) return isNodeFetch(given) ? overHttp1(given) : uncached(given);
  const found = globalThis.fetch.bind(globalThis);
  const first = isNodeFetch(globalThis.fetch) ? overHttp1(found) : uncached(found);
  return (url, init) => (hasNextFetch() ? uncached(globalThis.fetch.bind(globalThis)) : first)(url, init);
};

/**
 * Whether Next.js threw this error to stop prerendering. The client must rethrow such an error unwrapped, so that
 * Next.js renders the page on demand.
 */
export const endsPrerendering = (error: unknown): boolean =>
  isRecord(error) &&
  (typeof error['digest'] === 'string' ||
    error['code'] === 'NEXT_STATIC_GEN_BAILOUT' ||
    error['$$typeof'] === Symbol.for('react.postpone'));
