import { Connections } from './connections.js';
import { FetchSender } from './fetch.js';
import { NodeSender } from './node.js';
import type { Sender } from './send.js';

/** Bun and Deno imitate Node's `process`, but have their own user agent. Next.js documents its variable. */
const platformOf = (): 'node' | 'next' | 'other' => {
  if (typeof process !== 'object') return 'other';
  if (process.env['NEXT_RUNTIME']) return 'next';
  return globalThis.navigator?.userAgent?.startsWith('Node.js/') ? 'node' : 'other';
};

/**
 * Next.js replaces the global `fetch` only after it has loaded the modules of a page. It has to see the uncached
 * requests, or it would render the page statically.
 */
const currentFetch: typeof fetch = (url, init) => fetch(url, init);

/** Chooses how a client sends its requests (ADR 42). `given` is the client's option `fetch`. */
export const senderFor = (url: string, given: typeof fetch | undefined): Sender => {
  if (given !== undefined)
    return new FetchSender(given, given === globalThis.fetch ? Connections.to(url) : null);
  const platform = platformOf();
  if (platform === 'node') return new NodeSender(Connections.to(url));
  return new FetchSender(platform === 'next' ? currentFetch : fetch.bind(globalThis), Connections.to(url));
};
