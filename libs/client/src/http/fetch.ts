import type { Deadline } from '../deadline.js';
import { isRecord } from '../json.js';
import type { Connections } from './connections.js';
import type { HttpRequest, HttpResponse, OpenResponse, Sender } from './send.js';

/** Some frameworks, such as Next.js, can cache the responses of `fetch` unless a call forbids it. */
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

export class FetchSender implements Sender {
  readonly allowsMerging = false;
  readonly #caching = isNoStoreSupported() ? noStore : {};

  /** `connections` is null if the connections are up to the program's own `fetch`. */
  constructor(
    private readonly fetcher: typeof fetch,
    private readonly connections: Connections | null,
  ) {}

  async send(request: HttpRequest, { signal }: Deadline): Promise<HttpResponse> {
    const response = await this.#fetch(request, signal);
    return { head: response, text: await response.text() };
  }

  async open(request: HttpRequest, signal: AbortSignal | undefined): Promise<OpenResponse> {
    const response = await this.#fetch(request, signal ?? null);
    const reader: ReadableStreamDefaultReader<Uint8Array> | undefined = response.body?.getReader();
    return {
      head: response,
      read: async () => (await reader?.read())?.value,
      close: () => void reader?.cancel().catch(() => undefined),
    };
  }

  #fetch({ method, url, headers, body }: HttpRequest, signal: AbortSignal | null): Promise<Response> {
    // A browser refuses to run its `fetch` as a method of another object.
    const { fetcher } = this;
    const send = () =>
      fetcher(url, { method, credentials: 'same-origin', headers, body, signal, ...this.#caching });
    return this.connections?.use(send) ?? send();
  }
}

/**
 * Whether Next.js threw this error to stop prerendering. The client must rethrow such an error unwrapped, so that
 * Next.js renders the page on demand.
 */
export const endsPrerendering = (error: unknown): boolean =>
  isRecord(error) &&
  (typeof error['digest'] === 'string' ||
    error['code'] === 'NEXT_STATIC_GEN_BAILOUT' ||
    error['$$typeof'] === Symbol.for('react.postpone'));
