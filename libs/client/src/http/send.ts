import type { Deadline } from '../deadline.js';
import type { ResponseHead } from '../errors.js';

export interface HttpRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
}

export interface HttpResponse {
  readonly head: ResponseHead;
  readonly text: string;
}

/** Sends a request and reads its whole response. Follows redirects, and rejects as `fetch` does. */
export type Send = (request: HttpRequest, deadline: Deadline) => Promise<HttpResponse>;

export const sendWithFetch =
  (fetcher: typeof fetch): Send =>
  async ({ method, url, headers, body }, { signal }) => {
    const response = await fetcher(url, { method, credentials: 'same-origin', headers, body, signal });
    return { head: response, text: await response.text() };
  };
