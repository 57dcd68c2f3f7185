/** Some frameworks, such as Next.js 14, cache the responses of `fetch` unless a call forbids it. */
import { isRecord } from '../json.js';
import { isNodeFetch } from './dispatcher.js';

const noStore = { cache: 'no-store' } as const;

/**
 * Older Cloudflare Workers throw for the option. The `fetch` of React Native adds a query parameter instead, which Spool
 * would refuse.
 */
const isNoStoreSupported = (): boolean => {
  const url = 'https://spool.invalid/';
  try {
    return new Request(url, { method: 'GET', ...noStore }).url === url;
  } catch {
    return false;
  }
};

/** The global `fetch`, or the given one, with its cache turned off. Node's own `fetch` has no cache. */
export const uncachedFetch = (given: typeof fetch | undefined): typeof fetch => {
  const fetcher = given ?? globalThis.fetch.bind(globalThis);
  if (isNodeFetch(given ?? globalThis.fetch) || !isNoStoreSupported()) return fetcher;
  return (url, init) => fetcher(url, { ...init, ...noStore });
};

/** Next.js ends the prerendering of a page with such an error, and must get it back to render the page on demand. */
export const endsPrerendering = (error: unknown): boolean =>
  isRecord(error) &&
  (typeof error['digest'] === 'string' ||
    error['code'] === 'NEXT_STATIC_GEN_BAILOUT' ||
    error['$$typeof'] === Symbol.for('react.postpone'));
