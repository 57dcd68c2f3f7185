import type { IncomingHttpHeaders, ServerResponse } from 'node:http';
import { startHttpServer } from '@spool/test-bed/support/http-servers.js';

/** A recorded request. */
export interface RecordedRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: unknown;
}

/** Responds to a request. */
export type Reply = (response: ServerResponse, request: RecordedRequest) => void;

/** Responds with a JSON body. */
export const json =
  (status: number, body: unknown, headers: Record<string, string> = {}): Reply =>
  (response) => {
    response.writeHead(status, { 'content-type': 'application/json', ...headers });
    response.end(body === undefined ? undefined : JSON.stringify(body));
  };

/** An HTTP server on a free port that records requests and responds with the last reply that was set. */
export const startRecordingServer = async () => {
  const requests: RecordedRequest[] = [];
  let reply: Reply = json(200, {});
  const server = await startHttpServer(({ method, path: url, headers, body, response }) => {
    const text = body.toString();
    const request = { method, url, headers, body: text === '' ? undefined : JSON.parse(text) };
    requests.push(request);
    reply(response, request);
  });
  return {
    url: server.url,
    requests,
    respondWith: (next: Reply): void => void (reply = next),
    lastRequest: (): RecordedRequest => {
      const last = requests.at(-1);
      if (last === undefined) throw new Error('No request came.');
      return last;
    },
    stop: async (): Promise<void> => server.close(),
  };
};

/** A running recording server. */
export type RecordingServer = Awaited<ReturnType<typeof startRecordingServer>>;

type Listed = Readonly<Record<string, readonly (string | { readonly id?: string })[] | undefined>>;

/** Responds with the members by which the client recognises the response of any route, and with `more`. */
export const accept =
  (more: object = {}): Reply =>
  (response, request) => {
    const { method, url } = request;
    if (method === 'DELETE' || (method === 'POST' && /\/(logs?|password)$/.test(url)))
      return json(204, undefined)(response, request);
    const body = (request.body ?? {}) as Listed;
    const named = {
      name: 'orders',
      queue: 'orders',
      threadId: null,
      username: 'ann',
      group: 'g',
      queues: [],
    };
    const task = { ...named, state: 'ENQUEUED', status: 'ok', maxAttempts: 1, action: 'restart' };
    const resultsOf = (items: Listed[string] = []) =>
      items.map((item) => ({ ...task, id: typeof item === 'string' ? item : (item.id ?? '1') }));
    json(200, {
      ...task,
      id: /tasks\/(\d+)/.exec(url)?.[1] ?? '1',
      threadId: 'customer-42',
      tasks: resultsOf(body['tasks']),
      complete: resultsOf(body['complete']),
      fail: resultsOf(body['fail']),
      results: resultsOf(body['items'] ?? body['ids']),
      ...Object.fromEntries(
        [
          'items',
          'issues',
          'changes',
          'causes',
          'steps',
          'lost',
          'lines',
          'runs',
          'points',
          'buckets',
          'releasedIds',
          'troubled',
        ].map((name) => [name, []]),
      ),
      nextCursor: null,
      local: true,
      secret: 'whsec_c2VjcmV0',
      delivered: true,
      estimated: false,
      address: '/',
      dueAt: '2026-11-30T01:02:03.004Z',
      session: named,
      ...more,
    })(response, request);
  };
