import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import { once } from 'node:events';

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
  const server = createServer(async (incoming, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of incoming) chunks.push(Buffer.from(chunk));
    const text = Buffer.concat(chunks).toString('utf8');
    const { method = '', url = '', headers } = incoming;
    const request = { method, url, headers, body: text === '' ? undefined : JSON.parse(text) };
    requests.push(request);
    reply(response, request);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server has no port.');
  return {
    url: `http://127.0.0.1:${address.port}`,
    requests,
    respondWith: (next: Reply): void => void (reply = next),
    lastRequest: (): RecordedRequest => {
      const last = requests.at(-1);
      if (last === undefined) throw new Error('No request came.');
      return last;
    },
    stop: async (): Promise<void> => {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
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
          'causes',
          'steps',
          'lost',
          'lines',
          'runs',
          'points',
          'buckets',
          'releasedIds',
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
