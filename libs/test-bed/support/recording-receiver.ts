import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { forAllTests } from './spool.js';

interface Received {
  readonly url: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  readonly task: unknown;
}

/** Sets up an endpoint on loopback that keeps its requests, and responds as its `response` says. */
export const setUpRecordingReceiver = () =>
  forAllTests(
    async () => {
      const requests: Received[] = [];
      const response = { status: 200, body: 'thanks' };
      const server = createServer((request, reply) => {
        void text(request).then((body) => {
          requests.push({ url: request.url, headers: request.headers, body, task: JSON.parse(body) });
          return reply.writeHead(response.status).end(response.body);
        });
      });
      await once(server.listen(0, '127.0.0.1'), 'listening');
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/tasks`;
      return { server, url, requests, response };
    },
    async ({ server }) => {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  );
